package contract

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/powercontract"
)

var everyStrategy = strings.Fields("Always Halted Manual Once RerunOnFailure")

func TestPower(t *testing.T) {
	s := gatesOn(t)
	byState := map[string]map[string][]powercontract.Row{} // by state, then strategy
	for _, row := range powercontract.Rows {
		for strategy := range strings.FieldsSeq(row.Strategies) {
			require.Contains(t, everyStrategy, strategy)
			if byState[row.State] == nil {
				byState[row.State] = map[string][]powercontract.Row{}
			}
			byState[row.State][strategy] = append(byState[row.State][strategy], row)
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
func runPowerRows(s *testNS, state, strategy string, rows []powercontract.Row) {
	var idle []powercontract.Row
	for i, row := range rows {
		if row.WantState == "" {
			idle = append(idle, row)
			continue
		}
		s.row(row.Verb, func(s *testNS) {
			name := vmName(state, strategy, i)
			before := createInState(s, name, strategy, state)
			require.Equal(s, row.WantResponse, s.callVerb(name, row.Verb))
			if row.WantState == powercontract.Nondeterministic {
				return
			}
			want := strings.Replace(row.WantState, "same,", s.get(vms, name).text("spec", "runStrategy")+",", 1)
			if row.WantState == powercontract.HaltedStopped || row.WantState == powercontract.HaltedStopping || row.State == "no VMI" {
				want = strings.Replace(row.WantState, "same,", before.strategy+",", 1)
			}
			s.eventually("after "+row.Verb, want, func() string { return describe(s, name, before) })
			s.consistently("after "+row.Verb, want, func() string { return describe(s, name, before) })
		})
	}
	if len(idle) == 0 {
		return
	}
	name := vmName(state, strategy, -1)
	before := createInState(s, name, strategy, state)
	want := describe(s, name, before)
	for _, row := range idle {
		s.Run(row.Verb, func(t *testing.T) {
			s.forSubtest(t).runRow(func(s *testNS) {
				require.Equal(s, row.WantResponse, s.callVerb(name, row.Verb))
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
