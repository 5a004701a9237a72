package contract

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

func TestHotplug(t *testing.T) {
	s := gatesOn(t)
	i := startImageServer(t)
	for name, check := range map[string]func(s *testNS, name string){
		"insert into an empty tray, eject, insert another": i.insertAndEject,
		"media is exchanged in one update":                 i.exchange,
		"deleted media stays until it is ejected":          i.deletedMedia,
		"a stop releases the media of a locked tray":       i.lockedTrayStopped,
		"phases of an insert":                              i.insertPhases,
		"an insert waits for its import":                   i.insertWaits,
		"an insert binds a WaitForFirstConsumer PVC":       i.insertBinds,
		"a locked tray blocks the eject":                   i.lockedTray,
		"a VM boots from hotpluggable media":               i.bootsFromTray,
		"a VM with an empty tray boots from disk":          i.emptyTrayBoots,
		"an insert is seen by the next boot":               i.insertBeforeReboot,
		"an eject persists across a restart":               i.ejectPersists,
		"adding a drive requires a restart":                i.trayAdded,
		"a VMI lists its media":                            i.vmiListsMedia,
		"non-hotpluggable media requires a restart":        i.plainInsert,
		"media inserted while off is used at start":        i.insertedWhileOff,
	} {
		s.row(name, func(s *testNS) { check(s, rowName(name)) })
	}
}

func TestHotplugGatesOff(t *testing.T) {
	s := gatesOff(t)
	i := startImageServer(t)
	s.row("an eject that leaves an empty tray is rejected", func(s *testNS) {
		s.createDV("iso", dataVolume{url: i.url + "/live.iso"})
		s.waitDVPhase("iso", "Succeeded")
		s.createVM("refused", vmSpec{cd: "iso"})
		s.waitRunning("refused")
		resp := s.patch(mergePatch, s.path(vms, "refused"), mediaPatch(emptyTray))
		require.Equal(s, denied+"DeclarativeHotplugVolumes feature gate not enabled, cannot define an empty CD-ROM disk", s.normalize(resp, "refused"))
	})
	s.row("new media waits for the next VMI without RestartRequired", func(s *testNS) {
		s.createDV("one", dataVolume{url: i.url + "/live.iso"})
		s.createDV("two", dataVolume{url: i.url + "/live.iso"})
		s.waitDVPhase("one", "Succeeded")
		s.waitDVPhase("two", "Succeeded")
		s.createVM("plain", vmSpec{cd: "one"})
		s.waitRunning("plain")
		s.eventually("inserted", "Ready", func() string { return s.mediaPhase("plain") })
		s.merge(vms, "plain", mediaPatch("two"))
		s.consistently("the old one", " one", func() string { return s.vm("plain").condition("RestartRequired") + " " + mediaName(s.vmi("plain")) })
		require.Equal(s, "202", s.callVerb("plain", "restart grace 0"))
		s.eventually("the new one", "two", func() string { return mediaName(s.vmi("plain")) })
	})
}

// mediaPatch returns a VM patch that inserts a DataVolume, or ejects it if given emptyTray.
func mediaPatch(dataVolume string) object {
	return object{"spec": object{"template": object{"spec": object{"volumes": vmSpec{cd: dataVolume}.volumes()}}}}
}

// mediaName returns the name of the CD-ROM's DataVolume in a VMI's spec.
func mediaName(vmi object) string {
	return vmi.find("name", "cd", "spec", "volumes").text("dataVolume", "name")
}

// mediaPhase returns the phase of the CD-ROM's volume.
func (s *testNS) mediaPhase(name string) string {
	return s.vmi(name).find("name", "cd", "status", "volumeStatus").text("phase")
}

func (s *testNS) importISO(name, url string) {
	s.Helper()
	s.createDV(name, dataVolume{url: url})
	s.waitDVPhase(name, "Succeeded")
}

