package kubevirt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestDeniedForcedStopIsReported(t *testing.T) {
	describeWithout := func(state string, denied ...kubeapi.Permission) *redfish.System {
		b := backendOn(t, "http://localhost", modeltest.Machine(model.Halted, state))
		for _, permission := range denied {
			b.permissions.RecordDenied(permission, "cp1")
		}
		return b.handleOf(t).Describe()
	}
	bound := describeWithout("stopping", kubeapi.StopVMs, kubeapi.DeletePods)
	require.Equal(t, redfish.HealthOK, bound.Status.Health)
	require.Len(t, bound.Status.Conditions, 1)
	require.Contains(t, bound.Status.Conditions[0].Message, "grace period")
	require.Empty(t, describeWithout("stopping", kubeapi.StopVMs).Status.Conditions)
	require.Empty(t, describeWithout("ended", kubeapi.StopVMs, kubeapi.DeletePods).Status.Conditions)
}
