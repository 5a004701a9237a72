package plan

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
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

func TestBootImageIsEjectedUnlessAGuestMayUseIt(t *testing.T) {
	running := modeltest.VMI(model.PhaseRunning)
	disk := redfish.Change{Target: new(redfish.BootHdd)}
	tests := map[string]struct {
		state  model.MediaState
		vmi    *model.VMI
		change redfish.Change
		want   BootImageStep
	}{
		"other target while off":       {model.MediaReady, nil, disk, BootImageStep{Eject: true}},
		"disabled while off":           {model.MediaReady, nil, redfish.Change{Enabled: new(redfish.BootDisabled)}, BootImageStep{Eject: true}},
		"other target while running":   {model.MediaReady, running, disk, BootImageStep{}},
		"other target while importing": {model.MediaImporting, running, disk, BootImageStep{Eject: true}},
		"other target after a failure": {model.MediaFailed, running, disk, BootImageStep{Eject: true}},
		"target Cd":                    {model.MediaReady, nil, redfish.Change{Target: new(redfish.BootCd)}, BootImageStep{}},
		"URI cleared while running":    {model.MediaReady, running, redfish.Change{HTTPBootURI: new("")}, BootImageStep{Eject: true}},
		"URI replaced":                 {model.MediaReady, nil, redfish.Change{HTTPBootURI: new(bootURI + "?2")}, BootImageStep{Insert: bootURI + "?2", SetsURI: true}},
		"unrelated change":             {model.MediaFailed, nil, redfish.Change{AssetTag: new("a")}, BootImageStep{}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			step, err := NextBootImageStep(httpBootMachine(tc.state, tc.vmi), tc.change)
			require.NoError(t, err)
			require.Equal(t, tc.want, step)
		})
	}
}

func TestBIOSIsRejectedWhileHTTPBootIsArmed(t *testing.T) {
	m := httpBootMachine(model.MediaReady, nil)
	_, err := NextBootImageStep(m, redfish.Change{UEFI: new(false)})
	require.ErrorIs(t, err, redfish.ErrBootMode)
	_, err = NextBootImageStep(m, redfish.Change{UEFI: new(false), Target: new(redfish.BootCd)})
	require.NoError(t, err)
}

// An ejection of an importing image and a request that relies on that image change different annotations.
func TestOverrideAndBootImageCannotChangeConcurrently(t *testing.T) {
	m := httpBootMachine(model.MediaImporting, nil)
	rearm, err := ConfigureWithCD(m, redfish.Change{Enabled: new(redfish.BootOnce)}, m.Medium(redfish.MediaCd), model.Capabilities{})
	require.NoError(t, err)
	for _, patch := range []Patch{rearm, EjectBootImage(m, model.Capabilities{}, modeltest.Noon)} {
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
