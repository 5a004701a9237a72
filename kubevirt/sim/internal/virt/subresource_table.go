package virt

import (
	"errors"
	"fmt"
	"net/http"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
)

// rule describes how virt-api handles a verb in one state. The first matching rule wins.
type rule struct {
	verb       string
	strategies []kubevirtv1.VirtualMachineRunStrategy // nil matches any strategy
	when       func(*request) bool                    // nil matches any state
	then       func(*request) error
}

type strategies = []kubevirtv1.VirtualMachineRunStrategy

const (
	always = kubevirtv1.RunStrategyAlways
	halted = kubevirtv1.RunStrategyHalted
	manual = kubevirtv1.RunStrategyManual
	rerun  = kubevirtv1.RunStrategyRerunOnFailure
	once   = kubevirtv1.RunStrategyOnce
)

const recoveryRequired = "VM recovery required: Volume migration failed, leaving some volumes pointing to non-consistent targets; " +
	"manual intervention is needed to reassign them to their original volumes."

// rules follow pkg/virt-api/rest/lifecycle.go of KubeVirt 1.9, order included.
var rules = []rule{
	{"start", nil, isActive, rejectVM("VM is already running")},
	{"start", nil, needsRecovery, rejectVM(recoveryRequired)},
	{"start", strategies{halted}, startsPaused, requestStart},
	{"start", strategies{halted}, nil, setStrategyTo(always)},
	{"start", strategies{rerun}, isFailed, rejectVM("RerunOnFailure does not support starting VM from failed state")},
	{"start", strategies{manual, rerun}, isFinal, requestRestart},
	{"start", strategies{manual, rerun}, nil, requestStart},
	{"start", strategies{always, once}, nil, rejectStart},
	{"start", nil, nil, noop},

	{"stop", strategies{halted, manual, rerun}, isStopped, rejectVM("VM is not running")},
	{"stop", strategies{halted}, graceNotShorter, rejectHaltedStop},
	{"stop", strategies{halted, manual, rerun}, nil, requestStop},
	{"stop", strategies{always, once}, nil, halt},
	{"stop", nil, nil, applyGracePeriod},

	{"restart", nil, isMigratingVolumes, rejectVM(recoveryRequired)},
	{"restart", strategies{halted, once}, nil, rejectRestart},
	{"restart", nil, hasNoVMI, rejectVM("VM is not running: Halted")},
	{"restart", nil, nil, requestRestart},

	{"addvolume", nil, isHotplugDisabled, rejectHotplug},
	{"addvolume", nil, hasVolume, func(req *request) error {
		return req.conflict("virtualmachine", "Unable to add volume [%s] because volume with that name already exists", req.body.Name)
	}},
	{"addvolume", nil, nil, addVolume},
	{"removevolume", nil, isHotplugDisabled, rejectHotplug},
	{"removevolume", nil, hasVolume, removeVolume},
	{"removevolume", nil, nil, func(req *request) error {
		return req.conflict("virtualmachine", "Unable to remove volume [%s] because it does not exist", req.body.Name)
	}},

	{"pause", nil, isNotRunning, rejectVMI("VM is not running")},
	{"pause", nil, hasNonAgentProbe, forbidPause},
	{"pause", nil, isPaused, rejectVMI("VMI is already paused")},
	{"pause", nil, nil, func(req *request) error { return req.setPaused(true) }},

	{"unpause", nil, isSnapshotting, rejectVM("VM snapshot is in progress")},
	{"unpause", nil, isNotRunning, rejectVMI("VMI is not running")},
	{"unpause", nil, isNotPaused, rejectVMI("VMI is not paused")},
	{"unpause", nil, nil, func(req *request) error { return req.setPaused(false) }},

	{"softreboot", nil, isNotRunning, rejectVMI("VM is not running")},
	{"softreboot", nil, isPaused, rejectVMI("VMI is paused")},
	{"softreboot", nil, hasNoAgentOrACPI, rejectVMI("VMI neither have the agent connected nor the ACPI feature enabled")},
	{"softreboot", nil, nil, func(req *request) error { req.reset(true); return nil }},

	{"reset", nil, isScheduled, failReset},
	{"reset", nil, isNotRunning, rejectReset},
	{"reset", nil, nil, func(req *request) error { req.reset(false); return nil }},
}

func (r rule) plural() string {
	switch r.verb {
	case "start", "stop", "restart", "addvolume", "removevolume":
		return resource.VirtualMachines.Plural
	}
	return resource.VirtualMachineInstances.Plural
}

func (r rule) code() int {
	if r.plural() == resource.VirtualMachines.Plural {
		return http.StatusAccepted
	}
	return http.StatusOK
}

func (r rule) applies(req *request) bool {
	return (r.strategies == nil || slices.Contains(r.strategies, req.strategy)) && (r.when == nil || r.when(req))
}

// Predicates.

func hasNoVMI(req *request) bool { return req.vmi == nil }

func isActive(req *request) bool {
	return req.vmi != nil && !req.vmi.IsFinal() && req.vmi.Status.Phase != kubevirtv1.VmPhaseUnset && req.vmi.Status.Phase != kubevirtv1.Unknown
}

