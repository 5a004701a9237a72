package plan

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const bootURI = "http://images.example.test/boot.iso"

// httpBootMachine is set to boot bootURI continuously, and has a boot image in that state.
func httpBootMachine(state model.MediaState, vmi *model.VMI) *model.Machine {
	m := &model.Machine{VM: modeltest.VM("cp1", "node-0", 1), VMI: vmi}
	m.Boot = &model.BootState{Version: 1, Enabled: redfish.BootContinuous, Target: redfish.BootCd, HTTP: true, HTTPURI: bootURI}
	cd := &model.Medium{Version: 1, ID: "c0ffee", State: state, Image: bootURI, HTTPBoot: true}
	m.VM.Template.EFI, m.VM.HasAnnotations = true, true
	m.VM.Annotations.Boot, m.VM.Annotations.MediaCd = m.Boot.String(), cd.String()
	return m.WithMedium(redfish.MediaCd, cd)
}

func TestHTTPBootImageIsEjectedUnlessAGuestMayUseIt(t *testing.T) {
	running := modeltest.VMI(model.PhaseRunning)
	disk := redfish.Change{Target: new(redfish.BootHdd)}
	tests := map[string]struct {
		state  model.MediaState
		vmi    *model.VMI
		change redfish.Change
		want   HTTPBootStep
	}{
		"other target while off":       {model.MediaReady, nil, disk, HTTPBootStep{Eject: true}},
		"disabled while off":           {model.MediaReady, nil, redfish.Change{Enabled: new(redfish.BootDisabled)}, HTTPBootStep{Eject: true}},
		"other target while running":   {model.MediaReady, running, disk, HTTPBootStep{}},
		"other target while importing": {model.MediaImporting, running, disk, HTTPBootStep{Eject: true}},
		"other target after a failure": {model.MediaFailed, running, disk, HTTPBootStep{Eject: true}},
		"target Cd":                    {model.MediaReady, nil, redfish.Change{Target: new(redfish.BootCd)}, HTTPBootStep{}},
		"URI cleared while running":    {model.MediaReady, running, redfish.Change{HTTPBootURI: new("")}, HTTPBootStep{Eject: true}},
		"URI replaced":                 {model.MediaReady, nil, redfish.Change{HTTPBootURI: new(bootURI + "?2")}, HTTPBootStep{Insert: bootURI + "?2", SetsURI: true}},
		"unrelated change":             {model.MediaFailed, nil, redfish.Change{AssetTag: new("a")}, HTTPBootStep{}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			step, err := NextHTTPBootStep(httpBootMachine(tc.state, tc.vmi), tc.change)
			require.NoError(t, err)
			require.Equal(t, tc.want, step)
		})
	}
}

func TestBIOSIsRejectedWhileHTTPBootIsArmed(t *testing.T) {
	m := httpBootMachine(model.MediaReady, nil)
	_, err := NextHTTPBootStep(m, redfish.Change{UEFI: new(false)})
	require.ErrorIs(t, err, redfish.ErrBootMode)
	_, err = NextHTTPBootStep(m, redfish.Change{UEFI: new(false), Target: new(redfish.BootCd)})
	require.NoError(t, err)
}

// An ejection of an importing image and a request that relies on that image change different annotations.
func TestOverrideAndHTTPBootImageCannotChangeConcurrently(t *testing.T) {
	m := httpBootMachine(model.MediaImporting, nil)
	rearm, err := ConfigureWithCD(m, redfish.Change{Enabled: new(redfish.BootOnce)}, m.Medium(redfish.MediaCd), model.Capabilities{})
	require.NoError(t, err)
	for _, patch := range []Patch{rearm, EjectHTTPBootImage(m, model.Capabilities{}, modeltest.Noon)} {
		require.Contains(t, patch.Operations(m), testAnnotation(markers.Boot, m.VM.Annotations.Boot))
		require.Contains(t, patch.Operations(m), testAnnotation(markers.MediaCd, m.VM.Annotations.MediaCd))
	}
}

// Earlier releases ignore unknown members, but discard an annotation with an unknown target.
func TestHTTPBootIsStoredAsAnOverrideThatEarlierReleasesKnow(t *testing.T) {
	d := newFakeVM(t, []string{"root=disk"})
	d.configure(redfish.Change{Enabled: new(redfish.BootContinuous), Target: new(redfish.BootHTTP), HTTPBootURI: new(bootURI)})
	require.JSONEq(t, `{"v":1,"enabled":"Continuous","target":"Cd","http":true,"uri":"`+bootURI+`"}`, d.machine().VM.Annotations.Boot)
}
