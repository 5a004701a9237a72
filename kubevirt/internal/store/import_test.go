package store

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestVolumesAreReadAsTheyAre(t *testing.T) {
	const text = `{"metadata":{"name":"v","namespace":"cp1","uid":"dv-1","resourceVersion":"7","labels":{"a":"b"},
		"annotations":{"kubevirt-redfish.io/medium":"Cd/5","kubevirt-redfish.io/source":"f00","other":"x"},
		"ownerReferences":[{"kind":"Other","name":"o","uid":"1"},{"kind":"VirtualMachine","name":"node-0","uid":"vm-1"}]},
		"status":{"phase":"ImportInProgress","progress":"12.34%","restartCount":3,"conditions":[
			{"type":"Running","status":"False","reason":"Error","message":"Get \"http://u:p@h.test/a?t=s3cret\": EOF","lastTransitionTime":"2026-07-01T12:00:00Z"},
			{"type":"Bound","status":"True","reason":"Bound","message":"bound"},{"type":"Ready","status":"False"}]}}`
	r := modeltest.Decode[model.WireDataVolume, *model.Volume](t, text)
	require.Equal(t, &model.Volume{
		Meta: model.Meta{Key: model.Key{Namespace: "cp1", Name: "v"}, UID: "dv-1", ResourceVersion: 7}, Owner: model.Key{Namespace: "cp1", Name: "node-0"}, OwnerUID: "vm-1", Device: redfish.MediaCd, Insertion: 5,
		Fingerprint: "f00", Phase: "ImportInProgress", Progress: "12.34%", Restarts: 3,
		Running: &model.Condition{Kind: "Running", Status: "False", Reason: "Error", Message: `Get "http://h.test": EOF`, Since: time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)},
		Bound:   &model.Condition{Kind: "Bound", Status: "True", Reason: "Bound", Message: "bound"},
	}, r)
	reason, _ := r.ImportError()
	require.Contains(t, reason, "EOF")
	foreign := modeltest.Decode[model.WireDataVolume, *model.Volume](t, strings.Replace(text, "Cd/5", "Cd", 1))
	require.Empty(t, foreign.OwnerUID, "it is not taken for ours")
	require.Empty(t, modeltest.Decode[model.WireDataVolume, *model.Volume](t, strings.Replace(text, "Cd/5", "Cd/9223372036854775807", 1)).OwnerUID)
	s := New(auth.NewExposure(nil))
	s.SetVolume(foreign.Key, foreign)
	require.Empty(t, s.VolumeKeys("cp1"))
}
