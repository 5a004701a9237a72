package history

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"
)

const (
	checkTimeout = 2 * time.Minute
	// shownSteps is how many operations before a violation the report lists.
	shownSteps = 14
)

// check returns an error with a counterexample unless the history of a VM is linearizable.
func check(initialPower string, history []porcupine.Operation) error {
	model := newModel(initialPower)
	history = markOverlaps(history)
	result, info := porcupine.CheckOperationsVerbose(model, history, checkTimeout)
	switch result {
	case porcupine.Ok:
		return nil
	case porcupine.Unknown:
		return errors.New("the check of the history timed out")
	}
	var longest []int
	for _, order := range info.PartialLinearizations()[0] {
		if len(order) > len(longest) {
			longest = order
		}
	}
	return errors.New(explain(model, history, longest))
}

// explain lists the end of a valid order of operations, and those that would have to come next.
func explain(model porcupine.Model, history []porcupine.Operation, order []int) string {
	lines, states := []string{"the history is not linearizable. The longest valid order ends with:"}, model.Init()
	for n, i := range order {
		_, states = model.Step(states, history[i].Input, history[i].Output)
		if n >= len(order)-shownSteps {
			lines = append(lines, describe(history[i]))
		}
	}
	lines = append(lines, "The state is then one of "+model.DescribeState(states), "None of these can come next:")
	var rest []porcupine.Operation
	for i, op := range history {
		if !slices.Contains(order, i) {
			rest = append(rest, op)
		}
	}
	first := slices.MinFunc(rest, func(a, b porcupine.Operation) int { return cmp.Compare(a.Return, b.Return) })
	for _, op := range rest {
		if op.Call <= first.Return {
			lines = append(lines, describe(op))
		}
	}
	return strings.Join(lines, "\n")
}

// describe formats an operation. Its metadata names the replica and any error message.
func describe(op porcupine.Operation) string {
	in, out := op.Input.(input), op.Output.(output)
	result := fmt.Sprint(out.status, " ", out.task)
	if in.verb == read || in.verb == settle {
		result = fmt.Sprintf("%+v %s", out.seen, out.booted)
	}
	if len(out.bootedEarlier) > 0 {
		result += " after " + strings.Join(out.bootedEarlier, ", ")
	}
	return fmt.Sprintf("  %7.3f to %7.3f s  client %d  %s %s -> %s %v", time.Duration(op.Call).Seconds(), time.Duration(op.Return).Seconds(),
		op.ClientId, in.verb, in.argument, result, cmp.Or(op.Metadata, any("")))
}

func request(v verb, argument string, status int, task ...string) porcupine.Operation {
	return porcupine.Operation{Input: input{v, argument}, Output: output{status: status, task: strings.Join(task, "")}}
}

func observed(v verb, seen intent, booted ...string) porcupine.Operation {
	return porcupine.Operation{Input: input{verb: v}, Output: output{seen: seen, booted: strings.Join(booted, "")}}
}

// inSequence lets each operation end before the next begins.
func inSequence(history []porcupine.Operation) []porcupine.Operation {
	for i := range history {
		history[i].Call, history[i].Return = int64(2*i), int64(2*i+1)
	}
	return history
}

// Each history is valid up to its last operation, for a VM that is off.
func TestModelRejectsWrongHistories(t *testing.T) {
	powerOn, powerOff := request(reset, "On", 204), request(reset, "ForceOff", 204)
	insertA, ejectCd, onceCd := request(insert, "a", 202, "t1"), request(eject, "", 204), request(boot, "Once Cd", 200)
	for name, history := range map[string][]porcupine.Operation{
		"lost power-on":           {powerOn, observed(read, intent{off, noOverride, ""})},
		"lost power-off":          {powerOn, powerOff, observed(settle, intent{on, noOverride, ""})},
		"rejected power-on":       {powerOff, request(reset, "On", 409)},
		"lost override":           {onceCd, observed(read, intent{off, noOverride, ""})},
		"reordered overrides":     {onceCd, request(boot, "Once Pxe", 200), observed(read, intent{off, "Once Cd", ""})},
		"Once spent with no boot": {powerOn, observed(settle, intent{on, noOverride, ""}), onceCd, observed(read, intent{on, noOverride, ""})},
		"start without the image": {insertA, onceCd, powerOn, observed(settle, intent{on, "Once Cd", "a"}, "Hdd")},
		"lost eject":              {insertA, ejectCd, observed(read, intent{off, noOverride, "a"})},
		"no-op on an empty drive": {insertA, ejectCd, request(insert, "a", 204)},
		"task of an ejected disc": {insertA, ejectCd, insertA},
		"409 on an empty drive":   {insertA, ejectCd, request(insert, "b", 409)},
		"replaced medium":         {insertA, request(insert, "b", 202, "t2")},
		"404 for a current task":  {insertA, request(lookUp, "t1", 404)},
		"404 for a pending start": {request(reset, "On", 202, "t1"), request(lookUp, "t1", 404)},
		"503 that is undone":      {request(reset, "On", 503), observed(read, intent{on, noOverride, ""}), observed(read, intent{off, noOverride, ""})},
	} {
		t.Run(name, func(t *testing.T) {
			last := len(inSequence(history)) - 1
			require.NoError(t, check(off, history[:last]))
			require.ErrorContains(t, check(off, history), "None of these can come next:\n"+describe(history[last]))
		})
	}
}