func (i imageServer) insertAndEject(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.importISO(name+"-2", i.url+"/live.iso")
	s.createVM(name, vmSpec{cd: emptyTray})
	before := s.waitRunning(name)
	require.Empty(s, s.mediaPhase(name))
	s.merge(vms, name, mediaPatch(name))
	s.eventually("inserted", "Ready", func() string { return s.mediaPhase(name) })
	require.Equal(s, name, mediaName(s.vmi(name)))
	require.NotEmpty(s, s.vmi(name).find("name", "cd", "status", "volumeStatus").text("target"))
	s.merge(vms, name, mediaPatch(emptyTray))
	s.eventually("ejected", "", func() string { return s.mediaPhase(name) })
	require.Empty(s, mediaName(s.get(vmis, name)))
	s.merge(vms, name, mediaPatch(name+"-2"))
	s.eventually("inserted", "Ready", func() string { return s.mediaPhase(name) })
	require.Equal(s, before.uid(), s.vmi(name).uid())
	require.Empty(s, s.get(vms, name).condition("RestartRequired"))
}

// rebootInto reboots the guest and waits until it runs a program.
func (s *testNS) rebootInto(name string, program guest.ContentKind) {
	s.Helper()
	boots := s.annotation(s.vmi(name), guest.KeyBoots)
	s.annotateVMI(name, guest.KeyDo, "reboot")
	s.eventually("the next boot", "true "+string(program), func() string {
		vmi := s.vmi(name)
		first, _, _ := strings.Cut(s.annotation(vmi, guest.KeyProgram), " ")
		return fmt.Sprint(s.annotation(vmi, guest.KeyBoots) != boots, " ", first)
	})
}

// The second volume is bound only when the VMI becomes its first consumer.
func (i imageServer) exchange(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.createDV(name+"-2", dataVolume{url: i.url + "/installer-stay.iso", class: s.wffcClass})
	s.createVM(name, vmSpec{cd: emptyTray, cdFirst: true})
	before := s.waitRunning(name)
	for _, disc := range []string{name, name + "-2"} {
		s.merge(vms, name, mediaPatch(disc))
		s.eventually("inserted", "Ready "+disc, func() string {
			status := s.vmi(name).find("name", "cd", "status", "volumeStatus")
			return status.text("phase") + " " + status.text("persistentVolumeClaimInfo", "claimName")
		})
		s.waitPodCount(before, attachmentPod, 1)
	}
	s.rebootInto(name, guest.Installer)
	require.Equal(s, before.uid(), s.vmi(name).uid())
	require.Empty(s, s.get(vms, name).condition("RestartRequired"))
}

func (i imageServer) deletedMedia(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.createVM(name, vmSpec{cd: name, cdFirst: true})
	before := s.waitRunning(name)
	s.eventually("inserted", "Ready", func() string { return s.mediaPhase(name) })
	require.Equal(s, 200, s.remove(dataVolumes, name, nil).code)
	s.consistently("the PVC is terminating", "true", func() string { return fmt.Sprint(s.cached(pvcs, name).isTerminating()) })
	s.merge(vms, name, mediaPatch(emptyTray))
	s.eventually("ejected", "", func() string { return s.mediaPhase(name) })
	s.waitDeleted(name, pvcs)
	s.waitPodCount(before, attachmentPod, 0)
	require.NotNil(s, s.vmi(name).find("name", "cd", "spec", "domain", "devices", "disks"), "the drive stays")
	s.rebootInto(name, guest.OS)
	require.Equal(s, before.uid(), s.vmi(name).uid())
}

