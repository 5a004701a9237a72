package plan

import (
	"maps"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Configure returns the patch for a resolved change of the VM's settings. It is empty if nothing has to change.
func Configure(m *model.Machine, change redfish.Change, caps model.Capabilities) (patch Patch, err error) {
	if !m.VM.Deleted.IsZero() {
		return Patch{}, Conflict("The VM is being deleted.")
	}
	if AffectsBoot(change) {
		if patch, err = bootPatch(m, change, caps); err != nil {
			return Patch{}, err
		}
	}
	patch.Spec = append(patch.Spec, assetTagOps(&m.VM.Template, change.AssetTag)...)
	patch.setIndicator(m, change.Indicator)
	patch.setSecureBootRequest(m, change.SecureBoot)
	return patch, nil
}

// bootPatch changes the boot and firmware settings.
func bootPatch(m *model.Machine, change redfish.Change, caps model.Capabilities) (Patch, error) {
	if m.Boot.IsNewerFormat() {
		return Patch{}, Conflict("A newer version of the service manages the VM's boot settings.")
	}
	firmware, err := configureFirmware(m, change)
	if err != nil {
		return Patch{}, err
	}
	boot, err := configureBoot(m, change, caps)
	if err != nil {
		return Patch{}, err
	}
	m, boot = withFirmware(m, boot, firmware, caps)
	if change.Order != nil {
		if boot, err = reorderDevices(m, boot, change.Order); err != nil {
			return Patch{}, err
		}
	}
	patch := TemplateForBoot(m, boot, caps) // even without a change: another writer may have reverted the template
	patch.Spec = append(firmware.ops, patch.Spec...)
	return patch, nil
}

// withFirmware returns the machine and its boot state as they are after the change of the firmware.
func withFirmware(m *model.Machine, old *model.BootState, firmware firmwarePlan, caps model.Capabilities) (*model.Machine, *model.BootState) {
	boot := *old
	boot.Firmware = firmware.record
	if firmware.after == nil {
		return m, &boot
	}
	boot.Serial = "" // it went with the old bootloader
	before, efi := m.FirmwareSource(), firmware.after.FirmwareSource().EFI
	if efi == before.EFI {
		return firmware.after, &boot
	}
	boot.Persistent = before.EFI && before.Present.Persistent
	boot = *boot.WithoutRestart()
	if m.VMI == nil && boot.IsArmed() { // an existing VMI may already use the override
		boot.AfterDisk = firmware.after.ShouldBootAfterDisk(&boot, caps, efi)
	}
	return firmware.after, &boot
}

// AffectsBoot reports whether the change sets the override, its URI, the firmware or the boot order.
func AffectsBoot(change redfish.Change) bool {
	setsTarget := change.Target != nil || change.Next != nil || change.HTTPBootURI != nil
	setsOverride := change.Enabled != nil || setsTarget
	setsFirmware := change.UEFI != nil || change.SecureBoot != nil
	setsOrder := change.Order != nil || change.EnableDevice != nil
	return setsOverride || setsFirmware || setsOrder
}

func Conflict(reason string) error {
	return &redfish.Refusal{Kind: redfish.ErrConflict, Reason: reason}
}

func Invalid(reason string) error { return &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: reason} }

// configureBoot returns the new boot state. A repeated request does not set the override again, since a VMI may be
// about to consume it.
func configureBoot(m *model.Machine, change redfish.Change, caps model.Capabilities) (*model.BootState, error) {
	if change.Target != nil && !slices.Contains(m.BootTargets(), *change.Target) {
		return nil, Invalid("The VM has no boot device for the target " + string(*change.Target) + ".")
	}
	old := m.Override()
	next := requestedOverride(old, change)
	if isSameOverride(old, next) {
		return next, nil
	}
	if err := validateBootNext(m, next); err != nil {
		return nil, err
	}
	return armOverride(m, next, caps), nil
}

