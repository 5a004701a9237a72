package contract

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func withUSBDisk(architecture string) vmSpec {
	return vmSpec{extraSpec: object{"architecture": architecture, "domain": object{
		"memory":  object{"guest": "64Mi"},
		"devices": object{"disks": []any{object{"name": "root", "disk": object{"bus": "usb"}}}, "interfaces": []any{object{"name": "default", "masquerade": object{}}}},
	}}}
}

// TestAdmittedTemplate covers templates that the VM's admission accepts, and what becomes of them.
func TestAdmittedTemplate(t *testing.T) {
	s := gatesOn(t)
	s.row("a USB disk on arm64 gives no VMI", func(s *testNS) {
		s.createVM("arm", withUSBDisk("arm64"))
		const want = `Failure while starting VMI: admission webhook "virtualmachineinstances-create-validator.kubevirt.io" denied the request: ` +
			"Arm64 not support this disk bus type, please use virtio or scsi"
		s.eventually("the failure", want, func() string {
			return s.vm("arm").find("reason", "FailedCreate", "status", "conditions").text("message")
		})
		require.Nil(s, s.get(vmis, "arm"))
	})
	s.row("a USB disk on s390x gives a VMI", func(s *testNS) {
		s.createVM("ibm", withUSBDisk("s390x"))
		s.eventually("the VMI", "s390x", func() string { return s.vmi("ibm").text("spec", "architecture") })
	})
	for name, volume := range map[string]object{
		"a missing DataVolume keeps the VMI Pending": {"name": "root", "dataVolume": object{"name": "absent"}},
		"a missing PVC keeps the VMI Pending":        {"name": "root", "persistentVolumeClaim": object{"claimName": "absent"}},
	} {
		s.row(name, func(s *testNS) {
			s.createVM(rowName(name), vmSpec{extraSpec: object{"volumes": []any{volume}}})
			s.consistently("waiting", "Pending PVC "+s.name+"/absent does not exist, waiting for it to appear", func() string {
				vmi := s.vmi(rowName(name))
				return vmi.phase() + " " + vmi.find("reason", "FailedPvcNotFound", "status", "conditions").text("message")
			})
			s.waitStatus(rowName(name), "ErrorPvcNotFound")
		})
	}
	s.row("missing hotpluggable media keeps the VMI Scheduled until it appears", func(s *testNS) {
		s.createVM("no-media", vmSpec{cd: "late", cdFirst: true})
		s.consistently("waiting", "Scheduled Pending", func() string { return s.vmi("no-media").phase() + " " + s.mediaPhase("no-media") })
		s.createDV("late", dataVolume{url: harness.ServeImage(s, "live")})
		vmi := s.waitRunning("no-media")
		require.Equal(s, "cd", s.annotation(vmi, guest.KeyBootedFrom))
		s.eventually("in the tray", "Ready", func() string { return s.mediaPhase("no-media") })
		s.waitPodCount(vmi, attachmentPod, 1)
		require.Equal(s, "202", s.callVerb("no-media", "stop"))
		s.waitPodCount(vmi, attachmentPod, 0)
	})
	s.row("a new annotation requires no restart and does not reach the VMI", func(s *testNS) {
		s.createVM("noted", vmSpec{})
		s.waitRunning("noted")
		generation := s.merge(vms, "noted", templatePatch(annotated("note", "x"))).text("metadata", "generation")
		s.consistently("seen, without RestartRequired", generation, func() string {
			vm := s.vm("noted")
			return vm.text("status", "desiredGeneration") + vm.condition("RestartRequired")
		})
		vmi := s.get(vmis, "noted")
		require.Empty(s, s.annotation(vmi, "note"))
		require.NotEqual(s, generation, s.annotation(vmi, "kubevirt.io/vm-generation"))
	})
}

// wholeCluster is like gatesOn for a test that changes the whole cluster, so it is not parallel.
func wholeCluster(t *testing.T) *testNS {
	t.Helper()
	b := requireBackend(t, withGates)
	if !b.ephemeral {
		t.Skip("it would disturb other users of this lab")
	}
	return newNamespace(t, b)
}

