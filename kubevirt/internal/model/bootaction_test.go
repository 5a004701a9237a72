package model_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// storedBootAction is format 1, which later releases must keep reading.
const storedBootAction = `{"v":1,"vm":"vm-1","id":"a1","state":"starting",` +
	`"medium":{"v":1,"vm":"vm-1","id":"b2","insert":3,"state":"importing","image":"upload:a.iso","size":5,"since":"2026-03-01T12:00:00Z"},` +
	`"reset":"ForceRestart","overwriteData":true,"previous":{"on":true,"cd":"{}","override":"{}"},` +
	`"since":"2026-03-01T12:00:00Z","applied":"2026-03-01T12:01:00Z"}`

func TestOnlyAValidBootActionOfTheSameVMRuns(t *testing.T) {
	action := model.ParseBootAction(storedBootAction, "vm-1")
	require.True(t, action.IsApplied())
	require.JSONEq(t, storedBootAction, action.String())
	require.Nil(t, model.ParseBootAction(storedBootAction, "a clone"))

	// The commands read the annotation too.
	require.True(t, record.IsBootActionRunning(storedBootAction, "vm-1"))
	require.False(t, record.IsBootActionRunning(storedBootAction, "a clone"))
	require.False(t, record.IsBootActionRunning(action.WithOutcome(model.ActionDone, remedy.Failure{}, action.Applied).String(), "vm-1"))

	newer := model.ParseBootAction(`{"v":2,"vm":"vm-1","state":"starting","medium":[]}`, "vm-1")
	require.True(t, newer.IsNewerFormat())
	require.False(t, newer.IsRunning())

	for valid, invalid := range map[string]string{
		`"id":"a1"`: `"id":"../a"`, `"medium"`: `"other"`, `"insert":3`: `"insert":-1`, `"importing"`: `"ready"`, `"size":5`: `"earlier":"a-disk"`,
	} {
		require.Nil(t, model.ParseBootAction(strings.Replace(storedBootAction, valid, invalid, 1), "vm-1"), invalid)
	}
}

func FuzzParseBootAction(f *testing.F) {
	f.Add(storedBootAction)
	f.Fuzz(func(t *testing.T, text string) {
		action := model.ParseBootAction(text, "vm-1")
		if !action.IsRunning() {
			return
		}
		ended := action.WithOutcome(model.ActionFailed, remedy.Without(text), action.Since)
		require.False(t, model.ParseBootAction(ended.String(), "vm-1").IsRunning())
	})
}
