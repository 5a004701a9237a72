package kubevirt

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"kubevirt.io/client-go/containerizeddataimporter"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// testCluster is a simulated cluster that records the writes of the replicas started on it.
type testCluster struct {
	*sim.Server
	user     string       // the identity of the replicas
	inFlight sync.RWMutex // read-locked until a write is recorded, because a watch may deliver it sooner
	mu       sync.Mutex
	patches  []string
	writes   []string
	// metadataKeys are the labels and annotations that were written on VMs.
	metadataKeys []string
}

// startCluster starts a cluster whose controllers act immediately.
func startCluster(t *testing.T) *testCluster {
	t.Helper()
	return startClusterWith(t, sim.Options{Delays: noDelays()})
}

func startClusterWithDelays(t *testing.T) *testCluster {
	t.Helper()
	return startClusterWith(t, sim.Options{})
}

func startClusterWith(t *testing.T, opts sim.Options) *testCluster {
	t.Helper()
	opts.Fleet = sim.DefaultFleet()
	s, err := sim.Start(t.Context(), opts)
	require.NoError(t, err)
	t.Cleanup(s.Close)
	cluster := &testCluster{Server: s, user: sim.DefaultUser}
	t.Cleanup(func() { cluster.requirePolicyNamesWrittenKeys(t) })
	return cluster
}

// startReplica runs a backend and waits until it is ready. stop blocks until it has shut down.
func (s *testCluster) startReplica(t *testing.T) (b *Backend, stop func()) {
	t.Helper()
	return s.startReplicaWith(t, MediaOptions{})
}

func (s *testCluster) startReplicaWith(t *testing.T, options MediaOptions, change ...func(*Options)) (b *Backend, stop func()) {
	t.Helper()
	config := s.RESTConfigFor(s.user)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return writeRecorder{next, s} })
	opts := Options{
		Config: config, Exposure: auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}),
		Logger: slog.New(slog.DiscardHandler), Metrics: prometheus.NewRegistry(), Media: options,
		LookTimeout: poll.Timeout, ShowTimeout: poll.Timeout, // deadline_test.go covers the defaults
	}
	for _, f := range change {
		f(&opts)
	}
	b, err := New(opts)
	require.NoError(t, err)
	// Tests use a stopped replica's clients to act during its outage. A request can fail on a connection that has just been closed.
	t.Cleanup(b.disconnect)
	b.disconnect = func() {}
	ctx, cancel := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	wg.Go(func() { b.Run(ctx) })
	stop = func() { cancel(); wg.Wait() }
	t.Cleanup(stop)
	poll.Until(t, b.Ready, poll.Timeout, time.Millisecond)
	if options.Importer.Image != "" && !options.Importer.Disabled { // requests that need the built-in importer fail until pods have synced
		poll.Until(t, func() bool { return b.store.PodsSynced("cp1") || !b.permissions.ShouldTry(kubeapi.WatchPods, "cp1") }, poll.Timeout, time.Millisecond)
	}
	return b, stop
}

// patchBodies returns the concatenated bodies of all successful patches.
func (s *testCluster) patchBodies() string {
	s.inFlight.Lock()
	defer s.inFlight.Unlock()
	return strings.Join(s.patches, "")
}

// blockShutdown makes the guest of node-0 ignore ACPI until finishShutdown is called.
func (s *testCluster) blockShutdown(t *testing.T) (finishShutdown func()) {
	t.Helper()
	client, err := kubevirtclient.NewForConfig(s.RESTConfig())
	require.NoError(t, err)
	annotate := func(key, value string) {
		patch := fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, key, value)
		_, err := client.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), "node-0", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	annotate(guest.KeyIgnoreACPI, "true")
	return func() { annotate(guest.KeyDo, "shutdown") }
}

func noDelays() *sim.Delays { return &sim.Delays{} }

// takeWrites waits for writes in flight, then returns and clears the recorded ones, each as "METHOD resource".
func (s *testCluster) takeWrites() []string {
	s.inFlight.Lock()
	defer s.inFlight.Unlock()
	var writes []string
	for _, w := range s.writes {
		method, path, _ := strings.Cut(w, " ")
		_, path, _ = strings.Cut(path, "/cp1/")
		kind, _, _ := strings.Cut(path, "/")
		writes = append(writes, method+" "+kind)
	}
	s.writes = nil
	return writes
}