// Not every phase is guaranteed to appear in the watch.
func (i imageServer) insertPhases(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.createVM(name, vmSpec{cd: emptyTray})
	s.waitRunning(name)
	w := s.watch(vmis, byName(name))
	s.merge(vms, name, mediaPatch(name))
	seen := w.collect("Ready", func(e event) string {
		return e.Object.find("name", "cd", "status", "volumeStatus").text("phase")
	})
	require.Subset(s, []string{"", "Pending", "Bound", "AttachedToNode", "MountedToPod", "Ready"}, seen)
	require.Contains(s, seen, "AttachedToNode")
	require.Contains(s, seen, "MountedToPod")
	require.Less(s, slices.Index(seen, "AttachedToNode"), slices.Index(seen, "MountedToPod"))
}

func (i imageServer) insertWaits(s *testNS, name string) {
	s.createVM(name, vmSpec{cd: emptyTray})
	s.waitRunning(name)
	s.createDV(name, dataVolume{url: i.url + "/live.iso", annotations: toObject(map[string]string{guest.KeyImportHold: "true"})})
	s.waitDVPhase(name, "ImportScheduled")
	s.merge(vms, name, mediaPatch(name))
	s.eventually("in the spec", name, func() string { return mediaName(s.vmi(name)) })
	s.consistently("not in the guest", "false", func() string { return fmt.Sprint(s.mediaPhase(name) == "Ready") })
	s.merge(dataVolumes, name, object{"metadata": object{"annotations": object{guest.KeyImportHold: nil}}})
	s.eventually("inserted", "Ready", func() string { return s.mediaPhase(name) })
}

func (i imageServer) insertBinds(s *testNS, name string) {
	s.createVM(name, vmSpec{cd: emptyTray})
	s.waitRunning(name)
	s.createDV(name, dataVolume{url: i.url + "/live.iso", class: s.wffcClass})
	s.waitDVPhase(name, "WaitForFirstConsumer")
	s.merge(vms, name, mediaPatch(name))
	s.waitDVPhase(name, "Succeeded")
	s.eventually("inserted", "Ready", func() string { return s.mediaPhase(name) })
}

// ejectFromLockedTray starts a VM whose guest holds the tray, and requests an eject.
func (i imageServer) ejectFromLockedTray(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.createVM(name, vmSpec{cd: name, cdFirst: true, behaviour: map[string]string{guest.KeyTrayLocked: "true"}})
	s.waitRunning(name)
	s.eventually("inserted", "Ready", func() string { return s.mediaPhase(name) })
	s.merge(vms, name, mediaPatch(emptyTray))
	s.eventually("removed from the VMI spec", "", func() string { return mediaName(s.vmi(name)) })
	s.consistently("still attached", "Ready", func() string { return s.mediaPhase(name) })
}

func (i imageServer) lockedTray(s *testNS, name string) {
	i.ejectFromLockedTray(s, name)
	s.rebootInto(name, guest.Live)
	require.Equal(s, "Ready", s.mediaPhase(name))
	s.unannotateVMI(name, guest.KeyTrayLocked)
	s.eventually("ejected", "", func() string { return s.mediaPhase(name) })
}

func (i imageServer) lockedTrayStopped(s *testNS, name string) {
	i.ejectFromLockedTray(s, name)
	require.Equal(s, 200, s.remove(dataVolumes, name, nil).code)
	s.consistently("the PVC is terminating", "true", func() string { return fmt.Sprint(s.cached(pvcs, name).isTerminating()) })
	require.Equal(s, "202", s.callVerb(name, "stop"))
	s.waitDeleted(name, pvcs)
}

func (i imageServer) bootsFromTray(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.createVM(name, vmSpec{cd: name, cdFirst: true})
	require.Equal(s, "cd", s.annotation(s.waitRunning(name), guest.KeyBootedFrom))
	s.eventually("in the tray", "Ready", func() string { return s.mediaPhase(name) })
}

func (i imageServer) emptyTrayBoots(s *testNS, name string) {
	s.createVM(name, vmSpec{cd: emptyTray, cdFirst: true})
	require.Equal(s, "root", s.annotation(s.waitRunning(name), guest.KeyBootedFrom))
}

