package media

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
)

func TestHowItStandsWithASharedVolume(t *testing.T) {
	s := &Settings{Options: Options{Timeout: time.Hour}}
	many, single := store.PVCState{Bytes: 1, ReadWriteMany: true}, store.PVCState{Bytes: 1}
	tests := map[string]struct {
		claim  store.PVCState
		change func(v *model.Volume)
		want   plan.ShareState
	}{
		"filled":       {many, func(*model.Volume) {}, plan.ShareOpen},
		"being filled": {many, func(v *model.Volume) { v.Phase = "ImportInProgress" }, plan.ShareOpen},
		"for too long": {many, func(v *model.Volume) { v.Phase, v.Created = "ImportInProgress", modeltest.Noon.Add(-time.Hour) }, plan.ShareClosed},
		"waits for a consumer": {many, func(v *model.Volume) {
			v.Phase, v.Created = model.VolumeWaitsForConsumer, modeltest.Noon.Add(-time.Hour)
		}, plan.ShareOpen},
		"failing":               {many, func(v *model.Volume) { v.Phase, v.Restarts = "ImportInProgress", model.MaxImporterRestarts }, plan.ShareClosed},
		"failed":                {many, func(v *model.Volume) { v.Phase = model.VolumeFailed }, plan.ShareClosed},
		"going":                 {many, func(v *model.Volume) { v.Deleted = modeltest.Noon }, plan.ShareClosed},
		"other options":         {many, func(v *model.Volume) { v.Share.Storage = "other" }, plan.ShareClosed},
		"a newer format":        {many, func(v *model.Volume) { v.Share.Version++ }, plan.ShareClosed},
		"no owner":              {many, func(v *model.Volume) { v.Share.Owners = nil }, plan.ShareClosed},
		"not a shared one":      {many, func(v *model.Volume) { v.Share = nil }, plan.ShareClosed},
		"storage for one":       {single, func(*model.Volume) {}, plan.ShareUnsupported},
		"no claim yet":          {store.PVCState{}, func(v *model.Volume) { v.Created = modeltest.Noon }, plan.SharePending},
		"no claim for too long": {store.PVCState{}, func(*model.Volume) {}, plan.ShareClosed},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			v := modeltest.SharedVolumeOf(t, modeltest.SharedMedium(model.MediaReady), model.VolumeUser{VM: "vm-9"})
			v.Share.Storage = s.storageFingerprint()
			tc.change(v)
			require.Equal(t, tc.want, shareStateOf(v, tc.claim, s, modeltest.Noon))
		})
	}
	require.Equal(t, plan.ShareAbsent, shareStateOf((*model.Volume)(nil), store.PVCState{}, s, modeltest.Noon))
}
