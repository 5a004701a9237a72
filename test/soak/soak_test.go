package soak

import (
	"context"
	"flag"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

var (
	enabled  = flag.Bool("soak", false, "run the soak test")
	duration = flag.Duration("duration", 15*time.Minute, "how long clients begin new flows")
	vms      = flag.Int("vms", 5000, "number of VMs")
	clients  = flag.Int("clients", 50, "number of concurrent clients")
	patience = flag.Duration("patience", 3*time.Minute, "how long an action or a cleanup may take, outages included")
)

// Limits for the growth of the surviving replica in the second half. They leave room for connections that are still open
// and for bounded logs and caches that are still filling.
const (
	maxGoroutineGrowth = 10
	maxFileGrowth      = 5
	maxHeapGrowthKiB   = 3072
	maxHeapGrowthRatio = 0.05
	// The simulator's Events never expire, so the second half can fill half of the cache of 20,000 accepted changes.
	maxAuditGrowthKiB = 10_000 * 480 >> 10
)

// TestSoak has two halves. The second repeats VMs of the first, so the replica has no new state to keep, and must end
// with the resources that it began with.
func TestSoak(t *testing.T) {
	if !*enabled {
		t.Skip("runs in make soak-service: needs -soak")
	}
	require.True(t, *clients > 0 && *vms >= *clients && *duration >= time.Second, "need a client, a VM per client and a duration of at least 1s")
	seed := tier.Seed(t)
	e := newEnvironment(t)
	defer func() { t.Logf("%d VMs, %d clients, %s:%s", *vms, *clients, *duration, &e.counts) }()
	all := make([]*client, *clients)
	for i := range all {
		all[i] = &client{environment: e, random: rand.New(rand.NewPCG(seed, uint64(1+i)))}
		for vm := i * *vms / *clients; vm < (i+1)**vms / *clients; vm++ {
			all[i].vms = append(all[i].vms, e2e.GeneratedVM(vm))
		}
	}
	random, original := rand.New(rand.NewPCG(seed, 0)), e.countObjects(t)
	runHalf := func(label string) usage {
		e.runClients(t, all, random)
		e.requireOriginalCluster(t, original)
		e.requireNoSessions(t, &client{environment: e, random: random, header: e2e.BasicHeader(e2e.Admin)})
		for i := range e.replicas {
			requireCurrentCache(t, e.replicas[i].Load())
		}
		u := measure(t, e.replicas[survivor].Load(), label)
		t.Logf("%s: %d flows completed; surviving replica: %+v", label, e.counts.get(completedFlows), u)
		return u
	}
	middle := runHalf("middle")
	for _, c := range all {
		c.vms = c.vms[:min(c.flows, len(c.vms))]
	}
	end := runHalf("end")

	require.Less(t, e.counts.get(failedFlows)*10, e.counts.get(completedFlows), "too many flows have failed")
	require.LessOrEqual(t, end.goroutines, middle.goroutines+maxGoroutineGrowth, "goroutines leak")
	require.LessOrEqual(t, end.files, middle.files+maxFileGrowth, "file descriptors leak")
	require.LessOrEqual(t, end.heapKiB, middle.heapKiB+maxHeapGrowthKiB+maxAuditGrowthKiB+int(maxHeapGrowthRatio*float64(middle.heapKiB)), "memory leaks")
}

// runClients runs flows and faults for half the duration. The first wrong result ends the test, once the other flows
// have finished.
func (e *environment) runClients(t *testing.T, all []*client, random *rand.Rand) {
	t.Helper()
	running, stop := context.WithTimeout(t.Context(), *duration/2)
	var group sync.WaitGroup
	defer group.Wait() // also if a replica fails to restart
	defer stop()
	for _, c := range all {
		group.Go(func() {
			for running.Err() == nil {
				if err := c.runFlow(t.Context()); err != nil {
					t.Error(err)
					stop()
				}
			}
		})
	}
	e.injectFaults(running, t, random)
	if group.Wait(); t.Failed() {
		t.FailNow()
	}
}
