package sim_test

import (
	"context"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/scheme"
	kubevirtv1 "kubevirt.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// labeller is a controller that labels each VM with its status.
type labeller struct{ client.Client }

func (l labeller) Reconcile(ctx context.Context, r ctrl.Request) (ctrl.Result, error) {
	var vm kubevirtv1.VirtualMachine
	if err := l.Get(ctx, r.NamespacedName, &vm); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	changed := vm.DeepCopy()
	if changed.Labels == nil {
		changed.Labels = map[string]string{}
	}
	changed.Labels["seen"] = string(vm.Status.PrintableStatus)
	return ctrl.Result{}, l.Patch(ctx, changed, client.MergeFrom(&vm))
}

// startManager runs the controller with leader election until ctx is done. The channel closes on election.
func startManager(ctx context.Context, t *testing.T, c cluster, id string) (elected <-chan struct{}) {
	t.Helper()
	s := runtime.NewScheme()
	require.NoError(t, scheme.AddToScheme(s))
	require.NoError(t, kubevirtv1.AddToScheme(s))
	lease, renew, retry := 30*time.Second, 20*time.Second, 50*time.Millisecond
	m, err := ctrl.NewManager(c.RESTConfig(), ctrl.Options{Scheme: s, Metrics: server.Options{BindAddress: "0"}, Logger: logr.Discard(),
		Controller:     config.Controller{SkipNameValidation: new(true)}, // a test may run several times
		LeaderElection: true, LeaderElectionID: "labeller", LeaderElectionNamespace: "default", LeaderElectionReleaseOnCancel: true,
		LeaseDuration: &lease, RenewDeadline: &renew, RetryPeriod: &retry})
	require.NoError(t, err)
	require.NoError(t, ctrl.NewControllerManagedBy(m).Named(id).For(&kubevirtv1.VirtualMachine{}).Complete(labeller{m.GetClient()}))
	done := make(chan error, 1)
	go func() { done <- m.Start(ctx) }()
	t.Cleanup(func() { require.NoError(t, <-done) })
	return m.Elected()
}

func TestControllerRuntimeWorksOnTheSimulator(t *testing.T) {
	log.SetLogger(logr.Discard())
	c := startCluster(t, sim.Options{Fleet: sim.DefaultFleet(), Delays: noDelays()})
	first, stopFirst := context.WithCancel(t.Context())
	second, stopSecond := context.WithCancel(t.Context())
	t.Cleanup(stopSecond)
	t.Cleanup(stopFirst)
	<-startManager(first, t, c, "first")
	waiting := startManager(second, t, c, "second")
	waitForLabel := func(name, want string) {
		t.Helper()
		waitFor(t, func() bool { return c.vm(t, name).Labels["seen"] == want }, name, want)
	}
	waitForLabel("node-0", "Running")
	waitForLabel("node-1", "Stopped")
	select {
	case <-waiting:
		t.Fatal("both managers were elected")
	default:
	}
	c.Faults().Expire("virtualmachines") // the cache has to list again
	c.Faults().DropWatches("virtualmachines")
	_, err := c.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-1", types.MergePatchType, []byte(`{"spec":{"runStrategy":"Always"}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	waitForLabel("node-1", "Running")
	stopFirst()
	<-waiting
	lease, err := c.kube.CoordinationV1().Leases("default").Get(t.Context(), "labeller", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, int32(1), *lease.Spec.LeaseTransitions)
	createVM(t, c, newVM("late", "Halted"))
	waitForLabel("late", "Stopped")
}
