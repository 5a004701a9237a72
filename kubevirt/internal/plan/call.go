package plan

import (
	"cmp"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// Call is one write to the API server.
type Call struct {
	Verb Verb
	// Force skips the grace period.
	Force bool
	// Optional is true for a call that only speeds up what earlier calls have set in motion. The change succeeds even if
	// it fails.
	Optional bool

	// The other fields are for the three verbs that patch the VM.

	// RunStrategy is the new value for SetStrategy, and SavedStrategy the one that it stores for the next start.
	RunStrategy, SavedStrategy model.RunStrategy
	// PendingStart is written unless it is nil.
	PendingStart *record.PendingStart
	Patch        Patch
	// TestsVersion makes the patch fail if the VM has changed in any way. A start or stop request changes only the
	// status, so no other test notices it.
	TestsVersion bool
}

// Verb is the kind of a [Call].
type Verb string

const (
	Start   Verb = "start"
	Stop    Verb = "stop"
	Restart Verb = "restart"
	Pause   Verb = "pause"
	Unpause Verb = "unpause"
	// SetStrategy, PatchTemplate and Annotate patch the VM. Each may also do what the following ones do. A cluster can
	// refuse one and accept the next.
	SetStrategy Verb = "set run strategy"
	// PatchTemplate sends a [Patch].
	PatchTemplate Verb = "patch template"
	// Annotate writes the pending start.
	Annotate Verb = "annotate"
	// ClearRequests removes the state change requests from the VM's status.
	ClearRequests Verb = "withdraw requests"
	// RequestStart adds a start request to the status. It is the fallback for the start and restart subresources.
	RequestStart Verb = "request start"
	// RequestStop puts a stop request in the status. It is the fallback for a stop that cannot set Halted.
	RequestStop Verb = "request stop"
	// DeleteLauncher deletes the virt-launcher pod. It is the fallback for a forced stop.
	DeleteLauncher Verb = "delete launcher pod"
)

// patchVerbs is in descending order of what the verbs can do.
var patchVerbs = []Verb{SetStrategy, PatchTemplate, Annotate}

func (c Call) patchesVM() bool { return slices.Contains(patchVerbs, c.Verb) }

// PatchesStatus reports whether the call writes the VM's state change requests.
func (c Call) PatchesStatus() bool {
	return c.Verb == ClearRequests || c.Verb == RequestStart || c.Verb == RequestStop
}

// patchCalls returns the call for a patch, or none for an empty one.
func patchCalls(patch Patch) []Call {
	if patch.IsEmpty() {
		return nil
	}
	return []Call{{Verb: PatchTemplate, Patch: patch}}
}

// optional marks the calls as Optional.
func optional(calls []Call) []Call {
	for i := range calls {
		calls[i].Optional = true
	}
	return calls
}

// sequence prepares calls that were planned for one machine to be sent in order. Consecutive patches become one. If a
// patch is followed by one that tests the resourceVersion, it tests that too: the later patch is sent for the response
// to the earlier one, and must not take another writer's change for what the plan has read.
func sequence(calls []Call) []Call {
	var merged []Call
	for _, call := range calls {
		if last := len(merged) - 1; last >= 0 && merged[last].patchesVM() && call.patchesVM() {
			merged[last] = merged[last].merge(call)
		} else {
			merged = append(merged, call)
		}
	}
	var isFollowed bool
	for i, call := range slices.Backward(merged) {
		merged[i].TestsVersion = call.TestsVersion || isFollowed && call.patchesVM()
		isFollowed = isFollowed || call.PatchesStatus() || call.TestsVersion
	}
	return merged
}

// merge returns the one patch that has the effect of two.
func (c Call) merge(next Call) Call {
	return Call{
		Verb:          patchVerbs[min(slices.Index(patchVerbs, c.Verb), slices.Index(patchVerbs, next.Verb))],
		RunStrategy:   cmp.Or(next.RunStrategy, c.RunStrategy),
		SavedStrategy: cmp.Or(next.SavedStrategy, c.SavedStrategy),
		PendingStart:  cmp.Or(next.PendingStart, c.PendingStart),
		Patch:         c.Patch.with(next.Patch),
		TestsVersion:  c.TestsVersion || next.TestsVersion,
	}
}

// StartsVMI reports whether the call leads to a new VMI.
func (c Call) StartsVMI() bool {
	if c.Verb == SetStrategy {
		return c.RunStrategy != model.Halted
	}
	return c.Verb == Start || c.Verb == Restart || c.Verb == RequestStart
}

// NewStrategy returns the run strategy that the call gives to m, directly or through virt-api, or "" if it changes none.
func (c Call) NewStrategy(m *model.Machine) model.RunStrategy {
	switch from := m.VM.RunStrategy; {
	case c.Verb == SetStrategy:
		return c.RunStrategy
	case c.Verb == Start && from == model.Halted:
		return model.Always
	case c.Verb == Stop && (from == model.Always || from == model.Once):
		return model.Halted
	default:
		return ""
	}
}

// mustWait reports whether a snapshot or a restore rules the call out. KubeVirt admits a start request during a restore,
// but the guest would get disks that are about to be replaced.
func (c Call) mustWait(m *model.Machine) bool {
	if m.StorageOperation() == "" {
		return false
	}
	startsDuringRestore := c.StartsVMI() && m.IsRestoring()
	return c.NewStrategy(m) != "" || c.Verb == Unpause || startsDuringRestore
}

// Operations returns the JSON patch of a call that updates the VM or its status, or nil for other calls. m is the
// machine that the call was planned for, with the response to the plan's previous patch if there was one.
func (c Call) Operations(m *model.Machine) []Operation {
	if c.PatchesStatus() {
		return append(TestResourceVersion(m), requestsOp(m, c))
	}
	if !c.patchesVM() {
		return nil
	}
	var ops []Operation
	var records Patch
	if c.TestsVersion {
		ops = TestResourceVersion(m)
	}
	if c.PendingStart != nil {
		records.SetAnnotation(m, markers.PowerOn, c.PendingStart.String())
	}
	if c.Verb == SetStrategy {
		ops = append(ops, StrategyOps(m, c.RunStrategy)...)
		records = records.with(removeHold(m, c.RunStrategy))
		records.SetAnnotation(m, markers.StoppedRunStrategy, string(c.SavedStrategy))
	}
	return append(ops, c.Patch.with(records).Operations(m)...)
}

// StrategyOps changes the run strategy if it is unchanged. A VM keeps spec.running as long as that can express it.
func StrategyOps(m *model.Machine, to model.RunStrategy) []Operation {
	test := testRunStrategy(m)
	fitsSpecRunning := to == model.Always || to == model.Halted
	switch {
	case m.IsHeld() && m.Hold().SpecRunning && fitsSpecRunning:
		return []Operation{test, {Op: "remove", Path: "/spec/runStrategy"}, {Op: "add", Path: "/spec/running", Value: to == model.Always}}
	case !m.VM.UsesSpecRunning:
		return []Operation{test, {Op: "replace", Path: "/spec/runStrategy", Value: to}}
	case fitsSpecRunning:
		return []Operation{test, {Op: "replace", Path: "/spec/running", Value: to == model.Always}}
	default:
		return []Operation{test, {Op: "remove", Path: "/spec/running"}, {Op: "add", Path: "/spec/runStrategy", Value: to}}
	}
}

func testRunStrategy(m *model.Machine) Operation {
	if m.VM.UsesSpecRunning {
		return Operation{Op: "test", Path: "/spec/running", Value: m.VM.RunStrategy == model.Always}
	}
	return Operation{Op: "test", Path: "/spec/runStrategy", Value: m.VM.RunStrategy}
}

// requestsOp removes the state change requests or replaces them with a start or a stop.
func requestsOp(m *model.Machine, call Call) Operation {
	const path = "/status/stateChangeRequests"
	if call.Verb == ClearRequests {
		return Operation{Op: "remove", Path: path}
	}
	if call.Verb == RequestStop {
		return Operation{Op: "add", Path: path, Value: stopRequests(m)}
	}
	return Operation{Op: "add", Path: path, Value: startRequests(m)}
}

func stopRequests(m *model.Machine) []map[string]string {
	if m.VMI == nil {
		return []map[string]string{}
	}
	return []map[string]string{{"action": model.ActionStop, "uid": m.VMI.UID}}
}

// startRequests returns the state change requests that virt-api writes for a start.
func startRequests(m *model.Machine) []map[string]string {
	return append(stopRequests(m), map[string]string{"action": model.ActionStart})
}
