package model

import (
	"cmp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// watchOrder orders a machine's sources. The VM watch, the VMI watch and responses to requests can each be ahead.
type watchOrder struct {
	origin vmiOrigin
	// LatestVMIVersion is the highest resourceVersion of any VMI seen.
	LatestVMIVersion uint64
	// VMIVersion is the resourceVersion at which the VMI, or its absence, was last observed.
	VMIVersion uint64
	// vmiExpected is true if the VM reports a VMI that the VMI watch has yet to deliver.
	vmiExpected bool
	// VMFromResponse is true if the VM comes from a response that the VM watch has yet to reach.
	VMFromResponse bool
	// VMIFromResponse is true if VMIVersion comes from a live read that the VMI watch has yet to reach.
	VMIFromResponse bool
}

// history holds what this replica has observed and the current objects no longer show.
type history struct {
	// StoppingUID is the VMI for which a stop was requested. The request can disappear from the VM before the VMI does.
	StoppingUID string
	// ReadyUID is the VMI that has been Ready.
	ReadyUID string
	// StartError is virt-handler's last error while the VM starts, or nil.
	StartError *Condition
	// bootObserved is true once a VMI has consumed the one-time override.
	bootObserved bool
	// nodeLost is true while the node of the running VMI is known to be unreachable.
	nodeLost bool
	// Stopped is true if the last VMI was stopped or deleted, as opposed to ending by itself.
	Stopped bool
	// ForceRefused is true if the cluster has refused every way to shorten the shutdown of the current VMI.
	ForceRefused bool
	// warmedUp is true once the VMI of a member has run for [warmUpTime].
	warmedUp bool
	// Quorum is that of the VM's control plane, which the store counts.
	Quorum Quorum
	// PoweredOffUID is the last VMI for which a stop was requested, unless a start was requested too or since.
	PoweredOffUID string
	// cutOffUID is the last VMI that had no grace period, as after a forced stop.
	cutOffUID string
	// exitedUID is the last VMI with a virtual CD that its guest has ended, by a power-off or a reboot with Terminate.
	exitedUID string
	// UnreadableLog is the VMI whose serial console log this replica has last failed to read.
	UnreadableLog string
	// startAdvanced is when the start reached its current [startStep].
	startAdvanced unixTime
	// powerCut is when a guest was last killed at the end of its grace period.
	powerCut unixTime
}

// unixTime is a time in seconds, or 0 for none. It takes a third of the memory of a time.Time.
type unixTime int64

func (t unixTime) time() time.Time {
	if t == 0 {
		return time.Time{}
	}
	return time.Unix(int64(t), 0).UTC()
}

// vmiOrigin identifies a VMI. If the VMI was first seen Pending and newer than the cached VM, vmVersion is that VM's
// resourceVersion.
type vmiOrigin struct {
	uid       string
	vmVersion uint64
}

// VMLagsVMI reports whether the VMI was created for a newer version of the VM than the cached one. A Halted VM gets no
// new VMI, so the VM has been started and its watch is behind.
func (m *Machine) VMLagsVMI() bool {
	return m.VMI != nil && m.origin.vmVersion != 0 && m.origin == vmiOrigin{m.VMI.UID, m.VM.ResourceVersion}
}

// SetVM replaces the VM and parses its annotations.
func (m *Machine) SetVM(vm *VM) { m.SetParsedVM(vm, ParseRecords(vm)) }

// Records holds the parsed annotations of a VM, each nil if absent.
type Records struct {
	PendingStart *record.PendingStart
	Boot         *BootState
	Media        *MediaSet
}

// ParseRecords parses the annotations of a VM, which may be nil.
func ParseRecords(vm *VM) Records {
	if vm == nil {
		return Records{}
	}
	return Records{PendingStart: record.ParsePendingStart(vm.Annotations.PowerOn, vm.UID), Boot: vm.bootState(), Media: ParseMedia(vm)}
}

// SetParsedVM is SetVM for a caller that has the result of [ParseRecords].
func (m *Machine) SetParsedVM(vm *VM, records Records) {
	same := vm != nil && m.IsVM(vm.UID)
	starting := same && m.VMI == nil && m.WillStart()
	m.bootObserved = m.bootObserved && same && m.VM.Annotations.Boot == vm.Annotations.Boot
	m.VM = vm
	m.PendingStart = records.PendingStart
	m.Boot = records.Boot
	m.Media = records.Media
	m.vmiExpected = starting && vm.HasVMI && vm.RunStrategy != Halted
}

func (m *Machine) SetVMI(vmi *VMI) {
	if vmi == nil && m.VMI != nil && !m.isExpanded() {
		m.Expanded = &m.VMI.Hardware // an approximation until the spec has been expanded
	}
	isSameVMI := vmi != nil && m.VMI != nil && vmi.UID == m.VMI.UID
	m.ForceRefused = m.ForceRefused && isSameVMI
	m.VMI = vmi
}

// MarkConsistent records that the VM and then the VMI have been read live, so neither lags behind the other.
func (m *Machine) MarkConsistent() {
	m.origin.vmVersion = 0
	m.vmiExpected = m.vmiExpected && m.VMIVersion < m.VM.ResourceVersion
}

// TrackHistory records facts that later versions of the VM and VMI no longer show.
func (m *Machine) TrackHistory() {
	if m.VM != nil {
		m.TrackRequests(m.VM)
	}
	m.trackStartError()
	m.trackLostNode()
	if m.VMI == nil {
		m.StoppingUID, m.ReadyUID, m.origin = "", "", vmiOrigin{}
		return
	}
	m.vmiExpected = false
	// Only this VMI proves the boot, and it may be deleted before the server has stored that.
	m.bootObserved = m.VM != nil && m.LegacySince.IsZero() && m.IsOverrideConsumed()
	m.Stopped = m.Stopped && (m.VMI.UID == m.origin.uid || m.VMI.ResourceVersion <= m.LatestVMIVersion) // until there is a newer VMI
	m.LatestVMIVersion = max(m.LatestVMIVersion, m.VMI.ResourceVersion)
	if m.VMI.UID != m.origin.uid {
		m.origin = vmiOrigin{uid: m.VMI.UID}
		if isNew := m.VMI.Phase == "" || m.VMI.Phase == PhasePending; isNew && m.VM != nil && m.VMI.ResourceVersion > m.VM.ResourceVersion {
			m.origin.vmVersion = m.VM.ResourceVersion
		}
	}
	m.trackStop()
	m.trackPowerCut()
	if m.VMI.Hardware.Drive(redfish.MediaCd) != nil && m.hasGuestExited() {
		m.exitedUID = m.VMI.UID
	}
	if m.VMI.Conditions.IsTrue("Ready") {
		m.ReadyUID = m.VMI.UID
	}
}

// trackStop remembers stop requests for the current VMI.
func (m *Machine) trackStop() {
	switch {
	case m.VM == nil:
	case m.HasRequest(ActionStop):
		m.StoppingUID = m.VMI.UID
	case m.VMI.Deleted.IsZero() && m.VMI.ResourceVersion > m.VM.ResourceVersion:
		m.StoppingUID = "" // the request was withdrawn, or this newer VMI would be terminating
	}
	isBeingDeleted := m.IsActive() && !m.VMI.Deleted.IsZero()
	m.Stopped = m.Stopped || m.StoppingUID == m.VMI.UID || isBeingDeleted
	if m.VMI.Hardware.GracePeriod == 0 {
		m.cutOffUID = m.VMI.UID
	}
}

// hasGuestExited reports whether the guest has just ended its VMI by itself. A stop or an eviction can also end in the phase
// Succeeded, but it deletes the VMI or the pod first. The evidence lasts only until the pod goes down too
// (pkg/virt-controller/watch/vmi: syncReadyConditionFromPod).
func (m *Machine) hasGuestExited() bool {
	if m.VMI.Phase != PhaseSucceeded {
		return false
	}
	wasStopped := m.Stopped || !m.VMI.Deleted.IsZero()
	ready := m.VMI.Conditions.Find("Ready")
	isPodUp := ready != nil && ready.Reason != podTerminating && ready.Reason != "PodNotExists"
	return !wasStopped && isPodUp
}

// TrackRequests remembers the state change requests of a version of the VM. It ignores the VMI, which may be gone by
// the time that the watch delivers a request.
func (m *Machine) TrackRequests(vm *VM) {
	for _, r := range vm.Requests {
		m.PoweredOffUID = r.UID // a start request has none, and follows the stop of a restart
	}
}

// trackStartError remembers virt-handler's last error, which it removes from the VMI between retries.
func (m *Machine) trackStartError() {
	switch {
	case m.VM == nil, m.VMI == nil && !m.WillStart(), m.VMI != nil && m.VMI.HasRun():
		m.StartError = nil
	case m.VMI != nil && m.VMI.Node != "":
		m.StartError = cmp.Or(m.VMI.SyncError(), m.StartError)
	}
}
