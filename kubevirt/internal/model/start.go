package model

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// startStep is how far a start has come. It is zero unless the start should advance within [StallAfter].
type startStep struct {
	isDue      bool
	vmi, phase string
}

func (m *Machine) startStep() startStep {
	if !m.HasVM() || m.VMI != nil && m.VMI.Phase == PhaseRunning {
		return startStep{}
	}
	power := m.Intent().Power
	isStarting := m.IsActive() || power == record.On || power == record.Later
	// These may take any time, and have conditions of their own.
	awaitsStorage := m.IsFillingVolumes() || m.StorageOperation() != ""
	if !isStarting || awaitsStorage {
		return startStep{}
	}
	if m.VMI == nil {
		return startStep{isDue: true}
	}
	return startStep{isDue: true, vmi: m.VMI.UID, phase: m.VMI.Phase}
}

// TrackStart notes when a start has reached its current step. No object says since when a VM has been waiting for a VMI,
// so each replica uses its own clock. before may be nil.
func (m *Machine) TrackStart(before *Machine, now func() time.Time) {
	step := m.startStep()
	if !step.isDue {
		m.startAdvanced = 0
		return
	}
	if m.startAdvanced == 0 || step != before.startStep() {
		m.startAdvanced = unixTime(now().Unix())
	}
}

// IsStartStalled reports whether a start has not advanced for [StallAfter], whatever the cause.
func (m *Machine) IsStartStalled(now time.Time) bool {
	return m.startAdvanced != 0 && IsStalled(m.startAdvanced.time(), now)
}

// IsFillingVolumes reports whether a disk or a virtual medium has yet to get its content.
func (m *Machine) IsFillingVolumes() bool {
	return m.VM.PrintableStatus == "Provisioning" || slices.ContainsFunc(MediaDevices, m.HasUnfinishedImport)
}

// HasUnfinishedImport includes a medium that is attached already, and is imported when the VM first uses it.
func (m *Machine) HasUnfinishedImport(device redfish.MediaID) bool {
	medium, v := m.Medium(device), m.Volume(device)
	isDeferred := medium.Is(MediaReady) && v != nil && v.Phase != VolumeSucceeded
	return medium.Is(MediaImporting) || isDeferred
}
