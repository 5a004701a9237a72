package history

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

var rounds = flag.Int("rounds", 0, "number of rounds per VM (default: 1 with -short, else 6)")

const (
	// In a round, each client of a VM sends writesPerRound writes. Then the VM settles.
	writesPerRound = 5
	// VMs have from 1 to maxClients clients. Fewer clients leave fewer valid orders; more cause more races.
	maxClients = 3
)

// replicaUsers are the replicas' API users, by which faults select them.
var replicaUsers = []sim.User{{Name: "replica-a", Token: "a"}, {Name: "replica-b", Token: "b"}}

// environment is a simulator with two replicas.
type environment struct {
	cluster  *sim.Server
	virt     kubevirtclient.Interface
	replicas []*e2e.Replica
	guests   *guestLog
	images   string // base URL
	started  time.Time
}

func (e *environment) now() int64 { return int64(time.Since(e.started)) }

func TestRandomWritesToTwoReplicasAreLinearizable(t *testing.T) {
	seed, vms, maxLag := tier.Seed(t), tier.Size(12, 24), tier.Size(500*time.Millisecond, 2*time.Second)
	if *rounds == 0 {
		*rounds = tier.Size(1, 6)
	}
	e := newEnvironment(t, vms)
	ctx, stopFaults := context.WithCancel(t.Context())
	var faults, clients sync.WaitGroup
	faults.Go(func() { e.injectFaults(ctx, rand.New(rand.NewPCG(seed, 0)), maxLag) })
	subjects, errs := make([]*subject, vms), make([]error, vms)
	for i := range subjects {
		subjects[i] = &subject{environment: e, vm: e2e.GeneratedVM(i), clients: 1 + i%maxClients}
		clients.Go(func() { errs[i] = subjects[i].run(ctx, rand.New(rand.NewPCG(seed, uint64(1+i))), maxLag) })
	}
	clients.Wait()
	stopFaults()
	faults.Wait()
	for i, s := range subjects {
		initial := map[bool]string{true: on, false: off}[s.vm.StartsRunning()]
		if err := errors.Join(errs[i], check(initial, s.history)); err != nil {
			t.Errorf("%s: %v", s.vm, err)
		}
	}
	requireMostlyAnswered(t, subjects)
}

// newEnvironment gives every fourth VM, which is off, the run strategy Manual. All get a short grace period, because a
// guest that is still in its firmware ignores a shutdown.
func newEnvironment(t *testing.T, vms int) *environment {
	t.Helper()
	delays := &sim.Delays{Launch: 50 * time.Millisecond, Import: 100 * time.Millisecond, Shutdown: 200 * time.Millisecond}
	// The simulator outlives the test's context, so that the replicas do not log its end.
	cluster, err := sim.Start(context.WithoutCancel(t.Context()), sim.Options{Fleet: sim.Generate(vms), Users: replicaUsers, Delays: delays})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	images := harness.Serve(t, harness.GuestImage("live").Padded(4096))
	e := &environment{cluster: cluster, virt: kubevirtclient.NewForConfigOrDie(cluster.RESTConfig()), images: images.URL}
	for vm := range e2e.GeneratedVM(vms) {
		patch := `[{"op":"replace","path":"/spec/template/spec/terminationGracePeriodSeconds","value":1}`
		if vm%4 == 3 {
			patch += `,{"op":"replace","path":"/spec/runStrategy","value":"Manual"}`
		}
		_, err := e.virt.KubevirtV1().VirtualMachines(vm.Namespace()).Patch(t.Context(), vm.Name(), types.JSONPatchType, []byte(patch+"]"), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	for _, user := range replicaUsers {
		e.replicas = append(e.replicas, e2e.StartReplica(t, cluster.RESTConfigFor(user.Name)))
	}
	e.guests = watchGuests(t, e.virt)
	e.started = time.Now()
	return e
}

// injectFaults changes the faults every maxLag. Each watch of each replica lags by its own amount. Writes are delayed,
// which widens the gap after the read that they were decided on, and a few lose their response.
func (e *environment) injectFaults(ctx context.Context, random *rand.Rand, maxLag time.Duration) {
	upTo := func(limit time.Duration) time.Duration { return time.Duration(random.Int64N(int64(limit))) }
	for ctx.Err() == nil {
		var removers []func()
		add := func(r sim.Rule) { removers = append(removers, e.cluster.Faults().Add(r)) }
		for _, user := range replicaUsers {
			for _, resource := range []string{"virtualmachines", "virtualmachineinstances", "datavolumes", "persistentvolumeclaims"} {
				add(sim.Rule{User: user.Name, Verb: "watch", Resource: resource, WatchLag: upTo(maxLag)})
			}
			for _, verb := range []string{"patch", "update"} {
				add(sim.Rule{User: user.Name, Verb: verb, Latency: upTo(50 * time.Millisecond)})
			}
		}
		add(sim.Rule{User: replicaUsers[random.IntN(2)].Name, Verb: "patch", Resource: "virtualmachines", DropAnswer: true, Times: 1})
		select {
		case <-ctx.Done():
		case <-time.After(maxLag):
		}
		for _, remove := range removers {
			remove()
		}
	}
}

// run plays all rounds. It ends with another look at the VM, after the replicas have seen its last change.
func (s *subject) run(ctx context.Context, random *rand.Rand, maxLag time.Duration) error {
	for range *rounds {
		var clients errgroup.Group
		for client := range s.clients {
			own := rand.New(rand.NewPCG(random.Uint64(), 0))
			clients.Go(func() error { return s.runClient(ctx, client, own) })
		}
		if err := errors.Join(clients.Wait(), s.settle(ctx)); err != nil {
			return err
		}
	}
	time.Sleep(2 * maxLag)
	return s.settle(ctx)
}

// requireMostlyAnswered logs the outcomes. Any history is linearizable if all outcomes are unknown.
func requireMostlyAnswered(t *testing.T, subjects []*subject) {
	t.Helper()
	outcomes, requests, unknown := map[string]int{}, 0, 0
	for _, s := range subjects {
		for _, op := range s.history {
			if in, out := op.Input.(input), op.Output.(output); in.verb != read && in.verb != settle {
				outcomes[fmt.Sprint(in.verb, " ", out.status)]++
				requests++
				if out.isUnknown() {
					unknown++
				}
			}
		}
	}
	t.Logf("%d requests: %v", requests, outcomes)
	require.Less(t, unknown, requests/2, "too many requests have an unknown outcome")
}
