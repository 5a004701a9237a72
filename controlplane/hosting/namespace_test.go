package hosting

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestNamespaceViewIsNoHealthierThanEitherSource(t *testing.T) {
	record := func(o *quorum.Objects, phase v1alpha1.MemberPhase) {
		o.Plane.Status.Members[0].Instance, o.Plane.Status.Members[0].Phase = o.VMIs[0].UID, phase
	}
	connect := func(o *quorum.Objects) {
		o.Plane.Spec.Health.Target = &v1alpha1.Target{SecretName: "target"}
		o.VMs[0].Annotations[markers.TargetHealth] = fmt.Sprintf(`{"v": 1, "instance": %q}`, o.VMIs[0].UID)
	}
	scheme := Scheme()
	for name, c := range map[string]struct {
		edit func(*quorum.Objects)
		want v1alpha1.MemberPhase
	}{
		"both agree":                {func(o *quorum.Objects) { connect(o); record(o, "Healthy") }, "Healthy"},
		"the status is out of date": {func(o *quorum.Objects) { record(o, "Healthy"); o.Launchers[0].Status.Conditions = nil }, "Unhealthy"},
		"its node is down":          {func(o *quorum.Objects) { record(o, "Lost"); o.Launchers[0].Status.Conditions = nil }, "Lost"},
		"its verdict has expired":   {func(o *quorum.Objects) { connect(o); record(o, "Unknown") }, "Unknown"},
		"a verdict of unknown age":  {connect, "Unknown"},
		"an earlier VMI was lost":   {func(o *quorum.Objects) { record(o, "Lost"); o.Plane.Status.Members[0].Instance = "old" }, "Healthy"},
	} {
		o := fixture.ControlPlane("cp")
		c.edit(o)
		tracker := clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder()) // the default one cannot track a VMI
		cluster := fake.NewClientBuilder().WithScheme(scheme).WithObjectTracker(tracker).
			WithObjects(fixture.Namespaced(o)...).WithObjects(fixture.Namespaced(fixture.ControlPlane("other"))...).Build()
		groups, err := GroupsIn(t.Context(), cluster, "cp", fixture.Started.Add(time.Hour))
		require.NoError(t, err, name)
		require.Len(t, groups, 1, name)
		require.Equal(t, c.want, groups[0].Members[0].Phase, name)
	}
}
