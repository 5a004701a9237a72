package checker

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The model follows pkg/virt-api/rest/lifecycle.go and pkg/virt-controller/watch/vm/vm.go.

type vmState struct {
	*document
	version                        uint64
	generation, observedGeneration int64
	requests                       []model.ChangeRequest
	statusStrategy                 model.RunStrategy
	// reportedVMI is the number of the VMI that the status is about, or 0.
	reportedVMI int
	// readyChanged is the time of the Ready condition, which changes whenever a VMI comes or goes.
	readyChanged time.Time
	// hasStartFailure is true if the last VMI is gone and never ran. The planners ask that only under RerunOnFailure.
	hasStartFailure bool
}

// vmiState is the zero value if there is no VMI.
type vmiState struct {
	number     int
	template   *spec
	generation int64
	version    uint64
	phase      string
	grace      int64
	deleted    bool
	paused     bool
	// killed is true once the launcher pod is deleted.
	killed bool
	// hasLivePod is true from the guest's own exit until its pod goes down.
	hasLivePod   bool
	created      time.Time
	runningSince time.Time
	// booted is the device that the guest runs from, or "".
	booted redfish.BootSource
	// log holds the boots that the current launcher pod's log shows.
	log []time.Time
}

func (v vmiState) exists() bool { return v.number > 0 }
func (v vmiState) isFinal() bool {
	return v.phase == model.PhaseSucceeded || v.phase == model.PhaseFailed
}
func (v vmiState) isActive() bool  { return v.exists() && !v.isFinal() }
func (v vmiState) isRunning() bool { return v.phase == model.PhaseRunning }
func (v vmiState) uid() string     { return vmiPrefix + strconv.Itoa(v.number) }

func (v vmiState) hasImage() bool { return v.template.hardware.Drive(redfish.MediaCd) != nil }

// hasFallenThrough reports whether the firmware has passed over its first device.
func (v vmiState) hasFallenThrough() bool {
	return v.booted != v.template.hardware.BootSequence()[0].Source
}

// powerState is for a VM at rest.
func (v vmiState) powerState() redfish.PowerState {
	switch {
	case !v.isActive():
		return redfish.PowerOff
	case v.paused:
		return redfish.PowerPaused
	default:
		return redfish.PowerOn
	}
}

const vmiPrefix = "vmi-"

// cluster is what the API server stores.
type cluster struct {
	vm  vmState
	vmi vmiState
	// isDiskBlank is true if the disk does not boot, not even after an installer.
	isDiskBlank bool
	// imports holds the phase of each insertion's volume, by its sequence number.
	imports [maxInsertions]importPhase
	// version is the last resourceVersion, and vmiCount the number of the last VMI.
	version  uint64
	vmiCount int
	// events orders what happens at the same time.
	events int
	now    time.Time
}

type importPhase uint8

const (
	importRunning importPhase = iota
	importSucceeded
	importFailed
)

const maxInsertions = 16

var start = time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)

func newCluster(strategy model.RunStrategy) cluster {
	c := cluster{version: 1, now: start}
	c.vm = vmState{document: newDocument(strategy), version: 1, generation: 1, observedGeneration: 1, statusStrategy: strategy}
	c.vm.readyChanged = c.eventTime()
	return c
}

// eventTime returns a time of another clock, which the server may only compare with others of its kind.
func (c *cluster) eventTime() time.Time {
	c.events++
	return eventEpoch.Add(time.Duration(c.events) * time.Second)
}

var eventEpoch = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

func (c *cluster) strategy() model.RunStrategy { return c.vm.vm.RunStrategy }

func (c *cluster) touchVM() {
	c.version++
	c.vm.version = c.version
}

func (c *cluster) touchVMI() {
	c.version++
	c.vmi.version = c.version
}

var (
	errConflict = errors.New("409")
	errUnderway = errors.New("500") // virt-api: a stop or start is already underway
	// errPrecondition is a failed test of a JSON patch.
	errPrecondition = errors.New("422")
)

