package contract

import (
	"fmt"
	"maps"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestRestore(t *testing.T) {
	s := gatesOn(t)
	i := startImageServer(t)
	for name, check := range map[string]func(s *testNS, name string){
		"the spec returns, and metadata and run strategy stay":         specReturns,
		"a DataVolume becomes a PVC that is not hotpluggable":          i.dataVolumeBecomesPVC,
		"the InPlace policy replaces a PVC under its name":             i.restoredInPlace,
		"a templated DataVolume is replaced without an import":         templateReplaced,
		"a running VM is recorded as started, with its current drives": runningSnapshot,
		"a deleted VM returns halted, with its metadata":               i.deletedVMReturns,
		"a VM with another UID is not overwritten":                     otherUIDRefused,
	} {
		s.row(name, func(s *testNS) { check(s, rowName(name)) })
	}
}

// marked is a patch that sets the label and the annotation "mark", on the VM and on its template.
func marked(value string) object {
	meta := object{"labels": object{"mark": value}, "annotations": object{"mark": value}}
	return object{"metadata": meta, "spec": object{"template": object{"metadata": meta}}}
}

// marks returns the values that marked sets: the VM's label and annotation, then those of the template.
func marks(vm object) []string {
	return []string{
		vm.text("metadata", "labels", "mark"), vm.text("metadata", "annotations", "mark"),
		vm.text("spec", "template", "metadata", "labels", "mark"), vm.text("spec", "template", "metadata", "annotations", "mark"),
	}
}

func templateVolume(vm object, name string) object {
	return vm.find("name", name, "spec", "template", "spec", "volumes")
}

func ownerUID(o object) string {
	return o.find("controller", "true", "metadata", "ownerReferences").text("uid")
}

// createWithISO creates a halted VM that boots a DataVolume of the same name. The VM and the DataVolume are marked "old".
func (i imageServer) createWithISO(s *testNS, name string) object {
	s.Helper()
	s.createDV(name, dataVolume{url: i.url + "/live.iso", labels: object{"mark": "old"}, annotations: object{"mark": "old"}})
	s.waitDVPhase(name, "Succeeded")
	s.createVM(name, vmSpec{strategy: "Halted", cd: name, cdFirst: true})
	s.waitSettled(name)
	return s.merge(vms, name, marked("old"))
}

func (s *testNS) requireBoots(name, device string, program guest.ContentKind) {
	s.Helper()
	require.Equal(s, "202", s.callVerb(name, "start"))
	s.eventually("the boot", fmt.Sprint(device, " ", program), func() string {
		vmi := s.vmi(name)
		return s.annotation(vmi, guest.KeyBootedFrom) + " " + s.annotation(vmi, guest.KeyProgram)
	})
}

func specReturns(s *testNS, name string) {
	s.createWithDisk(name, "Halted")
	s.merge(vms, name, marked("old"))
	s.snapshot(name)
	s.merge(vms, name, marked("new"))
	s.merge(vms, name, strategyPatch("Manual"))
	s.startRestore(name, false, nil)
	s.waitRestore(name)
	vm := s.get(vms, name)
	require.Equal(s, []string{"new", "new", "old", "old"}, marks(vm))
	require.Equal(s, "Manual", vm.text("spec", "runStrategy"))
}

func (i imageServer) dataVolumeBecomesPVC(s *testNS, name string) {
	vm := i.createWithISO(s, name)
	s.snapshot(name)
	claim := "restore-" + s.startRestore(name, false, nil).uid() + "-cd"
	s.waitRestore(name)
	require.Equal(s, object{"name": "cd", "persistentVolumeClaim": map[string]any{"claimName": claim}}, templateVolume(s.get(vms, name), "cd"))
	pvc := s.get(pvcs, claim)
	require.Equal(s, "old", pvc.text("metadata", "labels", "mark"))
	require.Equal(s, "old", s.annotation(pvc, "mark"))
	require.Equal(s, name, s.annotation(pvc, "restore.kubevirt.io/name"))
	require.Equal(s, "VolumeSnapshot", pvc.text("spec", "dataSource", "kind"))
	require.Equal(s, vm.uid(), ownerUID(pvc))
	require.NotNil(s, s.get(dataVolumes, name), "the original stays")
	s.requireBoots(name, "cd", guest.Live)
}

func (i imageServer) restoredInPlace(s *testNS, name string) {
	i.createWithISO(s, name)
	before := s.get(pvcs, name)
	s.snapshot(name)
	s.startRestore(name, false, object{"volumeRestorePolicy": "InPlace"})
	// virt-controller does not notice that the old PVC is gone until the restore changes.
	poll.Until(s, func() bool {
		resp, err := s.do(s.Context(), http.MethodPatch, s.path(restores, name), mergePatch, annotated("wake", time.Now().String()))
		return err == nil && resp.body.text("status", "complete") == "true"
	}, harness.Timeout, s.quietPeriod)
	require.Equal(s, name, templateVolume(s.get(vms, name), "cd").text("persistentVolumeClaim", "claimName"))
	require.NotEqual(s, before.uid(), s.get(pvcs, name).uid())
	s.eventually("the DataVolume owns the new PVC", ownerUID(before), func() string {
		s.cached(pvcs, name) // its events trigger the next check
		return ownerUID(s.get(pvcs, name))
	})
	s.requireBoots(name, "cd", guest.Live)
}

func templateReplaced(s *testNS, name string) {
	template := dataVolume{}.object(name)
	template["metadata"] = object{"name": name}
	vm := s.createVM(name, vmSpec{strategy: "Halted", disk: name, edit: func(spec object) { spec["dataVolumeTemplates"] = []any{template} }})
	s.waitDVPhase(name, "Succeeded")
	s.merge(pvcs, name, annotated(guest.KeyContent, guest.OS)) // as an installation would
	s.snapshot(name)
	restored := "restore-" + s.startRestore(name, false, nil).uid() + "-root"
	s.waitRestore(name)
	require.Equal(s, restored, templateVolume(s.get(vms, name), "root").text("dataVolume", "name"))
	s.waitDeleted(name, dataVolumes, pvcs)
	s.eventually("the VM owns the DataVolume", vm.uid(), func() string { return ownerUID(s.dv(restored)) })
	s.requireBoots(name, "root", guest.OS)
}

func runningSnapshot(s *testNS, name string) {
	s.createWithDisk(name, "Halted")
	s.merge(vms, name, marked("old"))
	require.Equal(s, "202", s.callVerb(name, "start"))
	s.waitRunning(name)
	s.merge(vms, name, marked("new"))
	s.merge(vms, name, templatePatch(object{"spec": object{"domain": object{
		"rebootPolicy": "Terminate", "devices": object{"disks": vmSpec{disk: name, cdFirst: true}.disks()},
	}}}))
	s.snapshot(name)
	s.startRestore(name, false, object{"target": vmReference(name + "-2")})
	s.waitRestore(name)
	vm := s.get(vms, name+"-2")
	require.Equal(s, []string{"new", "new", "old", "old"}, marks(vm))
	require.Empty(s, vm.text("spec", "template", "spec", "domain", "rebootPolicy"))
	require.Equal(s, "2", vm.find("name", "root", "spec", "template", "spec", "domain", "devices", "disks").text("bootOrder"))
	require.Equal(s, "Halted", vm.text("spec", "runStrategy"))
}

func (i imageServer) deletedVMReturns(s *testNS, name string) {
	before := i.createWithISO(s, name)
	s.snapshot(name)
	s.remove(vms, name, nil)
	s.remove(dataVolumes, name, nil)
	s.waitDeleted(name, vms, dataVolumes)
	claim := "restore-" + s.startRestore(name, false, nil).uid() + "-cd"
	s.waitRestore(name)
	vm := s.get(vms, name)
	require.NotEqual(s, before.uid(), vm.uid())
	require.Equal(s, marks(before), marks(vm))
	require.Empty(s, ownerUID(s.get(pvcs, claim)))
	s.requireBoots(name, "cd", guest.Live)
}

func otherUIDRefused(s *testNS, name string) {
	s.createWithDisk(name, "Halted")
	s.snapshot(name)
	s.createVM(name+"-2", vmSpec{strategy: "Halted"})
	s.waitSettled(name + "-2")
	s.startRestore(name, false, object{"target": vmReference(name + "-2")})
	s.eventually("the reason", "restore source and restore target are different but restore target already exists", func() string {
		return s.cached(restores, name).find("type", "Ready", "status", "conditions").text("reason")
	})
}

// clone clones a VM to NAME-2 and waits for a phase.
func (s *testNS) clone(name, phase string, extraSpec object) object {
	s.Helper()
	spec := object{"source": vmReference(name), "target": vmReference(name + "-2")}
	maps.Copy(spec, extraSpec)
	s.createOperation(clones, "VirtualMachineClone", name, false, spec)
	s.eventually("phase of the clone", phase, func() string { return s.cached(clones, name).phase() })
	return s.get(vms, name+"-2")
}

func TestClone(t *testing.T) {
	s := gatesOn(t)
	i := startImageServer(t)
	for name, check := range map[string]func(s *testNS, name string){
		"it keeps the metadata and boots its own copy": func(s *testNS, name string) {
			source := i.createWithISO(s, name)
			vm := s.clone(name, "Succeeded", nil)
			require.Equal(s, marks(source), marks(vm))
			uuid := []string{"spec", "template", "spec", "domain", "firmware", "uuid"}
			require.NotEqual(s, source.text(uuid...), vm.text(uuid...))
			pvc := s.get(pvcs, templateVolume(vm, "cd").text("persistentVolumeClaim", "claimName"))
			require.Equal(s, "old", pvc.text("metadata", "labels", "mark"))
			require.Empty(s, ownerUID(pvc))
			s.requireBoots(vm.name(), "cd", guest.Live)
		},
		"filters of the VM leave the template alone": func(s *testNS, name string) {
			i.createWithISO(s, name)
			vm := s.clone(name, "Succeeded", object{"labelFilters": []any{"other"}, "annotationFilters": []any{"*", "!ar"}})
			require.Equal(s, []string{"", "", "old", "old"}, marks(vm))
		},
		"the template has its own filters": func(s *testNS, name string) {
			i.createWithISO(s, name)
			vm := s.clone(name, "Succeeded", object{"template": object{"labelFilters": []any{"ma"}, "annotationFilters": []any{"*", "!mark"}}})
			require.Equal(s, []string{"old", "old", "old", ""}, marks(vm))
		},
		"the copy of a PVC that the source owns is owned by the clone": func(s *testNS, name string) {
			i.createWithISO(s, name)
			s.snapshot(name)
			s.startRestore(name, false, nil)
			s.waitRestore(name)
			vm := s.clone(name, "Succeeded", nil)
			require.Equal(s, vm.uid(), ownerUID(s.get(pvcs, templateVolume(vm, "cd").text("persistentVolumeClaim", "claimName"))))
		},
		"persistent EFI variables make it fail": func(s *testNS, name string) {
			s.createWithDisk(name, "Halted")
			efi := object{"bootloader": object{"efi": object{"persistent": true, "secureBoot": false}}}
			s.merge(vms, name, templatePatch(object{"spec": object{"domain": object{"firmware": efi}}}))
			require.Nil(s, s.clone(name, "Failed", nil))
		},
	} {
		s.row(name, func(s *testNS) { check(s, rowName(name)) })
	}
}
