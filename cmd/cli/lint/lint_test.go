package lint

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// newFleet has two control planes of the same name that break the same rules. Only that in the namespace a accepts them.
func newFleet() *fake.ClientBuilder {
	builder := fake.NewClientBuilder().WithScheme(hosting.Scheme())
	for namespace, accepted := range map[string][]string{"a": {"termination-grace-period", "cpu-overcommit"}, "b": nil} {
		o := fixture.ControlPlane(namespace)
		o.Plane.Spec.AcceptedRules = accepted
		o.VMs[0].Spec.Template.Spec.TerminationGracePeriodSeconds = new(int64(1))
		builder.WithObjects(fixture.Namespaced(o)...)
	}
	return builder
}

func namespacesWith(rule vmpolicy.Rule, findings []vmpolicy.Finding) (namespaces []string) {
	for _, f := range findings {
		if f.Rule == rule {
			namespaces = append(namespaces, f.Namespace)
		}
	}
	return namespaces
}

func TestAControlPlaneAcceptsRulesOnlyForItself(t *testing.T) {
	report, err := Run(t.Context(), newFleet().Build(), "", vmpolicy.Options{})
	require.NoError(t, err)
	require.Equal(t, []string{"b"}, namespacesWith(vmpolicy.RuleTerminationPeriod, report.Findings))
	require.Equal(t, []string{"b"}, namespacesWith(vmpolicy.RuleCPUOvercommit, report.Warnings))
	require.Empty(t, report.Unchecked)
}

func TestARoleOfAnEarlierReleaseReportsAcceptedRulesAndSaysWhy(t *testing.T) {
	list := func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
		if _, isPlanes := list.(*v1alpha1.VirtualizedControlPlaneList); isPlanes {
			return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role"))
		}
		return c.List(ctx, list, options...)
	}
	report, err := Run(t.Context(), newFleet().WithInterceptorFuncs(interceptor.Funcs{List: list}).Build(), "", vmpolicy.Options{})
	require.NoError(t, err)
	require.Equal(t, []string{"a", "b"}, namespacesWith(vmpolicy.RuleTerminationPeriod, report.Findings))
	require.Equal(t, []string{"virtualizedcontrolplanes cannot be listed (Forbidden): spec.acceptedRules was not applied"}, report.Unchecked)
}
