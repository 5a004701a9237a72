package contract

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/require"
)

// hold keeps a snapshot or a restore in progress, on both backends.
const hold = "storage.kubevirt-redfish.io/hold"

const (
	wrapped       = "500 InternalError: Internal error occurred: admission webhook "
	deniedWrapped = wrapped + `"virtualmachine-validator.kubevirt.io" denied the request: `
)

func vmReference(name string) object {
	return object{"apiGroup": "kubevirt.io", "kind": "VirtualMachine", "name": name}
}

func annotated(key string, value any) object {
	return object{"metadata": object{"annotations": object{key: value}}}
}

func templatePatch(template object) object { return object{"spec": object{"template": template}} }

func strategyPatch(strategy string) object { return object{"spec": object{"runStrategy": strategy}} }

func (s *testNS) createOperation(k kind, kindName, name string, held bool, spec object) object {
	s.Helper()
	meta := object{"name": name}
	if held {
		meta["annotations"] = object{hold: "true"}
	}
	return s.create(s.path(k, ""), object{"apiVersion": k.group + "/" + k.version, "kind": kindName, "metadata": meta, "spec": spec})
}

// snapshot takes a snapshot that has the name of its VM.
func (s *testNS) snapshot(name string) {
	s.Helper()
	s.createOperation(snapshots, "VirtualMachineSnapshot", name, false, object{"source": vmReference(name)})
	s.waitSnapshot(name)
}

func (s *testNS) waitSnapshot(name string) {
	s.Helper()
	s.eventually("the snapshot is ready", "true True", func() string {
		snapshot := s.cached(snapshots, name)
		return snapshot.text("status", "readyToUse") + " " + snapshot.find("type", "Ready", "status", "conditions").text("status")
	})
	s.waitInProgress(name, "snapshotInProgress", "")
}

// waitInProgress reads the VM live, because a lagging cache would also show no operation.
func (s *testNS) waitInProgress(name, field, want string) {
	s.Helper()
	s.eventually(field, want, func() string {
		s.vm(name) // its events trigger the next check
		return s.get(vms, name).text("status", field)
	})
}

func (s *testNS) holdSnapshot(name string) {
	s.Helper()
	s.createOperation(snapshots, "VirtualMachineSnapshot", name, true, object{"source": vmReference(name)})
	s.waitInProgress(name, "snapshotInProgress", name)
}

// startRestore restores the snapshot with this name.
func (s *testNS) startRestore(name string, held bool, extraSpec object) object {
	s.Helper()
	spec := object{"virtualMachineSnapshotName": name, "target": vmReference(name)}
	maps.Copy(spec, extraSpec)
	return s.createOperation(restores, "VirtualMachineRestore", name, held, spec)
}

func (s *testNS) waitRestore(name string) {
	s.Helper()
	s.eventually("the restore is complete", "true", func() string { return s.cached(restores, name).text("status", "complete") })
}

// createWithDisk creates a VM whose disk is a DataVolume of the same name. Without one, nothing can be held on the lab.
func (s *testNS) createWithDisk(name, strategy string) {
	s.Helper()
	s.importISO(name, "")
	s.createVM(name, vmSpec{strategy: strategy, disk: name})
	if strategy == "Halted" {
		s.waitSettled(name)
		return
	}
	if strategy == "Manual" {
		require.Equal(s, "202", s.callVerb(name, "start"))
	}
	s.waitRunning(name)
	s.waitNoStateChanges(name)
}

func (s *testNS) tryMerge(name string, patch object) string {
	s.Helper()
	return s.normalize(s.patch(mergePatch, s.path(vms, name), patch), name)
}