func isStopped(req *request) bool    { return req.vmi == nil || req.vmi.IsFinal() }
func isFinal(req *request) bool      { return req.vmi != nil && req.vmi.IsFinal() }
func isFailed(req *request) bool     { return req.vmi != nil && req.vmi.Status.Phase == kubevirtv1.Failed }
func isNotRunning(req *request) bool { return req.vmi.Status.Phase != kubevirtv1.Running }
func isScheduled(req *request) bool  { return req.vmi.Status.Phase == kubevirtv1.Scheduled }
func isNotPaused(req *request) bool  { return !isPaused(req) }

func isPaused(req *request) bool {
	return hasVMIConditionStatus(req.vmi, kubevirtv1.VirtualMachineInstancePaused, corev1.ConditionTrue)
}

func startsPaused(req *request) bool { return req.body.Paused }

func needsRecovery(req *request) bool {
	return hasVMCondition(req.vm, kubevirtv1.VirtualMachineManualRecoveryRequired)
}

func isMigratingVolumes(req *request) bool {
	return hasVMCondition(req.vm, kubevirtv1.VirtualMachineConditionType(volumesChange))
}

// graceNotShorter compares the requested grace period with the VMI's. A VMI without one accepts any value.
func graceNotShorter(req *request) bool {
	current := req.vmi.Spec.TerminationGracePeriodSeconds
	return req.body.GracePeriod == nil || (current != nil && *req.body.GracePeriod >= *current)
}

func hasNonAgentProbe(req *request) bool {
	p := req.vmi.Spec.LivenessProbe
	return p != nil && p.GuestAgentPing == nil
}

func isSnapshotting(req *request) bool {
	return req.vm != nil && req.vm.Status.SnapshotInProgress != nil
}

func hasNoAgentOrACPI(req *request) bool {
	f := req.vmi.Spec.Domain.Features
	return !hasVMICondition(req.vmi, kubevirtv1.VirtualMachineInstanceAgentConnected) && f != nil && f.ACPI.Enabled != nil && !*f.ACPI.Enabled
}

// Actions.

func noop(*request) error { return nil }

func setStrategyTo(s kubevirtv1.VirtualMachineRunStrategy) func(*request) error {
	return func(req *request) error { return req.setStrategy(s) }
}

func applyGracePeriod(req *request) error {
	if req.body.GracePeriod == nil {
		return nil
	}
	return req.setGrace(*req.body.GracePeriod)
}

func halt(req *request) error {
	if err := applyGracePeriod(req); err != nil {
		return err
	}
	return req.setStrategy(halted)
}

func requestStart(req *request) error { return req.queueStateChanges(req.startRequest()) }

func requestStop(req *request) error {
	if err := applyGracePeriod(req); err != nil {
		return err
	}
	return req.queueStateChanges(req.stopRequest())
}

// requestRestart queues a stop and a start. A forced restart uses the shortest safe grace period, one second.
func requestRestart(req *request) error {
	isForced, deletesPod := req.body.GracePeriodSeconds != nil, req.virt.Release.kubeVirt.restartDeletesPod
	if isForced && !deletesPod {
		if err := req.virt.admitGracePeriod(&req.vmi.Spec, 1); err != nil {
			return internalError(err)
		}
	}
	if err := req.queueStateChanges(req.stopRequest(), req.startRequest()); err != nil || !isForced {
		return err
	}
	if deletesPod {
		return req.deleteLauncher(1)
	}
	return req.setGrace(1)
}

func rejectVM(text string) func(*request) error {
	return func(req *request) error { return req.conflict("virtualmachine", "%s", text) }
}

func rejectVMI(text string) func(*request) error {
	return func(req *request) error { return req.conflict("virtualmachineinstance", "%s", text) }
}

func rejectStart(req *request) error {
	return req.conflict("virtualmachine", "%v does not support manual start requests", req.strategy)
}

// rejectHaltedStop applies the grace period even though it rejects the request, as virt-api does.
func rejectHaltedStop(req *request) error {
	if err := applyGracePeriod(req); err != nil {
		return err
	}
	return req.conflict("virtualmachine", "Halted only supports manual stop requests with a shorter graceperiod")
}

func rejectRestart(req *request) error {
	return req.conflict("virtualmachine", "RunStategy %v does not support manual restart requests", req.strategy)
}

func forbidPause(req *request) error {
	return apierrors.NewForbidden(schema.GroupResource{Group: "kubevirt.io", Resource: "virtualmachineinstance"}, req.key.Name,
		errors.New("Pausing VMIs with a non-GuestAgentPing LivenessProbe is not supported")) //nolint:staticcheck // virt-api's text
}

func failReset(req *request) error {
	return apierrors.NewInternalError(fmt.Errorf("Failed to reset non-running VMI with phase %s: the domain is not running", req.vmi.Status.Phase)) //nolint:staticcheck // virt-api's text
}

func rejectReset(req *request) error {
	return apierrors.NewBadRequest("Failed to reset non-running VMI with phase " + string(req.vmi.Status.Phase) +
		": Unable to connect to VirtualMachineInstance because phase is " + string(req.vmi.Status.Phase) + " instead of Running or Scheduled")
}