// requireWrites waits for exactly these writes.
func (s *testCluster) requireWrites(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	poll.Until(t, func() bool { got = append(got, s.takeWrites()...); return len(got) >= len(want) }, poll.Timeout, time.Millisecond)
	require.ElementsMatch(t, want, got, "concurrent writes can be recorded in any order")
}

// patchExternally acts as another writer. It applies a merge patch to the KubeVirt resource if kind is "KubeVirt", and
// otherwise a JSON patch to node-0.
func (s *testCluster) patchExternally(t *testing.T, kind, patch string) {
	t.Helper()
	client, err := kubevirtclient.NewForConfig(s.RESTConfig())
	require.NoError(t, err)
	if kind == "KubeVirt" {
		_, err = client.KubevirtV1().KubeVirts("kubevirt").Patch(t.Context(), "kubevirt", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	} else {
		_, err = client.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-0", types.JSONPatchType, []byte(patch), metav1.PatchOptions{})
	}
	require.NoError(t, err)
}

// writeRecorder records successful writes, except dry runs, in its cluster.
type writeRecorder struct {
	next    http.RoundTripper
	cluster *testCluster
}

func (p writeRecorder) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodGet && !strings.HasSuffix(r.URL.Path, "reviews") {
		p.cluster.inFlight.RLock()
		defer p.cluster.inFlight.RUnlock()
	}
	var body []byte
	if r.Method == http.MethodPatch {
		body, _ = io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(body))
	}
	response, err := p.next.RoundTrip(r)
	if err == nil && r.Method != http.MethodGet && !strings.HasSuffix(r.URL.Path, "reviews") && r.URL.Query().Get("dryRun") == "" && response.StatusCode < http.StatusMultipleChoices {
		p.cluster.mu.Lock()
		p.cluster.writes = append(p.cluster.writes, r.Method+" "+r.URL.Path)
		if body != nil {
			p.cluster.patches = append(p.cluster.patches, string(body))
			p.cluster.metadataKeys = append(p.cluster.metadataKeys, writtenMetadataKeys(r, body)...)
		}
		p.cluster.mu.Unlock()
	}
	return response, err
}

// offsetClock is the real time plus an offset.
type offsetClock struct{ offset atomic.Int64 }

func (c *offsetClock) install(o *Options) {
	o.Now = func() time.Time { return time.Now().Add(time.Duration(c.offset.Load())) }
}

// expireTimeouts sets the clock an hour ahead and reconciles all VMs.
func (c *offsetClock) expireTimeouts(b *Backend) {
	c.offset.Store(int64(time.Hour))
	b.reconciler.enqueueAll()
}

// newUnstartedBackend returns a backend for the API server at url, with m in its store unless that is nil. It runs no
// watches, and its live reads do not reach the server but confirm the cache.
func newUnstartedBackend(t *testing.T, url string, m *model.Machine) *Backend {
	t.Helper()
	return newBackendWithTransport(t, url, m, confirmCache)
}

// confirmCache responds to live reads of node-0 with objects that are no newer than the cached ones.
func confirmCache(next http.RoundTripper) http.RoundTripper {
	return apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
		if r.URL.Query().Get("fieldSelector") != "metadata.name=node-0" {
			return next.RoundTrip(r)
		}
		body := `{"metadata":{"resourceVersion":"0"},"items":[]}`
		if strings.HasSuffix(r.URL.Path, "/virtualmachines") {
			body = `{"items":[{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"1"}}]}`
		}
		return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(body))}, nil
	})
}

func newBackendWithTransport(t *testing.T, url string, m *model.Machine, wrap func(http.RoundTripper) http.RoundTripper) *Backend {
	t.Helper()
	b, err := New(Options{
		Config: &rest.Config{
			Host: url, WrapTransport: wrap, ContentConfig: rest.ContentConfig{ContentType: "application/json"},
		}, Exposure: auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}),
		Logger: slog.New(slog.DiscardHandler), Metrics: prometheus.NewRegistry(), NewID: func() string { return "c0ffee" },
	})
	require.NoError(t, err)
	if m != nil {
		b.store.SetVM(m.Key, m.VM)
		b.store.SetVMI(m.Key, m.VMI)
	}
	return b
}

