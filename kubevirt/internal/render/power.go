package render

import (
	"cmp"
	"fmt"
	"strconv"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// PowerState returns the power state and status of a machine. The first case that applies decides. It never returns
// PoweringOff, which Ironic takes for Off. While a guest runs it never returns PoweringOn, which MAAS takes for Off.
func PowerState(m *model.Machine, now time.Time) (redfish.PowerState, redfish.Status) {
	power := m.Intent().Power
	switch lost := m.NodeLostSince(now); {
	case !lost.IsZero():
		return redfish.PowerOn, lostNodeStatus(m, lost)
	case m.VMI.HasLiveLauncher():
		return redfish.PowerOn, degradedStatus(redfish.HealthWarning, "The VMI has failed, but its pod is still running, and the guest may be too.", time.Time{})
	case !m.VM.Deleted.IsZero() && m.IsActive():
		return redfish.PowerOn, shutdownStatus(redfish.StateDisabled)
	case !m.VM.Deleted.IsZero():
		return redfish.PowerOff, redfish.Status{State: redfish.StateDisabled, Health: redfish.HealthOK}
	case m.IsStartPending() && !isRunning(m):
		return redfish.PowerPoweringOn, pendingStartStatus(m, now)
	case m.IsStopping():
		return redfish.PowerOn, stoppingStatus(m, now)
	case isRunning(m):
		return runningState(m)
	case m.IsActive():
		return redfish.PowerPoweringOn, startingStatus(m, now)
	case power == record.On, power == record.Later:
		return redfish.PowerPoweringOn, retryingStatus(m, now)
	default:
		return redfish.PowerOff, stoppedStatus(m)
	}
}

func isRunning(m *model.Machine) bool { return m.VMI != nil && m.VMI.Phase == model.PhaseRunning }

// isShuttingDown is false on a lost node, where a stop does not reach the guest.
func isShuttingDown(m *model.Machine, power redfish.PowerState, now time.Time) bool {
	if power != redfish.PowerOn || !m.NodeLostSince(now).IsZero() {
		return false
	}
	isBeingDeleted := m.IsActive() && !m.VM.Deleted.IsZero()
	return m.IsStopping() || isBeingDeleted
}

// stoppingStatus includes the start that waits for the shutdown.
func stoppingStatus(m *model.Machine, now time.Time) redfish.Status {
	status := shutdownStatus(redfish.StateEnabled)
	if m.IsStartPending() {
		reason, _ := waitReason(m, now)
		status.Conditions = append(status.Conditions, newCondition(redfish.HealthOK, reason, m.PendingStart.Since))
	}
	return status
}

func stoppedStatus(m *model.Machine) redfish.Status {
	switch failed := failedMedium(m); {
	case m.NeedsManualRecovery():
		return degradedStatus(redfish.HealthCritical, model.ManualRecoveryReason, time.Time{})
	case m.VMI == nil && m.PendingStart != nil && m.PendingStart.State == record.StartFailed:
		return degradedStatus(redfish.HealthWarning, "The pending start failed: "+m.PendingStart.Failure().String(), m.PendingStart.Ended)
	case m.VMI == nil && failed != nil:
		return degradedStatus(redfish.HealthWarning, "The last import of an image failed: "+failed.Failure().String(), failed.Ended)
	case m.Intent().Power == record.Held:
		status := healthy
		message := "The installer has ended. The VM starts from its disk within " + model.MaxHoldOff.String() + ", unless it is powered on or off before."
		status.Conditions = []redfish.Condition{newCondition(redfish.HealthOK, message, time.Time{})}
		return status
	default:
		return healthy
	}
}

func lostNodeStatus(m *model.Machine, since time.Time) redfish.Status {
	message := "Node " + m.VMI.Node + " is not reachable."
	if m.IsStopping() {
		message += " The guest may still run: it cannot be stopped until the node returns or is fenced."
	}
	status := degradedStatus(redfish.HealthCritical, message, since)
	status.State = redfish.StateUnavailableOffline
	return status
}

func pendingStartStatus(m *model.Machine, now time.Time) redfish.Status {
	s := redfish.Status{State: redfish.StateStarting, Health: redfish.HealthOK}
	if m.IsImporting() {
		reason, stalled := waitReason(m, now)
		if stalled {
			s.Health = redfish.HealthWarning
		}
		s.Conditions = []redfish.Condition{newCondition(s.Health, reason, m.PendingStart.Since)}
		return s
	}
	return waitingStatus(m, "", now)
}

func shutdownStatus(state redfish.State) redfish.Status {
	shutdown := newCondition(redfish.HealthOK, "The guest is shutting down.", time.Time{})
	return redfish.Status{State: state, Health: redfish.HealthOK, Conditions: []redfish.Condition{shutdown}}
}

var healthy = redfish.Status{State: redfish.StateEnabled, Health: redfish.HealthOK}

func degradedStatus(health redfish.Health, message string, since time.Time) redfish.Status {
	return redfish.Status{State: redfish.StateEnabled, Health: health, Conditions: []redfish.Condition{newCondition(health, message, since)}}
}

func newCondition(severity redfish.Health, message string, since time.Time) redfish.Condition {
	return redfish.Condition{Severity: severity, Message: message, Since: since}
}

func runningState(m *model.Machine) (redfish.PowerState, redfish.Status) {
	ready := m.VMI.Conditions.Find("Ready")
	notReady := ready != nil && ready.Status == "False"
	switch paused := m.VMI.Conditions.Find("Paused"); {
	case paused != nil && paused.Status == "True":
		if paused.Reason == "PausedIOError" {
			return redfish.PowerPaused, degradedStatus(redfish.HealthCritical, "The guest is paused because of an I/O error.", paused.Since)
		}
		return redfish.PowerPaused, pausedStatus(m)
	case notReady && m.ReadyUID == m.VMI.UID:
		return redfish.PowerOn, degradedStatus(redfish.HealthWarning, model.WithCause("The guest is no longer ready", ready.Message), ready.Since)
	default:
		return redfish.PowerOn, healthy
	}
}

func pausedStatus(m *model.Machine) redfish.Status {
	if !m.VM.OptionalFields().StartsPaused {
		return healthy
	}
	return degradedStatus(redfish.HealthOK, "The VM has startStrategy Paused, so each start ends paused. Send the reset Resume.", time.Time{})
}

// startingStatus describes a VMI that is not Running yet.
func startingStatus(m *model.Machine, now time.Time) redfish.Status {
	s := redfish.Status{State: redfish.StateStarting, Health: redfish.HealthOK}
	if since, reason := m.UnschedulableSince(); !since.IsZero() { // no suitable node, or a missing PVC
		s.Health = redfish.HealthWarning
		if now.Sub(since) >= model.CriticalAfter && !m.VM.AwaitsNode {
			s.Health = redfish.HealthCritical
		}
		s.Conditions = []redfish.Condition{newCondition(s.Health, model.WithCause("The VM cannot be scheduled", reason), since)}
		return s
	}
	return waitingStatus(m, startProblem(m, now), now)
}

// retryingStatus describes a VM for which KubeVirt has yet to create a VMI.
func retryingStatus(m *model.Machine, now time.Time) redfish.Status {
	s := redfish.Status{State: redfish.StateStarting, Health: redfish.HealthOK}
	if m.NeedsManualRecovery() {
		s.Health = redfish.HealthCritical
		s.Conditions = []redfish.Condition{newCondition(s.Health, model.ManualRecoveryReason, time.Time{})}
		return s
	}
	message := cmp.Or(importProblem(m, now), vmProblem(m.VM))
	if n := m.VM.OptionalFields().StartFailures; n > 0 {
		message = "The start failed once"
		if n > 1 {
			message = "The start failed " + strconv.Itoa(n) + " times in a row"
		}
		if next := m.VM.OptionalFields().RetryAfter; next != nil {
			message += "; the next attempt is not before " + next.UTC().Format(time.RFC3339)
		}
		message += "."
	}
	return waitingStatus(m, message, now)
}

// waitingStatus describes a start. problem is what is known to block it, or "".
func waitingStatus(m *model.Machine, problem string, now time.Time) redfish.Status {
	s := redfish.Status{State: redfish.StateStarting, Health: redfish.HealthOK}
	if problem == "" && m.IsStartStalled(now) {
		problem = stallMessage(m)
	}
	if problem != "" {
		s.Health = redfish.HealthWarning
		s.Conditions = []redfish.Condition{newCondition(s.Health, problem, time.Time{})}
	} else if m.IsFillingVolumes() {
		s.Conditions = []redfish.Condition{newCondition(s.Health, "The start waits until the VM's DataVolumes have been filled.", time.Time{})}
	}
	return s
}

// stallMessage is for a stall that neither the VM nor the VMI explains. Only the pod's Events tell of a volume that does
// not mount, or a network that cannot be set up.
func stallMessage(m *model.Machine) string {
	var state string
	switch {
	case m.VMI == nil:
		state = "the VM still has no VMI"
	case m.VMI.IsFinal(), m.IsStopping():
		state = "the previous VMI still exists"
	default:
		state = "the VMI is still in the phase " + cmp.Or(m.VMI.Phase, model.PhasePending)
	}
	return "The start is not progressing: " + state + ". Look for the cause with `kubectl get events -n " + m.Namespace + "`."
}

// statusMessages explains the values of status.printableStatus that block a start.
var statusMessages = map[string]string{
	"CrashLoopBackOff":   "The VM crashes repeatedly during startup.",
	"ErrorUnschedulable": "The VM cannot be scheduled.",
	"ErrImagePull":       "A container image of the VM cannot be pulled.",
	"ImagePullBackOff":   "A container image of the VM cannot be pulled.",
	"ErrorPvcNotFound":   "A PersistentVolumeClaim of the VM does not exist.",
	"DataVolumeError":    "A DataVolume of the VM has failed.",
}

// vmProblem returns what blocks the VM's start, or "".
func vmProblem(vm *model.VM) string {
	if failure := vm.Conditions.Find("Failure"); failure != nil && failure.Status == "True" {
		return model.WithCause("KubeVirt cannot start the VM", failure.Message)
	}
	return statusMessages[vm.PrintableStatus]
}

// importProblem returns why an unfinished import into any device does not advance.
func importProblem(m *model.Machine, now time.Time) string {
	for _, device := range model.MediaDevices {
		if m.HasUnfinishedImport(device) {
			if reason, _ := m.DeviceProblem(device, now); reason != "" {
				return reason
			}
		}
	}
	return ""
}

// startProblem returns why a VMI that is not Running yet does not advance, or "" if no cause is known.
func startProblem(m *model.Machine, now time.Time) string {
	if reason := cmp.Or(importProblem(m, now), vmProblem(m.VM)); reason != "" || !model.IsStalled(m.VMI.Created, now) && m.VM.OptionalFields().StartFailures == 0 {
		return reason
	}
	if c := cmp.Or(m.VMI.SyncError(), m.StartError); c != nil {
		return startErrorMessage(c)
	}
	for _, s := range m.AwaitedDrives() {
		if s.Hotpluggable && m.VMI.Node != "" && m.VMI.GuestPVC(s.Device) == "" {
			return fmt.Sprintf("The start waits for volume %s to be attached on node %s.", s.PVC, m.VMI.Node)
		}
	}
	return ""
}

func startErrorMessage(c *model.Condition) string {
	return model.WithCause("KubeVirt cannot start the VMI", c.Message)
}
