package cli

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

const notInstalled = "kubevirt-redfish is not installed in this cluster"

// newEmptyCluster supports the field selectors by which the commands look for the installation.
func newEmptyCluster() *fake.ClientBuilder {
	byName := func(o client.Object) []string { return []string{o.GetName()} }
	return fake.NewClientBuilder().WithScheme(hosting.Scheme()).
		WithIndex(&appsv1.Deployment{}, "metadata.name", byName).
		WithIndex(&coordinationv1.Lease{}, "metadata.name", byName)
}

func TestCommandsSayThatNothingIsInstalled(t *testing.T) {
	vm := &fixture.ControlPlane("cp1").VMs[0]
	for line, c := range map[string]struct {
		objects  []client.Object
		exitCode int
	}{
		"list":               {nil, cmdutil.ExitOK},
		"list -n cp1":        {[]client.Object{vm}, cmdutil.ExitFailure},
		"power on vm/prod-0": {[]client.Object{vm}, cmdutil.ExitFailure},
		"eject vm/prod-0":    {[]client.Object{vm}, cmdutil.ExitFailure},
		"console vm/prod-0":  {[]client.Object{vm}, cmdutil.ExitFailure},
		"ui --no-browser":    {nil, cmdutil.ExitFailure},
		"status":             {nil, cmdutil.ExitOK},
		"check-drain host-0": {[]client.Object{fixture.Node(0)}, cmdutil.ExitOK},
	} {
		t.Run(line, func(t *testing.T) {
			cluster := newEmptyCluster().WithObjects(c.objects...)
			out := requireLine(t, cmdutil.Factory{Env: noEnv, Connect: connectTo(cluster.Build())}, line, c.exitCode)
			require.Contains(t, out, notInstalled)
			require.NotRegexp(t, "found no VM|--username", out, "neither a VM nor a login would help")
		})
	}
}

func TestWhoMayNotSeeTheInstallationIsNotToldThatThereIsNone(t *testing.T) {
	cluster := newEmptyCluster().WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, isDenied := list.(*appsv1.DeploymentList); isDenied {
				return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("denied"))
			}
			return c.List(ctx, list, options...)
		},
	})
	f := cmdutil.Factory{Env: noEnv, Connect: connectTo(cluster.Build())}
	require.Contains(t, requireLine(t, f, "list", cmdutil.ExitOK), "found no VM")
	require.NotContains(t, requireLine(t, f, "status", cmdutil.ExitOK), notInstalled)
}
