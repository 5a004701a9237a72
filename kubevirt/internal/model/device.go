package model

type wireTPM struct {
	Enabled    *bool `json:"enabled"`
	Persistent bool  `json:"persistent"`
}

func (t *wireTPM) details() FieldDetails {
	switch {
	case t == nil:
		return 0
	case t.Enabled != nil && !*t.Enabled:
		return tpmDisabled
	case t.Persistent:
		return tpmPersistent
	default:
		return tpmVolatile
	}
}

// HasVolatileTPM reports whether the spec has a TPM whose state is lost with the VMI.
func (h *Hardware) HasVolatileTPM() bool { return h.Present.Details.tpm() == tpmVolatile }

// WillHaveVolatileTPM is [Hardware.HasVolatileTPM] for the next VMI. A preference applies only if the template has no tpm at
// all (pkg/instancetype/preference/apply: device.go).
func (m *Machine) WillHaveVolatileTPM() bool {
	if template := &m.VM.Template; m.VM.Preference == "" || template.Present.Details.tpm() != 0 {
		return template.HasVolatileTPM()
	}
	expanded := m.Hardware()
	return expanded != nil && expanded.HasVolatileTPM()
}

// WillHavePersistentTPM is true only if that is certain. The TPM of a VMI may come from an earlier template.
func (m *Machine) WillHavePersistentTPM() bool {
	tpm := m.VM.Template.Present.Details.tpm()
	if tpm == 0 && m.isExpanded() {
		tpm = m.Expanded.Present.Details.tpm()
	}
	return tpm == tpmPersistent
}

// WillHaveHostDevices reports whether the template or the instance type passes a device through to the next VMI.
func (m *Machine) WillHaveHostDevices() bool {
	expanded := m.Hardware()
	isFromInstancetype := m.VM.Instancetype != "" && expanded != nil && expanded.Present.Details.Has(hostDevicesSet)
	return isFromInstancetype || m.VM.Template.Present.Details.Has(hostDevicesSet)
}

// defaultInterface is the name of the interface that KubeVirt adds to a VMI whose spec has none.
const defaultInterface = "default"

// InterfacesWithoutMAC names the interfaces that get another MAC address with each VMI. KubeMacPool writes its addresses
// into the template, so they count as fixed.
func (m *Machine) InterfacesWithoutMAC() (names []string) {
	nics := m.VM.Template.NICs
	if len(nics) == 0 && !m.VM.OptionalFields().NoPodInterface {
		return []string{defaultInterface}
	}
	for _, n := range nics {
		if n.MAC == "" && !n.Absent {
			names = append(names, n.Name)
		}
	}
	return names
}
