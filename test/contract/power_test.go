package contract

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// powerRow is virt-api's response to a verb in a given state, and the resulting state.
type powerRow struct {
	state, verb  string
	strategies   string
	wantResponse string
	wantState    string // empty if unchanged
}

// Resulting states, as "run strategy, printable status; VMI". The strategy "same" means unchanged.
const (
	stopped        = "same, Stopped; no VMI"
	unchanged      = "same, Running; same VMI"
	replaced       = "same, Running; new VMI"
	haltedStopped  = "Halted, Stopped; no VMI"
	haltedStopping = "Halted, Stopping; same VMI, terminating"
	stopping       = "same, Stopping; same VMI, terminating"
	// KubeVirt shortens the grace period, rejects the request and reverts the change. A node that observes the
	// shortened period kills the guest.
	nondeterministic = "?"
	rebooted         = "same, Running; same VMI, booted again"
	paused           = "same, Paused; same VMI"
)

// Responses of virt-api.
const (
	vmConflict       = "409 Conflict: virtualmachine.kubevirt.io: "
	vmiConflict      = "409 Conflict: virtualmachineinstance.kubevirt.io: "
	alreadyRunning   = vmConflict + "VM is already running"
	notRunning       = vmConflict + "VM is not running"
	notRunningHalted = notRunning + ": Halted"
	vmNotFound       = `404 NotFound: virtualmachine.kubevirt.io "NAME" not found`
	vmiNotFound      = `404 NotFound: virtualmachineinstance.kubevirt.io "NAME" not found`
	noStart          = " does not support manual start requests"
	noRestart        = " does not support manual restart requests"
	underway         = "500 InternalError: Internal error occurred: unable to complete request: stop/start already underway"
	graceNotShorter  = vmConflict + "Halted only supports manual stop requests with a shorter graceperiod"
	notPaused        = vmiConflict + "VMI is not paused"
	vmiStopped       = vmiConflict + "VMI is not running"
	vmStopped        = vmiConflict + "VM is not running"
)

var everyStrategy = strings.Fields("Always Halted Manual Once RerunOnFailure")

