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
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// patches notes the patches that went through, and all writes as "METHOD path".
type patches struct {
	next http.RoundTripper
	to   *replicas
}

func (p patches) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodGet {
		p.to.writing.RLock()
		defer p.to.writing.RUnlock()
	}
	var body []byte
	if r.Method == http.MethodPatch {
		body, _ = io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(body))
	}
	response, err := p.next.RoundTrip(r)
	if err == nil && r.Method != http.MethodGet && r.URL.Query().Get("dryRun") == "" && response.StatusCode < http.StatusMultipleChoices {
		p.to.mu.Lock()
		p.to.writes = append(p.to.writes, r.Method+" "+r.URL.Path)
		if body != nil {
			p.to.done = append(p.to.done, string(body))
		}
		p.to.mu.Unlock()
	}
	return response, err
}

// replicas are servers on one simulated cluster.
type replicas struct {
	*sim.Server
	user    string       // as whom they act
	writing sync.RWMutex // held for reading from before a write until it is noted: a watch may show it before
	mu      sync.Mutex
	done    []string
	writes  []string
}

func simulated(t *testing.T) *replicas {
	t.Helper()
	return simulatedWith(t, sim.Options{})
}

func simulatedWith(t *testing.T, opts sim.Options) *replicas {
	t.Helper()
	opts.Fleet = sim.DefaultFleet()
	s, err := sim.Start(t.Context(), opts)
	require.NoError(t, err)
	t.Cleanup(s.Close)
	return &replicas{Server: s, user: sim.DefaultUser}
}

// run starts a replica; stop ends it and waits for it.
func (s *replicas) run(t *testing.T) (b *Backend, stop func()) {
	t.Helper()
	return s.runWith(t, MediaOptions{})
}

func (s *replicas) runWith(t *testing.T, options MediaOptions, change ...func(*Options)) (b *Backend, stop func()) {
	t.Helper()
	config := s.RESTConfigFor(s.user)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return patches{next, s} })
	opts := Options{
		Config: config, Exposure: auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}),
		Logger: slog.New(slog.DiscardHandler), Metrics: prometheus.NewRegistry(), Media: options, LookTimeout: 10 * time.Second, // as a slow machine needs
	}
	for _, f := range change {
		f(&opts)
	}
	b, err := New(opts)
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	wg.Go(func() { b.Run(ctx) })
	stop = func() { cancel(); wg.Wait() }
	t.Cleanup(stop)
	poll.Until(t, b.Ready, time.Minute, time.Millisecond)
	if options.Importer.Image != "" { // before that a request which needs an importer of ours is to come again
		poll.Until(t, func() bool { return b.store.PodsSynced("cp1") || !b.permissions.ShouldTry(kubeapi.WatchPods, "cp1") }, time.Minute, time.Millisecond)
	}
	return b, stop
}

// patched is the text of all patches that went through.
func (s *replicas) patched() string {
	s.writing.Lock()
	defer s.writing.Unlock()
	return strings.Join(s.done, "")
}

// starts is how often a patch made the machine Always.
func (s *replicas) starts() int {
	return strings.Count(s.patched(), `{"op":"replace","path":"/spec/runStrategy","value":"Always"}`)
}

// holdsOut makes the guest of node-0 ignore that it is to shut down, until the test lets it.
func (s *replicas) holdsOut(t *testing.T) (let func()) {
	t.Helper()
	client, err := kubevirtclient.NewForConfig(s.RESTConfig())
	require.NoError(t, err)
	tell := func(key, value string) {
		patch := fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, key, value)
		_, err := client.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), "node-0", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	tell(guest.KeyIgnoreACPI, "true")
	return func() { tell(guest.KeyDo, "shutdown") }
}

// becomes waits until node-0 is as asked.
func (b *Backend) becomes(t *testing.T, condition func(m *model.Machine) bool) *model.Machine {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	reached := b.store.Await(ctx, modeltest.Node0, func(m *model.Machine) bool { return m != nil && m.VM != nil && condition(m) })
	m := b.store.Get(modeltest.Node0)
	require.True(t, reached, "left as %+v, its VM %+v, its instance %+v", m, m.VM, m.VMI)
	return m
}