func TestModelAcceptsEitherOrderOfConcurrentWrites(t *testing.T) {
	for _, power := range []string{on, off} {
		history := inSequence([]porcupine.Operation{request(reset, "On", 204), request(reset, "ForceOff", 204), observed(read, intent{power, noOverride, ""})})
		history[0].Return = history[1].Return
		require.NoError(t, check(off, history))
	}
}

func TestModelLetsAPowerOnIgnoreOnlyAnOverlappingInsert(t *testing.T) {
	history := inSequence([]porcupine.Operation{
		request(boot, "Continuous Cd", 200), request(insert, "a", 202, "t1"), observed(read, intent{off, "Continuous Cd", "a"}),
		request(reset, "On", 204), observed(settle, intent{on, "Continuous Cd", "a"}, "Hdd"),
	})
	require.Error(t, check(off, history))
	history[3].Call = history[1].Call
	require.NoError(t, check(off, history))
}

// A restart can stop a guest that has just spent the one-time override, before any replica has stored that.
func TestModelAcceptsADiskBootOnlyAfterAGuestHasSpentTheOverride(t *testing.T) {
	powerOn, restarted := request(reset, "On", 204), request(reset, "ForceRestart", 204)
	for name, tc := range map[string]struct {
		override, finalOverride string
		resets                  []porcupine.Operation
		bootedEarlier           []string
		isValid                 bool
	}{
		"the stopped guest booted the target": {"Once Pxe", noOverride, []porcupine.Operation{powerOn, restarted}, []string{"Pxe"}, true},
		"the stopped guest booted its disk":   {"Once Pxe", noOverride, []porcupine.Operation{powerOn, restarted}, []string{"Hdd"}, false},
		"the stopped guest never ran":         {"Once Pxe", noOverride, []porcupine.Operation{powerOn, restarted}, nil, false},
		"no client stopped a guest":           {"Once Pxe", noOverride, []porcupine.Operation{powerOn}, []string{"Pxe"}, false},
		"the override is continuous":          {"Continuous Pxe", "Continuous Pxe", []porcupine.Operation{powerOn, restarted}, []string{"Pxe"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			final := porcupine.Operation{
				Input:  input{verb: settle},
				Output: output{seen: intent{on, tc.finalOverride, ""}, booted: "Hdd", bootedEarlier: tc.bootedEarlier},
			}
			history := append([]porcupine.Operation{request(boot, tc.override, 200)}, tc.resets...)
			history = append(history, observed(read, intent{on, tc.override, ""}), final)
			require.Equal(t, tc.isValid, check(off, inSequence(history)) == nil)
		})
	}
}

// The server restarts a VMI that waits for an ejected image only after the eject has returned. Until then, a power-on
// can still get the task that the restart replaces.
func TestModelLetsAnEjectReplaceTheTaskOfOnlyTheCurrentStart(t *testing.T) {
	running := observed(settle, intent{on, noOverride, ""})
	for name, tc := range map[string]struct {
		afterEject []porcupine.Operation
		isValid    bool
	}{
		"the VM is still starting": {nil, true},
		"the VM was powered off":   {[]porcupine.Operation{request(reset, "ForceOff", 204)}, false},
		"the guest has run":        {[]porcupine.Operation{running}, false},
	} {
		t.Run(name, func(t *testing.T) {
			history := slices.Concat(
				[]porcupine.Operation{request(insert, "a", 202, "t1"), request(reset, "On", 202, "t2"), request(eject, "", 204)},
				tc.afterEject,
				[]porcupine.Operation{request(reset, "On", 202, "t2"), request(lookUp, "t2", 404)},
			)
			require.Equal(t, tc.isValid, check(off, inSequence(history)) == nil)
		})
	}
}

func TestModelAcceptsEitherOutcomeOfAFailedWrite(t *testing.T) {
	for _, image := range []string{"a", ""} {
		require.NoError(t, check(off, inSequence([]porcupine.Operation{request(insert, "a", 503), observed(read, intent{off, noOverride, image})})))
	}
}
