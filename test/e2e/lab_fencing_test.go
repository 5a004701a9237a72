package e2e

import (
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// stalledWatch delivers nothing while stalled is set, but stays open.
type stalledWatch struct {
	io.ReadCloser
	stalled *atomic.Bool
	closed  <-chan struct{}
}

func (w stalledWatch) Read(b []byte) (int, error) {
	n, err := w.ReadCloser.Read(b)
	if w.stalled.Load() {
		<-w.closed
	}
	return n, err
}

func stallWatches(stalled *atomic.Bool) func(http.RoundTripper) http.RoundTripper {
	return func(next http.RoundTripper) http.RoundTripper {
		return roundTripperFunc(func(r *http.Request) (*http.Response, error) {
			response, err := next.RoundTrip(r)
			if err == nil && r.URL.Query().Has("watch") {
				response.Body = stalledWatch{response.Body, stalled, r.Context().Done()}
			}
			return response, err
		})
	}
}

// startUnnoticed creates a VM, waits until p shows it as off, calls cutOff and starts the VM through the other replica.
func (s *Space) startUnnoticed(t *testing.T, p, other *Product, cutOff func()) (id string) {
	t.Helper()
	id = s.createVM(t, "node-0", vmSpec{})
	s.waitStatus(t, other, id, "Off Enabled OK")
	s.waitStatus(t, p, id, "Off Enabled OK")
	expired := time.After(confirmationAge)
	cutOff()
	s.mustReset(t, other, id, "On")
	s.waitRunning(t, "node-0")
	<-expired
	return id
}

func TestLabRunningGuestIsNotOffBehindALaggingWatch(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	current := s.Serve(t)
	var stalled atomic.Bool
	s.Account.Wrap(stallWatches(&stalled))
	lagging := s.Serve(t)
	id := s.startUnnoticed(t, lagging, current, func() { stalled.Store(true) })
	require.Contains(t, lagging.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems?$expand=.", nil).Text, `"PowerState":"Off"`, "the cache is behind")
	require.Equal(t, "On", lagging.Power(t, Admin, id))
}

func TestLabRunningGuestIsNotOffBehindAnAPIServerWithoutEtcd(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	current := s.Serve(t)
	run := func(command string) string {
		out, err := harness.LabCommand(command, "--state", s.cluster.State())
		require.NoError(t, err)
		return out
	}
	second, err := harness.ReadKubeconfig(run("apiserver"))
	require.NoError(t, err)
	s.Account.Host = second.Host
	cutOff := s.Serve(t)
	thaw := sync.OnceFunc(func() { run("thaw") })
	t.Cleanup(thaw)
	id := s.startUnnoticed(t, cutOff, current, func() { run("freeze") })

	resp := cutOff.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+id, nil)
	require.Contains(t, resp.Text, `"PowerState":null`)
	require.Contains(t, resp.Text, "did not confirm that the VM is off")
	thaw()
	cutOff.WaitPower(t, Admin, id, "On")
}

// holdSnapshot begins a snapshot of the VM that stays in progress.
func (s *Space) holdSnapshot(t *testing.T, name string) {
	t.Helper()
	snapshots := s.dynamic.Resource(schema.GroupVersionResource{Group: "snapshot.kubevirt.io", Version: "v1beta1", Resource: "virtualmachinesnapshots"}).Namespace(s.Name)
	_, err := snapshots.Create(t.Context(), &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "snapshot.kubevirt.io/v1beta1", "kind": "VirtualMachineSnapshot",
		"metadata": map[string]any{"name": "nightly", "annotations": map[string]any{"storage.kubevirt-redfish.io/hold": "true"}},
		"spec":     map[string]any{"source": map[string]any{"apiGroup": "kubevirt.io", "kind": "VirtualMachine", "name": name}},
	}}, metav1.CreateOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool { return s.vm(name).Status.SnapshotInProgress != nil }, "the snapshot is in progress")
}

// The snapshot begins after the reset has read the VM, so virt-api gets the stop and fails halfway through it.
func TestLabForceOffDuringASnapshotChangesNothing(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	s.Account.Wrap(func(next http.RoundTripper) http.RoundTripper {
		var stops atomic.Int64
		return roundTripperFunc(func(r *http.Request) (*http.Response, error) {
			if strings.HasSuffix(r.URL.Path, "/stop") && stops.Add(1) == 1 {
				s.holdSnapshot(t, "node-0")
			}
			return next.RoundTrip(r)
		})
	})
	p := s.Serve(t)
	id := s.createVM(t, "node-0", vmSpec{strategy: runAlways, mutate: withInstaller})
	before := s.waitRunning(t, "node-0")
	s.waitStatus(t, p, id, "On Enabled OK")
	for range 2 { // the second knows of the snapshot
		resp := s.reset(t, p, id, "ForceOff")
		require.Equal(t, http.StatusServiceUnavailable, resp.Status, resp.Text)
		require.NotEmpty(t, resp.Header.Get("Retry-After"))
		require.Contains(t, resp.Text, "VirtualMachineSnapshot nightly is in progress")
		after, err := s.virt.KubevirtV1().VirtualMachineInstances(s.Name).Get(t.Context(), "node-0", metav1.GetOptions{})
		require.NoError(t, err)
		require.Equal(t, before.Spec, after.Spec)
		require.Nil(t, after.DeletionTimestamp)
	}
	require.Contains(t, s.waitStatus(t, p, id, "On Enabled OK"), "VirtualMachineSnapshot nightly is in progress")
}

func TestLabForceOffWorksDuringASnapshotWithAStopRequest(t *testing.T) {
	forBothRoles(t, func(t *testing.T, s *Space) {
		p := s.Serve(t)
		id := s.createVM(t, "node-0", vmSpec{strategy: virtv1.RunStrategyRerunOnFailure, mutate: withInstaller})
		s.waitRunning(t, "node-0")
		s.waitStatus(t, p, id, "On Enabled OK")
		s.holdSnapshot(t, "node-0")
		s.mustReset(t, p, id, "ForceOff")
		s.waitStopped(t, "node-0")
		s.waitStatus(t, p, id, "Off Enabled OK")
	})
}