func (i imageServer) insertBeforeReboot(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.createVM(name, vmSpec{cd: emptyTray, cdFirst: true})
	before := s.waitRunning(name)
	s.merge(vms, name, mediaPatch(name))
	s.eventually("inserted", "Ready", func() string { return s.mediaPhase(name) })
	s.annotateVMI(name, guest.KeyDo, "reboot")
	s.eventually("booted", "2 cd", func() string {
		return s.annotation(s.vmi(name), guest.KeyBoots) + " " + s.annotation(s.vmi(name), guest.KeyBootedFrom)
	})
	require.Equal(s, before.uid(), s.vmi(name).uid())
}

func (i imageServer) ejectPersists(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.createVM(name, vmSpec{cd: name, cdFirst: true})
	before := s.waitRunning(name)
	s.eventually("in the tray", "Ready", func() string { return s.mediaPhase(name) })
	s.merge(vms, name, mediaPatch(emptyTray))
	s.eventually("ejected", "", func() string { return s.mediaPhase(name) })
	require.Equal(s, "202", s.callVerb(name, "restart grace 0"))
	s.eventually("from disk", "true root", func() string {
		current := s.vmi(name)
		return fmt.Sprint(current.uid() != before.uid()) + " " + s.annotation(current, guest.KeyBootedFrom)
	})
}

func (i imageServer) trayAdded(s *testNS, name string) {
	s.createVM(name, vmSpec{})
	s.waitRunning(name)
	s.merge(vms, name, object{"spec": object{"template": object{"spec": object{"domain": object{"devices": object{"disks": vmSpec{cd: emptyTray}.disks()}}}}}})
	s.eventually("RestartRequired", "True", func() string { return s.vm(name).condition("RestartRequired") })
	require.Nil(s, s.get(vmis, name).find("name", "cd", "spec", "domain", "devices", "disks"))
}

func (i imageServer) vmiListsMedia(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.createVM(name, vmSpec{cd: name})
	s.waitRunning(name)
	s.eventually("in the tray", "Ready", func() string { return s.mediaPhase(name) })
	require.Equal(s, "true", s.vmi(name).find("name", "cd", "spec", "volumes").text("dataVolume", "hotpluggable"))
	require.Equal(s, name, s.vmi(name).find("name", "cd", "status", "volumeStatus").text("persistentVolumeClaimInfo", "claimName"))
	require.NotNil(s, s.vmi(name).find("name", "root", "status", "volumeStatus"))
}

func (i imageServer) plainInsert(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.createVM(name, vmSpec{cd: emptyTray})
	s.waitRunning(name)
	patch := mediaPatch(name).deepCopy()
	delete(patch.find("name", "cd", "spec", "template", "spec", "volumes")["dataVolume"].(map[string]any), "hotpluggable")
	s.merge(vms, name, patch)
	s.eventually("RestartRequired", "True", func() string { return s.vm(name).condition("RestartRequired") })
	require.Empty(s, mediaName(s.get(vmis, name)))
	s.merge(vms, name, mediaPatch(emptyTray))
	s.eventually("cleared", "", func() string { return s.vm(name).condition("RestartRequired") })
}

func (i imageServer) insertedWhileOff(s *testNS, name string) {
	s.importISO(name, i.url+"/live.iso")
	s.createVM(name, vmSpec{strategy: "Manual", cd: emptyTray, cdFirst: true})
	s.waitStopped(name)
	s.merge(vms, name, mediaPatch(name))
	require.Equal(s, "202", s.callVerb(name, "start"))
	require.Equal(s, "cd", s.annotation(s.waitRunning(name), guest.KeyBootedFrom))
}

