package model

import (
	"encoding/json"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// BootState is the value of the annotation [markers.Boot]. It holds the requested boot override, and the original
// values of the fields that were changed for it or for virtual media. It is immutable.
type BootState struct {
	// Version is the format version. A value with a newer one is never modified.
	Version int                         `json:"v"`
	Enabled redfish.BootOverrideEnabled `json:"enabled"`
	Target  redfish.BootSource          `json:"target"`
	// HTTP is true if the target Cd stands for UefiHttp. 0.6.0 discards an annotation that has UefiHttp as its target.
	HTTP bool `json:"http,omitempty"`
	// HTTPURI is HttpBootUri. It outlasts the override.
	HTTPURI string `json:"uri,omitempty"`
	// Next is the device for the target UefiBootNext.
	Next BootDeviceRef `json:"next,omitzero"`
	// VMI is the UID of the VMI that existed when the override was set, if any.
	VMI string `json:"instance,omitempty"`
	// Since is the newest resourceVersion cached at that time. Older VMIs cannot consume the override.
	Since uint64 `json:"since,omitempty"`
	// Generation is the VM's generation before the override was set. It is 0 if the VMI of that time has booted the same
	// target, because KubeVirt then reports a later generation as observed without a new VMI.
	Generation int64 `json:"generation,omitempty"`
	// AfterDisk puts the target after the blank disk in the boot order. It is the fallback without rebootPolicy.
	AfterDisk bool `json:"yields,omitempty"`
	// DiskFirst records that the VM had [markers.BootDiskFirst] when AfterDisk was decided.
	DiskFirst bool `json:"diskFirst,omitempty"`
	// Restart is the UID of the VMI that consumed a one-time override, if the service starts the VM again when that VMI
	// ends without a stop request.
	Restart string `json:"restart,omitempty"`
	// RestartGeneration is the VM's last generation with that override, or 0 if unknown. A VMI of a later generation is
	// not the installer's. Records of 0.3.0 and earlier lack it.
	RestartGeneration int64 `json:"restartGeneration,omitempty"`
	// CDPosition is the index of the virtual CD in the persistent boot order. nil means last.
	CDPosition *int `json:"rank,omitempty"`
	// CDOrder, only in a [BootRecordAnnotation] with CDPosition, is the bootOrder that the virtual CD got.
	CDOrder int64 `json:"cdOrder,omitempty"`
	// Disks and NICs hold the changed boot orders by device name.
	Disks map[string]OrderChange `json:"disks,omitempty"`
	NICs  map[string]OrderChange `json:"nics,omitempty"`
	// OriginalPolicy is the user's rebootPolicy, possibly empty, while Terminate replaces it.
	OriginalPolicy *string `json:"policy,omitempty"`
	// Serial names the field that was added to make BIOS write to the serial console.
	Serial SerialField `json:"serial,omitempty"`
	// Persistent records that the EFI variables were persistent before a client switched to BIOS.
	Persistent bool `json:"persistent,omitempty"`
	// Firmware holds the other firmware settings that a change has replaced, or is nil.
	Firmware *FirmwareChange `json:"firmware,omitempty"`
}

// SerialField is the outermost field that was added to a template for bios.useSerial.
type SerialField string

const (
	AddedBootloader SerialField = "bootloader"
	AddedUseSerial  SerialField = "useSerial"
)

// BootDeviceRef is the stored form of a [redfish.BootDevice].
type BootDeviceRef struct {
	ID     string             `json:"name"`
	Source redfish.BootSource `json:"kind"`
}

// OrderChange records a bootOrder that this service has overwritten. 0 means unset.
type OrderChange struct {
	Original int64 `json:"was,omitempty"`
	Applied  int64 `json:"is,omitempty"`
	// Added is true if this service added the disk's entry, which was implicit before.
	Added bool `json:"added,omitempty"`
}

// BootStateVersion is the format that this code writes.
const BootStateVersion = 1

// noOverride is the state of a VM without the annotation.
var noOverride = BootState{Version: BootStateVersion, Enabled: redfish.BootDisabled, Target: redfish.BootNone}

// ParseBootState returns nil if the annotation is absent or invalid. Anyone who can edit the VM can write it.
func ParseBootState(text string) *BootState {
	if text == "" {
		return nil
	}
	var b BootState
	err := json.Unmarshal([]byte(text), &b)
	if b.IsNewerFormat() {
		return &BootState{Version: b.Version, Enabled: redfish.BootDisabled, Target: redfish.BootNone}
	}
	if err != nil || b.Version < 1 || !b.isValid() {
		return nil
	}
	return &b
}

func (b *BootState) isValid() bool {
	for _, changes := range []map[string]OrderChange{b.Disks, b.NICs} {
		for _, r := range changes {
			if r.Original < 0 || r.Applied < 0 {
				return false
			}
		}
	}
	if b.OriginalPolicy != nil && !slices.Contains([]string{"", rebootPolicyReboot, RebootPolicyTerminate}, *b.OriginalPolicy) {
		return false
	}
	enabled := []redfish.BootOverrideEnabled{redfish.BootDisabled, redfish.BootOnce, redfish.BootContinuous}
	targets := []redfish.BootSource{redfish.BootNone, redfish.BootCd, redfish.BootPxe, redfish.BootHdd, redfish.BootNext}
	isKnownOverride := slices.Contains(enabled, b.Enabled) && slices.Contains(targets, b.Target)
	hasValidCDPosition := b.CDPosition == nil || *b.CDPosition >= 0
	return isKnownOverride && hasValidCDPosition
}

// IsNewerFormat reports whether a newer version of the service has written the annotation.
func (b *BootState) IsNewerFormat() bool { return b != nil && b.Version > BootStateVersion }

// String returns the annotation's value, or "" if there is nothing to store.
func (b *BootState) String() string {
	if text := record.Encode(b); text != noOverrideValue {
		return text
	}
	return ""
}

var noOverrideValue = record.Encode(&noOverride)

// WithoutOverride returns a copy with the override disabled.
func (b *BootState) WithoutOverride() *BootState {
	next := b.WithoutRestart()
	next.Enabled, next.Target, next.VMI, next.AfterDisk = redfish.BootDisabled, redfish.BootNone, "", false
	next.HTTP = false
	next.Next, next.Since, next.Generation, next.DiskFirst = BootDeviceRef{}, 0, 0, false
	return next
}

// IsArmed reports whether the override is enabled and has a target.
func (b *BootState) IsArmed() bool {
	return b != nil && b.Enabled != redfish.BootDisabled && b.Target != redfish.BootNone
}

// Targets reports whether the override selects the device.
func (b *BootState) Targets(d redfish.BootDevice) bool {
	return d.Source == b.Target || b.Target == redfish.BootNext && BootDeviceRef(d) == b.Next
}

func (b *BootState) TargetsDisk() bool {
	return b.Target == redfish.BootHdd || b.Target == redfish.BootNext && b.Next.Source == redfish.BootHdd
}
