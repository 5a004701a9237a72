package plan

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func readModelTestdata(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("../model/testdata", name))
	require.NoError(t, err)
	return string(text)
}

// FuzzDecode looks for objects that cause a panic in decoding, rendering or planning.
func FuzzDecode(f *testing.F) {
	for _, name := range []string{"vm-full.json", "vmi-running.json", "pvc.json"} {
		f.Add([]byte(readModelTestdata(f, name)))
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
		renderSystem(m, nil)
		firstMediaStep(m, MediaInput{Now: modeltest.Noon, CheckURL: func(string) string { return "" }})
		for _, resetType := range model.ResetTypes {
			Reset(m, resetType, ResetInput{Now: modeltest.Noon})
			Reset(m, resetType, ResetInput{Now: modeltest.Noon, Allowed: allPermissions})
		}
		for step := range Next(m, inputAt(0)) {
			for _, call := range step.Calls {
				call.Operations(m)
			}
		}
	})
}

// FuzzBootAnnotation looks for values that cause a panic or a patch that KubeVirt would reject. Anyone who can update
// the VM can write this annotation.
func FuzzBootAnnotation(f *testing.F) {
	f.Add(`{"v":1,"enabled":"Once","target":"Cd","disks":{"d0":{"was":1,"is":2,"added":true}},"nics":{"d2":{"is":1}},"rank":3,"policy":"Reboot"}`)
	f.Add(`{"v":2}`)
	f.Fuzz(func(t *testing.T, text string) {
		d := newFakeVM(t, strings.Fields("d0=disk:1 d1=implicit d2=nic iso=cd:4"))
		m := d.machine()
		m.VM.Annotations.Boot, m.VM.HasAnnotations, m.Boot = text, true, model.ParseBootState(text)
		patch := Template(m, nil, []model.DesiredDrive{{Device: redfish.MediaCd, Volume: "x"}}, d.caps)
		for _, op := range patch.Spec {
			if order, ok := op.Value.(int64); ok {
				require.Positive(t, order)
			}
		}
		_ = renderSystem(m, nil)
	})
}
