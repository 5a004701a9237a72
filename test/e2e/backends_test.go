package e2e

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// A scenario that holds on both backends has one body, which takes a [Space]. TestX runs it on the simulator, and
// TestLabX on the lab.

// onSimulator runs a scenario on a simulator of its own.
func onSimulator(t *testing.T, scenario func(*testing.T, *Space)) {
	t.Parallel()
	scenario(t, simulatedSpace(t, sim.Options{}))
}

// onSimulatorWithBothGates runs a scenario with the feature gates on and off, as LAB_GATES does on the lab.
func onSimulatorWithBothGates(t *testing.T, scenario func(*testing.T, *Space)) {
	t.Parallel()
	for name, gates := range bothGates {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(t, simulatedSpace(t, sim.Options{Gates: gates}))
		})
	}
}

// onLab runs a scenario under the shipped ClusterRole; see also [forBothRoles].
func onLab(t *testing.T, scenario func(*testing.T, *Space)) {
	t.Parallel()
	scenario(t, NewSpace(t, ShippedRole))
}

// simulatedSpace returns a namespace on a new simulator, in which the server has every permission.
func simulatedSpace(t *testing.T, opts sim.Options) *Space {
	t.Helper()
	cluster := simcluster.Start(t, opts)
	kube, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	objects, err := dynamic.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	clients := &Lab{kube: kube, virt: simcluster.Virt(t, cluster), dynamic: objects}
	s := clients.newNamespace(t)
	s.role = ShippedRole
	s.Account = cluster.RESTConfig()
	return s
}

// waitingClass returns the storage class that binds at the first consumer.
func (s *Space) waitingClass() string {
	if s.isSimulated() {
		return "local"
	}
	return "lab-local"
}

// quietPeriod is how long to check that something does not happen.
func (s *Space) quietPeriod() time.Duration {
	if s.isSimulated() {
		return 50 * time.Millisecond
	}
	return time.Second
}
