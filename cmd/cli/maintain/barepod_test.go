package maintain

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// withBarePod returns a cluster with one on host-3, and the object that `maintain host-3 host-4` would create with the flags.
func withBarePod(t *testing.T, flags ...string) (runner, *strings.Builder, *v1alpha1.HostMaintenance) {
	c, out := newRestartRunner(fixture.ControlPlane("cp1"))
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "notebook"}, Spec: corev1.PodSpec{NodeName: "host-3"}}
	create(t, c, fixture.Node(3), fixture.Node(4), pod)
	var o maintainOptions
	cmd := &cobra.Command{}
	o.addFlags(cmd)
	require.NoError(t, cmd.ParseFlags(flags))
	require.NoError(t, o.complete([]string{"host-3", "host-4"}))
	return c, out, &o.object
}

func TestDryRunShowsThatABarePodBlocksItsNode(t *testing.T) {
	c, out, m := withBarePod(t, "--on-failure=skip")
	require.NoError(t, c.DryRun(t.Context(), m))
	require.Regexp(t, `\nhost-4 +- +-\nhost-3 +- .*team/notebook.*--delete-bare-pods`, out.String())
}

func TestDryRunNamesTheBarePodsThatWouldBeDeleted(t *testing.T) {
	c, out, m := withBarePod(t, "--on-failure=skip", "--delete-bare-pods")
	require.NoError(t, c.DryRun(t.Context(), m))
	require.Regexp(t, `(?s)\nhost-3 +- +-\nhost-4 .*warning: [^\n]*team/notebook`, out.String())
}

func TestMaintainWarnsOfBarePodsAtOnce(t *testing.T) {
	c, out, m := withBarePod(t)
	require.NoError(t, c.Maintain(t.Context(), m, false))
	require.Regexp(t, "warning: host-3 .*team/notebook", out.String())
}

func TestMaintainSaysWhenItCouldNotLookForBarePods(t *testing.T) {
	c, out, m := withBarePod(t)
	denial := errors.New("no permission for pods")
	c.Client = interceptor.NewClient(c.Client, interceptor.Funcs{
		List: func(ctx context.Context, api client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, isPods := list.(*corev1.PodList); isPods {
				return denial
			}
			return api.List(ctx, list, options...)
		},
	})
	require.NoError(t, c.Maintain(t.Context(), m, false))
	require.Regexp(t, "warning: .*"+denial.Error(), out.String())
}

func TestCheckDrainLeavesBarePodsToTheDrainTool(t *testing.T) {
	c, _, _ := withBarePod(t)
	check, err := c.Check(t.Context(), []string{"host-3"})
	require.NoError(t, err)
	require.True(t, check.Safe)
}
