package maintain

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	clienttesting "k8s.io/client-go/testing"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

var restartedPlane = client.ObjectKey{Namespace: "cp1", Name: "prod"}

func newRestartRunner(o *quorum.Objects) (runner, *strings.Builder) {
	out := &strings.Builder{}
	scheme := hosting.Scheme()
	tracker := clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder()) // the default one cannot track a VMI
	cluster := fake.NewClientBuilder().WithScheme(scheme).WithObjectTracker(tracker).WithObjects(fixture.Namespaced(o)...).
		WithIndex(&corev1.Pod{}, "spec.nodeName", func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} }).
		WithIndex(&coordinationv1.Lease{}, "metadata.name", func(o client.Object) []string { return []string{o.GetName()} }).Build()
	return runner{Client: cluster, Out: out, Now: time.Now}, out
}

func readRestartedPlane(t *testing.T, c runner) *v1alpha1.VirtualizedControlPlane {
	t.Helper()
	plane := &v1alpha1.VirtualizedControlPlane{}
	require.NoError(t, c.Client.Get(t.Context(), restartedPlane, plane))
	return plane
}

func TestRestartRejectsWhatCannotBeDone(t *testing.T) {
	for want, c := range map[string]struct {
		edit    func(*quorum.Objects)
		members []string
	}{
		`"prod-3" is not a member`: {func(*quorum.Objects) {}, []string{"prod-0", "prod-3"}},
		"prod-1 is not running":    {func(o *quorum.Objects) { o.VMIs[1].Status.Phase = kubevirtv1.Succeeded }, []string{"prod-1"}},
		"set spec.allowDowntime":   {func(o *quorum.Objects) { o.Plane.Spec.Replicas = 1 }, nil},
		"no member of cp1/prod":    {func(o *quorum.Objects) { o.Plane.Spec.Replicas, o.VMIs[0].Status.Phase = 1, kubevirtv1.Failed }, nil},
	} {
		o := fixture.ControlPlane("cp1")
		c.edit(o)
		r, _ := newRestartRunner(o)
		require.ErrorContains(t, r.Restart(t.Context(), RestartOptions{Plane: restartedPlane, Members: c.members}), want)
		require.Empty(t, readRestartedPlane(t, r).Annotations)
	}
}

func TestRestartKeepsAnUnfinishedRequestAndSaysWhyNothingHappens(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := fixture.ControlPlane("cp1")
		o.Plane.Spec.Paused, o.Plane.Annotations = true, map[string]string{markers.Restart: "gone,cp1-prod-2-instance"}
		o.Plane.Status.Members[0] = v1alpha1.MemberStatus{Name: "prod-0", Instance: "stale", Phase: v1alpha1.MemberHealthy}
		c, out := newRestartRunner(o)
		err := c.Restart(t.Context(), RestartOptions{Plane: restartedPlane, Members: []string{"prod-0"}, Timeout: 3 * time.Second})
		require.ErrorContains(t, err, "to cancel it: kubectl annotate vcp -n cp1 prod kubevirt-redfish.io/restart-")
		require.Equal(t, "cp1-prod-0-instance,cp1-prod-2-instance", readRestartedPlane(t, c).Annotations[markers.Restart])
		require.Regexp(t, `(?s)^restart of prod-0 requested\nwarning: spec.paused .*warning: no controller .* 0/1 waiting for the controller\n$`, out.String())
	})
}

func TestRestartEndsWhenTheMemberIsBackOrTheRequestIsGone(t *testing.T) {
	for want, edit := range map[string]func(*v1alpha1.VirtualizedControlPlane){
		"": func(*v1alpha1.VirtualizedControlPlane) {},
		"stopped waiting": func(p *v1alpha1.VirtualizedControlPlane) {
			p.Status.Conditions = []metav1.Condition{{Type: v1alpha1.Progressing, Reason: v1alpha1.ReasonAddressesLost}}
		},
		"the restart continues": func(p *v1alpha1.VirtualizedControlPlane) { // the condition has yet to follow
			for i := range p.Status.Members {
				p.Status.Members[i].KnownAddresses, p.Status.Members[i].Addresses = []string{"192.0.2.10"}, []string{"198.51.100.7"}
			}
		},
		"cancelled": func(p *v1alpha1.VirtualizedControlPlane) { p.Annotations = nil },
	} {
		synctest.Test(t, func(t *testing.T) {
			o := fixture.ControlPlane("cp1")
			c, out := newRestartRunner(o)
			result := make(chan error, 1)
			go func() {
				result <- c.Restart(t.Context(), RestartOptions{Plane: restartedPlane, Members: []string{"prod-1"}, Timeout: 3 * time.Second})
			}()
			synctest.Wait()
			plane, vmi := readRestartedPlane(t, c), o.VMIs[1].DeepCopy()
			if edit(plane); plane.Annotations != nil {
				require.NoError(t, c.Client.Delete(t.Context(), vmi))
				vmi.UID, vmi.ResourceVersion = "new", ""
				require.NoError(t, c.Client.Create(t.Context(), vmi))
				plane.Status.Members[1].Instance, plane.Status.Members[1].Phase = vmi.UID, v1alpha1.MemberHealthy
			}
			require.NoError(t, c.Client.Update(t.Context(), plane))
			if err := <-result; want == "" {
				require.NoError(t, err)
				require.Contains(t, out.String(), "1/1 restarted and healthy\n")
			} else {
				require.ErrorContains(t, err, want)
			}
		})
	}
}

func TestRepeatedRestartDoesNotRestartMembersTwice(t *testing.T) {
	for earlier, want := range map[string]string{
		"gone,cp1-prod-1-instance,cp1-prod-2-instance": "restart of prod-1, prod-2 requested",
		"cp1-prod-1-instance":                          "restart of prod-0, prod-1, prod-2 requested",
		"gone,finished,done":                           "restart of prod-0, prod-1, prod-2 requested",
	} {
		o := fixture.ControlPlane("cp1")
		o.Plane.Annotations = map[string]string{markers.Restart: earlier}
		c, out := newRestartRunner(o)
		require.NoError(t, c.Restart(t.Context(), RestartOptions{Plane: restartedPlane}))
		require.Contains(t, out.String(), want)
	}
}
