package controlplane

import (
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/targetcluster"
)

const (
	// noticeWithin is the manual's promise. These tests shorten only the stabilization period, which could hide a late check.
	noticeWithin = 25 * time.Second
	// holdFor covers two more checks.
	holdFor = 20 * time.Second
)

// realTarget is the control plane cp, connected to real etcd members and API servers.
type realTarget struct {
	plane
	cluster *targetcluster.Cluster
	// history prints each state of the control plane with the phases of its members. Events would be dropped in a burst.
	history *kubectl
}

func targetPrograms(t *testing.T) targetcluster.Programs {
	t.Helper()
	programs := targetcluster.Programs{HAProxy: os.Getenv("HAPROXY"), Etcdctl: os.Getenv("ETCDCTL")}
	if programs.HAProxy == "" || programs.Etcdctl == "" {
		t.Skip("needs HAProxy and etcdctl: make test-target-processes")
	}
	return programs
}

func connectRealTarget(t *testing.T, nodes ...targetcluster.Node) realTarget {
	t.Helper()
	programs := targetPrograms(t)
	r := realTarget{plane: newEnv(t).createHealthyPlane("cp")}
	r.cluster = targetcluster.Start(t, programs, nodes...)
	r.history = r.kubectl("get", "vcp/cp", "--watch", "-o", `jsonpath={.status.conditions[?(@.type=="Available")].reason}: {.status.members[*].phase}{"\n"}`)
	r.waitOutput(r.history, "Healthy:")
	t.Cleanup(func() {
		require.False(t, r.history.HasExited(), "the watch ended early")
		require.NotContains(t, r.history.Out.String(), v1alpha1.ReasonQuorumLost, "a majority of the members has run throughout")
	})
	require.Contains(t, r.connect(0, "cp", "--target-kubeconfig", r.cluster.Kubeconfig), "the health of its etcd")
	r.waitCondition(v1alpha1.EtcdVerified, "True", "EtcdVerified")
	r.waitHealthy()
	r.waitEvictable("cp-0")
	return r
}

// targetFaults each break a sound cluster. They leave it so that restarting its processes repairs it.
var targetFaults = []struct {
	name  string
	cause func(realTarget)
}{
	{"etcd stops", func(r realTarget) {
		m := r.cluster.ControllerManagerLeader(r).Others()[0]
		m.Etcd.Kill()
		r.requireFailedEtcd(m)
	}},
	{"etcd stops beside the leading controller manager", func(r realTarget) {
		m := r.cluster.ControllerManagerLeader(r)
		m.Etcd.Kill()
		r.requireFailedEtcd(m)
	}},
	{"the leader of etcd freezes", func(r realTarget) {
		m := r.cluster.Members[slices.IndexFunc(r.cluster.Members, func(m *targetcluster.Member) bool { return m.LeadsEtcd(r) })]
		require.NoError(r, m.Etcd.Signal(syscall.SIGSTOP))
		defer func() { _ = m.Etcd.Signal(syscall.SIGCONT) }()
		r.requireFailedEtcd(m)
	}},
	{"an API server stops", func(r realTarget) {
		m := r.cluster.Members[1]
		m.APIServer.Kill()
		r.requireProtected(m.Others())
		require.True(r, m.AcceptsWrites(r))
		require.Contains(r, r.waitBlamed(m), "API server")
	}},
	{"a member is removed and returns as a learner", func(r realTarget) {
		m := r.cluster.Members[2]
		m.RemoveFromEtcd(r)
		r.requireFailedEtcd(m)
		m.JoinAsLearner(r)
		defer m.Promote(r)
		r.requireFailedEtcd(m)
	}},
	{"etcd is out of space and then stops", func(r realTarget) {
		m := r.cluster.Members[0]
		disarm := m.RaiseSpaceAlarm(r)
		defer disarm()
		r.requireProtected(r.cluster.Members)
		require.False(r, m.Others()[0].AcceptsWrites(r))
		m.Etcd.Kill()
		r.requireProtected(r.cluster.Members)
		r.waitDenied("cp-1", "NOSPACE") // no member can write, so none stands out
	}},
	{"the balancer stops", func(r realTarget) {
		r.cluster.StopBalancer()
		require.Contains(r, r.waitCondition(v1alpha1.Available, "Unknown", "Unknown"), "load balancer")
	}},
}

func TestRealTargetWithLocalKubelets(t *testing.T) {
	testTargetFaults(t, targetcluster.Node{})
}

func TestRealTargetWithKubeletsBehindTheBalancer(t *testing.T) {
	testTargetFaults(t, targetcluster.Node{UsesBalancer: true})
}

func testTargetFaults(t *testing.T, node targetcluster.Node) {
	var nodes []targetcluster.Node
	for _, node.Name = range []string{"cp-0", "cp-1", "cp-2"} {
		nodes = append(nodes, node)
	}
	connected := connectRealTarget(t, nodes...)
	for _, fault := range targetFaults {
		t.Run(fault.name, func(t *testing.T) {
			r := connected
			r.env = r.forSubtest(t)
			defer r.repair()
			fault.cause(r)
		})
	}
}

