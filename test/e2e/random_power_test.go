package e2e

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// Given after the package: go test -run Random ./test/e2e -steps 200 -seed 7.
var randomSteps = flag.Int("steps", 8, "how many random requests each machine gets")

// seeded is a source of random numbers whose seed is told if the test fails.
func seeded(t *testing.T, number uint64) *rand.Rand {
	t.Helper()
	return rand.New(rand.NewPCG(tier.Seed(t), number))
}

// faulty is the user whose requests to the cluster are hit by faults.
const faulty = "faulty"

// arena is a machine with two replicas in front of it.
type arena struct {
	*testing.T
	random   *rand.Rand
	cluster  *sim.Server
	replicas [2]*Product
	virt     kubevirtclient.Interface
	name     string
	strategy virtv1.VirtualMachineRunStrategy // that a machine that is on is to have
	seen     seenInstances
	log      []string
}

// seenInstances are those that a watch has told of.
type seenInstances struct {
	mu   sync.Mutex
	uids map[types.UID]bool
}

func (s *seenInstances) count() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.uids)
}

// arenas are a machine of each run strategy, and one with spec.running, each with its own replicas and faults.
func arenas() map[string]machine {
	halted := virtv1.RunStrategyHalted
	stubborn := map[string]string{guest.KeyIgnoreACPI: "true"}
	asked := func(strategy virtv1.VirtualMachineRunStrategy) func(*virtv1.VirtualMachine) {
		return func(vm *virtv1.VirtualMachine) {
			vm.Annotations = map[string]string{markers.RunStrategy: string(strategy)}
		}
	}
	return map[string]machine{
		"always": {strategy: halted, grace: 1}, "stubborn": {strategy: halted, grace: 1, knobs: stubborn}, "running": {running: new(bool), grace: 1},
		"manual": {strategy: virtv1.RunStrategyManual, grace: 1}, "once": {strategy: halted, grace: 1, change: asked(virtv1.RunStrategyOnce)},
		"rerun": {strategy: halted, grace: 1, change: asked(virtv1.RunStrategyRerunOnFailure)},
	}
}

func newArena(t *testing.T, name string, m machine) *arena {
	t.Helper()
	vm := m.object(name)
	vm.Namespace = "cp1"
	fleet, err := sim.FleetOf(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "cp1"}}, runtimeOf(vm))
	require.NoError(t, err)
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: fleet, Delays: &sim.Delays{Launch: 30 * time.Millisecond, Shutdown: 100 * time.Millisecond}, Users: []sim.User{{Name: faulty, Token: faulty}}})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	a := &arena{T: t, random: seeded(t, uint64(len(name))), cluster: cluster, virt: virtOf(t, cluster), name: name, strategy: virtv1.RunStrategyAlways}
	if m.strategy == virtv1.RunStrategyManual {
		a.strategy = m.strategy
	} else if asked := vm.Annotations[markers.RunStrategy]; asked != "" {
		a.strategy = virtv1.VirtualMachineRunStrategy(asked)
	}
	for i := range a.replicas {
		a.replicas[i] = Start(t, Config{
			Cluster: cluster.RESTConfigFor(faulty), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
			Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		})
	}
	a.watch()
	return a
}

// watch notes all instances that there are.
func (a *arena) watch() {
	a.seen.uids = map[types.UID]bool{}
	ctx, cancel := context.WithCancel(a.Context())
	w, err := a.virt.KubevirtV1().VirtualMachineInstances("cp1").Watch(ctx, metav1.ListOptions{})
	require.NoError(a, err)
	over := make(chan struct{})
	a.Cleanup(func() { cancel(); <-over })
	go func() {
		defer close(over)
		for e := range w.ResultChan() {
			if vmi, is := e.Object.(*virtv1.VirtualMachineInstance); is {
				a.seen.mu.Lock()
				a.seen.uids[vmi.UID] = true
				a.seen.mu.Unlock()
			}
		}
	}()
}

// randomFaults hit some of the next requests of the replicas.
var randomFaults = []sim.Rule{
	{}, {}, {},
	{Group: "subresources.kubevirt.io", DropAnswer: true}, {Group: "subresources.kubevirt.io", Drop: true},
	{Group: "subresources.kubevirt.io", Status: http.StatusConflict}, {Group: "subresources.kubevirt.io", Status: http.StatusInternalServerError},
	{Group: "subresources.kubevirt.io", Status: http.StatusTooManyRequests},
	{Resource: "virtualmachines", Verb: "patch", DropAnswer: true}, {Resource: "virtualmachines", Verb: "patch", Status: http.StatusConflict},
	{Resource: "virtualmachines", Verb: "patch", Status: http.StatusInternalServerError}, {Resource: "virtualmachines/status", Verb: "patch", DropAnswer: true},
	{Resource: "virtualmachines", Verb: "list", Status: http.StatusInternalServerError}, {Resource: "virtualmachines", Verb: "list", Drop: true},
}

