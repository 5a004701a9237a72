package preflight

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// teamsReport checks two control planes as a user who may list nothing outside their namespace.
func teamsReport(t *testing.T) (report preflight.Report) {
	t.Helper()
	c := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if new(client.ListOptions).ApplyOptions(options).Namespace != "cp1" {
				return apierrors.NewForbidden(schema.GroupResource{}, "", nil)
			}
			return c.List(ctx, list, options...)
		},
	}).Build()
	const spec = "spec: {replicas: 3, cpu: 8, memory: 16Gi, architecture: amd64, firmware: UEFI, rootDisk: {size: 120Gi}}"
	source := preflight.Source{Reader: c, User: &preflight.User{Writer: c}}
	for _, name := range []string{"prod", "dev"} {
		plane := &v1alpha1.VirtualizedControlPlane{}
		require.NoError(t, yaml.Unmarshal([]byte(spec), plane))
		plane.Namespace, plane.Name = "cp1", name
		facts, err := preflight.Read(t.Context(), source, plane)
		require.NoError(t, err)
		results := append(facts[0].Check(), preflight.CheckController(t.Context(), c)...)
		results.Add("bmc", preflight.NotChecked.Because("No member exists.").WithFix("run it again"))
		for _, result := range results {
			result.ControlPlane = "cp1/" + name
			report = append(report, result)
		}
	}
	return report
}

func TestATeamIsToldOnceWhichChecksItMayNotMake(t *testing.T) {
	report := teamsReport(t)
	var out strings.Builder
	require.NoError(t, writeText(&out, report, false))
	_, verdict, _ := strings.Cut(out.String(), "\n\n")
	for _, result := range report.With(preflight.NotChecked) {
		require.Regexp(t, " "+string(result.Check)+"[,.]", verdict)
	}
	require.Equal(t, 1, strings.Count(out.String(), "NotChecked"), "only bmc has a fix that the team can apply")
	require.Contains(t, out.String(), "NotChecked  cp1/prod, cp1/dev: bmc: ")
	require.NotContains(t, out.String(), "ClusterRole")
	require.Contains(t, verdict, "Preflight is incomplete.")
}
