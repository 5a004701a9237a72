package guard

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// reviewDeletion returns why a replica with that cache denies the deletion of the pod of cp1/prod-0, or "".
func (c *testCluster) reviewDeletion(cache client.Client) string {
	var r admission.Request
	r.Operation, r.Resource.Resource, r.Namespace = admissionv1.Delete, "pods", "cp1"
	r.OldObject.Raw = []byte(`{"metadata": {"name": "launcher-prod-0"}}`)
	g := newGuard(cache, c, c.recorder, Options{Namespace: "ours", Now: func() time.Time { return c.now }, Logger: slog.New(slog.DiscardHandler)})
	return (&deletionGuard{next: g}).Handle(c.t.Context(), r).Result.Message
}

// degradedDrain has prod-2 unhealthy and the node of prod-0 cordoned.
func degradedDrain(edit func(*quorum.Objects)) *quorum.Objects {
	o := fixture.ControlPlane("cp1")
	o.VMIs[2].Status.Conditions = nil
	o.Nodes["host-0"].Spec.Unschedulable = true
	edit(o)
	return o
}

func unchanged(*quorum.Objects) {}

func overrideHost0(o *quorum.Objects) {
	o.Nodes["host-0"].Annotations = map[string]string{markers.Override: `{"controlPlanes": ["cp1/prod"], "until": "2027-01-01T00:00:00Z"}`}
}

func TestPodDeletionIsGuardedOnlyDuringADrain(t *testing.T) {
	c := newCluster(t, degradedDrain(unchanged))
	require.Regexp(t, "^during a drain, .* eviction.*: member prod-2 of prod is unhealthy", c.reviewDeletion(c))

	for name, edit := range map[string]func(*quorum.Objects){
		"not cordoned": func(o *quorum.Objects) { o.Nodes["host-0"].Spec.Unschedulable = false },
		"lost node":    func(o *quorum.Objects) { o.Nodes["host-0"].Status.Conditions = nil },
		"deleted node": func(o *quorum.Objects) { delete(o.Nodes, "host-0") },
		"powered off":  func(o *quorum.Objects) { o.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted) },
		"deleted VMI": func(o *quorum.Objects) {
			o.VMIs[0].DeletionTimestamp, o.VMIs[0].Finalizers = new(metav1.Now()), []string{"a"}
		},
	} {
		current := newCluster(t, degradedDrain(edit))
		require.Empty(t, current.reviewDeletion(current), name)
		require.Empty(t, current.reviewDeletion(c), "%s, but not yet in the cache", name)
	}
}

func TestOverrideAllowsAPodDeletion(t *testing.T) {
	c := newCluster(t, degradedDrain(overrideHost0))
	require.Empty(t, c.reviewDeletion(c))
	require.True(t, c.hasPod("prod-0"), "a deletion by the guard would come back to the guard")
}

func TestPodDeletionSeesACordonThatTheCacheLacks(t *testing.T) {
	cache := newCluster(t, degradedDrain(func(o *quorum.Objects) { o.Nodes["host-0"].Spec = corev1.NodeSpec{} }))
	require.Contains(t, newCluster(t, degradedDrain(unchanged)).reviewDeletion(cache), "prod-2 of prod is unhealthy")
}

func TestAllowedPodDeletionBlocksAConcurrentEviction(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Nodes["host-0"].Spec.Unschedulable = true
	c := newCluster(t, o)
	require.Empty(t, c.reviewDeletion(c))
	require.Equal(t, "member prod-0 of prod is being evicted; wait until it is healthy", c.review("cp1/prod-1", "{}"))
}

func TestOverrideWorksWhileTheGuardCannotRecordEvictions(t *testing.T) {
	c := newCluster(t, degradedDrain(overrideHost0))
	c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
		return errors.New("forbidden")
	}})
	require.Empty(t, c.reviewDeletion(c))
	require.Equal(t, deletionStarted, c.review("cp1/prod-0", "{}"))
	require.False(t, c.hasPod("prod-0"))
}

// notRunning holds the states in which prod-0 may always be evicted.
var notRunning = map[string]func(*quorum.Objects){
	"pod without a node": func(o *quorum.Objects) {
		o.Launchers[0].Spec.NodeName = ""
		o.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Scheduling}
	},
	"VMI without a node": func(o *quorum.Objects) {
		o.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Scheduling}
	},
	"scheduled VMI": func(o *quorum.Objects) { o.VMIs[0].Status.Phase = kubevirtv1.Scheduled },
	"no VMI":        func(o *quorum.Objects) { o.VMIs = o.VMIs[1:] },
	"halted VM":     func(o *quorum.Objects) { o.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted) },
}

func TestMemberIsGuardedBeforeTheCacheShowsThatItRuns(t *testing.T) {
	for name, edit := range notRunning {
		t.Run(name, func(t *testing.T) {
			earlier, current := newCluster(t, degradedDrain(edit)), newCluster(t, degradedDrain(unchanged))
			require.Empty(t, earlier.review("cp1/prod-0", "{}"))
			require.Empty(t, earlier.reviewDeletion(earlier))
			require.Contains(t, current.reviewWithCache(earlier, "cp1/prod-0", "{}"), "prod-2 of prod is unhealthy")
			require.Contains(t, current.reviewDeletion(earlier), "prod-2 of prod is unhealthy")
		})
	}
}

func TestMemberThatMayHaveStartedNeedsAnOverrideWhileReadsFail(t *testing.T) {
	review := func(o *quorum.Objects) string {
		notRunning["VMI without a node"](o)
		cache, live := newCluster(t, o), newCluster(t, o)
		live.WithWatch = interceptor.NewClient(live.WithWatch, interceptor.Funcs{
			List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
				return errors.New("forbidden")
			},
		})
		return live.reviewWithCache(cache, "cp1/prod-0", "{}")
	}
	require.Contains(t, review(degradedDrain(unchanged)), "failed to evaluate the eviction")
	require.Empty(t, review(degradedDrain(overrideHost0)))
}
