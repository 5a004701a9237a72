package maintenance

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// blockedPair has the maintenances host-0 and host-1 of those nodes, which wait because the third member is not ready.
type blockedPair struct {
	*Reconciler
	t     *testing.T
	now   time.Time
	views int
}

func newBlockedPair(t *testing.T) *blockedPair {
	p := &blockedPair{t: t, now: fixture.Started.Add(time.Hour)}
	builder := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Namespaced(fixture.ControlPlane("cp"))...).
		WithObjects(fixture.Node(0), fixture.Node(1), fixture.Node(2)).WithStatusSubresource(&v1alpha1.HostMaintenance{}).
		WithIndex(&corev1.Pod{}, "spec.nodeName", func(client.Object) []string { return nil })
	for _, name := range []string{"host-0", "host-1"} {
		builder.WithObjects(&v1alpha1.HostMaintenance{
			ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID(name)}, Spec: v1alpha1.HostMaintenanceSpec{Hosts: []string{name}},
		})
	}
	countViews := func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
		if _, isView := list.(*kubevirtv1.VirtualMachineList); isView {
			p.views++
		}
		return c.List(ctx, list, options...)
	}
	cluster := builder.WithInterceptorFuncs(interceptor.Funcs{List: countViews}).Build()
	p.Reconciler = &Reconciler{
		Client: cluster, Live: cluster, Namespace: "ours", Recorder: &events.FakeRecorder{}, Logger: slog.New(slog.DiscardHandler),
		Now: func() time.Time { return p.now },
	}
	p.setThirdMember(corev1.ConditionFalse)
	for range 6 {
		require.Empty(t, p.step("host-0")+p.step("host-1"))
	}
	p.now, p.views = p.now.Add(pollInterval), 0
	return p
}

func (p *blockedPair) setThirdMember(ready corev1.ConditionStatus) {
	var pod corev1.Pod
	require.NoError(p.t, p.Client.Get(p.t.Context(), client.ObjectKey{Namespace: "cp", Name: "launcher-prod-2"}, &pod))
	pod.Status.Conditions[0].Status = ready
	require.NoError(p.t, p.Client.Status().Update(p.t.Context(), &pod))
}

// step reconciles a maintenance once, and returns the holder of the Lease.
func (p *blockedPair) step(name string) string {
	_, err := p.Reconcile(p.t.Context(), reconcile.Request{NamespacedName: client.ObjectKey{Name: name}})
	require.NoError(p.t, err)
	s := &state{HostMaintenance: &v1alpha1.HostMaintenance{}}
	_, err = p.readLease(p.t.Context(), s)
	require.NoError(p.t, err)
	return s.leaseHolder
}

func TestWaitingMaintenancesShareTheirView(t *testing.T) {
	p := newBlockedPair(t)
	for round := range 3 {
		require.Empty(t, p.step("host-0")+p.step("host-1"))
		require.Equal(t, round+1, p.views)
	}
	p.step("host-0")
	p.setThirdMember(corev1.ConditionTrue)
	p.now = p.now.Add(pollInterval)
	require.Equal(t, "host-1", p.step("host-1"), "a view ends with its interval")
}

func TestNoStepRestsOnASharedView(t *testing.T) {
	p := newBlockedPair(t)
	p.setThirdMember(corev1.ConditionTrue)
	require.NoError(t, p.readView(t.Context(), p.now))
	p.setThirdMember(corev1.ConditionFalse)
	require.Empty(t, p.step("host-1"))
}
