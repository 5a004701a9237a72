package maintenance

import (
	"fmt"
	"log/slog"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	restfake "k8s.io/client-go/rest/fake"
	"k8s.io/client-go/tools/events"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

var nodeMaintenanceTaint = corev1.Taint{Key: "medik8s.io/drain", Effect: corev1.TaintEffectNoSchedule}

func makeUnschedulable(o *quorum.Objects, member int) {
	o.VMIs[member].Status = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Scheduling, Conditions: []kubevirtv1.VirtualMachineInstanceCondition{
		{Type: kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled), Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable},
	}}
	o.Launchers[member].Spec.NodeName = ""
	o.Launchers[member].Status = corev1.PodStatus{Phase: corev1.PodPending}
}

// newDeadlock has host-0 and host-1 cordoned. The first member of east waits for host-0, and the second of west for host-1.
func newDeadlock(edit func(quorum.Nodes)) (*memberMover, *events.FakeRecorder) {
	east, west := fixture.ControlPlane("east"), fixture.ControlPlane("west")
	makeUnschedulable(east, 0)
	makeUnschedulable(west, 1)
	east.Nodes["host-0"].Spec.Unschedulable = true
	east.Nodes["host-1"].Spec.Unschedulable = true
	edit(east.Nodes)
	builder := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Namespaced(east)...).WithObjects(fixture.Namespaced(west)...)
	for _, node := range east.Nodes {
		builder.WithObjects(node)
	}
	recorder := events.NewFakeRecorder(9)
	now := func() time.Time { return fixture.Started.Add(time.Hour) }
	return &memberMover{Gate: eviction.Gate{Client: builder.Build(), Now: now}, recorder: recorder, logger: slog.New(slog.DiscardHandler)}, recorder
}

// resolveOnce runs one round and returns the pods that tolerate a cordon afterwards.
func resolveOnce(t *testing.T, r *memberMover) (placed []string) {
	require.NoError(t, r.reconcile(t.Context()))
	var pods corev1.PodList
	require.NoError(t, r.Client.List(t.Context(), &pods))
	for i := range pods.Items {
		if pod := &pods.Items[i]; hostnode.ToleratesCordon(pod) {
			require.Subset(t, pod.Spec.Tolerations, hostnode.LatecomerTolerations())
			require.NotContains(t, fmt.Sprint(pod.Spec.Tolerations), "karpenter")
			placed = append(placed, client.ObjectKeyFromObject(pod).String())
		}
	}
	return placed
}

func TestDeadlockLetsOnePendingMemberStartOnABlockedNode(t *testing.T) {
	for name, c := range map[string]struct {
		edit   func(quorum.Nodes)
		placed []string
	}{
		"cordons":  {func(quorum.Nodes) {}, []string{"east/launcher-prod-0"}},
		"no drain": {func(h quorum.Nodes) { h["host-0"].Spec.Unschedulable, h["host-1"].Spec.Unschedulable = false, false }, nil},
		"a NodeMaintenance whose node was uncordoned": {
			func(h quorum.Nodes) { h["host-0"].Spec = corev1.NodeSpec{Taints: []corev1.Taint{nodeMaintenanceTaint}} }, []string{"east/launcher-prod-0"},
		},
		"Karpenter would shut the node down under a member that tolerates its taint": {
			func(h quorum.Nodes) {
				h["host-0"].Spec = corev1.NodeSpec{Taints: []corev1.Taint{{Key: "karpenter.sh/disrupted", Effect: corev1.TaintEffectNoSchedule}}}
			}, []string{"west/launcher-prod-1"},
		},
		"another taint keeps the first member off": {
			func(h quorum.Nodes) {
				h["host-0"].Spec.Taints = []corev1.Taint{{Key: "broken", Effect: corev1.TaintEffectNoSchedule}}
			}, []string{"west/launcher-prod-1"},
		},
		"a drained node could get the member": {func(h quorum.Nodes) {
			h["host-3"] = fixture.Node(3)
			h["host-3"].Spec.Unschedulable = true
		}, nil},
	} {
		r, recorder := newDeadlock(c.edit)
		require.Empty(t, resolveOnce(t, r), "%s: the scheduler gets one round", name)
		require.Equal(t, c.placed, resolveOnce(t, r), name)
		require.Equal(t, c.placed, resolveOnce(t, r), "%s: the next member waits for its own round", name)
		require.Len(t, recorder.Events, len(c.placed), name)
	}
}