var powerRows = []powerRow{
	{"no VM", "start", "Halted", vmNotFound, ""},
	{"no VM", "stop", "Halted", vmNotFound, ""},
	{"no VM", "restart", "Halted", vmNotFound, ""},
	{"no VM", "pause", "Halted", vmiNotFound, ""},

	{"no VMI", "start", "Halted", "202", "Always, Running; new VMI"},
	{"no VMI", "start", "Manual RerunOnFailure", "202", replaced},
	{"no VMI", "start paused", "Halted", "202", "Always, Paused; new VMI"},
	{"no VMI", "start paused", "Manual RerunOnFailure", "202", "same, Paused; new VMI"},
	{"no VMI", "start dry run", "Halted Manual RerunOnFailure", "202", ""},
	{"no VMI", "stop", "Halted Manual RerunOnFailure", notRunning, ""},
	{"no VMI", "stop grace 0", "Halted Manual RerunOnFailure", notRunning, ""},
	{"no VMI", "restart", "Halted", vmConflict + "RunStategy Halted" + noRestart, ""},
	{"no VMI", "restart", "Manual RerunOnFailure", notRunningHalted, ""},
	{"no VMI", "restart grace 0", "Manual RerunOnFailure", notRunningHalted, ""},
	{"no VMI", "restart grace 5", "Halted Manual", "400 BadRequest: For force restart, only gracePeriod=0 is supported for now", ""},
	{"no VMI", "restart grace -1", "Halted", "400 BadRequest: gracePeriod has to be greater or equal to 0", ""},
	{"no VMI", "pause", "Halted Manual RerunOnFailure", vmiNotFound, ""},
	{"no VMI", "unpause", "Halted Manual RerunOnFailure", vmiNotFound, ""},
	{"no VMI", "softreboot", "Halted Manual RerunOnFailure", vmiNotFound, ""},
	{"no VMI", "reset", "Halted Manual RerunOnFailure", vmiNotFound, ""},

	{"scheduling", "start", "Always Manual Once RerunOnFailure", alreadyRunning, ""},
	{"scheduling", "stop", "Always Once", "202", haltedStopped},
	{"scheduling", "stop", "Manual", "202", stopped},
	{"scheduling", "stop grace 0", "Always Once", "202", haltedStopped},
	{"scheduling", "restart", "Always Manual RerunOnFailure", "202", "same, ErrorUnschedulable; new VMI"},
	{"scheduling", "restart", "Once", vmConflict + "RunStategy Once" + noRestart, ""},
	{"scheduling", "pause", "Always", vmStopped, ""},
	{"scheduling", "unpause", "Always", vmiStopped, ""},
	{"scheduling", "softreboot", "Always", vmStopped, ""},

	{"running", "start", "Always Manual Once RerunOnFailure", alreadyRunning, ""},
	{"running", "stop", "Always Once", "202", haltedStopped},
	{"running", "stop", "Manual RerunOnFailure", "202", stopped},
	{"running", "stop dry run", "Always Manual", "202", ""},
	{"running", "stop grace 0", "Always Once", "202", haltedStopped},
	{"running", "stop grace 0", "Manual RerunOnFailure", "202", stopped},
	{"running", "restart", "Always Manual RerunOnFailure", "202", replaced},
	{"running", "restart", "Once", vmConflict + "RunStategy Once" + noRestart, ""},
	{"running", "restart dry run", "Always", "202", ""},
	{"running", "restart grace 0", "Always Manual RerunOnFailure", "202", replaced},
	{"running", "restart grace 0", "Once", vmConflict + "RunStategy Once" + noRestart, ""},
	{"running", "restart grace 5", "Always Manual Once RerunOnFailure", "400 BadRequest: For force restart, only gracePeriod=0 is supported for now", ""},
	{"running", "pause", "Always Manual Once RerunOnFailure", "200", paused},
	{"running", "pause dry run", "Always", "200", ""},
	{"running", "unpause", "Always Manual Once RerunOnFailure", notPaused, ""},
	{"running", "softreboot", "Always Manual Once RerunOnFailure", "200", rebooted},
	{"running", "reset", "Always Manual Once RerunOnFailure", "200", rebooted},

	{"paused", "start", "Always Manual Once RerunOnFailure", alreadyRunning, ""},
	{"paused", "stop", "Always Once", "202", haltedStopping},
	{"paused", "stop", "Manual RerunOnFailure", "202", stopping},
	{"paused", "stop grace 0", "Always Once", "202", haltedStopped},
	{"paused", "stop grace 0", "Manual RerunOnFailure", "202", stopped},
	{"paused", "restart", "Always Manual RerunOnFailure", "202", stopping},
	{"paused", "restart", "Once", vmConflict + "RunStategy Once" + noRestart, ""},
	{"paused", "restart grace 0", "Always Manual", "202", replaced},
	{"paused", "pause", "Always Manual Once RerunOnFailure", vmiConflict + "VMI is already paused", ""},
	{"paused", "unpause", "Always Manual Once RerunOnFailure", "200", unchanged},
	{"paused", "softreboot", "Always Manual Once RerunOnFailure", vmiConflict + "VMI is paused", ""},
	{"paused", "reset", "Always", "200", paused},

	{"stopping", "start", "Always Manual Once RerunOnFailure", alreadyRunning, ""},
	{"stopping", "stop", "Always Once", graceNotShorter, ""},
	{"stopping", "stop", "Manual RerunOnFailure", "202", stopping},
	{"stopping", "stop grace 0", "Always Once", "202", "same, Stopped; no VMI"},
	{"stopping", "stop grace 0", "Manual RerunOnFailure", "202", stopped},
	{"stopping", "restart", "Always Once", vmConflict + "RunStategy Halted" + noRestart, ""},
	{"stopping", "restart", "Manual RerunOnFailure", underway, ""},
	{"stopping", "restart grace 0", "Manual RerunOnFailure", underway, nondeterministic},
	{"stopping", "stop same grace", "Always Once", graceNotShorter, ""},
	{"stopping", "pause", "Always", "200", stopping},

	{"guest powered off", "start", "Always", alreadyRunning, ""},
	{"guest powered off", "start", "Manual RerunOnFailure", "202", replaced},
	{"guest powered off", "start", "Once", vmConflict + "Once" + noStart, ""},
	{"guest powered off", "stop", "Always Once", "202", haltedStopped},
	{"guest powered off", "stop", "Manual RerunOnFailure", notRunning, ""},
	{"guest powered off", "restart", "Always Manual", "202", replaced},
	{"guest powered off", "restart", "RerunOnFailure", notRunningHalted, ""},
	{"guest powered off", "restart", "Once", vmConflict + "RunStategy Once" + noRestart, ""},
	{"guest powered off", "pause", "Manual Once", vmStopped, ""},
	{"guest powered off", "unpause", "Manual Once", vmiStopped, ""},
	{"guest powered off", "softreboot", "Manual Once", vmStopped, ""},

	{"crashed", "start", "Always RerunOnFailure", alreadyRunning, ""},
	{"crashed", "start", "Manual", "202", replaced},
	{"crashed", "start", "Once", vmConflict + "Once" + noStart, ""},
	{"crashed", "stop", "Manual", notRunning, ""},
	{"crashed", "stop", "Always Once", "202", haltedStopped},
	{"crashed", "restart", "Manual", "202", replaced},
	{"crashed", "restart", "Once", vmConflict + "RunStategy Once" + noRestart, ""},

	{"failing to start", "stop", "Always", "202", haltedStopped},

	{"deleting", "start", "Always Manual", alreadyRunning, ""},
	{"deleting", "restart", "Manual", "202", ""},
	{"deleting", "stop grace 0", "Manual", "202", "no VM"},
}

