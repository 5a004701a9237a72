package controlplane

import (
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/targetcluster"
)

// All pods are ready throughout, so a PDB with its ordinary value would let the drain end quorum.
func TestRealTargetDrainWaitsForADeadEtcdWhileTheControllerIsDown(t *testing.T) {
	r := connectRealTarget(t, targetcluster.Node{Name: "cp-0"}, targetcluster.Node{Name: "cp-1"}, targetcluster.Node{Name: "cp-2"})
	drained, failed := r.cluster.Members[0], r.cluster.Members[2]
	instance := r.vmi(drained.Name).UID
	failed.Etcd.Kill()
	r.waitDenied(drained.Name, "member cp-2 of cp is unhealthy")
	r.waitCondition(v1alpha1.Drainable, "False", "MemberUnavailable")
	drain := r.drain(r.host(0))
	r.waitRefusals(drain, deniedByGuard, 2)

	require.NoError(t, r.controller.Signal(syscall.SIGSTOP))
	r.waitRefusals(drain, deniedByPDB, 1)
	require.NoError(t, r.controller.Signal(syscall.SIGCONT))
	r.waitRefusals(drain, deniedByGuard, 1)

	r.controller.Kill()
	r.waitRefusals(drain, deniedByPDB, 1)
	r.startController()
	r.waitRefusals(drain, deniedByGuard, 1)
	r.controller.Kill() // it has had no time to check the target cluster, and must not have lowered the PDB
	r.waitRefusals(drain, deniedByPDB, 1)
	require.False(t, r.survivesLossOf(drained), "the refusals are right")

	r.cluster.Repair(t)
	r.waitRefusals(drain, deniedByPDB, 1) // nobody has seen the repair
	require.Equal(t, instance, r.vmi(drained.Name).UID)
	r.startController()
	drain.succeeds()
	require.NotEqual(t, instance, r.vmi(drained.Name).UID)
	drained.Etcd.Kill()
	r.eventually("etcd survives the eviction", func() bool { return failed.AcceptsWrites(t) })
}

// waitRefusals waits until a drain has been refused n more times with this text. The drain must not end meanwhile.
func (e *env) waitRefusals(drain *kubectl, text string, n int) {
	e.Helper()
	want := strings.Count(drain.Text(), text) + n
	e.eventually("the drain is refused: "+text, func() bool {
		require.False(e, drain.HasExited(), "the drain has not waited:\n%s", drain.Text())
		return strings.Count(drain.Text(), text) >= want
	})
}