// newInMemoryBackend is like newUnstartedBackend, but uses no sockets, so it works under synctest. No host name resolves.
func newInMemoryBackend(t *testing.T, api http.RoundTripper, m *model.Machine) *Backend {
	t.Helper()
	b, err := New(Options{
		Config: &rest.Config{Host: "http://api.invalid", Transport: confirmCache(api)}, Exposure: auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}),
		Logger: slog.New(slog.DiscardHandler), Metrics: prometheus.NewRegistry(), Media: MediaOptions{Sources: imagesource.Options{Resolve: stalledResolver}},
	})
	require.NoError(t, err)
	t.Cleanup(func() { b.reconciler.run(t.Context()) }) // the context has ended by then: this shuts the queues down
	b.store.SetVM(m.Key, m.VM)
	b.store.SetVMI(m.Key, m.VMI)
	return b
}

// newRecordingBackend returns a backend with m in its store, and the patches that it sends.
func newRecordingBackend(t *testing.T, m *model.Machine) (*Backend, *[]string) {
	t.Helper()
	url, patches := apitest.StartPatchRecorder(t, nil)
	b := newUnstartedBackend(t, url, m)
	b.Now = func() time.Time { return modeltest.Noon }
	b.store.SetVolumesSynced("cp1", true)
	return b, patches
}

func newOfflineBackend() *Backend {
	b := &Backend{Options: Options{Now: func() time.Time { return modeltest.Noon }, Convention: Enhanced}}
	b.store = store.New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
	b.store.SetSynced("cp1", true)
	return b
}

func newStore(chassis []auth.Chassis, vms ...*model.VM) *store.Store {
	s := store.New(auth.NewExposure(chassis))
	for _, vm := range vms {
		s.SetVM(vm.Key, vm)
	}
	return s
}

// waitForNode0 is waitFor for node-0.
func (b *Backend) waitForNode0(t *testing.T, condition func(m *model.Machine) bool) *model.Machine {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	reached := b.store.Await(ctx, modeltest.Node0, func(m *model.Machine) bool { return m != nil && m.VM != nil && condition(m) })
	m := b.store.Get(modeltest.Node0)
	require.True(t, reached, "timed out with machine %+v, VM %+v, VMI %+v", m, m.VM, m.VMI)
	return m
}

// waitForNextGuest waits until node-0 runs a VMI other than the previous one, and its start has been recorded.
func (b *Backend) waitForNextGuest(t *testing.T, previous string) *model.Machine {
	t.Helper()
	m := b.waitForNode0(t, func(m *model.Machine) bool { return hasRun(m) && m.VMI.UID != previous })
	_, err := b.client.ReadLive(t.Context(), m) // the cached VM can be older than the VMI
	require.NoError(t, err)
	return b.waitForNode0(t, isSettledOn)
}

func (b *Backend) reset(t *testing.T, resetType redfish.ResetType) redfish.TaskID {
	t.Helper()
	m, err := b.Machine(modeltest.Principal("cp1"), "cp1.node-0")
	require.NoError(t, err)
	task, _, err := m.Reset(t.Context(), resetType, nil)
	require.NoError(t, err)
	return task
}

func (b *Backend) taskState(t *testing.T, id redfish.TaskID) redfish.TaskState {
	t.Helper()
	tasks, err := b.Tasks(modeltest.Principal("cp1"))
	require.NoError(t, err)
	for _, task := range tasks {
		if task.ID == id {
			return task.State
		}
	}
	return ""
}

// createObject posts a JSON object to an API path.
func (b *Backend) createObject(t *testing.T, path, object string) {
	t.Helper()
	require.NoError(t, b.client.Raw.Post().AbsPath(path).SetHeader("Content-Type", "application/json").Body([]byte(object)).Do(t.Context()).Error())
}

// patchVM applies a merge patch to node-0 and waits until the cache has it.
func (b *Backend) patchVM(t *testing.T, patch string) {
	t.Helper()
	vm, err := b.client.Virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-0", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
	b.waitForNode0(t, func(m *model.Machine) bool {
		return m.VM.ResourceVersion >= uint64(modeltest.ParseInt(t, vm.ResourceVersion))
	})
}

func (b *Backend) node0(t *testing.T) *system {
	t.Helper()
	f := b.store.Find(modeltest.Principal("cp1"), "cp1.node-0", Enhanced)
	require.NotNil(t, f.Machine)
	return &system{Snapshot: f, backend: b, now: b.Now()}
}

func (b *Backend) systemNamed(t *testing.T, name string) *system {
	t.Helper()
	m, err := b.Machine(modeltest.Principal("cp1"), redfish.SystemID("cp1."+name))
	require.NoError(t, err)
	return m.(*system)
}