func TestPower(t *testing.T) {
	s := gatesOn(t)
	byState := map[string]map[string][]powerRow{} // by state, then strategy
	for _, row := range powerRows {
		for strategy := range strings.FieldsSeq(row.strategies) {
			require.Contains(t, everyStrategy, strategy)
			if byState[row.state] == nil {
				byState[row.state] = map[string][]powerRow{}
			}
			byState[row.state][strategy] = append(byState[row.state][strategy], row)
		}
	}
	for state, strategies := range byState {
		for strategy, rows := range strategies {
			s.Run(state+"/"+strategy, func(t *testing.T) {
				t.Parallel()
				runPowerRows(s.forSubtest(t), state, strategy, rows)
			})
		}
	}
}

// runPowerRows gives each state-changing verb its own VM. The other verbs share one.
func runPowerRows(s *testNS, state, strategy string, rows []powerRow) {
	var idle []powerRow
	for i, row := range rows {
		if row.wantState == "" {
			idle = append(idle, row)
			continue
		}
		s.row(row.verb, func(s *testNS) {
			name := vmName(state, strategy, i)
			before := createInState(s, name, strategy, state)
			require.Equal(s, row.wantResponse, s.callVerb(name, row.verb))
			if row.wantState == nondeterministic {
				return
			}
			want := strings.Replace(row.wantState, "same,", s.get(vms, name).text("spec", "runStrategy")+",", 1)
			if row.wantState == haltedStopped || row.wantState == haltedStopping || row.state == "no VMI" {
				want = strings.Replace(row.wantState, "same,", before.strategy+",", 1)
			}
			s.eventually("after "+row.verb, want, func() string { return describe(s, name, before) })
			s.consistently("after "+row.verb, want, func() string { return describe(s, name, before) })
		})
	}
	if len(idle) == 0 {
		return
	}
	name := vmName(state, strategy, -1)
	before := createInState(s, name, strategy, state)
	want := describe(s, name, before)
	for _, row := range idle {
		s.Run(row.verb, func(t *testing.T) {
			s.forSubtest(t).runRow(func(s *testNS) {
				require.Equal(s, row.wantResponse, s.callVerb(name, row.verb))
				require.Equal(s, want, describe(s, name, before))
			})
		})
	}
	s.consistently("after all no-op verbs", want, func() string { return describe(s, name, before) })
}

var nonAlphanumeric = regexp.MustCompile(`[^a-z0-9]+`)

func vmName(state, strategy string, i int) string {
	return nonAlphanumeric.ReplaceAllString(strings.ToLower(fmt.Sprintf("%s-%s-%d", state, strategy, i+1)), "-")
}

// vmSnapshot is a VM's state before a verb.
type vmSnapshot struct {
	strategy, vmi, boots string
}

// createInState creates a VM and drives it to a state.
func createInState(s *testNS, name, strategy, state string) vmSnapshot {
	s.Helper()
	m := vmSpec{strategy: strategy, behaviour: map[string]string{}}
	switch state {
	case "no VM":
		return vmSnapshot{strategy: strategy}
	case "scheduling":
		m.extraSpec = map[string]any{"nodeSelector": object{"kubernetes.io/hostname": "nowhere"}}
	case "stopping", "deleting":
		m.behaviour[guest.KeyIgnoreACPI] = "true"
	case "failing to start":
		m.behaviour[guest.KeyStartFail] = "true"
	}
	s.createVM(name, m)
	if strategy == "Manual" && state != "no VMI" {
		s.waitStatus(name, "Stopped")
		require.Equal(s, "202", s.callVerb(name, "start"))
	}
	// A new RerunOnFailure VM starts automatically.
	if up := state != "no VMI" && state != "scheduling" && state != "failing to start"; up || strategy == "RerunOnFailure" && state == "no VMI" {
		s.waitRunning(name)
		s.eventually("agent", "True", func() string { return s.vmi(name).condition("AgentConnected") })
		s.waitNoStateChanges(name)
	}
	states[state](s, name, strategy)
	vmi := s.vmi(name)
	return vmSnapshot{s.vm(name).text("spec", "runStrategy"), vmi.uid(), s.annotation(vmi, guest.KeyBoots)}
}

