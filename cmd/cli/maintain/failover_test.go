package maintain

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestCheckAndDryRunNameTheMembersThatWouldStayDown(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	for i := range o.Launchers {
		o.Launchers[i].Spec.Affinity = o.VMIs[i].Spec.Affinity
	}
	c, out := newRestartRunner(o)
	create(t, c, fixture.Node(0), fixture.Node(1), fixture.Node(2))
	c.Client = interceptor.NewClient(c.Client, interceptor.Funcs{Create: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
		if _, isReview := o.(*authorizationv1.SelfSubjectAccessReview); isReview { // which denies the dry-run evictions
			return nil
		}
		return c.Create(ctx, o, options...)
	}})
	const warning = "cp1/prod-1: the member would stay down until host-1 returns, because there is no node on which it may run"

	check := func() *DrainCheck {
		result, err := c.Check(t.Context(), []string{"host-1"})
		require.NoError(t, err)
		return result
	}
	require.True(t, check().Safe)
	require.Contains(t, check().Warnings, warning)
	require.NoError(t, c.DryRun(t.Context(), &v1alpha1.HostMaintenance{Spec: v1alpha1.HostMaintenanceSpec{Hosts: []string{"host-0", "host-1"}}}))
	require.Contains(t, out.String(), "warning: "+warning)

	create(t, c, fixture.Node(3))
	require.NotRegexp(t, "stay down", check().Warnings)
}