func TestRestartRequired(t *testing.T) {
	s := gatesOn(t)
	template := func(spec object) object { return object{"spec": object{"template": object{"spec": spec}}} }
	order := func(n int) object {
		disk := vmSpec{}.disks()[0].(object)
		disk["bootOrder"] = n
		return template(object{"domain": object{"devices": object{"disks": []any{disk}}}})
	}
	for name, row := range map[string]struct {
		patch object
		want  string
	}{
		"boot order":              {order(2), "True"},
		"firmware":                {template(object{"domain": object{"firmware": object{"bootloader": object{"bios": object{}}}}}), "True"},
		"rebootPolicy":            {template(object{"domain": object{"rebootPolicy": "Terminate"}}), "True"},
		"grace period":            {template(object{"terminationGracePeriodSeconds": 7}), "True"},
		"a label of the template": {object{"spec": object{"template": object{"metadata": object{"labels": object{"a": "b"}}}}}, ""},
		"an annotation of the VM": {object{"metadata": object{"annotations": object{"a": "b"}}}, ""},
		"run strategy":            {object{"spec": object{"runStrategy": "RerunOnFailure"}}, ""},
		"node selector":           {template(object{"nodeSelector": object{"kubernetes.io/os": "linux"}}), ""},
	} {
		s.row(name, func(s *testNS) {
			vm := rowName(name)
			s.createVM(vm, vmSpec{})
			s.waitRunning(vm)
			created := s.merge(vms, vm, row.patch)
			s.eventually("observed", created.text("metadata", "generation"), func() string { return s.vm(vm).text("status", "desiredGeneration") })
			s.eventually("RestartRequired", row.want, func() string { return s.vm(vm).condition("RestartRequired") })
			s.consistently("RestartRequired", row.want, func() string { return s.vm(vm).condition("RestartRequired") })
		})
	}
	s.row("cleared by reverting the change", func(s *testNS) {
		s.createVM("back", vmSpec{})
		s.waitRunning("back")
		s.merge(vms, "back", order(2))
		s.eventually("RestartRequired", "True", func() string { return s.vm("back").condition("RestartRequired") })
		s.merge(vms, "back", order(1))
		s.eventually("cleared", "", func() string { return s.vm("back").condition("RestartRequired") })
		s.merge(vms, "back", order(3))
		s.eventually("set again", "True", func() string { return s.vm("back").condition("RestartRequired") })
	})
	s.row("cleared by a restart, which applies the change", func(s *testNS) {
		s.createVM("taken", vmSpec{})
		before := s.waitRunning("taken")
		s.merge(vms, "taken", order(2))
		s.eventually("RestartRequired", "True", func() string { return s.vm("taken").condition("RestartRequired") })
		require.Equal(s, "1", before.find("name", "root", "spec", "domain", "devices", "disks").text("bootOrder"))
		require.Equal(s, "202", s.callVerb("taken", "restart grace 0"))
		s.eventually("taken", "2", func() string {
			return s.vmi("taken").find("name", "root", "spec", "domain", "devices", "disks").text("bootOrder")
		})
		s.eventually("cleared", "", func() string { return s.vm("taken").condition("RestartRequired") })
	})
	s.row("not set on a stopped VM", func(s *testNS) {
		s.createVM("off", vmSpec{strategy: "Halted"})
		s.waitStopped("off")
		s.merge(vms, "off", order(2))
		s.consistently("no RestartRequired", "", func() string { return s.vm("off").condition("RestartRequired") })
	})
	s.row("not set when the change precedes the start", func(s *testNS) {
		s.createVM("ordered", vmSpec{strategy: "Manual"})
		s.merge(vms, "ordered", order(2))
		require.Equal(s, "202", s.callVerb("ordered", "start"))
		require.Equal(s, "2", s.waitRunning("ordered").find("name", "root", "spec", "domain", "devices", "disks").text("bootOrder"))
		require.Empty(s, s.get(vms, "ordered").condition("RestartRequired"))
	})
}