// disturb puts another fault, and another lag of the watches, in the place of the last ones.
func (a *arena) disturb() {
	faults := a.cluster.Faults()
	faults.Clear()
	lag := []time.Duration{0, 20 * time.Millisecond, 100 * time.Millisecond, 400 * time.Millisecond}[a.random.IntN(4)]
	if lag > 0 {
		faults.Add(sim.Rule{User: faulty, Verb: "watch", WatchLag: lag})
	}
	fault := randomFaults[a.random.IntN(len(randomFaults))]
	if fault != (sim.Rule{}) {
		fault.User, fault.Times = faulty, 1+a.random.IntN(2)
		faults.Add(fault)
	}
	a.log = append(a.log, fmt.Sprintf("lag %s, %s", lag, fault))
}

func (a *arena) reset(p *Product, how string) int {
	answer, err := p.try(a.Context(), Admin, http.MethodPost, "/redfish/v1/Systems/cp1."+a.name+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": how})
	if err != nil {
		return 0
	}
	return answer.Status
}

// state is what has become of the machine, by the cluster: "On", "Off", "Paused", or why it is neither.
func (a *arena) state() string {
	vm := vmOf(a, a.virt, "cp1", a.name)
	vmi, err := a.virt.KubevirtV1().VirtualMachineInstances("cp1").Get(a.Context(), a.name, metav1.GetOptions{})
	gone := apierrors.IsNotFound(err)
	require.True(a, err == nil || gone, err)
	strategy, err := vm.RunStrategy()
	require.NoError(a, err)
	live := !gone && !vmi.IsFinal()
	switch {
	case strings.Contains(vm.Annotations[markers.PowerOn], `"waiting"`):
		return "held"
	case len(vm.Status.StateChangeRequests) > 0:
		return "requested"
	case !live && (strategy == virtv1.RunStrategyAlways || strategy == virtv1.RunStrategyOnce && gone):
		return "starting"
	case !live && strategy == virtv1.RunStrategyRerunOnFailure && vm.Status.RunStrategy != strategy:
		return "starting"
	case !live:
		return "Off"
	case vmi.Status.Phase != virtv1.Running || vmi.DeletionTimestamp != nil || strategy == virtv1.RunStrategyHalted:
		return "on its way"
	case slices.ContainsFunc(vmi.Status.Conditions, func(c virtv1.VirtualMachineInstanceCondition) bool {
		return c.Type == virtv1.VirtualMachineInstancePaused && c.Status == corev1.ConditionTrue
	}):
		return "Paused"
	default:
		return "On"
	}
}

// settles waits until the machine is in one of the states, by the cluster and by both replicas.
func (a *arena) settles(states ...string) string {
	a.Helper()
	var last string
	poll.Until(a, func() bool {
		last = a.state()
		for _, p := range a.replicas {
			if shown := p.Power(a, Admin, "cp1."+a.name); shown != last {
				last += ", shown as " + shown
				return false
			}
		}
		return slices.Contains(states, last)
	}, 60*time.Second, 20*time.Millisecond, "%s instead of %s:\n%s", stringer{&last}, states, stringer{new(strings.Join(a.log, "\n"))})
	return last
}

// stringer tells a text as it is when it is told.
type stringer struct{ text *string }

func (s stringer) String() string { return *s.text }

// keptUsers requires that nothing is left of resets but their effect.
func (a *arena) keptUsers() {
	a.Helper()
	poll.Until(a, func() bool {
		vm := vmOf(a, a.virt, "cp1", a.name)
		strategy, err := vm.RunStrategy()
		require.NoError(a, err)
		return strategy == a.strategy && vm.Annotations[markers.StoppedRunStrategy] == ""
	}, 30*time.Second, 20*time.Millisecond, "the run strategy is not the user's:\n%s", strings.Join(a.log, "\n"))
}

var randomResets = []string{
	"On", "ForceOn", "ForceOff", "ForceOff", "GracefulShutdown", "GracefulRestart", "ForceRestart", "PowerCycle", "PushPowerButton", "Pause", "Resume",
}

// endsOf are the states in which a reset of a machine ends that was in one of the states.
func endsOf(how string, was []string) []string {
	switch how {
	case "ForceOff", "GracefulShutdown":
		return []string{"Off"}
	case "Pause":
		return []string{"Paused"}
	case "PushPowerButton":
		var ends []string
		if slices.Contains(was, "Off") {
			ends = append(ends, "On")
		}
		if !slices.Equal(was, []string{"Off"}) {
			ends = append(ends, "Off")
		}
		return ends
	default:
		return []string{"On"}
	}
}

// instancesOf is how many a reset makes that was told done.
func instancesOf(how, was string) int {
	restart := slices.Contains([]string{"GracefulRestart", "ForceRestart", "PowerCycle"}, how)
	if was == "Off" && endsOf(how, []string{was})[0] == "On" || restart {
		return 1
	}
	return 0
}

// What one client is told of resets is so, whatever the watches and the calls of the replicas suffer: a machine ends as
// the last reset that was told done says, with one new instance for each that makes one.
func TestRandomResetsEndAsTold(t *testing.T) {
	tier.Soak(t)
	t.Parallel()
	for name, m := range arenas() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			newArena(t, name, m).play(*randomSteps)
		})
	}
}