// patch applies a JSON patch to the VM, or to its status.
func (c *cluster) patch(ops []plan.Operation) error {
	requests, rest := c.vm.requests, make([]plan.Operation, 0, len(ops))
	for _, op := range ops {
		switch {
		case op.Path == "/metadata/resourceVersion":
			if op.Value != strconv.FormatUint(c.vm.version, 10) {
				return errPrecondition
			}
		case op.Path == "/metadata/generation":
			if op.Value != c.vm.generation {
				return errPrecondition
			}
		case strings.HasPrefix(op.Path, "/status/"):
			requests = *decode[[]model.ChangeRequest](must(json.Marshal(op.Value)))
		default:
			rest = append(rest, op)
		}
	}
	next := c.vm.patch(rest)
	if next == nil {
		return errPrecondition
	}
	if next.content == c.vm.content && slices.Equal(requests, c.vm.requests) {
		return nil
	}
	if next.spec != c.vm.spec {
		c.vm.generation++
	}
	c.vm.document = next
	c.setRequests(requests...)
	return nil
}

func (c *cluster) setStrategy(to model.RunStrategy) error {
	return c.patch([]plan.Operation{{Op: "replace", Path: "/spec/runStrategy", Value: to}})
}

func (c *cluster) setRequests(requests ...model.ChangeRequest) {
	c.vm.requests = requests
	c.touchVM()
}

var startRequest = model.ChangeRequest{Action: model.ActionStart}

func (c *cluster) stopRequest() model.ChangeRequest {
	return model.ChangeRequest{Action: model.ActionStop, UID: c.vmi.uid()}
}

func (c *cluster) setGrace(seconds int64) {
	if c.vmi.isActive() && c.vmi.grace != seconds {
		c.vmi.grace = seconds
		c.touchVMI()
	}
}

// requestStart also stops a VMI that exists.
func (c *cluster) requestStart() error {
	switch {
	case len(c.vm.requests) > 0:
		return errUnderway
	case c.vmi.exists():
		c.setRequests(c.stopRequest(), startRequest)
	default:
		c.setRequests(startRequest)
	}
	return nil
}

// start, stop and restart are the subresources of virt-api.
func (c *cluster) start() error {
	switch strategy := c.strategy(); {
	case c.vmi.isActive(), strategy == model.Always, strategy == model.Once:
		return errConflict
	case strategy == model.RerunOnFailure && c.vmi.phase == model.PhaseFailed:
		return errConflict
	case strategy == model.Halted:
		return c.setStrategy(model.Always)
	default:
		return c.requestStart()
	}
}

// errGraceNotShorter refuses the stop of a Halted VM.
var errGraceNotShorter = fmt.Errorf("%w", errConflict)

func (c *cluster) stop(force bool) error {
	strategy := c.strategy()
	halts := strategy == model.Always || strategy == model.Once
	shortens := force && c.vmi.grace > 0
	switch {
	case !halts && !c.vmi.isActive():
		return errConflict
	case strategy == model.Halted && !shortens:
		return errGraceNotShorter
	}
	if force {
		c.setGrace(0)
	}
	if halts {
		return c.setStrategy(model.Halted)
	}
	if requests := []model.ChangeRequest{c.stopRequest()}; !slices.Equal(requests, c.vm.requests) {
		c.setRequests(requests...)
	}
	return nil
}

func (c *cluster) restart(force bool) error {
	if strategy := c.strategy(); strategy == model.Halted || strategy == model.Once || !c.vmi.exists() {
		return errConflict
	}
	if err := c.requestStart(); err != nil {
		return err
	}
	if force {
		c.setGrace(1)
	}
	return nil
}

// setPaused is the subresources pause and unpause.
func (c *cluster) setPaused(paused bool) error {
	if !c.vmi.isRunning() || c.vmi.paused == paused {
		return errConflict
	}
	c.vmi.paused = paused
	c.touchVMI()
	return nil
}

