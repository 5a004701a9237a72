package kubevirt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// An override to a CD that is not there yet changes no spec. A drive that is put in without knowing of it would not boot.
func TestDevicesAreNotArrangedForAnOverrideThatHasChangedMeanwhile(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	s.member(t, planeIn("cp1"), 0)
	b, _ := s.runWith(t, fromHere)
	made, can := b.machineNamed(t, "prod-0").machine, abilities{rebootPolicy: true, emptyTray: true}
	require.NoError(t, b.actor.edit(t.Context(), made, layout(made, nil, nil, can)))
	before := b.machineNamed(t, "prod-0")
	require.NoError(t, before.Configure(t.Context(), override("Once", "Cd")))
	require.Equal(t, before.vm.generation, b.machineNamed(t, "prod-0").vm.generation)
	err := b.actor.edit(t.Context(), before.machine, layout(before.machine, nil, []drive{{device: redfish.MediaCd}}, can))
	require.Error(t, err)
	require.True(t, overtaken(err), err)
}