func (a *arena) play(steps int) {
	might := []string{a.settles("On", "Off")}
	instances, settled := a.seen.count(), true
	p := a.replicas[0]
	for range steps {
		if settled { // else the other replica may be a moment behind
			p = a.replicas[a.random.IntN(2)]
		}
		a.disturb()
		how := randomResets[a.random.IntN(len(randomResets))]
		status := a.reset(p, how)
		a.log = append(a.log, fmt.Sprintf("%s at replica %d: %d, of %s", how, slices.Index(a.replicas[:], p), status, might))
		require.Contains(a, []int{http.StatusNoContent, http.StatusAccepted, http.StatusConflict, http.StatusServiceUnavailable}, status, strings.Join(a.log, "\n"))
		done := status < http.StatusMultipleChoices
		if settled && done {
			instances += instancesOf(how, might[0])
		}
		ends := endsOf(how, might)
		switch {
		case !done:
			ends = append(ends, might...) // perhaps it was done all the same
		case how == "PushPowerButton" && !settled:
			ends = []string{"On", "Off"} // it may be in the middle of a restart
		}
		exact := settled && done
		might, settled = ends, a.random.IntN(2) == 0
		if settled {
			might = []string{a.settles(might...)}
			a.counts(&instances, exact)
		}
	}
	a.cluster.Faults().Clear()
	a.settles(might...)
	a.ends()
}

// counts requires that there have been so many instances, if that is known.
func (a *arena) counts(instances *int, exact bool) {
	a.Helper()
	if !exact {
		*instances = a.seen.count()
		return
	}
	poll.Until(a, func() bool { return a.seen.count() == *instances }, patience, 5*time.Millisecond, "not %d instances:\n%s", *instances, strings.Join(a.log, "\n"))
}

// ends switches the machine off and on again, undisturbed.
func (a *arena) ends() {
	a.Helper()
	for _, how := range []string{"ForceOff", "On"} {
		status := a.reset(a.replicas[a.random.IntN(2)], how)
		require.Contains(a, []int{http.StatusNoContent, http.StatusAccepted}, status, "%s:\n%s", how, strings.Join(a.log, "\n"))
		a.settles(endsOf(how, nil)...)
	}
	a.keptUsers()
}

// However many clients have sent resets at the same time, the machine comes to rest, and does what it is told then.
func TestRandomResetsOfManyClientsLeaveAMachineThatObeys(t *testing.T) {
	tier.Soak(t)
	t.Parallel()
	for name, m := range arenas() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := newArena(t, name, m)
			a.settles("On", "Off")
			a.crowd(*randomSteps)
			a.cluster.Faults().Clear()
			a.settles("On", "Off", "Paused")
			a.ends()
		})
	}
}

// crowd are three clients at the same time.
func (a *arena) crowd(steps int) {
	var clients sync.WaitGroup
	for range 3 {
		random := rand.New(rand.NewPCG(a.random.Uint64(), 1))
		clients.Go(func() {
			for range steps {
				a.reset(a.replicas[random.IntN(2)], randomResets[random.IntN(len(randomResets))])
			}
		})
	}
	over := make(chan struct{})
	go func() { clients.Wait(); close(over) }()
	for tick := time.NewTicker(50 * time.Millisecond); ; a.disturb() {
		select {
		case <-over:
			tick.Stop()
			return
		case <-tick.C:
		}
	}
}
