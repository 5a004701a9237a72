package render

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestLossOfBootEntriesIsReportedDuringAnInstallation(t *testing.T) {
	arm := func(enabled redfish.BootOverrideEnabled, target redfish.BootSource) func(*model.Machine) {
		return func(m *model.Machine) { m.Boot = &model.BootState{Version: 1, Enabled: enabled, Target: target} }
	}
	tests := map[string]struct {
		change func(*model.Machine)
		want   bool
	}{
		"installed system": {func(*model.Machine) {}, false},
		"override to CD":   {arm(redfish.BootOnce, redfish.BootCd), true},
		"override to PXE":  {arm(redfish.BootContinuous, redfish.BootPxe), true},
		"override to disk": {arm(redfish.BootContinuous, redfish.BootHdd), false},
		"started from a CD": {func(m *model.Machine) {
			m.VMI.Hardware.Disks = append(m.VMI.Hardware.Disks, model.Disk{Name: "iso", CDROM: true, BootOrder: 1})
		}, true},
		"virtual CD behind the disk": {func(m *model.Machine) {
			m.VMI.Hardware.Drives = []model.Drive{{Device: redfish.MediaCd, PVC: "image"}}
		}, true},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			warns := func(efi bool, present model.SpecFields) bool {
				m := modeltest.Machine(model.Always, "running")
				hardware := model.Hardware{EFI: efi, Present: present, Disks: []model.Disk{{Name: "root", VolumeKind: "dataVolume", BootOrder: 2}}}
				m.VM.Template, m.VMI.Hardware = hardware, hardware
				tc.change(m)
				return strings.Contains(fmt.Sprint(renderSystem(m, nil).Status.Conditions), "boot entries")
			}
			require.Equal(t, tc.want, warns(true, model.SpecFields{}))
			require.False(t, warns(true, model.SpecFields{Persistent: true}))
			require.False(t, warns(false, model.SpecFields{}), "BIOS has no boot entries")
		})
	}
}

func TestRequestToDisableSecureBootEndsWithItsStore(t *testing.T) {
	tests := map[string]struct {
		recordedPVC string
		pvc         *model.Meta
		want        bool
	}{
		"same store":             {"pvc-1", &model.Meta{UID: "pvc-1"}, true},
		"new store":              {"pvc-1", &model.Meta{UID: "pvc-2"}, false},
		"PVCs cannot be watched": {"", nil, true},
		"store seen only later":  {"", &model.Meta{UID: "pvc-1"}, true},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Always, "running")
			hardware := model.Hardware{EFI: true, SecureBoot: true, Present: model.SpecFields{Persistent: true}}
			m.VM.Template, m.VMI.Hardware, m.StatePVC = hardware, hardware, tc.pvc
			m.VM.Annotations.EFIStore = `{"v":1,"pvc":"` + tc.recordedPVC + `","secureBoot":true,"disableRequested":true}`
			want := redfish.Firmware{UEFI: true, SecureBoot: !tc.want, StaysSecure: tc.want, SecureNow: true, Version: "edk2"}
			require.Equal(t, want, renderSystem(m, nil).Firmware)
		})
	}
}
