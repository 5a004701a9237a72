package controlplane

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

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

// stateClaims returns the claims with TPM state and EFI variables.
func (e *env) stateClaims() []corev1.PersistentVolumeClaim {
	var claims corev1.PersistentVolumeClaimList
	e.list(&claims, client.HasLabels{"persistent-state-for"})
	return claims.Items
}

// stateUIDs leaves out the claims that are being deleted.
func (e *env) stateUIDs() (uids []string) {
	for _, claim := range e.stateClaims() {
		if claim.DeletionTimestamp == nil {
			uids = append(uids, string(claim.UID))
		}
	}
	return uids
}

// requireRetainKeepsState deletes a healthy control plane, creates it again on its disks, and then deletes those too.
func (p plane) requireRetainKeepsState(want []string, cascade string) {
	p.Helper()
	require.Len(p, want, 3)
	p.patchSpec("deletionPolicy: Retain")
	p.kubectl("delete", "vcp", p.name, "--cascade="+cascade).succeeds()
	p.eventually("the garbage collector has dealt with the state", func() bool {
		return !slices.ContainsFunc(p.stateClaims(), func(c corev1.PersistentVolumeClaim) bool { return metav1.GetControllerOf(&c) != nil })
	})
	require.Equal(p, want, p.stateUIDs())

	p.createPlane(p.name, installedSpec, "deletionPolicy: Delete")
	p.confirmDisks("gets a new VM")
	p.waitHealthy()
	require.Equal(p, want, p.stateUIDs(), "the new VMs use it")
	p.kubectl("delete", "vcp", p.name, "--cascade="+cascade).succeeds()
	require.Empty(p, p.stateUIDs())
}

func TestPersistentStateFollowsDeletionPolicy(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "template: {spec: {domain: {devices: {tpm: {persistent: true}}}}}")
	state := e.stateUIDs()
	old := e.vmi("cp-1").UID
	e.kubectl("delete", "vm", "cp-1", "--cascade=foreground").succeeds()
	e.eventually("the member runs again", func() bool {
		vmi := e.vmi("cp-1")
		return vmi.UID != old && vmi.IsRunning()
	})
	p.waitHealthy()
	p.requireRetainKeepsState(state, "foreground")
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
	require.Empty(t, e.stateUIDs())
}
