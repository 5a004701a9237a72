package e2e

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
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
)

// revertEnv counts the writes of a server whose changes another controller reverts.
type revertEnv struct {
	*Product
	cluster *sim.Server
	virt    kubevirtclient.Interface
	name    string
	writes  *atomic.Int64
	reverts atomic.Int64
}

// writeCounter counts API writes, except dry runs and Events.
type writeCounter struct {
	next http.RoundTripper
	n    *atomic.Int64
}

func (c writeCounter) RoundTrip(r *http.Request) (*http.Response, error) {
	if isWrite(r) && r.URL.Query().Get("dryRun") == "" {
		c.n.Add(1)
	}
	return c.next.RoundTrip(r)
}

func (r *revertEnv) countWrites(c *Config) {
	r.writes = &atomic.Int64{}
	c.Wrap = func(next http.RoundTripper) http.RoundTripper { return writeCounter{next, r.writes} }
}

// startReverting applies restore on every watch event, like a GitOps tool.
func (r *revertEnv) startReverting(t *testing.T, restore func(*virtv1.VirtualMachine) (changed bool)) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	vms := r.virt.KubevirtV1().VirtualMachines("cp1")
	w, err := vms.Watch(ctx, metav1.ListOptions{})
	require.NoError(t, err)
	done := make(chan struct{})
	t.Cleanup(func() { cancel(); <-done })
	go func() {
		defer close(done)
		for e := range w.ResultChan() {
			if vm, ok := e.Object.(*virtv1.VirtualMachine); ok && vm.Name == r.name && restore(vm) {
				if _, err := vms.Update(ctx, vm, metav1.UpdateOptions{}); err == nil {
					r.reverts.Add(1)
				}
			}
		}
	}()
	r.writes.Store(0)
	_, err = vms.Patch(t.Context(), r.name, types.MergePatchType, []byte(`{"metadata":{"annotations":{"wakes":"the other"}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
}

func withAnnotation(vm *virtv1.VirtualMachine, name, value string) bool {
	changed := vm.Annotations[name] != value
	vm.Annotations = map[string]string{name: value}
	return changed
}

var revertScenarios = map[string]func(t *testing.T, r *revertEnv){
	"an ejected medium is put back into the template": func(t *testing.T, r *revertEnv) {
		r.insertImage(t)
		exported := readVM(t, r.virt, "cp1", r.name).Spec.Template
		r.eject(t, "cp1."+r.name)
		r.startReverting(t, func(vm *virtv1.VirtualMachine) bool {
			changed := len(vm.Spec.Template.Spec.Volumes) != len(exported.Spec.Volumes)
			vm.Spec.Template = exported.DeepCopy()
			return changed
		})
	},
	"the importing annotation is restored": func(t *testing.T, r *revertEnv) {
		s := serveImages(t)
		r.insert(t, "cp1."+r.name, s.URL+"/slow/a.iso")
		var pinned string
		harness.Eventually(t, func() bool {
			pinned = readVM(t, r.virt, "cp1", r.name).Annotations[markers.MediaCd]
			return pinned != ""
		}, "the media annotation is set")
		close(s.released)
		r.waitCd(t, "cp1."+r.name, "Enabled")
		r.startReverting(t, func(vm *virtv1.VirtualMachine) bool { return withAnnotation(vm, markers.MediaCd, pinned) })
	},
	"the saved run strategy is restored": func(t *testing.T, r *revertEnv) {
		r.Reset(t, Admin, "cp1."+r.name, "On")
		r.WaitPower(t, Admin, "cp1."+r.name, "On")
		r.startReverting(t, func(vm *virtv1.VirtualMachine) bool { return withAnnotation(vm, markers.StoppedRunStrategy, "Manual") })
	},
	"a consumed override is restored": func(t *testing.T, r *revertEnv) {
		b := r.useTestVM(t)
		b.setOverride(t, "Once", "Cd")
		exported := b.vm(t)
		b.reset(t, "On")
		b.waitTemplateRestored(t)
		r.startReverting(t, func(vm *virtv1.VirtualMachine) bool {
			vm.Spec.Template = exported.Spec.Template.DeepCopy()
			return withAnnotation(vm, markers.Boot, exported.Annotations[markers.Boot])
		})
	},
	"an override is reverted before a pending start": func(t *testing.T, r *revertEnv) {
		b := r.useTestVM(t)
		b.reset(t, "On")
		b.waitBootHistory(t, "new:none")
		b.WaitPower(t, Admin, b.id(), "On")
		b.reset(t, "GracefulShutdown")
		b.setOverride(t, "Once", "Cd")
		a := b.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/"+b.id()+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "On"})
		require.Equal(t, http.StatusAccepted, a.Status, a.Text)
		r.startReverting(t, func(vm *virtv1.VirtualMachine) bool {
			changed := vm.Spec.Template.Spec.Domain.RebootPolicy != nil
			vm.Spec.Template = b.original.DeepCopy()
			return changed
		})
		harness.Eventually(t, func() bool { return r.reverts.Load() > 0 }, "the override is reverted")
		b.triggerGuest(t, "shutdown")
	},
	"another replica lags behind": func(t *testing.T, r *revertEnv) {
		late := make(chan struct{})
		t.Cleanup(func() { close(late) })
		lagging := &atomic.Bool{}
		c := Config{Cluster: r.cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}}
		c.Wrap = func(next http.RoundTripper) http.RoundTripper {
			return writeCounter{laggingTransport{next, lagging, late}, r.writes}
		}
		other := Start(t, c)
		r.insert(t, "cp1."+r.name, serveImages(t).URL+"/slow/a.iso")
		other.waitCd(t, "cp1."+r.name, "Starting")
		other.Quiet(t)
		lagging.Store(true)
		r.writes.Store(0)
		r.eject(t, "cp1."+r.name)
		r.reverts.Add(1)
	},
}

func (r *revertEnv) insertImage(t *testing.T) {
	t.Helper()
	r.insert(t, "cp1."+r.name, serveImages(t).URL+"/a.iso")
	r.waitCd(t, "cp1."+r.name, "Enabled")
}

// useTestVM switches r to a new VM with a bootable CD and its own server.
func (r *revertEnv) useTestVM(t *testing.T) *testVM {
	t.Helper()
	b, cluster := newTestVM(t, sim.Options{}, vmSpec{grace: 3600, annotations: map[string]string{guest.KeyContentOf + "iso": "live", guest.KeyIgnoreACPI: "true"}})
	c := Config{Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}}
	r.countWrites(&c)
	b.Product = Start(t, c)
	r.Product, r.virt, r.name = b.Product, b.virt, b.name
	return b
}

// laggingTransport blocks the VM watch while lags is set.
type laggingTransport struct {
	next http.RoundTripper
	lags *atomic.Bool
	end  <-chan struct{}
}

func (l laggingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	a, err := l.next.RoundTrip(r)
	if err == nil && r.URL.Query().Get("watch") != "" && strings.HasSuffix(r.URL.Path, "/virtualmachines") {
		a.Body = laggingBody{a.Body, l, r.Context()}
	}
	return a, err
}

type laggingBody struct {
	io.ReadCloser
	laggingTransport
	ctx interface{ Done() <-chan struct{} }
}

func (b laggingBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if b.lags.Load() {
		select {
		case <-b.end:
		case <-b.ctx.Done():
		}
	}
	return n, err
}

func TestRevertedWritesBackOff(t *testing.T) {
	t.Parallel()
	for name, setUp := range revertScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &revertEnv{name: "node-1"}
			r.Product, r.cluster = startFastCluster(t, sim.Options{}, r.countWrites)
			r.virt = simcluster.Virt(t, r.cluster)
			setUp(t, r)
			harness.Eventually(t, func() bool { return r.reverts.Load() > 0 }, "a change is reverted")
			harness.Consistently(t, 5*time.Second, func() bool { return r.writes.Load() <= 12 }, "too many writes")
			t.Log(fmt.Sprint(r.writes.Load(), " writes, undone ", r.reverts.Load()))
		})
	}
}

// revertingTransport reverts a patch before the server sees the response.
type revertingTransport struct {
	next http.RoundTripper
	undo *atomic.Pointer[func()]
}

func (u revertingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	a, err := u.next.RoundTrip(r)
	if undo := u.undo.Load(); undo != nil && r.Method == http.MethodPatch && r.URL.Query().Get("dryRun") == "" {
		(*undo)()
	}
	return a, err
}

// waitVMI waits for a VMI. It is safe to call from any goroutine.
func (b *testVM) waitVMI() {
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(harness.Timeout); time.Now().Before(deadline); <-tick.C {
		vmi, err := b.virt.KubevirtV1().VirtualMachineInstances(b.namespace).Get(context.Background(), b.name, metav1.GetOptions{})
		if err == nil && vmi.DeletionTimestamp == nil {
			return
		}
	}
}

// The override and the start are one patch, so an immediate revert cannot separate them. A tool that reverts even
// before KubeVirt creates the VMI would still win.
func TestPendingStartAppliesTheOverrideAtomically(t *testing.T) {
	t.Parallel()
	b, cluster := newTestVM(t, sim.Options{}, vmSpec{grace: 3600, annotations: map[string]string{guest.KeyContentOf + "iso": "live", guest.KeyIgnoreACPI: "true"}})
	u := revertingTransport{undo: &atomic.Pointer[func()]{}}
	b.Product = Start(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		Wrap: func(next http.RoundTripper) http.RoundTripper { u.next = next; return u },
	})
	b.reset(t, "On")
	b.waitBootHistory(t, "new:none")
	b.WaitPower(t, Admin, b.id(), "On")
	b.reset(t, "GracefulShutdown")
	b.setOverride(t, "Once", "Cd")
	var reverts atomic.Int64
	revert := b.revertPatch(t) // an update would conflict with changes of the status
	undo := func() {
		vms := b.virt.KubevirtV1().VirtualMachines(b.namespace)
		vm, err := vms.Get(context.Background(), b.name, metav1.GetOptions{})
		if err != nil || vm.Spec.Template.Spec.Domain.RebootPolicy == nil {
			return
		}
		if *vm.Spec.RunStrategy != virtv1.RunStrategyHalted {
			b.waitVMI()
		}
		if _, err = vms.Patch(context.Background(), b.name, types.JSONPatchType, revert, metav1.PatchOptions{}); err == nil {
			reverts.Add(1)
		}
	}
	u.undo.Store(&undo)
	b.reset(t, "On")
	b.triggerGuest(t, "shutdown")
	b.waitBootHistory(t, "new:none new:iso")
	require.Positive(t, reverts.Load(), "nothing was reverted")
}
