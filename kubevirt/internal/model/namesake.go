package model

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/record"

// RecordedNamesakes returns the zero value for a VM that has always had its name to itself.
func (m *Machine) RecordedNamesakes() record.Namesakes {
	return record.ParseNamesakes(m.VM.Annotations.Namesakes, m.VM.UID)
}

// HasLostNamesake reports whether an older VM of the same name is gone, whose clients may still use the bare name.
func (m *Machine) HasLostNamesake() bool {
	return m.HasVM() && m.RecordedNamesakes().Older > m.OlderNamesakes
}
