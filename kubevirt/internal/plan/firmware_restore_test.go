package plan

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	secureEFI   = `"features":{"smm":{}},"firmware":{"bootloader":{"efi":{}}}`
	insecureEFI = `"firmware":{"bootloader":{"efi":{"secureBoot":false}}}`
)

var (
	toBIOS, toUEFI      = redfish.Change{UEFI: new(false)}, redfish.Change{UEFI: new(true)}
	secureOn, secureOff = redfish.Change{SecureBoot: new(true)}, redfish.Change{SecureBoot: new(false)}
)

func newFakeVMWithDomain(t *testing.T, members string) *fakeVM {
	t.Helper()
	return newFakeVMWithSpec(t, `{"domain":{"devices":{},`+members+`}}`)
}

// replace edits the VM's JSON as another writer.
func (d *fakeVM) replace(old, text string) {
	d.t.Helper()
	require.Contains(d.t, string(d.doc), old)
	d.write([]byte(strings.Replace(string(d.doc), old, text, 1)))
}

func (d *fakeVM) requireDomain(members string) {
	d.t.Helper()
	var vm struct {
		Spec struct {
			Template struct {
				Spec struct{ Domain json.RawMessage }
			}
		}
	}
	require.NoError(d.t, json.Unmarshal(d.doc, &vm))
	require.JSONEq(d.t, `{"devices":{},`+members+`}`, string(vm.Spec.Template.Spec.Domain))
}

func (d *fakeVM) requireNoRecord() {
	d.t.Helper()
	require.NotContains(d.t, string(d.doc), "kubevirt-redfish.io/boot")
}

func TestLegacyWithATargetDoesNotTurnSecureBootOff(t *testing.T) {
	for name, tc := range map[string]struct {
		domain     string
		target     redfish.BootSource
		secureBoot *bool
		want       error
	}{
		"Secure Boot is on":    {secureEFI, redfish.BootCd, nil, redfish.ErrBootMode},
		"Secure Boot is off":   {insecureEFI, redfish.BootCd, nil, nil},
		"Secure Boot is named": {secureEFI, redfish.BootCd, new(false), nil},
		"the target None":      {secureEFI, redfish.BootNone, nil, redfish.ErrBootMode},
	} {
		d := newFakeVMWithDomain(t, tc.domain)
		change := modeltest.BootOverride(redfish.BootOnce, tc.target)
		change.UEFI, change.SecureBoot = new(false), tc.secureBoot
		noClaims := func(model.Key) record.ClaimOrigin { return record.ClaimOrigin{} }
		require.ErrorIs(t, CheckSwitchToBIOS(d.machine(), change, noClaims, modeltest.Noon), tc.want, name)
	}
}

func TestSecureBootThatWasDisabledUnderBIOSStaysOff(t *testing.T) {
	d := newFakeVMWithDomain(t, secureEFI)
	for _, change := range []redfish.Change{toBIOS, secureOff, toUEFI} {
		d.configure(change)
	}
	d.requireDomain(`"features":{"smm":{}},` + insecureEFI)
}

func TestFirmwareIsRestoredFromTheSpecAlone(t *testing.T) {
	d := newFakeVMWithDomain(t, secureEFI)
	d.configure(toBIOS)
	d.replace(`"kubevirt-redfish.io/boot":`, `"dropped":`)
	d.configure(toUEFI)
	d.requireDomain(secureEFI)
	d.requireNoRecord()
}

// A user, or a release that knows nothing of the record, may have replaced the bootloader.
func TestRecordOfAnotherBootloaderIsDropped(t *testing.T) {
	d := newFakeVMWithDomain(t, secureEFI)
	d.configure(toBIOS)
	d.replace(`"bios":{}`, `"efi":{"secureBoot":false}`)
	d.configure(toBIOS)
	d.configure(toUEFI)
	d.requireDomain(`"features":{"smm":{}},` + insecureEFI)
	d.requireNoRecord()
}

func TestRevertedFirmwareIsNotFought(t *testing.T) {
	d := newFakeVMWithDomain(t, secureEFI)
	d.configure(toBIOS)
	d.revert()
	require.False(t, d.machine().IsBootRecordOutdated())
	d.syncTemplate()
	d.requireDomain(secureEFI)
	require.Empty(t, d.machine().VM.OptionalFields().BootRecord)
}

func TestRemovingSMMKeepsTheUsersFeatures(t *testing.T) {
	for added, want := range map[string]string{
		`"acpi":{},`:                "", // from KubeVirt's webhook
		`"acpi":{"enabled":false},`: `"features":{"acpi":{"enabled":false}},`,
		`"future":{},`:              `"features":{"future":{}},`,
	} {
		d := newFakeVMWithDomain(t, insecureEFI)
		d.configure(secureOn)
		d.replace(`"features":{`, `"features":{`+added)
		d.configure(secureOff)
		d.requireDomain(want + insecureEFI)
		d.requireNoRecord()
	}
}

