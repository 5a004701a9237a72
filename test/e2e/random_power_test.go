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
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// Usage: go test -run Random ./test/e2e -steps 200 -seed 7.
var randomSteps = flag.Int("steps", 8, "number of random requests per VM")

// newRandom returns a generator whose seed is logged if the test fails.
func newRandom(t *testing.T, number uint64) *rand.Rand {
	t.Helper()
	return rand.New(rand.NewPCG(tier.Seed(t), number))
}

// faultyUser is the user whose API requests get injected faults.
const faultyUser = "faulty"

// powerScenario is one VM managed by two replicas.
type powerScenario struct {
	*testing.T
	random   *rand.Rand
	cluster  *sim.Server
	replicas [2]*Product
	virt     kubevirtclient.Interface
	name     string
	strategy virtv1.VirtualMachineRunStrategy // expected while the VM is on
	seen     vmiSet
	log      []string
}

type vmiSet struct {
	mu   sync.Mutex
	uids map[types.UID]bool
}

func (s *vmiSet) count() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.uids)
}

// powerScenarioVMs returns a VM for each run strategy, and one with spec.running.
func powerScenarioVMs() map[string]vmSpec {
	halted := virtv1.RunStrategyHalted
	ignoreACPI := map[string]string{guest.KeyIgnoreACPI: "true"}
	requested := func(strategy virtv1.VirtualMachineRunStrategy) func(*virtv1.VirtualMachine) {
		return func(vm *virtv1.VirtualMachine) {
			vm.Annotations = map[string]string{markers.RunStrategy: string(strategy)}
		}
	}
	return map[string]vmSpec{
		"always": {strategy: halted, grace: 1}, "stubborn": {strategy: halted, grace: 1, annotations: ignoreACPI}, "running": {running: new(bool), grace: 1},
		"manual": {strategy: virtv1.RunStrategyManual, grace: 1}, "once": {strategy: halted, grace: 1, mutate: requested(virtv1.RunStrategyOnce)},
		"rerun": {strategy: halted, grace: 1, mutate: requested(virtv1.RunStrategyRerunOnFailure)},
	}
}

func newPowerScenario(t *testing.T, name string, m vmSpec) *powerScenario {
	t.Helper()
	vm := m.build(name)
	vm.Namespace = "cp1"
	fleet, err := sim.FleetOf(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "cp1"}}, withTypeMeta(vm))
	require.NoError(t, err)
	cluster := simcluster.Start(t, sim.Options{Fleet: fleet, Delays: &sim.Delays{Launch: 30 * time.Millisecond, Shutdown: 100 * time.Millisecond}, Users: []sim.User{{Name: faultyUser, Token: faultyUser}}})
	a := &powerScenario{T: t, random: newRandom(t, uint64(len(name))), cluster: cluster, virt: simcluster.Virt(t, cluster), name: name, strategy: virtv1.RunStrategyAlways}
	if m.strategy == virtv1.RunStrategyManual {
		a.strategy = m.strategy
	} else if requested := vm.Annotations[markers.RunStrategy]; requested != "" {
		a.strategy = virtv1.VirtualMachineRunStrategy(requested)
	}
	for i := range a.replicas {
		a.replicas[i] = Start(t, Config{
			Cluster: cluster.RESTConfigFor(faultyUser), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
			Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		})
	}
	a.watchVMIs()
	return a
}

// watchVMIs records the UID of every VMI.
func (a *powerScenario) watchVMIs() {
	a.seen.uids = map[types.UID]bool{}
	ctx, cancel := context.WithCancel(a.Context())
	w, err := a.virt.KubevirtV1().VirtualMachineInstances("cp1").Watch(ctx, metav1.ListOptions{})
	require.NoError(a, err)
	done := make(chan struct{})
	a.Cleanup(func() { cancel(); <-done })
	go func() {
		defer close(done)
		for e := range w.ResultChan() {
			if vmi, ok := e.Object.(*virtv1.VirtualMachineInstance); ok {
				a.seen.mu.Lock()
				a.seen.uids[vmi.UID] = true
				a.seen.mu.Unlock()
			}
		}
	}()
}

