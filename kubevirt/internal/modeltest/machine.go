package modeltest

import (
	"encoding/json"
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func Override(enabled redfish.BootOverrideEnabled, target redfish.BootSource) redfish.Change {
	return redfish.Change{Enabled: &enabled, Target: &target}
}

func MachinePrincipal(machines ...auth.MachineRef) auth.Principal {
	return auth.Principal{User: "admin@x", Role: auth.Operator, Grants: auth.NewMachineGrants(machines...)}
}

// Noon is when the tests happen.
var Noon = time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)

var Strategies = []model.RunStrategy{model.Always, model.RerunOnFailure, model.Manual, model.Once, model.Halted, model.WaitAsReceiver}

// States are the states of machines in the tables.
var States = map[string]func(m *model.Machine){
	"never":      func(m *model.Machine) { m.VM.StatusStrategy = "" },
	"ended":      func(*model.Machine) {},
	"scheduling": func(m *model.Machine) { m.VMI = VMI("Scheduling") },
	"running":    func(m *model.Machine) { m.VMI = VMI(model.PhaseRunning) },
	"paused": func(m *model.Machine) {
		m.VMI = VMI(model.PhaseRunning)
		m.VMI.Conditions = append(m.VMI.Conditions, model.PackConditions(model.Condition{Kind: "Paused", Status: "True", Reason: "PausedByUser", Since: Noon})...)
	},
	"stopping":  stopped,
	"stopping0": func(m *model.Machine) { stopped(m); m.VMI.Hardware.GracePeriod = 0 },
	"restarting": func(m *model.Machine) {
		stopped(m)
		m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: m.VMI.UID}, {Action: model.ActionStart, UID: ""}}
	},
	"succeeded": func(m *model.Machine) { m.VMI = VMI(model.PhaseSucceeded) },
	"failed":    func(m *model.Machine) { m.VMI = VMI(model.PhaseFailed) },
	"killed":    func(m *model.Machine) { stopped(m); m.VMI.Phase = model.PhaseFailed },
	"request":   func(m *model.Machine) { m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStart, UID: ""}} },
	"hold+vmi":  func(m *model.Machine) { stopped(m); m.PendingStart = PendingStart("old") },
	"hold":      func(m *model.Machine) { m.PendingStart = PendingStart("old") },
	"deleted":   func(m *model.Machine) { m.VMI = VMI(model.PhaseRunning); m.VM.Deleted = Noon },
}

// stopped makes the instance go down gracefully: asked for by a request where the strategy leaves stopping to
// requests, else because somebody has deleted it or made the machine Halted.
func stopped(m *model.Machine) {
	m.VMI = VMI(model.PhaseRunning)
	m.VMI.Deleted = Noon
	if m.VM.RunStrategy == model.Manual || m.VM.RunStrategy == model.RerunOnFailure {
		m.VM.Requests = []model.ChangeRequest{{Action: model.ActionStop, UID: m.VMI.UID}}
	}
}

func PendingStart(id string) *model.PendingStart {
	return &model.PendingStart{Version: model.PendingStartVersion, ID: id, Reset: "On", State: model.StartWaiting, Since: Noon}
}

func VMI(phase string) *model.VMI {
	r := &model.VMI{Meta: model.Meta{Key: model.Key{Namespace: "cp1", Name: "node-0"}, UID: "vmi-1", ResourceVersion: 20, Created: Noon}, Phase: phase, Node: "host-1"}
	r.Hardware.GracePeriod = 180
	return r
}

// Machine is a machine in the named state, as the store would keep it.
func Machine(run model.RunStrategy, state string) *model.Machine {
	m := &model.Machine{Key: model.Key{Namespace: "cp1", Name: "node-0"}, Revision: 1}
	m.VM = &model.VM{Meta: model.Meta{Key: m.Key, UID: "vm-1", ResourceVersion: 10, Created: Noon.Add(-time.Hour)}, RunStrategy: run, StatusStrategy: run}
	change, known := States[state]
	if !known {
		panic(fmt.Sprintf("no state %q", state))
	}
	change(m)
	if m.PendingStart != nil {
		m.VM.Annotations.PowerOn, m.VM.HasAnnotations = m.PendingStart.String(), true
	}
	m.TrackHistory()
	return m
}

const (
	MiB = 1 << 20
	GiB = 1 << 30
)

// Decode is the record of an object.
func Decode[W any, R model.Object, P model.Wire[W, R]](t testing.TB, text string) R {
	t.Helper()
	var object W
	require.NoError(t, json.Unmarshal([]byte(text), &object))
	r, err := P(&object).Convert()
	require.NoError(t, err)
	return r
}

func Numbered(t *testing.T, text string) int {
	t.Helper()
	n, err := strconv.Atoi(text)
	require.NoError(t, err)
	return n
}

func Text(t *testing.T, value any) string {
	t.Helper()
	b, err := json.Marshal(value)
	require.NoError(t, err)
	return string(b)
}

// MachineWith is a machine in a named state of the tables, changed further.
func MachineWith(run model.RunStrategy, state string, changes ...func(m *model.Machine)) *model.Machine {
	m := Machine(run, state)
	for _, change := range changes {
		change(m)
	}
	m.TrackHistory()
	return m
}

func WithVMICondition(kind, status, reason, message string) func(m *model.Machine) {
	return func(m *model.Machine) {
		m.VMI.Conditions = append(m.VMI.Conditions, model.PackConditions(model.Condition{Kind: kind, Status: status, Reason: reason, Message: message, Since: Noon.Add(-time.Minute)})...)
	}
}

func UnschedulableFor(d time.Duration) func(m *model.Machine) {
	return func(m *model.Machine) {
		m.VMI.Conditions = model.PackConditions(model.Condition{Kind: "PodScheduled", Status: "False", Reason: "Unschedulable", Message: "0/3 nodes fit", Since: Noon.Add(-d)})
	}
}

func FalseSinceNoon(reason, message string) *model.Condition {
	return &model.Condition{Status: "False", Reason: reason, Message: message, Since: Noon}
}

// Principal is somebody who is granted the chassis.
func Principal(names ...auth.ChassisName) auth.Principal {
	return auth.Principal{User: "operator1", Role: "Operator", Grants: auth.NewGrants(names...)}
}

// VM is a VM as a watch brings it.
func VM(namespace, name string, version uint64, labels ...string) *model.VM {
	vm := &model.VM{Meta: model.Meta{Key: model.Key{Namespace: namespace, Name: name}, UID: "uid-" + namespace + "-" + name, ResourceVersion: version}, RunStrategy: model.Halted}
	if len(labels) > 0 {
		vm.Labels = map[string]string{}
		for i := 0; i < len(labels); i += 2 {
			vm.Labels[labels[i]] = labels[i+1]
		}
	}
	return vm
}

var Node0 = model.Key{Namespace: "cp1", Name: "node-0"}