func TestDeadlockMovesOnIfTheFirstMemberStaysPending(t *testing.T) {
	r, recorder := newDeadlock(func(quorum.Nodes) {})
	for range 5 {
		resolveOnce(t, r)
	}
	require.Len(t, resolveOnce(t, r), 2)
	require.Len(t, recorder.Events, 2)
	require.Contains(t, <-recorder.Events, "Warning DrainDeadlock the drains of host-0 and host-1 wait for each other, so prod-0 may start")
}

func TestMemberThatEndedADeadlockCanBeDrained(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Launchers[0].Spec.Tolerations = hostnode.LatecomerTolerations()
	c := Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started.Add(time.Hour))}, Nodes: o.Nodes}
	require.Empty(t, c.Check([]string{"host-0"}, false))
}

// newStuckDrain has host-0 cordoned. east has a member there that cannot leave, and the first member of west waits for it.
func newStuckDrain(edit func(east, west *quorum.Objects)) *memberMover {
	east, west := fixture.ControlPlane("east"), fixture.ControlPlane("west")
	east.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyRerunOnFailure)
	east.Nodes["host-0"].Spec.Unschedulable = true
	edit(east, west)
	builder := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Namespaced(east)...).WithObjects(fixture.Namespaced(west)...)
	for _, node := range east.Nodes {
		builder.WithObjects(node)
	}
	gate := eviction.Gate{Client: builder.Build(), Now: func() time.Time { return fixture.Started.Add(time.Hour) }}
	return &memberMover{Gate: gate, recorder: events.NewFakeRecorder(9), logger: slog.New(slog.DiscardHandler)}
}

func TestStuckDrainDoesNotKeepAnotherControlPlaneShortOfAMember(t *testing.T) {
	r := newStuckDrain(func(_, west *quorum.Objects) { makeUnschedulable(west, 0) })
	resolveOnce(t, r)
	require.Equal(t, []string{"west/launcher-prod-0"}, resolveOnce(t, r))

	r = newStuckDrain(func(east, west *quorum.Objects) {
		makeUnschedulable(west, 0)
		east.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyAlways)
		east.VMIs[1].DeletionTimestamp, east.VMIs[1].Finalizers = &metav1.Time{Time: fixture.Started.Add(time.Hour)}, []string{"kubevirt.io/test"}
	})
	resolveOnce(t, r)
	require.Empty(t, resolveOnce(t, r), "a drain that only waits for a restart continues by itself")
}

func TestLatecomerIsEvictedOnceTheDrainCanContinue(t *testing.T) {
	for strategy, want := range map[kubevirtv1.VirtualMachineRunStrategy][]string{
		kubevirtv1.RunStrategyRerunOnFailure: nil, kubevirtv1.RunStrategyAlways: {"/namespaces/west/pods/launcher-prod-0/eviction"},
	} {
		r := newStuckDrain(func(east, west *quorum.Objects) {
			east.VMs[0].Spec.RunStrategy, west.Launchers[0].Spec.Tolerations = &strategy, hostnode.LatecomerTolerations()
		})
		require.Equal(t, want, evictionsOf(t, r), strategy)
	}
}

// evictionsOf runs one round and returns its requests.
func evictionsOf(t *testing.T, r *memberMover) (requests []string) {
	r.core = &restfake.RESTClient{
		GroupVersion: corev1.SchemeGroupVersion, NegotiatedSerializer: serializer.NewCodecFactory(hosting.Scheme()).WithoutConversion(),
		Client: restfake.CreateHTTPClient(func(request *http.Request) (*http.Response, error) {
			requests = append(requests, request.URL.Path)
			return &http.Response{StatusCode: http.StatusCreated, Body: http.NoBody}, nil
		}),
	}
	resolveOnce(t, r)
	return requests
}
