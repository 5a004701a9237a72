package plan

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

func fromFile(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("../model/testdata", name))
	require.NoError(t, err)
	return string(text)
}

// FuzzDecode looks for objects that make the decoder, or what is worked out from its records, panic.
func FuzzDecode(f *testing.F) {
	for _, name := range []string{"vm-full.json", "vmi-running.json", "pvc.json"} {
		f.Add([]byte(fromFile(f, name)))
	}
	f.Add([]byte(`{"metadata":{"resourceVersion":"1"},"spec":{"template":{"spec":{"domain":{"devices":{"disks":[null],"interfaces":[null]}},"volumes":[null]}}}}`))
	f.Fuzz(func(_ *testing.T, text []byte) {
		var (
			vm  model.WireVM
			vmi model.WireVMI
			pvc model.WirePVC
		)
		if json.Unmarshal(text, &pvc) == nil {
			_, _ = pvc.Convert()
		}
		m := &model.Machine{}
		if json.Unmarshal(text, &vmi) == nil {
			m.VMI, _ = vmi.Convert()
		}
		if json.Unmarshal(text, &vm) != nil {
			return
		}
		r, err := vm.Convert()
		if err != nil {
			return
		}
		m.SetVM(r)
		m.TrackHistory()
		described(m, nil)
		NextMediaStep(m, MediaInput{Now: modeltest.Noon, CheckURL: func(string) string { return "" }})
		for _, resetType := range model.ResetTypes {
			Reset(m, resetType, ResetInput{Now: modeltest.Noon})
			Reset(m, resetType, ResetInput{Now: modeltest.Noon, Allowed: allRights})
		}
		if m.PendingStart.IsWaiting() {
			NextStartCall(m, modeltest.Noon)
		}
	})
}
