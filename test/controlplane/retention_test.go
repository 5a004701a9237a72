package controlplane

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// snapshotAndRestore returns the name of the member's restored root claim.
func (p plane) snapshotAndRestore(index int) string {
	p.Helper()
	member := vmpolicy.MemberName(p.name, index)
	const operation = "{apiVersion: snapshot.kubevirt.io/v1beta1, kind: VirtualMachine%s, metadata: {name: %s}, spec: {%s: {apiGroup: kubevirt.io, kind: VirtualMachine, name: %[2]s}, %[4]s}}"
	p.patch(p.vm(member), "spec: {runStrategy: Halted}")
	p.waitPhase(index, v1alpha1.MemberOff)
	p.create(operation, "Snapshot", member, "source", "")
	p.kubectl("wait", "vmsnapshot/"+member, "--for=condition=Ready", "--timeout=3m").succeeds()
	p.create(operation, "Restore", member, "target", "virtualMachineSnapshotName: "+member)
	p.kubectl("wait", "vmrestore/"+member, "--for=condition=Ready", "--timeout=3m").succeeds()
	p.eventually("the VM can be started", func() bool { return p.vm(member).Status.RestoreInProgress == nil })
	p.patch(p.vm(member), "spec: {runStrategy: Always}")
	return vmpolicy.RootClaim(p.vm(member))
}

func TestRestoredDisksAreRetainedReusedAndDeletedByPolicy(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	restored := p.snapshotAndRestore(0)
	e.waitDenied("cp-1", restored+" is a restored copy")
	p.confirmDisks("cp-0 can count as healthy")
	p.waitHealthy()
	uid := e.claim(restored).UID

	e.kubectl("delete", "vcp", "cp").succeeds()
	p = e.createPlane("cp", installedSpec, "deletionPolicy: Delete")
	p.confirmDisks("cp-0 gets the PersistentVolumeClaim " + restored)
	p.waitHealthy()
	require.Equal(t, uid, p.object().Status.Members[0].Disks[0].UID)

	e.kubectl("delete", "vcp", "cp").succeeds()
	e.eventually("its disks are deleted", func() bool { return e.claim(restored).UID+e.claim("cp-1-root").UID == "" })
	require.NotEmpty(t, e.claim("cp-0-root").UID, "only the previous control plane has used it")
}
