package kubevirt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// An override to a CD that is not there yet changes no spec. A drive that is put in without knowing of it would not boot.
func TestDevicesAreNotArrangedForAnOverrideThatHasChangedMeanwhile(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	s.member(t, planeIn("cp1"), 0)
	b, _ := s.runWith(t, fromHere)
	created, caps := b.machineNamed(t, "prod-0").Machine, model.Capabilities{RebootPolicy: true, EmptyTray: true}
	require.NoError(t, b.client.PatchVM(t.Context(), created, plan.Template(created, nil, nil, caps)))
	before := b.machineNamed(t, "prod-0")
	require.NoError(t, before.Configure(t.Context(), modeltest.Override("Once", "Cd")))
	require.Equal(t, before.VM.Generation, b.machineNamed(t, "prod-0").VM.Generation)
	err := b.client.PatchVM(t.Context(), before.Machine, plan.Template(before.Machine, nil, []model.DesiredDrive{{Device: redfish.MediaCd}}, caps))
	require.Error(t, err)
	require.True(t, kubeapi.IsConflict(err), err)
}