// configureWithVMI applies a change to a VM with a preference. Its VMI, if any, is all that tells what that selects.
func (d *fakeVM) configureWithVMI(change redfish.Change, vmi *model.Hardware) *model.Machine {
	d.t.Helper()
	machine := func() *model.Machine {
		m := d.machine()
		m.VM.Preference = "VirtualMachineClusterPreference/a"
		if vmi != nil {
			m.VMI = &model.VMI{Phase: model.PhaseRunning, Hardware: *vmi}
		}
		return m
	}
	patch, err := Configure(machine(), change, d.caps)
	require.NoError(d.t, err)
	d.apply(patch)
	return machine()
}

func TestFirmwareOfAPreferenceIsRestoredOnceItReadsBack(t *testing.T) {
	const original = `"firmware":{"uuid":"a"}`
	bios, secure := &model.Hardware{}, &model.Hardware{EFI: true, SecureBoot: true}
	d := newFakeVMWithDomain(t, original)
	d.configureWithVMI(toBIOS, secure)
	efi, secureBoot := d.configureWithVMI(toUEFI, bios).Firmware()
	require.True(t, efi && secureBoot)
	d.requireDomain(`"firmware":{"uuid":"a","bootloader":{"efi":{"secureBoot":true}}}`)
	d.configureWithVMI(toUEFI, secure)
	d.requireDomain(original)
	d.requireNoRecord()
}

func TestUnknownPreferenceIsNotTakenForBIOS(t *testing.T) {
	d := newFakeVMWithDomain(t, `"firmware":{}`)
	d.configureWithVMI(toUEFI, nil)
	d.configureWithVMI(toBIOS, &model.Hardware{})
	d.requireDomain(`"firmware":{"bootloader":{"bios":{}}}`)
	d.requireNoRecord()
}

// The deprecated preferredUseSecureBoot also applies to a template that selects UEFI itself.
func TestSecureBootThatAPreferenceTurnsOffCanBeEnabled(t *testing.T) {
	d := newFakeVMWithDomain(t, secureEFI)
	insecure := &model.Hardware{EFI: true}
	_, secure := d.configureWithVMI(toUEFI, insecure).Firmware()
	require.False(t, secure)
	d.configureWithVMI(secureOn, insecure)
	d.requireDomain(`"features":{"smm":{}},"firmware":{"bootloader":{"efi":{"secureBoot":true}}}`)
}

func TestRestorationDoesNotRelyOnAPreferenceThatIsGone(t *testing.T) {
	d := newFakeVMWithDomain(t, `"firmware":{}`)
	d.configureWithVMI(secureOn, &model.Hardware{EFI: true})
	d.configure(secureOff)
	d.requireDomain(insecureEFI)
}

// configureWithStore applies a change to a stopped VM that has a preference and a persistent-state PVC.
func (d *fakeVM) configureWithStore(change redfish.Change, expanded *model.Hardware) {
	d.t.Helper()
	m := d.machine()
	m.VM.Preference = "VirtualMachineClusterPreference/a"
	m.StatePVC = &model.Meta{UID: "state"}
	if expanded != nil {
		m.Expanded = expanded
		m.ExpandedFor = m.VM.ExpansionKey()
	}
	patch, err := Configure(m, change, d.caps)
	require.NoError(d.t, err)
	d.apply(patch)
}

func TestUEFIKeepsTheVariablesOfAnUnknownPreference(t *testing.T) {
	d := newFakeVMWithDomain(t, `"firmware":{}`)
	d.configureWithStore(toUEFI, nil)
	d.requireDomain(`"firmware":{"bootloader":{"efi":{"persistent":true,"secureBoot":false}}}`)
}

// The expansion shows the template's bootloader, and so not whether the preference has changed.
func TestStoredVariablesAreNotHandedBackToAPreference(t *testing.T) {
	persistent := &model.Hardware{EFI: true, Present: model.SpecFields{Persistent: true}}
	d := newFakeVMWithDomain(t, `"firmware":{}`)
	d.configureWithVMI(toBIOS, persistent)
	d.configureWithVMI(toUEFI, &model.Hardware{})
	d.configureWithStore(redfish.Change{Enabled: new(redfish.BootDisabled)}, persistent)
	d.requireDomain(`"firmware":{"bootloader":{"efi":{"persistent":true,"secureBoot":false}}}`)
}

// Without the permission to expand the spec, the last VMI is all that tells what the preference selects.
func TestOverrideDoesNotGiveBIOSToAVMWhosePreferenceHasChangedToUEFI(t *testing.T) {
	d := newFakeVMWithDomain(t, `"firmware":{}`)
	m := d.machine()
	m.VM.Preference = "VirtualMachineClusterPreference/a"
	for _, hardware := range []model.Hardware{{}, {EFI: true}} {
		m.SetVMI(&model.VMI{Phase: model.PhaseRunning, Hardware: hardware})
		m.SetVMI(nil)
	}
	patch, err := Configure(m, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd), model.Capabilities{ConsoleLog: true, ReadLogs: true})
	require.NoError(t, err)
	d.apply(patch)
	d.requireDomain(`"firmware":{}`)
}
