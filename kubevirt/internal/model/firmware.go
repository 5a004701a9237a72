package model

import (
	"encoding/json"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// EFIStore is the value of the annotation [markers.EFIStore]. KubeVirt fills a persistent EFI variable store at the first
// start, with or without Secure Boot keys. Later changes of secureBoot in the VM do not reach the guest.
type EFIStore struct {
	Version    int    `json:"v"`
	PVC        string `json:"pvc"` // UID
	SecureBoot bool   `json:"secureBoot"`
	// Assumed says that SecureBoot comes from a later VMI than the one that created the store.
	Assumed bool `json:"assumed,omitempty"`
	// DisableRequested says that a client has cleared SecureBootEnable, which the store ignores. If the store was not
	// known at that time, PVC is empty.
	DisableRequested bool `json:"disableRequested,omitempty"`
}

const EFIStoreVersion = 1

// String returns the annotation's value.
func (s EFIStore) String() string { return record.Encode(&s) }

// isUnboundRequest reports whether the request to disable Secure Boot applies to whichever store the VM has.
func (s EFIStore) isUnboundRequest() bool { return s.DisableRequested && s.PVC == "" }

// RecordedEFIStore parses the annotation. It returns the zero value if that is absent or malformed.
func (m *Machine) RecordedEFIStore() EFIStore {
	var recorded EFIStore
	if json.Unmarshal([]byte(m.VM.Annotations.EFIStore), &recorded) != nil {
		return EFIStore{}
	}
	return recorded
}

// CurrentEFIStore describes the VM's persistent EFI variable store. It returns nil if there is none or its state is unknown.
func (m *Machine) CurrentEFIStore() *EFIStore {
	if m.StatePVC == nil {
		return nil
	}
	current, running := m.RecordedEFIStore(), m.IsActive() && m.VMI.HasRun() && m.VMI.Hardware.Present.Persistent
	migrated := running && m.StatePVC.Created.After(m.VMI.RunningSince) // a live migration may copy the store to a new PVC
	switch {
	case current.Version == EFIStoreVersion && (current.PVC == m.StatePVC.UID || migrated):
	case running:
		current = EFIStore{
			Version: EFIStoreVersion, SecureBoot: m.VMI.Hardware.SecureBoot, Assumed: m.StatePVC.Created.Before(m.VMI.Created),
			DisableRequested: current.isUnboundRequest(),
		}
	default:
		return nil
	}
	current.PVC = m.StatePVC.UID
	return &current
}

// SecureBootOf returns the Secure Boot state that a guest with this spec gets.
func (m *Machine) SecureBootOf(h *Hardware) bool {
	if stored := m.CurrentEFIStore(); stored != nil && h.Present.Persistent {
		return stored.SecureBoot
	}
	return h.SecureBoot
}

// FixedSecureBoot returns the only Secure Boot state that the VM can have with UEFI, or nil if it can have both.
func (m *Machine) FixedSecureBoot() *bool {
	h := m.FirmwareSource()
	hasStore := m.StatePVC != nil || m.IsActive() && m.VMI.Hardware.Present.Persistent
	switch stored := m.CurrentEFIStore(); {
	case !m.HasPersistentEFI():
		return nil
	case stored != nil:
		return &stored.SecureBoot
	case h.EFI && hasStore:
		return &h.SecureBoot
	default:
		return nil
	}
}

// HasPersistentEFI reports whether the VM keeps its EFI variables while it has UEFI. If only an unknown preference can tell,
// the PVC is the evidence.
func (m *Machine) HasPersistentEFI() bool {
	if m.awaitsPreference() && m.StatePVC != nil {
		return true
	}
	return m.FirmwareSource().Present.Persistent || m.Override().Persistent
}

// MayHaveEFIVariables reports whether a guest may have stored some. The PVC of an active VMI may not be cached yet.
func (m *Machine) MayHaveEFIVariables(claims Claims) bool {
	switch {
	case !m.HasPersistentEFI():
		return false
	case m.StatePVC != nil:
		return true
	case claims == nil:
		return m.HasStarted()
	default:
		return m.IsActive() && m.VMI.Hardware.Present.Persistent
	}
}

// awaitsPreference reports whether the VM's preference selects the firmware, and has not been applied yet.
func (m *Machine) awaitsPreference() bool {
	template := &m.VM.Template
	return m.VM.Preference != "" && !template.HasBootloader() && m.FirmwareSource() == template
}

// StaysSecure reports whether a client has disabled Secure Boot although the store keeps it enabled.
func (m *Machine) StaysSecure() bool {
	if fixed := m.FixedSecureBoot(); fixed == nil || !*fixed || !m.FirmwareSource().EFI {
		return false
	}
	if stored := m.CurrentEFIStore(); stored != nil {
		return stored.DisableRequested
	}
	return m.RecordedEFIStore().isUnboundRequest()
}

func (m *Machine) SecureBootRemedy() string {
	return "The VM's persistent EFI variables keep the Secure Boot state of their first start. To change it, " + m.StatePVCRemoval()
}

// StatePVCRemoval ends a sentence that says how to get rid of the persistent EFI variables.
func (m *Machine) StatePVCRemoval() string {
	return "power off and delete the PVC labelled " + record.PersistentStateLabel + "=" + m.Name +
		" (on Harvester, remove its ownerReferences first); this also deletes the boot entries and the TPM state."
}

// Firmware returns the firmware settings for the next start.
func (m *Machine) Firmware() (efi, secureBoot bool) {
	h := m.FirmwareSource()
	return h.EFI, m.SecureBootOf(h)
}

// FirmwareSource returns the template, or the expanded spec if a preference selects the firmware or Secure Boot
// (pkg/instancetype/preference/apply: firmware.go).
func (m *Machine) FirmwareSource() *Hardware {
	template, expanded := &m.VM.Template, m.Expanded
	if !m.LeavesToPreference(template.Bootloader("")) {
		return template
	}
	if m.IsActive() || expanded == nil && m.VMI != nil { // the spec is not expanded while a VMI is active
		expanded = &m.VMI.Hardware
	}
	switch {
	case expanded == nil:
		return template
	case template.Present.EFI && (!expanded.EFI || expanded.Present.Persistent != template.Present.Persistent):
		return template // the expansion is older than the template's bootloader
	default:
		return expanded
	}
}

// LeavesToPreference reports whether the VM's preference can change the firmware that the bootloader gives.
func (m *Machine) LeavesToPreference(b Bootloader) bool {
	isIncomplete := b.Kind == "" || b.Kind == BootloaderEFI && b.SecureBoot == ""
	return m.VM.Preference != "" && isIncomplete
}