func TestGateDisabledLater(t *testing.T) {
	s := wholeCluster(t)
	for _, name := range []string{"vm", "vmi", "restarted", "inserted"} {
		s.createVM(name, vmSpec{cd: emptyTray, cdFirst: true})
		s.waitRunning(name)
	}
	hotplug := []string{"DeclarativeHotplugVolumes"}
	t.Cleanup(func() { s.setGates(hotplug, nil, true) })
	s.setGates(nil, hotplug, false)
	s.setGates(hotplug, hotplug, true) // a gate in both lists is on
	s.setGates(nil, hotplug, false)
	s.row("new media waits for the next VMI", func(s *testNS) { insertWithoutHotplug(s, "inserted") })
	s.row("an empty tray in the template blocks a stop", func(s *testNS) {
		require.Equal(s, deniedWrapped+"DeclarativeHotplugVolumes feature gate not enabled, cannot define an empty CD-ROM disk", s.callVerb("vm", "stop"))
	})
	withoutTray := templatePatch(object{"spec": object{"domain": object{"devices": object{"disks": vmSpec{}.disks()}}}})
	const denied = wrapped + `"virtualmachineinstances-update-validator.kubevirt.io" denied the request: mismatch between volumes declared (1) and required (2)`
	s.row("an empty tray in the VMI blocks a stop only if that is forced", func(s *testNS) {
		s.merge(vms, "vmi", withoutTray)
		require.Equal(s, denied, s.callVerb("vmi", "stop grace 0"))
		require.Equal(s, "202", s.callVerb("vmi", "stop"))
	})
	s.row("an empty tray in the VMI blocks a forced restart since 1.9", func(s *testNS) {
		s.merge(vms, "restarted", withoutTray)
		want := map[string]string{"1.8": "202", "1.9": denied, "1.10": denied}[harness.KubeVirtRelease()]
		require.Equal(s, want, s.callVerb("restarted", "restart grace 0"))
	})
}

func TestHotplugVolumesGate(t *testing.T) {
	s := wholeCluster(t)
	s.createVM("vm", vmSpec{cd: emptyTray, cdFirst: true})
	s.waitRunning("vm")
	hotplug := []string{"DeclarativeHotplugVolumes"}
	t.Cleanup(func() { s.setGates(hotplug, nil, true) })
	s.setGates(nil, hotplug, false) // so that admission shows when the next change has arrived
	s.setGates([]string{"DeclarativeHotplugVolumes", "HotplugVolumes"}, nil, true)
	s.row("it takes precedence over declarative hotplug", func(s *testNS) { insertWithoutHotplug(s, "vm") })
}

// insertWithoutHotplug fills the empty tray of a running VM, and requires that only its next VMI gets the media.
func insertWithoutHotplug(s *testNS, name string) {
	s.importISO(name, harness.ServeImage(s, "live"))
	before := s.vmi(name)
	generation := s.merge(vms, name, mediaPatch(name)).text("metadata", "generation")
	s.eventually("seen", generation, func() string { return s.vm(name).text("status", "desiredGeneration") })
	s.consistently("not in the VMI", "", func() string { return mediaName(s.vmi(name)) + s.mediaPhase(name) })
	require.Equal(s, "202", s.callVerb(name, "restart"))
	s.eventually("the next VMI boots it", "true cd", func() string {
		current := s.vmi(name)
		return fmt.Sprint(current.uid() != before.uid()) + " " + s.annotation(current, guest.KeyBootedFrom)
	})
}

// setGates waits until admission follows the change. It also works in a cleanup, when the test's context has ended.
func (s *testNS) setGates(enabled, disabled []string, admitsEmptyTray bool) {
	s.Helper()
	ctx := context.WithoutCancel(s.Context())
	gates := object{"featureGates": append([]string{"Snapshot", "RebootPolicy"}, enabled...), "disabledFeatureGates": disabled} // 1.8 has no defaults
	patch := object{"spec": object{"configuration": object{"developerConfiguration": gates}}}
	resp, err := s.do(ctx, http.MethodPatch, "/apis/kubevirt.io/v1/namespaces/kubevirt/kubevirts/kubevirt", mergePatch, patch)
	require.NoError(s, err)
	require.Equal(s, http.StatusOK, resp.code, resp)
	harness.Eventually(s, func() bool {
		resp, err := s.do(ctx, http.MethodPost, s.path(vms, "")+"?dryRun=All", "", s.newVM("probe", vmSpec{cd: emptyTray}))
		return err == nil && (resp.code == http.StatusCreated) == admitsEmptyTray
	})
}
