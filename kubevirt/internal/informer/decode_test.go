package informer

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// Live reads use encoding/json, and replace what the lists have stored.
func FuzzListsAgreeWithLiveReads(f *testing.F) {
	for _, name := range []string{"vm-full", "vmi-running", "pvc"} {
		text, err := os.ReadFile("../model/testdata/" + name + ".json")
		require.NoError(f, err)
		f.Add(string(text))
	}
	f.Add(`null`)
	f.Add(`{"metadata":{"resourceVersion":"1"},"status":{"capacity":{"storage":"1e-999999999"}}}`)
	f.Add(`{"Metadata":{"name":"a","name":"\ud800","resourceVersion":"1","creationTimestamp":null},"spec":{"domain":{"features":{"smm":null}}}}`)
	f.Fuzz(func(t *testing.T, text string) {
		if !json.Valid([]byte(text)) {
			return
		}
		requireAgreement[model.WireVM, *model.VM](t, text)
		requireAgreement[model.WireVMI, *model.VMI](t, text)
		requireAgreement[model.WirePVC, *model.PVC](t, text)
		requireAgreement[model.WireDataVolume, *model.Volume](t, text)
		requireAgreement[model.WirePod, *model.Pod](t, text)
		requireAgreement[model.WireEvent, *model.Event](t, text)
	})
}

func requireAgreement[W any, R model.Object, P model.Wire[W, R]](t *testing.T, text string) {
	var wire W
	var want R
	wantErr := json.Unmarshal([]byte(text), &wire)
	if wantErr == nil {
		want, wantErr = P(&wire).Convert()
	}
	got, err := decodePage[W, R, P](iotest.HalfReader(strings.NewReader(`{"items":[` + text + `]}`)))
	if wantErr != nil {
		require.Error(t, err)
		return
	}
	require.NoError(t, err)
	require.Equal(t, []R{want}, got.Items)
}

// The missing VMIs would make their VMs appear off.
func TestTruncatedPageIsAnError(t *testing.T) {
	const whole = `{"items":[{"metadata":{"resourceVersion":"1"}}],"metadata":{"continue":"more"}}`
	for end := range len(whole) {
		_, err := decodePage[model.WireVMI, *model.VMI](strings.NewReader(whole[:end]))
		require.Error(t, err, whole[:end])
	}
	decoded, err := decodePage[model.WireVMI, *model.VMI](strings.NewReader(whole))
	require.NoError(t, err)
	require.Equal(t, "more", decoded.Continue)
}