// isNextRequest reports whether KubeVirt would act on the request now. It handles them in order.
func (c *cluster) isNextRequest(r model.ChangeRequest) bool {
	return len(c.vm.requests) > 0 && c.vm.requests[0] == r
}

// reconcile makes the next write of virt-controller, and describes it. It returns "" if there is nothing to do.
func (c *cluster) reconcile() string {
	switch {
	case c.vmi.exists() && !c.vmi.deleted && c.mustDeleteVMI():
		c.vmi.deleted = true
		c.touchVMI()
		retries := c.strategy() == model.RerunOnFailure && c.vmi.phase == model.PhaseFailed
		if retries && !c.isNextRequest(startRequest) {
			c.setRequests(append(slices.Clip(c.vm.requests), startRequest)...)
		}
		return "KubeVirt deletes the VMI"
	case !c.vmi.exists() && c.strategy() == model.Halted && c.isNextRequest(startRequest):
		_ = c.setStrategy(model.Always) // has no precondition
		return "KubeVirt sets Always for a start request"
	case !c.vmi.exists() && c.mustCreateVMI():
		c.vmiCount++
		c.vmi = vmiState{
			number: c.vmiCount, template: c.vm.spec, generation: c.vm.generation,
			phase: "Scheduling", grace: c.vm.hardware.GracePeriod, created: c.now,
		}
		c.touchVMI()
		return "KubeVirt creates a VMI"
	case c.updateStatus():
		return "KubeVirt updates the VM's status"
	default:
		return ""
	}
}

func (c *cluster) mustDeleteVMI() bool {
	switch c.strategy() {
	case model.Halted:
		return true
	case model.Always, model.RerunOnFailure:
		return c.isNextRequest(c.stopRequest()) || c.vmi.isFinal()
	case model.Manual:
		return c.isNextRequest(c.stopRequest())
	default:
		return false
	}
}

func (c *cluster) mustCreateVMI() bool {
	switch c.strategy() {
	case model.Always, model.Once:
		return true
	case model.RerunOnFailure:
		return c.isNextRequest(startRequest) || c.vm.statusStrategy != model.RerunOnFailure
	case model.Manual:
		return c.isNextRequest(startRequest)
	default:
		return false
	}
}

func (c *cluster) isNextRequestDone() bool {
	switch {
	case len(c.vm.requests) == 0:
		return false
	case c.isNextRequest(startRequest):
		return c.vmi.isActive() && !c.vmi.deleted
	default:
		return !c.isNextRequest(c.stopRequest())
	}
}

func (c *cluster) isStatusCurrent() bool {
	return c.vm.statusStrategy == c.strategy() && c.vm.reportedVMI == c.vmi.number && !c.isNextRequestDone()
}

func (c *cluster) updateStatus() (changed bool) {
	if c.isStatusCurrent() {
		return false
	}
	if c.isNextRequestDone() {
		c.vm.requests = c.vm.requests[1:]
	}
	if c.vm.reportedVMI != c.vmi.number {
		c.vm.reportedVMI = c.vmi.number
		c.vm.readyChanged = c.eventTime()
	}
	if c.vmi.exists() {
		c.vm.observedGeneration = c.vmi.generation
	}
	if c.vmi.exists() || c.strategy() != model.RerunOnFailure {
		c.vm.hasStartFailure = false
	}
	c.vm.statusStrategy = c.strategy()
	c.touchVM()
	return true
}

// advanceVMI is reconcile for the node. It leaves a graceful shutdown to endGuest, since that takes long.
func (c *cluster) advanceVMI() string {
	vmi := c.vmi
	switch {
	case vmi.hasLivePod:
		c.vmi.hasLivePod = false
		c.touchVMI()
		return "the pod goes down"
	case vmi.isFinal() && vmi.deleted && c.vm.reportedVMI == vmi.number: // virt-controller has a finalizer on it
		// The watches get this with the update of the status that follows.
		c.vm.hasStartFailure = c.strategy() == model.RerunOnFailure && vmi.runningSince.IsZero()
		c.vmi = vmiState{}
		c.touchVMI()
		return "the VMI is gone"
	case !vmi.isActive():
		return ""
	case vmi.killed, vmi.deleted && (!vmi.isRunning() || vmi.grace <= 1):
		c.endGuest(model.PhaseFailed)
		return "the VMI ends at once"
	case !vmi.isRunning():
		c.vmi.phase = model.PhaseRunning
		c.vmi.runningSince = c.now
		c.bootGuest()
		c.touchVMI()
		return "the guest starts"
	default:
		return ""
	}
}

