package model_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestDataVolumeIsDecoded(t *testing.T) {
	const text = `{"metadata":{"name":"kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa","namespace":"cp1","uid":"dv-1","resourceVersion":"7",
		"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish"},
		"annotations":{"kubevirt-redfish.io/medium":"Cd/5","kubevirt-redfish.io/source":"f00","other":"x"},
		"ownerReferences":[{"kind":"Other","name":"o","uid":"1"},{"kind":"VirtualMachine","name":"node-0","uid":"vm-1"}]},
		"status":{"phase":"ImportInProgress","progress":"12.34%","restartCount":3,"conditions":[
			{"type":"Running","status":"False","reason":"Error","message":"Get \"http://u:p@h.test/a?t=s3cret\": EOF","lastTransitionTime":"2026-07-01T12:00:00Z"},
			{"type":"Bound","status":"True","reason":"Bound","message":"bound"},{"type":"Ready","status":"False"}]}}`
	r := modeltest.Decode[model.WireDataVolume, *model.Volume](t, text)
	require.Equal(t, &model.Volume{
		Meta: model.Meta{
			Key: model.Key{Namespace: "cp1", Name: "kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa"}, UID: "dv-1", ResourceVersion: 7,
		}, Owner: model.Key{Namespace: "cp1", Name: "node-0"}, OwnerUID: "vm-1", Device: redfish.MediaCd, Insertion: 5,
		Fingerprint: "f00", Phase: "ImportInProgress", Progress: "12.34%", Restarts: 3,
		Running: &model.Condition{
			Kind: "Running", Status: "False", Reason: "Error", Message: `Get "http://h.test": EOF`,
			Since: time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC),
		},
		Bound: &model.Condition{Kind: "Bound", Status: "True", Reason: "Bound", Message: "bound"},
	}, r)
	failure, _ := r.ImportError()
	reason := failure.String()
	require.Contains(t, reason, "EOF")
	for name, change := range map[string][2]string{
		"an invalid annotation":  {"Cd/5", "Cd"},
		"too high a number":      {"Cd/5", "Cd/9223372036854775807"},
		"a copy by another name": {`aaaa","namespace"`, `aaaa-mig","namespace"`},
		"a restore by our name":  {`"other"`, `"restore.kubevirt.io/name"`},
		"another tool's label":   {`"kubevirt-redfish"}`, `"helm"}`},
	} {
		foreign := strings.Replace(text, change[0], change[1], 1)
		require.Empty(t, modeltest.Decode[model.WireDataVolume, *model.Volume](t, foreign).OwnerUID, name)
		require.Nil(t, modeltest.Decode[model.WirePVC, *model.PVC](t, foreign).MediaVolume, name)
	}
}

func TestIneligibleMediumIsParsedAsNotShared(t *testing.T) {
	for name, change := range map[string]func(medium *model.Medium){
		"with credentials":     func(medium *model.Medium) { medium.UserName = "me" },
		"unverified":           func(medium *model.Medium) { medium.Image, medium.Unverified = "https://img.example.test/a.iso", true },
		"unknown size":         func(medium *model.Medium) { medium.Size = 0 },
		"no fingerprint":       func(medium *model.Medium) { medium.Fingerprint = "" },
		"name index too large": func(medium *model.Medium) { medium.Shared = model.SharedNames + 1 },
		"negative name index":  func(medium *model.Medium) { medium.Shared = -1 },
	} {
		medium := modeltest.SharedMedium(model.MediaImporting)
		change(medium)
		require.Zero(t, model.ParseMedium(medium.String()).Shared, name)
	}
	require.Equal(t, 1, model.ParseMedium(modeltest.SharedMedium(model.MediaImporting).String()).Shared)
}

func TestFailureMessageIsTruncatedAndScrubbed(t *testing.T) {
	medium := modeltest.Medium("importing").AsFailed(remedy.Without(imagesource.Scrub(strings.Repeat("x", 2000)+"http://u:p@h.test/?t=s3cret")), modeltest.Noon)
	require.LessOrEqual(t, len(medium.Message), model.MaxMessageLength+3)
	require.NotContains(t, medium.String(), "u:p@")
}

// A tenant can write any annotation, so it is validated and cannot name the volume.
func TestMediaAnnotationIsNotTrusted(t *testing.T) {
	for name, text := range map[string]string{
		"not JSON": "importing", "no version": `{"id":"a"}`, "an id with a slash": `{"v":1,"id":"../a"}`, "negative count": `{"v":1,"id":"a","insert":-1}`,
		"count overflows": `{"v":1,"id":"a","insert":9223372036854775807}`, "negative size": `{"v":1,"id":"a","insert":1,"size":-1}`, "list": `[1]`,
		"invalid PVC name": `{"v":1,"id":"a","insert":1,"state":"empty","earlier":"../../x"}`,
	} {
		t.Run(name, func(t *testing.T) { require.Nil(t, model.ParseMedium(text)) })
	}
	last := model.ParseMedium(`{"v":1,"id":"a","insert":4503599627370496,"state":"empty"}`)
	require.NotNil(t, last)
	require.Equal(t, last.Insertion, modeltest.WithCD(modeltest.MediaMachine("off"), last).NextInsertion(redfish.MediaCd), "the next number must still parse")
	medium := model.ParseMedium(`{"v":1,"id":"a","insert":5,"state":"ready","image":"http://x/","volume":"root-of-another","dataVolume":"root-of-another"}`)
	require.Equal(t, model.VolumeName("vm-1", redfish.MediaCd, medium),
		modeltest.WithCD(modeltest.MediaMachine("off"), medium).DesiredDrives(model.Capabilities{EmptyTray: true})[0].Volume)
}

// The releases do not record whether a client has asked for verification, so a retry must assume that it has.
func TestRetryKeepsTheVerificationOfAReleasedRecord(t *testing.T) {
	for _, version := range []string{"1", "2"} {
		record := `{"v":` + version + `,"id":"c0ffee","insert":1,"state":"failed","image":"https://images.example.test/a.iso"`
		require.Equal(t, new(true), model.ParseMedium(record+`}`).RequestedVerify())
		require.Equal(t, new(false), model.ParseMedium(record+`,"unverified":true}`).RequestedVerify())
		require.Nil(t, model.ParseMedium(record+`,"inherited":true}`).RequestedVerify())
	}
}
