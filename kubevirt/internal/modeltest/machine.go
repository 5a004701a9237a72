package modeltest

import (
	"encoding/json"
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// BootOverride returns a change that sets a boot override.
func BootOverride(enabled redfish.BootOverrideEnabled, target redfish.BootSource) redfish.Change {
	return redfish.Change{Enabled: &enabled, Target: &target}
}

// MachinePrincipal returns an operator who is granted individual VMs.
func MachinePrincipal(machines ...auth.MachineRef) auth.Principal {
	return auth.Principal{User: "admin@x", Role: auth.Operator, Grants: auth.NewMachineGrants(machines...)}
}

// Noon is the current time in tests.
var Noon = time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)

// RunStrategies lists all run strategies.
var RunStrategies = []model.RunStrategy{model.Always, model.RerunOnFailure, model.Manual, model.Once, model.Halted, model.WaitAsReceiver}

// States maps the state names of plan/testdata/reset.txt to functions that put a machine in that state.
var States = map[string]func(m *model.Machine){
	"never":      func(m *model.Machine) { m.VM.StatusStrategy = "" },
	"ended":      func(*model.Machine) {},
	"scheduling": func(m *model.Machine) { m.VMI = VMI("Scheduling") },
	"running":    func(m *model.Machine) { m.VMI = VMI(model.PhaseRunning) },
	"paused": func(m *model.Machine) {
		m.VMI = VMI(model.PhaseRunning)
		m.VMI.Conditions = append(m.VMI.Conditions, model.PackConditions(model.Condition{Kind: "Paused", Status: "True", Reason: "PausedByUser", Since: Noon})...)
	},
	"stopping":  beginShutdown,
	"stopping0": func(m *model.Machine) { beginShutdown(m); m.VMI.Hardware.GracePeriod = 0 },
	"restarting": func(m *model.Machine) {
		beginShutdown(m)
		m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: m.VMI.UID}, {Action: model.ActionStart}}
	},
	"succeeded":   func(m *model.Machine) { m.VMI = VMI(model.PhaseSucceeded) },
	"failed":      func(m *model.Machine) { m.VMI = VMI(model.PhaseFailed) },
	"killed":      func(m *model.Machine) { beginShutdown(m); m.VMI.Phase = model.PhaseFailed },
	"request":     func(m *model.Machine) { m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStart}} },
	"pending+vmi": func(m *model.Machine) { beginShutdown(m); m.PendingStart = PendingStart("old") },
	"pending":     func(m *model.Machine) { m.PendingStart = PendingStart("old") },
	"deleted":     func(m *model.Machine) { m.VMI = VMI(model.PhaseRunning); m.VM.Deleted = Noon },
}

// beginShutdown gives m a terminating VMI, with a stop request if the run strategy stops by request.
func beginShutdown(m *model.Machine) {
	m.VMI = VMI(model.PhaseRunning)
	m.VMI.Deleted = Noon
	if m.VM.RunStrategy == model.Manual || m.VM.RunStrategy == model.RerunOnFailure {
		m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: m.VMI.UID}}
	}
}

// PendingStart returns a start that has been waiting since [Noon].
func PendingStart(id string) *record.PendingStart {
	return &record.PendingStart{Version: record.PendingStartVersion, ID: id, Reset: "On", State: record.StartWaiting, Since: Noon}
}

// VMI returns the VMI of node-0 in a phase.
func VMI(phase string) *model.VMI {
	r := &model.VMI{
		Meta: model.Meta{Key: model.Key{Namespace: "cp1", Name: "node-0"}, UID: "vmi-1", ResourceVersion: 20, Created: Noon}, Phase: phase,
		Node: "host-1",
	}
	r.Hardware.GracePeriod = 180
	return r
}

// Machine returns node-0 in one of the [States], with the changes applied.
func Machine(run model.RunStrategy, state string, changes ...func(*model.Machine)) *model.Machine {
	m := &model.Machine{Key: model.Key{Namespace: "cp1", Name: "node-0"}, Revision: 1}
	m.VM = &model.VM{Meta: model.Meta{Key: m.Key, UID: "vm-1", ResourceVersion: 10, Created: Noon.Add(-time.Hour)}, RunStrategy: run, StatusStrategy: run}
	setState, known := States[state]
	if !known {
		panic(fmt.Sprintf("no state %q", state))
	}
	setState(m)
	if m.PendingStart != nil {
		m.VM.Annotations.PowerOn, m.VM.HasAnnotations = m.PendingStart.String(), true
	}
	m.TrackHistory()
	for _, change := range changes {
		change(m)
	}
	m.TrackHistory()
	return m
}

// Sizes in bytes.
const (
	MiB = 1 << 20
	GiB = 1 << 30
)

// Decode converts an object's JSON to its cached form.
func Decode[W any, R model.Object, P model.Wire[W, R]](t testing.TB, text string) R {
	t.Helper()
	var object W
	require.NoError(t, json.Unmarshal([]byte(text), &object))
	r, err := P(&object).Convert()
	require.NoError(t, err)
	return r
}

// ParseInt parses a decimal number or fails the test.
func ParseInt(t *testing.T, text string) int {
	t.Helper()
	n, err := strconv.Atoi(text)
	require.NoError(t, err)
	return n
}

// ToJSON encodes a value or fails the test.
func ToJSON(t *testing.T, value any) string {
	t.Helper()
	b, err := json.Marshal(value)
	require.NoError(t, err)
	return string(b)
}

// WithVMICondition returns a change for [Machine] that adds a VMI condition from a minute ago.
func WithVMICondition(kind, status, reason, message string) func(m *model.Machine) {
	return func(m *model.Machine) {
		m.VMI.Conditions = append(m.VMI.Conditions,
			model.PackConditions(model.Condition{Kind: kind, Status: status, Reason: reason, Message: message, Since: Noon.Add(-time.Minute)})...)
	}
}

// UnschedulableFor returns a change for [Machine] that makes the VMI unschedulable since d ago.
func UnschedulableFor(d time.Duration) func(m *model.Machine) {
	return func(m *model.Machine) {
		m.VMI.Conditions = model.PackConditions(model.Condition{
			Kind: "PodScheduled", Status: "False", Reason: "Unschedulable", Message: "0/3 nodes fit", Since: Noon.Add(-d),
		})
	}
}

// FalseCondition returns a condition that became False at [Noon].
func FalseCondition(reason, message string) *model.Condition {
	return &model.Condition{Status: "False", Reason: reason, Message: message, Since: Noon}
}

// Principal returns an operator who is granted the chassis.
func Principal(names ...auth.ChassisName) auth.Principal {
	return auth.Principal{User: "operator1", Role: "Operator", Grants: auth.NewGrants(names...)}
}

// VM returns a halted VM. labels alternates between keys and values.
func VM(namespace, name string, version uint64, labels ...string) *model.VM {
	vm := &model.VM{
		Meta:        model.Meta{Key: model.Key{Namespace: namespace, Name: name}, UID: "uid-" + namespace + "-" + name, ResourceVersion: version},
		RunStrategy: model.Halted,
	}
	if len(labels) > 0 {
		vm.Labels = map[string]string{}
		for i := 0; i < len(labels); i += 2 {
			vm.Labels[labels[i]] = labels[i+1]
		}
	}
	return vm
}

// Node0 is the key of the VM that [Machine] returns.
var Node0 = model.Key{Namespace: "cp1", Name: "node-0"}
