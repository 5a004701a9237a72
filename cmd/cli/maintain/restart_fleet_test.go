package maintain

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// newFleetRunner has control planes that run in cp1 and cp2, and a stopped one in cp3.
func newFleetRunner(t *testing.T) (runner, *strings.Builder) {
	c, out := newRestartRunner(fixture.ControlPlane("cp1"))
	stopped := fixture.ControlPlane("cp3")
	stopped.VMIs = nil
	create(t, c, append(fixture.Namespaced(fixture.ControlPlane("cp2")), fixture.Namespaced(stopped)...)...)
	return c, out
}

func planeIn(t *testing.T, c runner, namespace string) *v1alpha1.VirtualizedControlPlane {
	t.Helper()
	plane := &v1alpha1.VirtualizedControlPlane{}
	require.NoError(t, c.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "prod"}, plane))
	return plane
}

// finishRestart does what the controller would.
func finishRestart(t *testing.T, c runner, namespace string) {
	t.Helper()
	plane := planeIn(t, c, namespace)
	var vmis kubevirtv1.VirtualMachineInstanceList
	require.NoError(t, c.Client.List(t.Context(), &vmis, client.InNamespace(namespace)))
	for i := range vmis.Items {
		vmi := &vmis.Items[i]
		require.NoError(t, c.Client.Delete(t.Context(), vmi))
		vmi.UID, vmi.ResourceVersion = vmi.UID+"-new", ""
		create(t, c, vmi)
		plane.Status.Members[i] = v1alpha1.MemberStatus{Name: vmi.Name, Instance: vmi.UID, Phase: v1alpha1.MemberHealthy}
	}
	require.NoError(t, c.Client.Update(t.Context(), plane))
}

func TestRestartOfAllSucceedsOnlyOnceEachRunningControlPlaneIsBack(t *testing.T) {
	for name, tc := range map[string]struct {
		second  func(*testing.T, runner)
		wantErr string
	}{
		"restarted": {func(t *testing.T, c runner) { finishRestart(t, c, "cp2") }, ""},
		"slow":      {func(*testing.T, runner) {}, "timed out; stopped waiting, but the restart continues for cp2/prod"},
		"deleted": {func(t *testing.T, c runner) {
			require.NoError(t, c.Client.Delete(t.Context(), planeIn(t, c, "cp2")))
		}, "not restarted: cp2/prod"},
		"cancelled": {func(t *testing.T, c runner) {
			plane := planeIn(t, c, "cp2")
			plane.Annotations = nil
			require.NoError(t, c.Client.Update(t.Context(), plane))
		}, "not restarted: cp2/prod"},
	} {
		synctest.Test(t, func(t *testing.T) {
			c, out := newFleetRunner(t)
			result := make(chan error, 1)
			go func() { result <- c.RestartAll(t.Context(), time.Minute) }()
			synctest.Wait()
			finishRestart(t, c, "cp1")
			tc.second(t, c)
			if err := <-result; tc.wantErr == "" {
				require.NoError(t, err, name)
			} else {
				require.EqualError(t, err, tc.wantErr, name)
			}
			require.Contains(t, out.String(), "cp1/prod: 3/3 restarted and healthy\n", name)
			require.Empty(t, planeIn(t, c, "cp3").Annotations, name)
		})
	}
}

func TestControlPlaneThatCannotRestartHoldsNoOtherBack(t *testing.T) {
	c, _ := newFleetRunner(t)
	single := planeIn(t, c, "cp1")
	single.Spec.Replicas = 1
	require.NoError(t, c.Client.Update(t.Context(), single))
	require.EqualError(t, c.RestartAll(t.Context(), 0), "not restarted: cp1/prod")
	require.Empty(t, planeIn(t, c, "cp1").Annotations)
	require.Equal(t, "cp2-prod-0-instance,cp2-prod-1-instance,cp2-prod-2-instance", planeIn(t, c, "cp2").Annotations[markers.Restart])
}

func TestRequestOutlastsAChangeSinceTheList(t *testing.T) {
	c, _ := newFleetRunner(t)
	r := &restart{runner: c, RestartOptions: RestartOptions{Plane: restartedPlane}}
	require.NoError(t, r.read(t.Context()))
	finishRestart(t, c, "cp1")
	require.NoError(t, r.request(t.Context()))
	require.Contains(t, planeIn(t, c, "cp1").Annotations[markers.Restart], "cp1-prod-0-instance-new")
}
