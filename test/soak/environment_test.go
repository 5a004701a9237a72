package soak

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/kubernetes"
	"kubevirt.io/client-go/containerizeddataimporter"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// The survivor is never killed, so that its leaks add up.
const survivor, victim = 0, 1

// environment is the simulator, the replicas and an image server.
type environment struct {
	cluster *sim.Server
	kube    kubernetes.Interface
	virt    kubevirtclient.Interface
	cdi     containerizeddataimporter.Interface
	images  string // base URL
	proxies [2]*proxy
	// replicas has nil for one that is down.
	replicas [2]atomic.Pointer[e2e.Replica]
	counts   counts
	logf     func(format string, args ...any)
	// closedSessions holds the IDs of the sessions that clients have logged out of.
	closedSessions sync.Map
	// nextFault is an index into faults.
	nextFault int
}

func newEnvironment(t *testing.T) *environment {
	t.Helper()
	delays := sim.DefaultDelays()
	delays.BackOff = time.Second
	// The simulator outlives the test's context, so that the replicas do not log its end.
	cluster, err := sim.Start(context.WithoutCancel(t.Context()), sim.Options{Fleet: sim.Generate(*vms), Delays: &delays})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	images := harness.Serve(t, http.HandlerFunc(serveImage))
	config := cluster.RESTConfig()
	e := &environment{
		cluster: cluster, images: images.URL, logf: t.Logf, counts: counts{values: map[string]int{}},
		kube: kubernetes.NewForConfigOrDie(config), virt: kubevirtclient.NewForConfigOrDie(config), cdi: containerizeddataimporter.NewForConfigOrDie(config),
	}
	for i := range e.replicas {
		e.proxies[i] = startProxy(t, strings.TrimPrefix(cluster.URL(), "https://"))
		e.startReplica(t, i)
	}
	return e
}

func (e *environment) startReplica(t *testing.T, i int) {
	t.Helper()
	config := e.cluster.RESTConfig()
	config.Host = "https://" + e.proxies[i].address
	e.replicas[i].Store(e2e.StartReplica(t, config))
}

var liveImage = harness.GuestImage("live").Padded(64 << 10)

// brokenImages is a directory whose images pass the server's probe and fail the import.
const brokenImages = "/broken/"

func serveImage(w http.ResponseWriter, r *http.Request) {
	if strings.HasPrefix(r.URL.Path, brokenImages) && harness.IsDownload(r) {
		http.NotFound(w, r)
		return
	}
	liveImage.ServeHTTP(w, r)
}

// fault is an outage of the API server for some replicas, or a kill of the victim if begin is nil.
type fault struct {
	name     string
	begin    func(*proxy)
	replicas []int
}

var faults = []fault{
	{name: "replica killed"},
	{"API refused, both replicas", (*proxy).refuse, []int{survivor, victim}},
	{"API frozen, one replica", (*proxy).freeze, []int{survivor}},
	{name: "replica killed"},
	{"API frozen, both replicas", (*proxy).freeze, []int{survivor, victim}},
	{"API refused, one replica", (*proxy).refuse, []int{survivor}},
}

// injectFaults takes turns through the faults until ctx ends. It leaves everything working.
func (e *environment) injectFaults(ctx context.Context, t *testing.T, random *rand.Rand) {
	t.Helper()
	longest := min(30*time.Second, *duration/12)
	pause := func(least, most time.Duration) bool {
		select {
		case <-ctx.Done():
		case <-time.After(least + time.Duration(random.Int64N(int64(most-least)))):
		}
		return ctx.Err() == nil
	}
	for ; pause(longest/2, longest*3/2); e.nextFault++ {
		f := faults[e.nextFault%len(faults)]
		t.Logf("%s %s", time.Now().UTC().Format(time.TimeOnly), f.name)
		e.counts.add("faults: " + f.name)
		if f.begin == nil {
			e.replicas[victim].Swap(nil).Kill()
			e.startReplica(t, victim)
			continue
		}
		for _, i := range f.replicas {
			f.begin(e.proxies[i])
		}
		pause(0, longest)
		for _, i := range f.replicas {
			e.proxies[i].restore(t)
		}
	}
}

// counts is the summary of a run. It is safe for concurrent use.
type counts struct {
	mu     sync.Mutex
	values map[string]int
}

func (c *counts) add(name string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.values[name]++
}

func (c *counts) get(name string) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.values[name]
}

func (c *counts) String() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(c.values)) {
		fmt.Fprintf(&text, "\n%8d  %s", c.values[name], name)
	}
	return text.String()
}