var randomFaults = []sim.Rule{
	{}, {}, {},
	{Group: "subresources.kubevirt.io", DropAnswer: true}, {Group: "subresources.kubevirt.io", Drop: true},
	{Group: "subresources.kubevirt.io", Status: http.StatusConflict}, {Group: "subresources.kubevirt.io", Status: http.StatusInternalServerError},
	{Group: "subresources.kubevirt.io", Status: http.StatusTooManyRequests},
	{Resource: "virtualmachines", Verb: "patch", DropAnswer: true}, {Resource: "virtualmachines", Verb: "patch", Status: http.StatusConflict},
	{Resource: "virtualmachines", Verb: "patch", Status: http.StatusInternalServerError}, {Resource: "virtualmachines/status", Verb: "patch", DropAnswer: true},
	{Resource: "virtualmachines", Verb: "list", Status: http.StatusInternalServerError}, {Resource: "virtualmachines", Verb: "list", Drop: true},
}

// injectFault replaces the current fault and watch lag with random ones.
func (a *powerScenario) injectFault() {
	faults := a.cluster.Faults()
	faults.Clear()
	lag := []time.Duration{0, 20 * time.Millisecond, 100 * time.Millisecond, 400 * time.Millisecond}[a.random.IntN(4)]
	if lag > 0 {
		faults.Add(sim.Rule{User: faultyUser, Verb: "watch", WatchLag: lag})
	}
	fault := randomFaults[a.random.IntN(len(randomFaults))]
	if fault != (sim.Rule{}) {
		fault.User, fault.Times = faultyUser, 1+a.random.IntN(2)
		faults.Add(fault)
	}
	a.log = append(a.log, fmt.Sprintf("lag %s, %s", lag, fault))
}

func (a *powerScenario) reset(p *Product, resetType string) int {
	resp, err := p.with(BasicHeader(Admin)).Send(a.Context(), "POST /redfish/v1/Systems/cp1."+a.name+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType})
	if err != nil {
		return 0
	}
	return resp.Status
}

// state returns "On", "Off", "Paused" or a transitional state, according to the API server.
func (a *powerScenario) state() string {
	vm := readVM(a, a.virt, "cp1", a.name)
	vmi, err := a.virt.KubevirtV1().VirtualMachineInstances("cp1").Get(a.Context(), a.name, metav1.GetOptions{})
	gone := apierrors.IsNotFound(err)
	require.True(a, err == nil || gone, err)
	strategy, err := vm.RunStrategy()
	require.NoError(a, err)
	live := !gone && !vmi.IsFinal()
	switch {
	case strings.Contains(vm.Annotations[markers.PowerOn], `"waiting"`):
		return "pending start"
	case len(vm.Status.StateChangeRequests) > 0:
		return "requested"
	case !live && (strategy == virtv1.RunStrategyAlways || strategy == virtv1.RunStrategyOnce && gone):
		return "starting"
	case !live && strategy == virtv1.RunStrategyRerunOnFailure && vm.Status.RunStrategy != strategy:
		return "starting"
	case !live:
		return "Off"
	case vmi.Status.Phase != virtv1.Running || vmi.DeletionTimestamp != nil || strategy == virtv1.RunStrategyHalted:
		return "in transition"
	case slices.ContainsFunc(vmi.Status.Conditions, func(c virtv1.VirtualMachineInstanceCondition) bool {
		return c.Type == virtv1.VirtualMachineInstancePaused && c.Status == corev1.ConditionTrue
	}):
		return "Paused"
	default:
		return "On"
	}
}

// waitState waits until the API server and both replicas agree on one of the states.
func (a *powerScenario) waitState(states ...string) string {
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
	}, 60*time.Second, 20*time.Millisecond, "%s instead of %s:\n%s", lazyString{&last}, states, lazyString{new(strings.Join(a.log, "\n"))})
	return last
}

// lazyString reads its text only when it is formatted.
type lazyString struct{ text *string }

func (s lazyString) String() string { return *s.text }

func (a *powerScenario) waitStrategyRestored() {
	a.Helper()
	poll.Until(a, func() bool {
		vm := readVM(a, a.virt, "cp1", a.name)
		strategy, err := vm.RunStrategy()
		require.NoError(a, err)
		return strategy == a.strategy && vm.Annotations[markers.StoppedRunStrategy] == ""
	}, 30*time.Second, 20*time.Millisecond, "the run strategy was not restored:\n%s", strings.Join(a.log, "\n"))
}

var randomResets = []string{
	"On", "ForceOn", "ForceOff", "ForceOff", "GracefulShutdown", "GracefulRestart", "ForceRestart", "PowerCycle", "PushPowerButton", "Pause", "Resume",
}

