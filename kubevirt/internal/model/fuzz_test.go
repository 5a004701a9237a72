package model_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// FuzzAnnotationsCanBeWrittenBack matters because anyone who can edit a VM can write them, and the server changes one
// field of what it has read and stores the result.
func FuzzAnnotationsCanBeWrittenBack(f *testing.F) {
	// Go reads the last two zones, but does not write them.
	for _, at := range []string{"2026-01-01T00:00:00Z", "9999-12-31T23:59:59-01:00", "2026-01-01T00:00:00+24:00", "2026-01-01T00:00:00-23:60"} {
		record := fmt.Sprintf(`{"v":1,"vm":"vm-1","vmi":"i","id":"a","state":"importing","since":%[1]q,"repeated":%[1]q,"users":[{"since":%[1]q}]}`, at)
		f.Add(record)
		f.Add(`{"v":1,"vm":"vm-1","id":"a","ended":"2026-01-01T00:00:00Z","medium":` + record + `}`)
	}
	f.Add(`{"v":1,"enabled":"Once","target":"Cd","disks":{"a":{"was":1,"is":2}},"pvc":"p","secureBoot":true}`)
	f.Fuzz(func(t *testing.T, text string) {
		requireStable(t, text, model.ParseMedium)
		requireStable(t, text, func(s string) *record.PendingStart { return record.ParsePendingStart(s, "vm-1") })
		requireStable(t, text, model.ParseBootState)
		requireStable(t, text, record.ParseHold)
		requireStable(t, text, func(s string) *model.EFIStore { return new(annotatedWith(s).RecordedEFIStore()) })
		requireStable(t, text, func(s string) *model.Sharing { return sharingIn(t, s) })
		requireStable(t, text, func(s string) *model.BootAction {
			if action := model.ParseBootAction(s, "vm-1"); action != nil && !action.IsNewerFormat() {
				return action
			}
			return nil
		})
		written := record.ParseInstallation(text).String()
		require.Equal(t, written, record.ParseInstallation(written).String())
	})
}

// requireStable requires that a record that parse accepts survives being written and read again.
func requireStable[R any, P interface {
	*R
	fmt.Stringer
}](t *testing.T, text string, parse func(string) P) {
	t.Helper()
	record := parse(text)
	if record == nil || record.String() == "" {
		return
	}
	again := parse(record.String())
	require.NotNil(t, again, "%T", record)
	require.Equal(t, record.String(), again.String())
}

func annotatedWith(text string) *model.Machine {
	m := &model.Machine{VM: &model.VM{}}
	m.VM.Annotations.Hold = text
	m.VM.Annotations.EFIStore = text
	return m
}

const fuzzedVolume = "kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa"

func sharingIn(t *testing.T, text string) *model.Sharing {
	t.Helper()
	object, err := json.Marshal(map[string]metav1.ObjectMeta{"metadata": {
		Name:            fuzzedVolume,
		ResourceVersion: "1",
		Labels:          map[string]string{markers.ManagedBy: markers.Product},
		Annotations:     map[string]string{markers.Shared: " " + text}, // never empty
	}})
	require.NoError(t, err)
	volume := convertOrNil[model.WireDataVolume, *model.Volume](object)
	require.NotNil(t, volume.Share)
	return &volume.Share.Sharing
}

func convertOrNil[W any, R model.Object, P model.Wire[W, R]](object []byte) (result R) {
	var wire W
	if json.Unmarshal(object, &wire) == nil {
		result, _ = P(&wire).Convert()
	}
	return result
}

// FuzzImportStatus covers the DataVolumes, importer pods and Events that tell how an import goes.
func FuzzImportStatus(f *testing.F) {
	const message = `"message":"Get \"https://img.example.test/a?key=1\": got 404"`
	const metadata = `{"metadata":{"name":"` + fuzzedVolume + `","resourceVersion":"1","labels":{"` + markers.ManagedBy + `":"` + markers.Product + `"},` +
		`"annotations":{"kubevirt-redfish.io/medium":"Cd/1"},"ownerReferences":[{"kind":"VirtualMachine","uid":"u"}]},`
	f.Add([]byte(metadata + `"status":{"progress":"12.5%","conditions":[{"type":"Running","reason":"Error",` + message + `}]}}`))
	f.Add([]byte(metadata + `"status":{"containerStatuses":[{"state":{"terminated":{"exitCode":1,` + message + `}}}]}}`))
	f.Add([]byte(metadata + `"count":-1,"series":{"count":2},` + message + `}`))
	f.Fuzz(func(t *testing.T, object []byte) {
		const query = `\?\w`
		if v := convertOrNil[model.WireDataVolume, *model.Volume](object); v != nil {
			require.True(t, v.Percent() == nil || *v.Percent() >= 0 && *v.Percent() <= 100)
			require.True(t, v.OwnerUID == "" || v.Insertion >= 0)
			if v.Running != nil {
				require.NotRegexp(t, query, v.Running.Message)
			}
		}
		if pod := convertOrNil[model.WirePod, *model.Pod](object); pod != nil {
			require.NotRegexp(t, query, pod.Problem)
		}
		if event := convertOrNil[model.WireEvent, *model.Event](object); event != nil && !event.Own {
			require.Positive(t, event.Count)
			require.NotRegexp(t, query, event.PlatformEvent().Message)
		}
	})
}