// waitFor waits until the cached machine satisfies the condition, and returns it.
func (b *Backend) waitFor(t *testing.T, name string, condition func(m *model.Machine) bool) *model.Machine {
	t.Helper()
	k := model.Key{Namespace: "cp1", Name: name}
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	reached := b.store.Await(ctx, k, func(m *model.Machine) bool { return m != nil && m.VM != nil && condition(m) })
	m := b.store.Get(k)
	require.True(t, reached, "timed out with machine %+v, medium %+v, pending start %+v", m, m.Medium(redfish.MediaCd), m.PendingStart)
	return m
}

func (b *Backend) cdiClient(t *testing.T) containerizeddataimporter.Interface {
	t.Helper()
	client, err := containerizeddataimporter.NewForConfig(b.Config)
	require.NoError(t, err)
	return client
}

func (b *Backend) kubeClient(t *testing.T) kubernetes.Interface {
	t.Helper()
	client, err := kubernetes.NewForConfig(b.Config)
	require.NoError(t, err)
	return client
}

func (b *Backend) tryReset(t *testing.T, name string, resetType redfish.ResetType) error {
	t.Helper()
	_, _, err := b.systemNamed(t, name).Reset(t.Context(), resetType, nil)
	return err
}

// waitForCapabilities waits until the replica has detected KubeVirt's capabilities.
func (b *Backend) waitForCapabilities(t *testing.T) model.Capabilities {
	t.Helper()
	poll.Until(t, func() bool {
		return testutil.ToFloat64(b.metrics.requests.WithLabelValues(http.MethodPatch, "200")) > 0 // the first dry run
	}, poll.Timeout, time.Millisecond)
	caps, err := b.client.Capabilities(t.Context(), b.store.Get(modeltest.Node0))
	require.NoError(t, err)
	return caps
}

func (b *Backend) configure(t *testing.T, c redfish.Change) {
	t.Helper()
	m, err := b.Machine(modeltest.Principal("cp1"), "cp1.node-0")
	require.NoError(t, err)
	require.NoError(t, m.Configure(t.Context(), c))
}

func (b *Backend) resetVM(t *testing.T, name string, resetType redfish.ResetType) {
	t.Helper()
	_, _, err := b.systemNamed(t, name).Reset(t.Context(), resetType, nil)
	require.NoError(t, err)
}

func isOn(m *model.Machine) bool {
	power, _ := render.PowerState(m, modeltest.Noon)
	return power == redfish.PowerOn && !m.IsStopping()
}

func isOff(m *model.Machine) bool {
	power, _ := render.PowerState(m, modeltest.Noon)
	return power == redfish.PowerOff
}

const blankVM = `{"apiVersion":"kubevirt.io/v1","kind":"VirtualMachine","metadata":{"name":"new"},"spec":{"runStrategy":"Halted",
"dataVolumeTemplates":[{"metadata":{"name":"new-root"},"spec":{"source":{"blank":{}},"storage":{"resources":{"requests":{"storage":"1Gi"}}}}}],
"template":{"spec":{"domain":{"memory":{"guest":"1Gi"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"}}]}},
"volumes":[{"name":"root","dataVolume":{"name":"new-root"}}]}}}}`

var allPermissions = plan.PowerPermissions{Start: true, Stop: true, Restart: true, DeletePods: true}

// diskAndNIC returns hardware with the disk d0 and the interface d2 in these boot orders.
func diskAndNIC(diskOrder, nicOrder int64) *model.Hardware {
	return &model.Hardware{
		Disks: []model.Disk{{Name: "d0", VolumeKind: "dataVolume", BootOrder: diskOrder}},
		NICs:  []model.NIC{{Name: "d2", BootOrder: nicOrder}},
	}
}

func isStopped(m *model.Machine) bool {
	return m.VMI == nil && m.WillBeOff() && !m.PendingStart.IsWaiting()
}

func hasRun(m *model.Machine) bool { return m.IsActive() && m.VMI.HasRun() }

// nextStep returns what a rule of the life cycle would do for m.
func (b *Backend) nextStep(t *testing.T, rule plan.Rule, m *model.Machine) plan.Step {
	t.Helper()
	in := b.lifeCycleInput(t.Context(), m)
	return plan.Again(rule, m, in)
}

// applyRule takes that step, if there is one.
func (b *Backend) applyRule(t *testing.T, rule plan.Rule, m *model.Machine) error {
	t.Helper()
	in := b.lifeCycleInput(t.Context(), m)
	step := plan.Again(rule, m, in)
	if step.IsEmpty() {
		return nil
	}
	return b.attemptStep(t.Context(), m, step, in)
}
