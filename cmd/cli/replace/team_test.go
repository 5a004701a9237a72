package replace

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// denyLeases hides from the command how old the target cluster's verdicts are.
func (c *cluster) denyLeases() {
	c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{
		List: func(ctx context.Context, api client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, isLeases := list.(*coordinationv1.LeaseList); isLeases {
				return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role"))
			}
			return api.List(ctx, list, options...)
		},
	})
}

// connectedWith records a phase for prod-1, whose stored verdict has no fault.
func connectedWith(recorded v1alpha1.MemberPhase) func(*quorum.Objects) {
	return func(o *quorum.Objects) {
		withTarget(o, `, "problem": "its node is not ready"`)
		for i := range o.Plane.Status.Members {
			o.Plane.Status.Members[i].Phase = v1alpha1.MemberHealthy
			o.Plane.Status.Members[i].Instance = o.VMIs[i].UID
		}
		o.Plane.Status.Members[1].Phase = recorded
	}
}

func TestATeamDoesNotRelyOnVerdictsThatTheControllerTakesForStale(t *testing.T) {
	inCluster(t, connectedWith(v1alpha1.MemberUnknown), func(t *testing.T, c *cluster) {
		c.denyLeases()
		o := c.options()
		o.DryRun = true
		require.ErrorContains(t, c.run(o), "2 other members must be healthy, but member prod-1")
	})
}

func TestATeamIsToldThatTheAgeOfVerdictsWasNotChecked(t *testing.T) {
	inCluster(t, connectedWith(v1alpha1.MemberHealthy), func(t *testing.T, c *cluster) {
		c.denyLeases()
		o := c.options()
		o.DryRun = true
		require.NoError(t, c.run(o))
		require.Contains(t, c.out.String(), "It was not checked that the controller is running")
	})
}

func TestATeamDeletesNothingUntilTheControllerHasAnswered(t *testing.T) {
	inCluster(t, connectedWith(v1alpha1.MemberHealthy), func(t *testing.T, c *cluster) {
		c.denyLeases()
		require.ErrorContains(t, c.run(c.options()), "--timeout exceeded")
		require.Contains(t, c.out.String(), "waiting for the controller to notice")
		require.NotRegexp(t, "stopping|deleting", c.out.String())

		vm := &kubevirtv1.VirtualMachine{}
		require.NoError(t, c.Get(t.Context(), client.ObjectKeyFromObject(c.vm()), vm))
		answer := record.MemberReport{VM: string(vm.UID), ControlPlane: "prod", Members: []string{vm.Name}, Phase: record.MemberOff, Replacing: true}
		require.NoError(t, hosting.Annotate(t.Context(), c, vm, map[string]string{record.MemberAnnotation: answer.String()}))
		_ = c.run(c.options()) // which then waits for the new member
		require.Contains(t, c.out.String(), "deleting the disks")
	})
}
