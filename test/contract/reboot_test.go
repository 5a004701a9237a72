package contract

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// rebootRow is the outcome of a guest reboot, shutdown or crash.
type rebootRow struct {
	policy, strategy string
	action           string // a guest action or a verb
	wantState        string
	finalPhase       string // empty if the VMI keeps running
}

// Resulting states.
const (
	sameVMI     = "Running; same VMI"
	bootedAgain = "Running; same VMI, booted again"
	newVMI      = "Running; new VMI"
	finalVMI    = "Stopped; same VMI" // the VMI remains in its final phase
	withoutVMI  = "Stopped; no VMI"
)

// rebootRows set no rebootPolicy, so they run with the gates on and off.
var rebootRows = []rebootRow{
	{"", "Always", "reboot", bootedAgain, ""},
	{"", "Manual", "reboot", bootedAgain, ""},
	{"", "Once", "reboot", bootedAgain, ""},
	{"", "RerunOnFailure", "reboot", bootedAgain, ""},
	{"", "Always", "softreboot", bootedAgain, ""},
	{"", "Always", "reset", bootedAgain, ""},
	{"", "Always", "shutdown", newVMI, "Succeeded"},
	{"", "Manual", "shutdown", finalVMI, "Succeeded"},
	{"", "Once", "shutdown", finalVMI, "Succeeded"},
	{"", "RerunOnFailure", "shutdown", withoutVMI, "Succeeded"},
	{"", "Always", "crash", newVMI, "Failed"},
	{"", "Manual", "crash", finalVMI, "Failed"},
	{"", "Once", "crash", finalVMI, "Failed"},
	{"", "RerunOnFailure", "crash", newVMI, "Failed"},
}

// terminateRows need the gate.
var terminateRows = []rebootRow{
	{"Terminate", "Always", "reboot", newVMI, "Succeeded"},
	{"Terminate", "Manual", "reboot", finalVMI, "Succeeded"},
	{"Terminate", "Once", "reboot", finalVMI, "Succeeded"},
	{"Terminate", "RerunOnFailure", "reboot", withoutVMI, "Succeeded"},
	{"Terminate", "Always", "softreboot", newVMI, "Succeeded"},
	{"Terminate", "Always", "reset", newVMI, "Succeeded"},
	{"Terminate", "Always", "shutdown", newVMI, "Succeeded"},
	{"Terminate", "Always", "crash", newVMI, "Failed"},
	{"Reboot", "Always", "reboot", bootedAgain, ""},
	{"Reboot", "Manual", "reboot", bootedAgain, ""},
	{"Reboot", "Always", "reset", bootedAgain, ""},
}

func TestEndOfGuestGatesOn(t *testing.T) {
	runRebootRows(gatesOn(t), append(rebootRows, terminateRows...))
}

func TestEndOfGuestGatesOff(t *testing.T) { runRebootRows(gatesOff(t), rebootRows) }

func runRebootRows(s *testNS, rows []rebootRow) {
	for i, row := range rows {
		title := row.strategy + "/" + row.action
		if row.policy != "" {
			title = row.policy + "/" + title
		}
		s.row(title, func(s *testNS) { row.check(s, fmt.Sprintf("vm-%d", i)) })
	}
}

func (row rebootRow) check(s *testNS, name string) {
	s.createVM(name, vmSpec{strategy: row.strategy, reboot: row.policy})
	if row.strategy == "Manual" {
		s.waitStatus(name, "Stopped")
		require.Equal(s, "202", s.callVerb(name, "start"))
	}
	vmi := s.waitRunning(name)
	s.eventually("agent", "True", func() string { return s.vmi(name).condition("AgentConnected") })
	s.waitNoStateChanges(name)
	before := vmSnapshot{vmi: vmi.uid(), boots: s.annotation(vmi, guest.KeyBoots)}
	w := s.watch(vmis, byName(name))
	if _, ok := verbs[row.action]; ok {
		require.Equal(s, "200", s.callVerb(name, row.action))
	} else {
		s.annotateVMI(name, guest.KeyDo, row.action)
	}
	want := row.strategy + ", " + row.wantState
	s.eventually("after "+row.action, want, func() string { return describe(s, name, before) })
	if row.finalPhase != "" {
		w.collect(row.finalPhase, func(e event) string {
			require.Equal(s, before.vmi, e.Object.uid(), "the final phase was not observed")
			return e.Object.phase()
		})
	}
	s.consistently("after "+row.action, want, func() string { return describe(s, name, before) })
}