// endStates returns the possible states after a reset.
func endStates(resetType string, before []string) []string {
	switch resetType {
	case "ForceOff", "GracefulShutdown":
		return []string{"Off"}
	case "Pause":
		return []string{"Paused"}
	case "PushPowerButton":
		var ends []string
		if slices.Contains(before, "Off") {
			ends = append(ends, "On")
		}
		if !slices.Equal(before, []string{"Off"}) {
			ends = append(ends, "Off")
		}
		return ends
	default:
		return []string{"On"}
	}
}

// newVMICount returns how many VMIs a successful reset creates.
func newVMICount(resetType, before string) int {
	restart := slices.Contains([]string{"GracefulRestart", "ForceRestart", "PowerCycle"}, resetType)
	if before == "Off" && endStates(resetType, []string{before})[0] == "On" || restart {
		return 1
	}
	return 0
}

// Despite API faults and watch lag, the VM ends in the state of the last successful reset, with exactly one new VMI per
// start or restart.
func TestRandomResetsMatchTheirResponses(t *testing.T) {
	tier.Soak(t)
	t.Parallel()
	for name, m := range powerScenarioVMs() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			newPowerScenario(t, name, m).run(*randomSteps)
		})
	}
}

func (a *powerScenario) run(steps int) {
	possible := []string{a.waitState("On", "Off")}
	vmis, settled := a.seen.count(), true
	p := a.replicas[0]
	for range steps {
		if settled { // otherwise the other replica may lag
			p = a.replicas[a.random.IntN(2)]
		}
		a.injectFault()
		resetType := randomResets[a.random.IntN(len(randomResets))]
		status := a.reset(p, resetType)
		a.log = append(a.log, fmt.Sprintf("%s at replica %d: %d, of %s", resetType, slices.Index(a.replicas[:], p), status, possible))
		require.Contains(a, []int{http.StatusNoContent, http.StatusAccepted, http.StatusConflict, http.StatusServiceUnavailable}, status, strings.Join(a.log, "\n"))
		done := status < http.StatusMultipleChoices
		if settled && done {
			vmis += newVMICount(resetType, possible[0])
		}
		ends := endStates(resetType, possible)
		switch {
		case !done:
			ends = append(ends, possible...) // it may have taken effect anyway
		case resetType == "PushPowerButton" && !settled:
			ends = []string{"On", "Off"} // it may be in the middle of a restart
		}
		exact := settled && done
		possible, settled = ends, a.random.IntN(2) == 0
		if settled {
			possible = []string{a.waitState(possible...)}
			a.checkVMICount(&vmis, exact)
		}
	}
	a.cluster.Faults().Clear()
	a.waitState(possible...)
	a.powerCycle()
}

// checkVMICount asserts the count if it is exact, and otherwise updates it.
func (a *powerScenario) checkVMICount(vmis *int, exact bool) {
	a.Helper()
	if !exact {
		*vmis = a.seen.count()
		return
	}
	harness.Eventually(a, func() bool { return a.seen.count() == *vmis }, "expected %d VMIs:\n%s", *vmis, strings.Join(a.log, "\n"))
}

func (a *powerScenario) powerCycle() {
	a.Helper()
	for _, resetType := range []string{"ForceOff", "On"} {
		status := a.reset(a.replicas[a.random.IntN(2)], resetType)
		require.Contains(a, []int{http.StatusNoContent, http.StatusAccepted}, status, "%s:\n%s", resetType, strings.Join(a.log, "\n"))
		a.waitState(endStates(resetType, nil)...)
	}
	a.waitStrategyRestored()
}

func TestRandomConcurrentResetsLeaveTheVMUsable(t *testing.T) {
	tier.Soak(t)
	t.Parallel()
	for name, m := range powerScenarioVMs() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := newPowerScenario(t, name, m)
			a.waitState("On", "Off")
			a.runConcurrentClients(*randomSteps)
			a.cluster.Faults().Clear()
			a.waitState("On", "Off", "Paused")
			a.powerCycle()
		})
	}
}

func (a *powerScenario) runConcurrentClients(steps int) {
	var clients sync.WaitGroup
	for range 3 {
		random := rand.New(rand.NewPCG(a.random.Uint64(), 1))
		clients.Go(func() {
			for range steps {
				a.reset(a.replicas[random.IntN(2)], randomResets[random.IntN(len(randomResets))])
			}
		})
	}
	done := make(chan struct{})
	go func() { clients.Wait(); close(done) }()
	for tick := time.NewTicker(50 * time.Millisecond); ; a.injectFault() {
		select {
		case <-done:
			tick.Stop()
			return
		case <-tick.C:
		}
	}
}