// armOverride returns the boot state with an override that only a later VMI than the current one can consume.
func armOverride(m *model.Machine, next *model.BootState, caps model.Capabilities) *model.BootState {
	armed := next.WithoutOverride()
	armed.Enabled, armed.Target, armed.HTTP, armed.Next = next.Enabled, next.Target, next.HTTP, next.Next
	if armed.IsArmed() && armed.Enabled == redfish.BootOnce {
		armed.Since, armed.Generation = max(m.VM.ResourceVersion, m.LatestVMIVersion, m.VMIVersion), m.VM.Generation
		efi, _ := m.Firmware()
		armed.AfterDisk = m.ShouldBootAfterDisk(armed, caps, efi)
		if m.VMI != nil {
			armed.VMI = m.VMI.UID
			if armed.IsAppliedTo(&m.VMI.Hardware) {
				armed.Generation = 0
			}
		}
	}
	return armed
}

// requestedOverride returns a copy of old with the values that the change sets.
func requestedOverride(old *model.BootState, change redfish.Change) *model.BootState {
	next := *old
	if change.Enabled != nil {
		next.Enabled = *change.Enabled
	}
	if change.Target != nil {
		next.SetTarget(*change.Target)
	}
	if change.Next != nil {
		next.Next = model.BootDeviceRef(*change.Next)
	}
	if change.HTTPBootURI != nil && *change.HTTPBootURI != old.HTTPURI {
		next = *next.WithoutRestart()
		next.HTTPURI = *change.HTTPBootURI
	}
	return &next
}

// isSameOverride ignores the settings of other targets.
func isSameOverride(a, b *model.BootState) bool {
	target := a.ReportedTarget()
	if a.Enabled != b.Enabled || target != b.ReportedTarget() {
		return false
	}
	switch target {
	case redfish.BootNext:
		return a.Next == b.Next
	case redfish.BootHTTP:
		return a.HTTPURI == b.HTTPURI
	default:
		return true
	}
}

// validateBootNext applies the rules of ComputerSystem.Boot.BootNext.
func validateBootNext(m *model.Machine, b *model.BootState) error {
	switch {
	case !b.IsArmed() || b.Target != redfish.BootNext:
		return nil
	case b.Enabled != redfish.BootOnce:
		return Invalid("UefiBootNext applies to one boot: set BootSourceOverrideEnabled to Once.")
	case len(m.BootOrder().SelectedBy(b)) == 0:
		return Invalid("UefiBootNext requires BootNext to be an entry of BootOrder.")
	default:
		return nil
	}
}

// reorderDevices changes the persistent boot order.
func reorderDevices(m *model.Machine, b *model.BootState, ids []string) (*model.BootState, error) {
	current := m.BootOrder()
	var desired model.BootDevices
	for _, id := range ids {
		i := slices.IndexFunc(current, func(d *model.BootDevice) bool { return d.Name == id && !slices.Contains(desired, d) })
		if i < 0 {
			return nil, Invalid("BootOrder entry " + id + " is not a boot option, or appears twice.")
		}
		desired = append(desired, current[i])
	}
	switch {
	case len(desired) != len(current):
		return nil, Invalid("BootOrder must list all boot options.")
	case slices.Equal(desired, current):
		return b, nil
	}
	next := *b.WithoutRestart()
	next.Disks, next.NICs = maps.Clone(b.Disks), maps.Clone(b.NICs)
	isUserDevice := func(d *model.BootDevice) bool { return !d.VirtualCD }
	if position := slices.IndexFunc(desired, func(d *model.BootDevice) bool { return d.VirtualCD }); position >= 0 {
		next.CDPosition = &position
		if position == len(desired)-1 {
			next.CDPosition = nil
		}
	}
	reassignOrders(&next, current.Filter(isUserDevice), desired.Filter(isUserDevice))
	return &next, nil
}

// reassignOrders gives the boot orders of the current sequence to the devices of the desired one.
func reassignOrders(b *model.BootState, current, desired model.BootDevices) {
	if slices.Equal(current, desired) {
		return
	}
	numbers := current.IncreasingOrders()
	for i, d := range desired {
		r := model.OrderChange{Original: numbers[i], Applied: d.Order, Added: d.Implicit && d.Index >= 0}
		switch {
		case d.Kind == redfish.BootPxe && b.NICs == nil:
			b.NICs = map[string]model.OrderChange{d.Name: r}
		case d.Kind == redfish.BootPxe:
			b.NICs[d.Name] = r
		case b.Disks == nil:
			b.Disks = map[string]model.OrderChange{d.Name: r}
		default:
			b.Disks[d.Name] = r
		}
	}
}
