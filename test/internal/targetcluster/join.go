package targetcluster

import (
	"slices"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// PowerOff ends the member's processes and its kubelet. Its Node, its etcd pod and its place in etcd remain.
func (m *Member) PowerOff() {
	m.stopKubelet()
	m.Etcd.Kill()
	m.APIServer.Kill()
	m.controllerManager.Kill()
}

// JoinStep is a part of what kubeadm join does.
type JoinStep struct {
	// Result describes the member after the step.
	Result string
	Run    func(testing.TB)
}

// JoinSteps brings a member that is powered off back with empty disks. Like kubeadm, they fail if etcd still lists the
// member or its Node still exists. The Node comes first if the kubelet uses the balancer, and otherwise last.
func (m *Member) JoinSteps() []JoinStep {
	node := []JoinStep{{"has a Node", m.startKubelet}}
	etcd := []JoinStep{
		{"is a learner that has not started", m.addLearner},
		{"is a learner", func(testing.TB) { m.startEmptyEtcd() }},
		{"is a voter", func(t testing.TB) { m.Promote(t); m.startControlPlane(t) }},
	}
	if m.node.UsesBalancer {
		return slices.Concat(node, etcd)
	}
	return slices.Concat(etcd, node)
}

func (m *Member) startControlPlane(t testing.TB) {
	t.Helper()
	m.startProcesses()
	harness.Eventually(t, func() bool { return m.cluster.isReady(t, m.apiAddress) }, "the API server of %s does not become ready", m.Name)
}