func TestInstaller(t *testing.T) {
	s := gatesOn(t)
	i := startImageServer(t)
	for name, check := range map[string]func(s *testNS, name string){
		"Terminate applies the patched boot order":   i.installTerminate,
		"no policy loops on the CD":                  i.installLoop,
		"a blank first disk falls through to the CD": i.installFallThrough,
		"an installer that powers off":               i.installOff,
		"an installer that stays":                    i.installStay,
	} {
		s.row(name, func(s *testNS) { check(s, rowName(name)) })
	}
}

func (s *testNS) createBlankDisk(name string) {
	s.Helper()
	s.createDV(name, dataVolume{})
	s.waitDVPhase(name, "Succeeded")
}

func (i imageServer) installTerminate(s *testNS, name string) {
	s.createBlankDisk(name)
	s.importISO(name+"-iso", i.url+"/installer.iso")
	m := vmSpec{disk: name, cd: name + "-iso", cdFirst: true, reboot: "Terminate"}
	s.createVM(name, m)
	before := s.waitRunning(name)
	require.Equal(s, "cd", s.annotation(before, guest.KeyBootedFrom))
	m.cdFirst = false
	s.merge(vms, name, object{"spec": object{"template": object{"spec": object{"domain": object{"devices": object{"disks": m.disks()}}}}}})
	s.eventually("from disk", "true root", func() string {
		current := s.vmi(name)
		return fmt.Sprint(current.uid() != before.uid()) + " " + s.annotation(current, guest.KeyBootedFrom)
	})
	require.Equal(s, "cd", s.annotation(s.get(pvcs, name), guest.KeyInstalledFrom))
}

func (i imageServer) installLoop(s *testNS, name string) {
	s.createBlankDisk(name)
	s.importISO(name+"-iso", i.url+"/installer.iso")
	s.createVM(name, vmSpec{disk: name, cd: name + "-iso", cdFirst: true})
	before := s.waitRunning(name)
	s.eventually("boots", "true cd", func() string {
		n, _ := strconv.Atoi(s.annotation(s.vmi(name), guest.KeyBoots)) // none is 0
		return fmt.Sprint(n >= 3) + " " + s.annotation(s.vmi(name), guest.KeyBootedFrom)
	})
	require.Equal(s, before.uid(), s.vmi(name).uid())
}

func (i imageServer) installFallThrough(s *testNS, name string) {
	s.createBlankDisk(name)
	s.importISO(name+"-iso", i.url+"/installer.iso")
	s.createVM(name, vmSpec{disk: name, cd: name + "-iso"})
	before := s.waitRunning(name)
	s.eventually("installed from the CD", "cd", func() string { return s.annotation(s.cached(pvcs, name), guest.KeyInstalledFrom) })
	s.eventually("rebooted from the disk", "2 root", func() string {
		return s.annotation(s.vmi(name), guest.KeyBoots) + " " + s.annotation(s.vmi(name), guest.KeyBootedFrom)
	})
	require.Equal(s, before.uid(), s.vmi(name).uid())
}

func (i imageServer) installOff(s *testNS, name string) {
	s.createBlankDisk(name)
	s.importISO(name+"-iso", i.url+"/installer-off.iso")
	s.createVM(name, vmSpec{strategy: "RerunOnFailure", disk: name, cd: name + "-iso", cdFirst: true})
	s.eventually("installed", "cd", func() string { return s.annotation(s.cached(pvcs, name), guest.KeyInstalledFrom) })
	s.waitNoVMI(name)
	s.waitStopped(name)
}

func (i imageServer) installStay(s *testNS, name string) {
	s.createBlankDisk(name)
	s.importISO(name+"-iso", i.url+"/installer-stay.iso")
	s.createVM(name, vmSpec{disk: name, cd: name + "-iso", cdFirst: true})
	s.waitRunning(name)
	s.eventually("installed", "root", func() string { return s.annotation(s.vmi(name), guest.KeyInstalled) })
	s.consistently("no reboot", "1 cd", func() string {
		return s.annotation(s.vmi(name), guest.KeyBoots) + " " + s.annotation(s.vmi(name), guest.KeyBootedFrom)
	})
}