func (b *Backend) reset(t *testing.T, resetType redfish.ResetType) redfish.TaskID {
	t.Helper()
	m, err := b.Machine(modeltest.Principal("cp1"), "cp1.node-0")
	require.NoError(t, err)
	task, err := m.Reset(t.Context(), resetType)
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

func isOn(m *model.Machine) bool {
	power, _ := render.PowerState(m, modeltest.Noon)
	return power == redfish.PowerOn
}

func isOff(m *model.Machine) bool {
	power, _ := render.PowerState(m, modeltest.Noon)
	return power == redfish.PowerOff
}

func TestHeldPowerOnIsDoneOnceByTwoReplicas(t *testing.T) {
	t.Parallel()
	s := simulated(t)
	one, _ := s.run(t)
	two, _ := s.run(t)
	first := one.becomes(t, isOn).VMI.UID
	let := s.holdsOut(t)
	one.reset(t, redfish.ResetGracefulShutdown)
	require.Equal(t, redfish.PowerPoweringOff, one.handleOf(t).Describe().Power)
	task := one.reset(t, redfish.ResetOn)
	require.NotEmpty(t, task, "it is held while the guest shuts down")
	require.Equal(t, redfish.PowerPoweringOn, one.handleOf(t).Describe().Power)
	let()
	two.becomes(t, func(m *model.Machine) bool { return m.PendingStart != nil && m.PendingStart.State == model.StartDone })
	again := two.becomes(t, func(m *model.Machine) bool { return isOn(m) && m.VMI.UID != first })
	require.Equal(t, model.Always, again.VM.RunStrategy)
	one.becomes(t, func(m *model.Machine) bool { return isOn(m) && m.VMI.UID == again.VMI.UID })
	require.Equal(t, redfish.TaskCompleted, one.taskState(t, task))
	require.Equal(t, 1, s.starts())
}

func TestHeldPowerOnIsCancelledByAnOff(t *testing.T) {
	t.Parallel()
	s := simulated(t)
	b, _ := s.run(t)
	b.becomes(t, isOn)
	s.holdsOut(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	task := b.reset(t, redfish.ResetOn)
	require.Equal(t, redfish.TaskRunning, b.taskState(t, task))
	b.reset(t, redfish.ResetForceOff)
	require.Equal(t, redfish.TaskCancelled, b.taskState(t, task))
	b.becomes(t, isOff)
	require.Zero(t, s.starts())
	require.Equal(t, redfish.PowerOff, b.handleOf(t).Describe().Power)
}

func TestHeldPowerOnOutlivesTheProcess(t *testing.T) {
	t.Parallel()
	s := simulated(t)
	b, stop := s.run(t)
	first := b.becomes(t, isOn).VMI.UID
	let := s.holdsOut(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	task := b.reset(t, redfish.ResetOn)
	stop()
	let()
	b, _ = s.run(t)
	again := b.becomes(t, func(m *model.Machine) bool { return isOn(m) && m.VMI.UID != first })
	require.False(t, again.PendingStart.IsWaiting())
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
}

func TestHeldPowerOnThatIsDeniedFails(t *testing.T) {
	m := modeltest.MachineWith(model.Halted, "hold")
	patched := func(state string) string {
		return `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"12","annotations":{"kubevirt-redfish.io/power-on":` +
			apitest.Quote(state) + `}},"spec":{"runStrategy":"Halted"}}`
	}
	server := apitest.NewServer(t, func(_ *http.Request, body string) (int, any) {
		if strings.Contains(body, "/spec/runStrategy") {
			return http.StatusUnprocessableEntity, apitest.Status(422, metav1.StatusReasonInvalid, "admission webhook denied the request: exceeded quota")
		}
		require.Contains(t, body, `\"state\":\"failed\"`)
		return http.StatusOK, patched(modeltest.PendingStart("old").WithOutcome(model.StartFailed, "exceeded quota", modeltest.Noon).String())
	})
	b := backendOn(t, server.URL, m)
	require.NoError(t, b.reconcilePendingStart(t.Context(), b.store.Get(m.Key)))
	require.Len(t, server.Requests(), 2)
	description := b.handleOf(t).Describe()
	require.Equal(t, redfish.PowerOff, description.Power)
	require.Equal(t, redfish.HealthWarning, description.Status.Health)
	require.Contains(t, description.Status.Conditions[0].Message, "exceeded quota")
	require.NoError(t, b.reconcilePendingStart(t.Context(), b.store.Get(m.Key)))
	require.Len(t, server.Requests(), 2, "it is over")
}

func TestHeldPowerOnIsTriedAgainAfterAnOutage(t *testing.T) {
	m := modeltest.MachineWith(model.Halted, "hold")
	down := true
	server := apitest.NewServer(t, func(*http.Request, string) (int, any) {
		if down {
			return http.StatusInternalServerError, apitest.Status(500, metav1.StatusReasonInternalError, "etcd is away")
		}
		return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"12"},"spec":{"runStrategy":"Always"}}`
	})
	b := backendOn(t, server.URL, m)
	require.Error(t, b.reconcilePendingStart(t.Context(), b.store.Get(m.Key)))
	require.True(t, b.store.Get(m.Key).PendingStart.IsWaiting())
	down = false
	require.NoError(t, b.reconcilePendingStart(t.Context(), b.store.Get(m.Key)))
	require.Equal(t, model.Always, b.store.Get(m.Key).VM.RunStrategy)
}

func TestEachStepOfAPowerOnTestsThatItIsStillHeld(t *testing.T) {
	held := modeltest.PendingStart("old")
	test := `{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1power-on","value":` + apitest.Quote(held.String()) + `}`
	version := `{"op":"test","path":"/metadata/resourceVersion","value":"10"}`
	for _, run := range modeltest.Strategies {
		for state := range modeltest.States {
			for _, to := range []model.RunStrategy{model.Always, model.RerunOnFailure, model.Manual, model.Once} {
				m := modeltest.MachineWith(run, state, func(m *model.Machine) {
					m.PendingStart, m.VM.HasAnnotations, m.VM.Annotations.PowerOn, m.VM.Annotations.RunStrategy = held, true, held.String(), to
				})
				if _, ok := plan.NextStartCall(m, modeltest.Noon); !ok || !m.VM.Deleted.IsZero() {
					continue
				}
				var sent string
				server := apitest.NewServer(t, func(_ *http.Request, body string) (int, any) {
					sent = body
					return http.StatusConflict, apitest.Status(409, metav1.StatusReasonConflict, "no")
				})
				b := backendOn(t, server.URL, nil)
				require.True(t, kubeapi.IsConflict(b.reconcilePendingStart(t.Context(), m)), "it is tried again")
				require.True(t, strings.Contains(sent, test) || strings.Contains(sent, version), "%s %s to %s: %s", run, state, to, sent)
				if strings.Contains(sent, "done") && !strings.Contains(sent, "runStrategy") {
					require.Contains(t, sent, version, "%s %s to %s: it is on only as long as its requests stand", run, state, to)
				}
				server.Close()
			}
		}
	}
}

func TestPowerOnOfANewerFormatIsLeftAlone(t *testing.T) {
	m := modeltest.MachineWith(model.Halted, "hold")
	m.PendingStart.Version = model.PendingStartVersion + 1
	b := backendOn(t, "http://localhost:1", nil)
	require.NoError(t, b.reconcilePendingStart(t.Context(), m))
	require.Equal(t, plan.Plan{Pending: true}, plan.Reset(m, redfish.ResetOn, plan.ResetInput{Allowed: allRights, Now: modeltest.Noon}), "it is known to be held all the same")
}

// The strategy that a stop of ours keeps is for the next start: when the owner starts the machine with another one,
// that is what the machine has from then on.
func TestAStrategyOfTheOwnersOutdatesTheOneThatWasKept(t *testing.T) {
	t.Parallel()
	s := simulated(t)
	b, _ := s.run(t)
	owner := b.client.Virt.KubevirtV1().VirtualMachines("cp1")
	set := func(run model.RunStrategy) {
		patch := `{"spec":{"runStrategy":"` + string(run) + `"}}`
		_, err := owner.Patch(t.Context(), "node-0", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
		b.becomes(t, func(m *model.Machine) bool { return m.VM.RunStrategy == run })
	}
	b.becomes(t, isOn)
	set(model.Once)
	b.reset(t, redfish.ResetForceOff)
	kept := b.becomes(t, isOff)
	require.Equal(t, model.Once, kept.VM.Annotations.StoppedRunStrategy)

	set(model.Always)
	b.becomes(t, func(m *model.Machine) bool { return isOn(m) && !m.HasStaleStrategy() })
	b.reset(t, redfish.ResetForceOff)
	b.becomes(t, isOff)
	b.reset(t, redfish.ResetOn)
	require.Equal(t, model.Always, b.becomes(t, isOn).VM.RunStrategy)
}
