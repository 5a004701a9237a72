package history

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"
)

type verb string

const (
	reset  verb = "reset"  // argument: the reset type
	boot   verb = "boot"   // argument: an override
	insert verb = "insert" // argument: an image
	eject  verb = "eject"
	lookUp verb = "task" // argument: the ID from an earlier response
	// read observes the intent that is stored on the VM.
	read verb = "read"
	// settle observes the VM and its guest once nothing is pending.
	settle verb = "settle"
)

type input struct {
	verb     verb
	argument string
}

// restart is a stop and a start, and another client may come between the two. Only a VM's sole client sends it.
var restart = input{reset, "ForceRestart"}

type output struct {
	status int    // of a request; 0 without a response
	task   string // of a response with status 202
	seen   intent // by read and settle
	booted string // by settle: the kind of the guest's first boot device
	// bootedEarlier holds the same for the guests that came and went since a settle last found one running.
	bootedEarlier []string
	// overlapsInsert is set on a reset by markOverlaps.
	overlapsInsert bool
}

// markOverlaps returns the history with overlapsInsert set. A power-on is two steps: it reads the VM, then calls KubeVirt's
// start subresource, which takes no precondition. It does not wait for an image that is inserted between the two.
func markOverlaps(history []porcupine.Operation) []porcupine.Operation {
	marked := slices.Clone(history)
	for i, op := range history {
		out := op.Output.(output)
		out.overlapsInsert = op.Input.(input).verb == reset && slices.ContainsFunc(history, func(other porcupine.Operation) bool {
			result := other.Output.(output)
			mayImport := other.Input.(input).verb == insert && (result.status == http.StatusAccepted || result.isUnknown())
			return mayImport && other.Call <= op.Return && op.Call <= other.Return
		})
		marked[i].Output = out
	}
	return marked
}

// isUnknown reports whether the request may or may not have taken effect.
func (o output) isUnknown() bool { return o.status == 0 || o.status == http.StatusServiceUnavailable }

const (
	on, off    = "on", "off"
	noOverride = "Disabled None"
)

// intent is what clients have asked of a VM.
type intent struct {
	power    string // empty in an observation if the VM alone does not tell
	override string // Enabled and Target, such as "Once Cd"
	image    string // empty if the drive is
}

// state is the sequential specification's state of one VM.
type state struct {
	intent
	// mediaTask and startTask must be readable. Empty means none, or unknown.
	mediaTask, startTask string
	// starting is true from a power-on until the guest is seen to run or the VM is powered off.
	starting bool
	// mayStartAgain is true if the starting VMI may wait for an ejected image. The server then starts the VM again at
	// some later time, under a new task.
	mayStartAgain bool
	// mayBeSpent is true if a guest may have started with the one-time override, which then ends by itself.
	mayBeSpent bool
	// mustBoot is the target that the starting guest must boot from, or empty if that depends on timing.
	mustBoot string
	// followsOnce is true if the guest before the starting one may have run with the one-time override. That guest has
	// then spent it, even if it was stopped before the VM's annotation showed that.
	followsOnce bool
}

func newModel(power string) porcupine.Model {
	return (&porcupine.NondeterministicModel{
		Init: func() []any { return []any{state{intent: intent{power: power, override: noOverride}}} },
		Step: func(s, in, out any) (next []any) {
			for _, before := range s.(state).orSpent() {
				for _, after := range before.step(in.(input), out.(output)) {
					next = append(next, after)
				}
			}
			return next
		},
		DescribeState: func(s any) string { return fmt.Sprintf("%+v", s) },
	}).ToModel()
}

// orSpent returns the states that s can reach without a request.
func (s state) orSpent() []state {
	if !s.mayBeSpent {
		return []state{s}
	}
	spent := s
	spent.override, spent.mayBeSpent = noOverride, false
	return []state{s, spent}
}

// step returns the possible states after an operation. There are none if its output is wrong in s.
func (s state) step(in input, out output) []state {
	switch in.verb {
	case read:
		return s.only(s.matches(out.seen))
	case settle:
		isRight := s.matches(out.seen) && s.hasBootedTarget(out)
		s.starting, s.mayStartAgain, s.mustBoot, s.followsOnce = false, false, "", false
		return s.only(isRight)
	case lookUp: // a cached read may still find a task that has been replaced
		isGone := in.argument != s.mediaTask && in.argument != s.startTask
		return s.only(out.status == http.StatusOK || out.isUnknown() || out.status == http.StatusNotFound && isGone)
	}
	next, isRight := s.write(in, out)
	switch {
	case !out.isUnknown():
		return next.only(isRight)
	case in == restart: // it may have failed between its stop and its start
		return []state{s, s.powerOff(), next}
	default:
		return []state{s, next}
	}
}

func (s state) only(condition bool) []state {
	if !condition {
		return nil
	}
	return []state{s}
}

func (s state) matches(seen intent) bool {
	return (seen.power == "" || seen.power == s.power) && seen.override == s.override && seen.image == s.image
}

func (s state) hasBootedTarget(out output) bool {
	return s.mustBoot == "" || s.mustBoot == out.booted || s.followsOnce && slices.Contains(out.bootedEarlier, s.mustBoot)
}

// write returns the state after a write, and whether the response is right.
func (s state) write(in input, out output) (state, bool) {
	switch {
	case in.verb == insert:
		return s.insert(in.argument, out)
	case in.verb == eject:
		return s.eject(), out.status == http.StatusNoContent
	case in.verb == boot:
		if in.argument != s.override {
			s.override, s.mayBeSpent, s.mustBoot = in.argument, false, ""
		}
		s.mayBeSpent = s.mayBeSpent || s.starting && s.isOnce()
		return s, out.status == http.StatusOK
	case in == restart:
		return s.powerOff().write(input{reset, "On"}, out)
	case in.argument == "On":
		return s.powerOn(out), out.status == http.StatusNoContent || out.status == http.StatusAccepted
	default:
		return s.powerOff(), out.status == http.StatusNoContent
	}
}

func (s state) isOnce() bool { return strings.HasPrefix(s.override, "Once ") }

func (s state) powerOff() state {
	s.power, s.starting, s.mayStartAgain, s.mustBoot = off, false, false, ""
	return s
}

func (s state) powerOn(out output) state {
	if out.status != http.StatusNoContent && !s.mayStartAgain {
		s.startTask = out.task
	}
	if s.power == on {
		return s
	}
	s.followsOnce = s.mayBeSpent
	s.power, s.starting, s.mayBeSpent = on, true, s.isOnce()
	hasImage := s.image != "" && !out.overlapsInsert
	if _, target, _ := strings.Cut(s.override, " "); s.override != noOverride && (target != "Cd" || hasImage) {
		s.mustBoot = target
	}
	return s
}

func (s state) eject() state {
	if s.starting && s.image != "" {
		s.startTask, s.mayStartAgain = "", true
	}
	if s.image = ""; s.mustBoot == "Cd" {
		s.mustBoot = ""
	}
	return s
}

func (s state) insert(image string, out output) (state, bool) {
	switch s.image {
	case "":
		isNewTask := out.task != s.mediaTask
		s.image, s.mediaTask = image, out.task
		return s, out.status == http.StatusAccepted && isNewTask
	case image:
		isSameTask := s.mediaTask == "" || out.task == s.mediaTask
		return s, out.status == http.StatusNoContent || out.status == http.StatusAccepted && isSameTask
	default:
		return s, out.status == http.StatusConflict
	}
}