func (c *cluster) isShuttingDown() bool {
	return c.vmi.isRunning() && c.vmi.deleted && c.vmi.grace > 1 && !c.vmi.killed
}

func (c *cluster) endGuest(phase string) {
	c.vmi.phase = phase
	c.vmi.paused = false
	c.vmi.booted = ""
	c.vmi.log = nil
	c.touchVMI()
}

// bootGuest boots the first device of the VMI, whose boot order never changes. If none boots, UEFI searches all drives.
// A guest that is stuck at a blank disk counts as running from it.
func (c *cluster) bootGuest() {
	template := c.vmi.template
	c.vmi.booted = template.hardware.BootSequence()[0].Source
	failsToBoot := c.isDiskBlank || diskOf(template) == otherDisk
	if c.vmi.booted == redfish.BootHdd && failsToBoot && triesImage(template) {
		c.vmi.booted = redfish.BootCd
	}
	if searches := c.vmi.booted == redfish.BootHdd && failsToBoot && template.hardware.EFI; searches && c.vmi.hasImage() {
		c.vmi.booted = redfish.BootCd // in silence
		return
	}
	if c.vmi.booted != redfish.BootHdd || triesImage(template) { // nobody follows the log of any other guest
		c.vmi.log = append(slices.Clip(c.vmi.log), c.eventTime())
	}
}

// object returns the VM as the server decodes it.
func (v vmState) object() *model.VM {
	vm := *v.vm
	if v.observedGeneration > 0 {
		vm = *(&model.Machine{VM: v.vm}).AsStarted().VM
	}
	vm.ResourceVersion = v.version
	vm.Generation = v.generation
	vm.ObservedGeneration = v.observedGeneration
	vm.Requests = v.requests
	vm.StatusStrategy = v.statusStrategy
	vm.HasVMI = v.reportedVMI > 0
	if v.hasStartFailure {
		fields := vm.OptionalFields()
		fields.StartFailures = 1
		vm.Optional = &fields
	}
	ready := model.Condition{Kind: "Ready", Status: "False", Reason: "VMINotExists", Since: v.readyChanged}
	if vm.HasVMI {
		ready.Reason = "GuestNotRunning"
	}
	vm.Conditions = model.PackConditions(ready)
	return &vm
}

// The conditions of a VMI that has succeeded.
var (
	podUp   = model.PackConditions(model.Condition{Kind: "Ready", Status: "False", Reason: "GuestNotRunning"})
	podDown = model.PackConditions(model.Condition{Kind: "Ready", Status: "False", Reason: "PodTerminating"})
)

// object returns the VMI as the server decodes it, or nil.
func (v vmiState) object() *model.VMI {
	if !v.exists() {
		return nil
	}
	vmi := &model.VMI{
		Meta:     model.Meta{Key: v.template.base.Key, UID: v.uid(), ResourceVersion: v.version, Created: v.created},
		Hardware: v.template.hardware, Phase: v.phase, RunningSince: v.runningSince,
	}
	vmi.Hardware.GracePeriod = v.grace
	if v.paused {
		vmi.Conditions = model.PackConditions(model.Condition{Kind: "Paused", Status: "True"})
	}
	if v.phase == model.PhaseSucceeded {
		vmi.Conditions = podDown
	}
	if v.hasLivePod {
		vmi.Conditions = podUp
	}
	if v.deleted {
		vmi.Deleted = start
	}
	if !v.runningSince.IsZero() {
		vmi.Node = "host-1"
	}
	return vmi
}
