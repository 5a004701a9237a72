package controlplane

import (
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/targetcluster"
)

const karpenterTaint = "karpenter.sh/disrupted"

// requireDrainByTaint evicts as Karpenter does, without a cordon. cp-0 must be the one member that is sick.
func (p plane) requireDrainByTaint() {
	p.Helper()
	sickHost, healthyHost := p.host(0), p.host(1)
	sick, healthy := p.launcher("cp-0"), p.launcher("cp-1")
	p.waitPhase(0, v1alpha1.MemberUnhealthy)
	p.waitMinAvailable(3)
	p.taint(sickHost, karpenterTaint)
	p.taint(healthyHost, karpenterTaint)

	p.Log("while the controller is paused, neither leaves")
	require.NoError(p, p.controller.Signal(syscall.SIGSTOP))
	require.ErrorContains(p, p.evictPod(sick), deniedByPDB)
	require.ErrorContains(p, p.evictPod(healthy), deniedByPDB)
	require.Nil(p, p.launcher("cp-0").DeletionTimestamp)
	require.NoError(p, p.controller.Signal(syscall.SIGCONT))

	p.Log("the healthy member stays, and its drain is reported")
	p.waitDenied("cp-1", "member cp-0 of cp is")
	require.ErrorContains(p, p.client.Delete(p.ctx(), healthy), deniedByGuard)
	p.run(3, "check-drain", healthyHost)
	require.Regexp(p, healthyHost+` +yes +`+karpenterTaint+` +1 +no`, p.run(0, "status"))
	p.eventually("the status names the drain", func() bool {
		return strings.Contains(p.object().Status.Message, "the drain of "+healthyHost+" waits")
	})

	p.Log("the sick member leaves")
	p.eventually("its eviction has ended", func() bool {
		err := client.IgnoreNotFound(p.evictPod(sick))
		require.True(p, err == nil || apierrors.IsTooManyRequests(err), err)
		return err == nil
	})
	p.waitPhase(0, v1alpha1.MemberPending)
	require.ErrorContains(p, p.evictPod(healthy), deniedByGuard)
	require.Nil(p, p.launcher("cp-1").DeletionTimestamp)
}

func TestDrainByTaintTakesOnlyTheSickMember(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	e.annotateGuest("cp-0", guest.KeyAgent, "false")
	p.requireDrainByTaint()
}

func TestRealTargetDrainByTaintTakesOnlyTheMemberWithADeadEtcd(t *testing.T) {
	r := connectRealTarget(t, targetcluster.Node{Name: "cp-0"}, targetcluster.Node{Name: "cp-1"}, targetcluster.Node{Name: "cp-2"})
	r.cluster.Members[0].Etcd.Kill()
	r.requireDrainByTaint()
	require.True(t, r.cluster.Members[1].AcceptsWrites(t))
	require.False(t, r.survivesLossOf(r.cluster.Members[1]), "the refusals are right")
}
