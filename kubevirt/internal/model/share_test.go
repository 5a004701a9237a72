package model

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestSharedVolumesAreReadAsTheyAre(t *testing.T) {
	const text = `{"metadata":{"name":"v","namespace":"cp1","uid":"dv-1","resourceVersion":"7",
		"annotations":{"kubevirt-redfish.io/medium":"Cd/5","kubevirt-redfish.io/shared":%q},
		"ownerReferences":[{"kind":"VirtualMachine","name":"node-0","uid":"vm-0"},{"kind":"Other","name":"o","uid":"1"},
			{"kind":"VirtualMachine","name":"node-1","uid":"vm-1"},{"kind":"VirtualMachine","name":"node-1","uid":"vm-old"}]}}`
	use := VolumeUser{VM: "vm-1", Device: redfish.MediaCd, Insertion: 5, ID: "task", Since: noon}
	note := Sharing{Version: 1, Storage: "s", Users: []VolumeUser{use}}
	r := decoded[WireDataVolume, *Volume](t, fmt.Sprintf(text, note.String()))
	require.Equal(t, note, r.Share.Sharing)
	require.Equal(t, []Key{{"cp1", "node-0"}, {"cp1", "node-1"}}, r.OwnerVMs())
	require.Empty(t, r.OwnerUID)
	require.True(t, r.Share.HasUser(use))
	use.VM = "vm-7"
	require.False(t, r.Share.HasUser(use), "no owner")
	for _, broken := range []string{"no JSON", `{"v":2}`, `[]`} {
		require.False(t, decoded[WireDataVolume, *Volume](t, fmt.Sprintf(text, broken)).Share.IsKnownFormat(), broken)
	}
}
