package checker

import (
	"flag"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// bound limits a search. Steps of KubeVirt and the server, the end of an import and the passing of time are not limited.
type bound struct {
	// calm is the number of actions that come first. Each waits until KubeVirt and the server are idle.
	calm int8
	// racing is the number of further actions, which can come between any two steps.
	racing int8
	// faults is the number of crashes, failed or delayed writes and stalled watches among the racing actions.
	faults int8
}

func (b bound) String() string {
	return fmt.Sprintf("calm=%d,racing=%d,faults=%d", b.calm, b.racing, b.faults)
}

// covers reports whether everything within other is within b.
func (b bound) covers(other bound) bool {
	return b.calm >= other.calm && b.racing >= other.racing && b.faults >= other.faults
}

// node is a state that the search has reached. Only the way to it is kept.
type node struct {
	parent int32 // -1 for an initial state
	// choice is the index among the steps that can follow the parent, or among the initial states.
	choice int16
	left   bound
	// next is the key of the state that follows if nobody acts, or 0 if nothing more happens.
	next uint64
}

// search is breadth-first, so the first trace to each invariant is a shortest one.
type search struct {
	initial []world
	nodes   []node
	byKey   map[uint64]int32
	keys    keyWriter
	// traces holds a trace for each invariant that is broken.
	traces map[string]string
	// until is an invariant whose trace ends the search, or "".
	until string
}

type visit struct {
	*world
	node int32
}

func newSearch(t *testing.T, sc scope, mutate mutation) *search {
	t.Helper()
	s := &search{}
	actions := allActions
	if sc.actions != "" {
		actions = matching(t, slices.Concat(allActions, rareActions), sc.actions)
	}
	setups := allSetups()
	if strings.Contains(sc.setups, "UEFI") {
		setups = uefiSetups()
	}
	for _, setup := range matching(t, setups, sc.setups) {
		s.initial = append(s.initial, newWorld(setup, actions, sc.bound, mutate))
	}
	return s
}

func matching[T fmt.Stringer](t *testing.T, all []T, pattern string) []T {
	t.Helper()
	matcher, err := regexp.Compile(pattern)
	require.NoError(t, err)
	matches := slices.DeleteFunc(slices.Clone(all), func(item T) bool { return !matcher.MatchString(item.String()) })
	require.NotEmpty(t, matches, "nothing matches %q", pattern)
	return matches
}

// maxDepth ends a search whose server keeps writing new values.
const maxDepth = 150

func (s *search) run() {
	s.byKey = map[uint64]int32{}
	s.traces = map[string]string{}
	var level []visit
	for i, w := range s.initial {
		level, _ = s.add(level, &w, node{parent: -1, choice: int16(i)})
	}
	for depth := 0; len(level) > 0; depth++ {
		if depth > maxDepth {
			s.traces[serverComesToRest] = s.trace(s.nodes[level[0].node])
		}
		if depth > maxDepth || s.traces[s.until] != "" {
			return
		}
		var next []visit
		for i, v := range level {
			next = s.expand(next, v)
			level[i].world = nil
		}
		level = next
	}
	if len(s.traces) == 0 {
		s.findEndlessLoop()
	}
}

func (s *search) expand(level []visit, v visit) []visit {
	for i, step := range v.steps() {
		var key uint64
		level, key = s.add(level, step.world, node{parent: v.node, choice: int16(i)})
		if i == 0 && step.isSpontaneous {
			s.nodes[v.node].next = key
		}
	}
	return level
}

// add queues a state, unless the search has reached it before with at least as much of the bound left.
func (s *search) add(level []visit, w *world, n node) (next []visit, key uint64) {
	if w.broken != "" {
		s.recordViolation(w, n)
		return level, 0
	}
	key = w.key(&s.keys)
	if known, ok := s.byKey[key]; ok && s.nodes[known].left.covers(w.left) {
		return level, key
	}
	n.left = w.left
	s.nodes = append(s.nodes, n)
	index := int32(len(s.nodes) - 1)
	s.byKey[key] = index
	return append(level, visit{w, index}), key
}

func (s *search) recordViolation(w *world, n node) {
	title := w.broken
	if *everyFlag {
		title += fmt.Sprintf(" (%x)", w.acted)
	}
	if s.traces[title] == "" {
		s.traces[title] = s.trace(n)
	}
}

// findEndlessLoop checks that every state comes to rest if nobody acts.
func (s *search) findEndlessLoop() {
	visitedFrom := make([]int, len(s.nodes))
	for first := range s.nodes {
		i := int32(first)
		for visitedFrom[i] == 0 && s.nodes[i].next != 0 {
			visitedFrom[i] = first + 1
			i = s.byKey[s.nodes[i].next]
		}
		if visitedFrom[i] == first+1 {
			s.traces[serverComesToRest] = s.trace(s.nodes[i])
			return
		}
	}
}

// trace takes the steps to a node again, and describes them.
func (s *search) trace(n node) string {
	var choices []int16
	for ; n.parent >= 0; n = s.nodes[n.parent] {
		choices = append(choices, n.choice)
	}
	w := new(s.initial[n.choice])
	w.story = []string{w.setup.String()}
	for _, choice := range slices.Backward(choices) {
		w = w.steps()[choice].world
	}
	return strings.Join(w.story, "\n    ")
}

func (s *search) report() string {
	var report strings.Builder
	for _, invariant := range slices.Sorted(maps.Keys(s.traces)) {
		fmt.Fprintf(&report, "\nBroken: %s\n  %s\n", invariant, s.traces[invariant])
	}
	return report.String()
}

// check runs the search, and fails the test if an invariant is broken.
func (s *search) check(t *testing.T) {
	t.Helper()
	s.run()
	t.Logf("%d states from %d setups", len(s.byKey), len(s.initial))
	if len(s.traces) > 0 {
		t.Fatal(s.report())
	}
}

// scope is one search.
type scope struct {
	bound bound
	// setups and actions are regular expressions for their descriptions. The empty one selects all.
	setups, actions string
}

const powerActions = "^(On|Force|Graceful|BootImage|virtctl stop)"

// docs/develop/testing.md has the numbers of states.
var (
	// It takes two actions to get a held VM that is off, and a third to ask something of it.
	holdScope = scope{bound{calm: 3}, "Always VM: running an installer; with reb", "^(On|Force|Graceful|virtctl stop)|Hdd|powers off"}
	// An agent is restarted, its client selects the disk, and it powers off.
	spareScope = scope{bound{calm: 3}, "waiting in an agent", "evicted|crashes|^ForceRestart|Hdd|Eject|powers off"}
	imageScope = scope{bound{calm: 3}, "booted an image", "evicted|guest|^(On|Force|boot Once)"}
	// An installation ends, and the disk does not boot.
	uefiScope = scope{bound{calm: 3}, "UEFI", "evicted|reboots|powers off|stops booting|^(On|Force|boot Once)"}
	// An image is inserted, with or without an override, and the disk changes.
	dataScope  = scope{bound{calm: 3}, "new|Always VM: off;|inserted image", "^(On|ForceRestart|Insert|boot Once|BootImage with On|the disk)|reboots|evicted"}
	listScope  = scope{bound{calm: 3}, "(new|Always VM: (off|running)); with reb", "^(with a list|On|ForceOff|Insert|boot Once|virtctl start)|exchanged"}
	fastScopes = []scope{
		{bound: bound{calm: 2}, setups: "(Always|Manual).*with reb"},
		holdScope,
		spareScope,
		imageScope,
		uefiScope,
		dataScope,
		listScope,
		{bound: bound{racing: 1}},
		{bound: bound{racing: 1, faults: 1}, setups: "Always VM: running; with reb|Manual VM: (off, importing|running an installer); with reb"},
	}
	soakScopes = []scope{
		{bound: bound{calm: 2}},
		{bound: bound{calm: 3}, setups: "booted an image|waiting in an agent"},
		{bound{calm: 4}, uefiScope.setups, uefiScope.actions},
		{bound{calm: 4}, dataScope.setups, dataScope.actions},
		{bound{racing: 2}, dataScope.setups, dataScope.actions},
		{bound{calm: 1, racing: 1, faults: 1}, "new|inserted image", dataScope.actions},
		{bound{calm: 1, racing: 2}, listScope.setups, listScope.actions},
		{bound: bound{calm: 4}, setups: "(Always|Manual) VM: running an installer; with(out)? reb"},
		{bound: bound{racing: 2}, setups: "with(out)? reb|legacy"},
		{bound: bound{racing: 1, faults: 1}},
		{bound: bound{racing: 3}, setups: "VM: running; with reb", actions: powerActions},
		{bound: bound{calm: 1, racing: 1, faults: 1}, setups: "Always VM: running; with reb", actions: powerActions},
	}
)

var (
	soakFlag    = flag.Bool("soak", false, "search the larger bounds")
	boundFlag   = flag.String("bound", "", "search only this bound: calm actions, racing actions and faults, as in 1,2,0")
	setupsFlag  = flag.String("setups", "", "a regular expression for the setups to search with -bound")
	actionsFlag = flag.String("actions", "", "a regular expression for the actions to try with -bound")
	everyFlag   = flag.Bool("every", false, "print a trace for every sequence of actions that breaks an invariant")
)

func TestLifeCycleKeepsItsInvariants(t *testing.T) {
	scopes := fastScopes
	if *soakFlag {
		scopes = soakScopes
	}
	if *boundFlag != "" {
		var b bound
		_, err := fmt.Sscanf(*boundFlag, "%d,%d,%d", &b.calm, &b.racing, &b.faults)
		require.NoError(t, err, "-bound")
		scopes = []scope{{b, *setupsFlag, *actionsFlag}}
	}
	for _, scope := range scopes {
		t.Run(scope.bound.String(), func(t *testing.T) {
			newSearch(t, scope, nil).check(t)
		})
	}
}