func TestSnapshotInProgress(t *testing.T) {
	s := gatesOn(t)
	const runningState = `Cannot update vm running state until snapshot "NAME" completes`
	for name, check := range map[string]func(s *testNS, name string){
		"volumes and the run strategy are locked until it ends": func(s *testNS, name string) {
			s.createWithDisk(name, "Halted")
			s.holdSnapshot(name)
			require.Equal(s, denied+`Cannot update vm disks or volumes until snapshot "NAME" completes`, s.tryMerge(name, mediaPatch(emptyTray)))
			require.Equal(s, denied+runningState, s.tryMerge(name, strategyPatch("Manual")))
			require.Equal(s, deniedWrapped+runningState, s.callVerb(name, "start"))
			require.Equal(s, deniedWrapped+runningState, s.callVerb(name, "start dry run"))
			s.merge(snapshots, name, annotated(hold, nil))
			s.waitSnapshot(name)
			require.Equal(s, "202", s.callVerb(name, "start"))
		},
		"disks and annotations may change": func(s *testNS, name string) {
			s.createWithDisk(name, "Halted")
			s.holdSnapshot(name)
			s.merge(vms, name, annotated("note", "x"))
			s.merge(vms, name, templatePatch(annotated("note", "x")))
			s.merge(vms, name, templatePatch(object{"spec": object{"domain": object{
				"rebootPolicy": "Terminate", "devices": object{"disks": vmSpec{cd: emptyTray, cdFirst: true}.disks()},
			}}}))
		},
		"a refused forced stop leaves the grace period at 0": func(s *testNS, name string) {
			s.createWithDisk(name, "Always")
			s.holdSnapshot(name)
			require.Equal(s, deniedWrapped+runningState, s.callVerb(name, "stop grace 0"))
			require.Equal(s, "0", s.get(vmis, name).text("spec", "terminationGracePeriodSeconds"))
		},
		"a restart is accepted": func(s *testNS, name string) {
			s.createWithDisk(name, "Always")
			s.holdSnapshot(name)
			require.Equal(s, "202", s.callVerb(name, "restart grace 0"))
		},
		"a Manual VM can be stopped": func(s *testNS, name string) {
			s.createWithDisk(name, "Manual")
			s.holdSnapshot(name)
			require.Equal(s, "202", s.callVerb(name, "stop grace 0"))
			s.waitNoVMI(name)
		},
		"deleting the snapshot unlocks the VM": func(s *testNS, name string) {
			s.createWithDisk(name, "Halted")
			s.holdSnapshot(name)
			s.remove(snapshots, name, nil)
			s.waitInProgress(name, "snapshotInProgress", "")
		},
		"it waits for a volume without locking the VM": func(s *testNS, name string) {
			s.createVM(name, vmSpec{strategy: "Halted", disk: name})
			s.createOperation(snapshots, "VirtualMachineSnapshot", name, false, object{"source": vmReference(name)})
			s.consistently("waiting", "InProgress", func() string {
				return s.cached(snapshots, name).phase() + s.vm(name).text("status", "snapshotInProgress")
			})
			s.importISO(name, "")
			s.waitSnapshot(name)
		},
	} {
		s.row(name, func(s *testNS) { check(s, rowName(name)) })
	}
}

func TestRestoreInProgress(t *testing.T) {
	s := gatesOn(t)
	s.row("only the run strategy is locked, and other changes are lost", func(s *testNS) {
		const name, message = "locked", `Cannot update VM runStrategy until restore "NAME" completes`
		s.createWithDisk(name, "Halted")
		s.snapshot(name)
		s.startRestore(name, true, nil)
		s.waitInProgress(name, "restoreInProgress", name)
		require.Equal(s, denied+message, s.tryMerge(name, strategyPatch("Manual")))
		require.Equal(s, deniedWrapped+message, s.callVerb(name, "start"))
		s.merge(vms, name, mediaPatch(emptyTray))
		s.merge(vms, name, templatePatch(annotated("note", "x")))
		s.merge(restores, name, annotated(hold, nil))
		s.waitRestore(name)
		vm := s.get(vms, name)
		require.Empty(s, vm.text("status", "restoreInProgress"))
		require.Empty(s, vm.text("spec", "template", "metadata", "annotations", "note"))
	})
	s.row("it waits for the VMI to end without locking the VM", func(s *testNS) {
		const name = "running"
		s.createWithDisk(name, "Always")
		s.snapshot(name)
		s.startRestore(name, false, nil)
		s.consistently("waiting", "false", func() string {
			return s.cached(restores, name).text("status", "complete") + s.vm(name).text("status", "restoreInProgress")
		})
		require.Equal(s, "202", s.callVerb(name, "stop grace 0"))
		s.waitRestore(name)
	})
}