func TestRealTargetIsNeverBlamedWhileSound(t *testing.T) {
	r := connectRealTarget(t,
		targetcluster.Node{Name: "cp-0", ClockOffset: time.Hour},
		targetcluster.Node{Name: "cp-1", ClockOffset: -time.Hour, UsesBalancer: true},
		targetcluster.Node{Name: "cp-2", LeaseDuration: 2 * time.Minute},
	)
	verdicts := func() (all []string) {
		for _, m := range r.cluster.Members {
			all = append(all, r.vm(m.Name).Annotations[markers.TargetHealth])
		}
		return all
	}
	before := verdicts()
	time.Sleep(5 * time.Minute)
	r.controller.Kill()
	r.startController()
	time.Sleep(5 * time.Minute)
	require.Equal(t, before, verdicts(), "each has the time of its last change")
	require.NotContains(t, r.history.Out.String(), string(v1alpha1.MemberUnhealthy))
	require.NoError(t, r.evict("cp-0", "All"))
}

func TestRealTargetWithADeadVoterThatIsNoMember(t *testing.T) {
	r := connectRealTarget(t, targetcluster.Node{Name: "cp-0"}, targetcluster.Node{Name: "cp-1"}, targetcluster.Node{Name: "cp-2"},
		targetcluster.Node{Name: "metal", JoinsLater: true})
	members := r.cluster.Members[:3]
	metal := r.cluster.Members[3]
	metal.LabelNode(t)
	r.eventually("the fourth voter is seen to work", func() bool { return quorum.VerdictOf(r.vm("cp-0")).OtherNodes.Working == 1 })
	r.waitEvictable("cp-0")

	metal.Etcd.Kill()
	metal.APIServer.Kill()
	r.requireProtected(members)
	r.waitDenied("cp-0", "remove it from etcd and delete its Node")
	require.Contains(t, r.waitCondition(v1alpha1.Drainable, "False", "EtcdVoterUnavailable"), "Node metal")
	r.waitCondition(v1alpha1.Degraded, "True", "EtcdVoterFailing")
	require.False(t, r.survivesLossOf(members[0]), "the refusal is right")

	metal.RemoveFromEtcd(t)
	r.waitDenied("cp-0", "delete its Node") // kubeadm does not show who has left
	metal.DeleteNode(t)
	r.waitHealthy()
	r.waitEvictable("cp-0")

	members[0].Etcd.Kill()
	r.eventually("etcd survives the eviction that is now allowed", func() bool { return members[1].AcceptsWrites(t) })
}

// survivesLossOf freezes the member's etcd for long enough to elect another leader, and reports whether etcd then accepts a write.
func (r realTarget) survivesLossOf(m *targetcluster.Member) bool {
	r.Helper()
	require.NoError(r, m.Etcd.Signal(syscall.SIGSTOP))
	time.Sleep(5 * time.Second)
	accepts := m.Others()[0].AcceptsWrites(r)
	require.NoError(r, m.Etcd.Signal(syscall.SIGCONT))
	r.eventually(m.Name+" accepts writes again", func() bool { return m.AcceptsWrites(r) })
	return accepts
}

// requireFailedEtcd is called right after a fault of the member's etcd.
func (r realTarget) requireFailedEtcd(m *targetcluster.Member) {
	r.Helper()
	r.requireProtected(m.Others())
	require.False(r, m.AcceptsWrites(r))
	for _, other := range m.Others() {
		r.eventually(other.Name+" accepts writes", func() bool { return other.AcceptsWrites(r) })
	}
	require.Contains(r, r.waitBlamed(m), "etcd")
}

// requireProtected is called right after a fault. From noticeWithin on, the guard must deny the eviction of each member.
func (r realTarget) requireProtected(members []*targetcluster.Member) {
	r.Helper()
	var lastAllowed time.Duration
	for fault := time.Now(); time.Since(fault) < noticeWithin+holdFor; time.Sleep(time.Second) {
		for _, m := range members {
			elapsed := time.Since(fault)
			if err := r.evict(m.Name, "All"); err == nil {
				lastAllowed = elapsed
			} else {
				require.True(r, apierrors.IsTooManyRequests(err), err)
			}
		}
	}
	r.Log("the last eviction was allowed after", lastAllowed.Round(time.Second))
	require.Less(r, lastAllowed, noticeWithin)
}

// waitBlamed waits until only this member is unhealthy, and returns why the others must stay.
func (r realTarget) waitBlamed(m *targetcluster.Member) (refusal string) {
	r.Helper()
	r.eventually("only "+m.Name+" is blamed", func() bool {
		err := r.evict(m.Others()[0].Name, "All")
		require.Error(r, err)
		refusal = err.Error()
		return strings.Contains(refusal, "member "+m.Name+" of cp is unhealthy") && r.object().Status.HealthyMembers == 2
	})
	return refusal
}

// repair touches only the target cluster. The control plane must recover by itself.
func (r realTarget) repair() {
	r.Helper()
	r.cluster.Repair(r)
	r.waitHealthy()
	for _, m := range r.cluster.Members {
		r.eventually(m.Name+" accepts writes", func() bool { return m.AcceptsWrites(r) })
		r.waitEvictable(m.Name)
	}
}