// states drive a new VM to each state. If the VM ends up running, its guest has booted.
var states = map[string]func(s *testNS, name, strategy string){
	"no VMI": func(s *testNS, name, strategy string) {
		if strategy == "RerunOnFailure" {
			require.Equal(s, "202", s.callVerb(name, "stop"))
		}
		s.waitNoVMI(name)
		s.waitStopped(name)
	},
	"scheduling": func(s *testNS, name, _ string) {
		s.waitStatus(name, "ErrorUnschedulable")
		s.eventually("VMI", "Scheduling", func() string { return s.vmi(name).phase() })
		s.waitNoStateChanges(name)
	},
	"running": func(s *testNS, name, _ string) { s.waitStatus(name, "Running") },
	"paused": func(s *testNS, name, _ string) {
		require.Equal(s, "200", s.callVerb(name, "pause"))
		s.waitStatus(name, "Paused")
	},
	"stopping": func(s *testNS, name, _ string) {
		require.Equal(s, "202", s.callVerb(name, "stop"))
		s.waitTerminating(name)
	},
	"guest powered off": func(s *testNS, name, strategy string) { exitGuest(s, name, strategy, "shutdown", "Succeeded") },
	"crashed":           func(s *testNS, name, strategy string) { exitGuest(s, name, strategy, "crash", "Failed") },
	"failing to start":  func(s *testNS, name, _ string) { s.waitStatus(name, "CrashLoopBackOff") },
	"deleting": func(s *testNS, name, _ string) {
		require.Equal(s, "200", s.normalize(s.remove(vms, name, nil), name))
		s.waitTerminating(name)
	},
}

// waitTerminating waits until the VMI is being deleted. Its guest must ignore the shutdown.
func (s *testNS) waitTerminating(name string) {
	s.Helper()
	s.eventually("VMI is being deleted", "true", func() string { return fmt.Sprint(s.vmi(name).isTerminating()) })
	s.eventually("VM status", "true", func() string {
		return fmt.Sprint(slices.Contains([]string{"Stopping", "Terminating"}, s.vm(name).text("status", "printableStatus")))
	})
}

// exitGuest shuts down or crashes the guest and waits for the run strategy's reaction.
func exitGuest(s *testNS, name, strategy, action, phase string) {
	s.Helper()
	before := s.vmi(name).uid()
	s.annotateVMI(name, guest.KeyDo, action)
	switch {
	case strategy == "Always", strategy == "RerunOnFailure" && phase == "Failed":
		s.eventually("the next VMI", "Running true", func() string {
			current := s.vmi(name)
			return current.phase() + fmt.Sprintf(" %t", current.uid() != before && s.annotation(current, guest.KeyBoots) != "")
		})
		s.eventually("the status is that of the next VMI", "Running true", func() string { // the cache may show the last one's
			cached := s.vm(name)
			return cached.text("status", "printableStatus") + fmt.Sprintf(" %t", cached.version() == s.get(vms, name).version())
		})
	case strategy == "RerunOnFailure":
		s.waitNoVMI(name)
		s.waitStopped(name)
	default:
		s.eventually("VMI ends", phase, func() string { return s.vmi(name).phase() })
		s.waitStopped(name)
	}
}

// describe returns the VM's run strategy and status, and how its VMI differs from before.
func describe(s *testNS, name string, before vmSnapshot) string {
	current := s.vmi(name)
	vm := s.vm(name)
	if current != nil && current.uid() != before.vmi {
		vm = s.get(vms, name) // the VM watch may lag behind the VMI watch
	}
	if vm == nil {
		return "no VM"
	}
	return vm.text("spec", "runStrategy") + ", " + vm.text("status", "printableStatus") + "; " + describeVMI(s, current, before)
}

func describeVMI(s *testNS, current object, before vmSnapshot) string {
	switch {
	case current == nil:
		return "no VMI"
	case current.uid() != before.vmi:
		return "new VMI"
	}
	text := "same VMI"
	if s.annotation(current, guest.KeyBoots) != before.boots {
		text += ", booted again"
	}
	if current.isTerminating() {
		text += ", terminating"
	}
	return text
}
