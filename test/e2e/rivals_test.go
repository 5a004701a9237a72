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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// rivalry is a product whose changes somebody undoes, and how many it makes.
type rivalry struct {
	*Product
	cluster *sim.Server
	virt    kubevirtclient.Interface
	name    string
	writes  *atomic.Int64
	undone  atomic.Int64
}

// writesOnly counts requests that change something, dry runs apart.
type writesOnly struct {
	next http.RoundTripper
	n    *atomic.Int64
}

func (c writesOnly) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodGet && r.URL.Query().Get("dryRun") == "" {
		c.n.Add(1)
	}
	return c.next.RoundTrip(r)
}

func (r *rivalry) counts(c *Config) {
	r.writes = &atomic.Int64{}
	c.Wrap = func(next http.RoundTripper) http.RoundTripper { return writesOnly{next, r.writes} }
}

// undoes changes the VM whenever the function wants it otherwise, as a GitOps tool does that reacts to events.
func (r *rivalry) undoes(t *testing.T, restore func(*virtv1.VirtualMachine) (changed bool)) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	vms := r.virt.KubevirtV1().VirtualMachines("cp1")
	w, err := vms.Watch(ctx, metav1.ListOptions{})
	require.NoError(t, err)
	over := make(chan struct{})
	t.Cleanup(func() { cancel(); <-over })
	go func() {
		defer close(over)
		for e := range w.ResultChan() {
			if vm, is := e.Object.(*virtv1.VirtualMachine); is && vm.Name == r.name && restore(vm) {
				if _, err := vms.Update(ctx, vm, metav1.UpdateOptions{}); err == nil {
					r.undone.Add(1)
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

// rivals set up a machine in which somebody undoes what the product does.
var rivals = map[string]func(t *testing.T, r *rivalry){
	"an ejected medium is put back into the template": func(t *testing.T, r *rivalry) {
		r.inserted(t)
		exported := vmOf(t, r.virt, "cp1", r.name).Spec.Template
		r.eject(t, "cp1."+r.name)
		r.undoes(t, func(vm *virtv1.VirtualMachine) bool {
			changed := len(vm.Spec.Template.Spec.Volumes) != len(exported.Spec.Volumes)
			vm.Spec.Template = exported.DeepCopy()
			return changed
		})
	},
	"a medium is importing for ever": func(t *testing.T, r *rivalry) {
		s := serveImages(t)
		r.insert(t, "cp1."+r.name, s.URL+"/slow/a.iso")
		var pinned string
		eventually(t, "the medium is noted", func() bool {
			pinned = vmOf(t, r.virt, "cp1", r.name).Annotations[markers.MediaCd]
			return pinned != ""
		})
		close(s.released)
		r.waitCd(t, "cp1."+r.name, "Enabled")
		r.undoes(t, func(vm *virtv1.VirtualMachine) bool { return withAnnotation(vm, markers.MediaCd, pinned) })
	},
	"a kept run strategy comes back": func(t *testing.T, r *rivalry) {
		r.Reset(t, Admin, "cp1."+r.name, "On")
		r.WaitPower(t, Admin, "cp1."+r.name, "On")
		r.undoes(t, func(vm *virtv1.VirtualMachine) bool { return withAnnotation(vm, markers.StoppedRunStrategy, "Manual") })
	},
	"a spent override comes back": func(t *testing.T, r *rivalry) {
		b := r.installable(t)
		b.arm(t, "Once", "Cd")
		exported := b.vm(t)
		b.reset(t, "On")
		b.itsOwn(t)
		r.undoes(t, func(vm *virtv1.VirtualMachine) bool {
			vm.Spec.Template = exported.Spec.Template.DeepCopy()
			return withAnnotation(vm, markers.Boot, exported.Annotations[markers.Boot])
		})
	},
	"an armed override goes before a held start": func(t *testing.T, r *rivalry) {
		b := r.installable(t)
		b.reset(t, "On")
		b.WaitPower(t, Admin, b.id(), "On")
		b.Quiet(t)
		b.reset(t, "GracefulShutdown")
		b.arm(t, "Once", "Cd")
		a := b.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/"+b.id()+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "On"})
		require.Equal(t, http.StatusAccepted, a.Status, a.Text)
		r.undoes(t, func(vm *virtv1.VirtualMachine) bool {
			changed := vm.Spec.Template.Spec.Domain.RebootPolicy != nil
			vm.Spec.Template = b.user.DeepCopy()
			return changed
		})
	},
	"another replica lags behind": func(t *testing.T, r *rivalry) {
		late := make(chan struct{})
		t.Cleanup(func() { close(late) })
		lagging := &atomic.Bool{}
		c := Config{Cluster: r.cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}}
		c.Wrap = func(next http.RoundTripper) http.RoundTripper {
			return writesOnly{laggard{next, lagging, late}, r.writes}
		}
		other := Start(t, c)
		r.insert(t, "cp1."+r.name, serveImages(t).URL+"/slow/a.iso")
		other.waitCd(t, "cp1."+r.name, "Starting")
		other.Quiet(t)
		lagging.Store(true)
		r.writes.Store(0)
		r.eject(t, "cp1."+r.name)
		r.undone.Add(1)
	},
}

func (r *rivalry) inserted(t *testing.T) {
	t.Helper()
	r.insert(t, "cp1."+r.name, serveImages(t).URL+"/a.iso")
	r.waitCd(t, "cp1."+r.name, "Enabled")
}

// installable is another machine with the product in front of it.
func (r *rivalry) installable(t *testing.T) *booted {
	t.Helper()
	b, cluster := installable(t, sim.Options{}, machine{grace: 5, knobs: map[string]string{guest.KeyContentOf + "iso": "live", guest.KeyIgnoreACPI: "true"}})
	c := Config{Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}}
	r.counts(&c)
	b.Product = Start(t, c)
	r.Product, r.virt, r.name = b.Product, b.virt, b.name
	return b
}

// laggard holds back what the watch of VMs says while it lags.
type laggard struct {
	next http.RoundTripper
	lags *atomic.Bool
	end  <-chan struct{}
}

func (l laggard) RoundTrip(r *http.Request) (*http.Response, error) {
	a, err := l.next.RoundTrip(r)
	if err == nil && r.URL.Query().Get("watch") != "" && strings.HasSuffix(r.URL.Path, "/virtualmachines") {
		a.Body = laggingBody{a.Body, l, r.Context()}
	}
	return a, err
}

type laggingBody struct {
	io.ReadCloser
	laggard
	asked interface{ Done() <-chan struct{} }
}

func (b laggingBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if b.lags.Load() {
		select {
		case <-b.end:
		case <-b.asked.Done():
		}
	}
	return n, err
}

// Somebody who undoes what the product does is not fought with at the pace of the machine: each step becomes rarer.
func TestNoFloodOfWritesAgainstOthers(t *testing.T) {
	t.Parallel()
	for name, begin := range rivals {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &rivalry{name: "node-1"}
			r.Product, r.cluster = small(t, sim.Options{}, r.counts)
			r.virt = virtOf(t, r.cluster)
			begin(t, r)
			eventually(t, "a change is undone", func() bool { return r.undone.Load() > 0 })
			require.Never(t, func() bool { return r.writes.Load() > 12 }, 5*time.Second, 10*time.Millisecond, "a flood of writes")
			t.Log(fmt.Sprint(r.writes.Load(), " writes, undone ", r.undone.Load()))
		})
	}
}

// undoer takes a change out of the template before the product has the answer to it.
type undoer struct {
	next http.RoundTripper
	undo *atomic.Pointer[func()]
}

func (u undoer) RoundTrip(r *http.Request) (*http.Response, error) {
	a, err := u.next.RoundTrip(r)
	if undo := u.undo.Load(); undo != nil && r.Method == http.MethodPatch && r.URL.Query().Get("dryRun") == "" {
		(*undo)()
	}
	return a, err
}

// awaitInstance waits until KubeVirt has made an instance, for a bounded time, in whatever goroutine.
func (b *booted) awaitInstance() {
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(30 * time.Second); time.Now().Before(deadline); <-tick.C {
		vmi, err := b.virt.KubevirtV1().VirtualMachineInstances(b.namespace).Get(context.Background(), b.name, metav1.GetOptions{})
		if err == nil && vmi.DeletionTimestamp == nil {
			return
		}
	}
}

// A power-on that was held comes to its end although somebody takes the override out of the template at once: both go
// in with one call. (KubeVirt has made the instance by then: who is faster than that gets what he restored.)
func TestAHeldStartIsFasterThanAnyTool(t *testing.T) {
	t.Parallel()
	b, cluster := installable(t, sim.Options{}, machine{grace: 5, knobs: map[string]string{guest.KeyContentOf + "iso": "live", guest.KeyIgnoreACPI: "true"}})
	u := undoer{undo: &atomic.Pointer[func()]{}}
	b.Product = Start(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		Wrap: func(next http.RoundTripper) http.RoundTripper { u.next = next; return u },
	})
	b.reset(t, "On")
	b.WaitPower(t, Admin, b.id(), "On")
	b.Quiet(t)
	b.reset(t, "GracefulShutdown")
	b.arm(t, "Once", "Cd")
	var undone atomic.Int64
	undo := func() {
		vms := b.virt.KubevirtV1().VirtualMachines(b.namespace)
		vm, err := vms.Get(context.Background(), b.name, metav1.GetOptions{})
		if err != nil || vm.Spec.Template.Spec.Domain.RebootPolicy == nil {
			return
		}
		if *vm.Spec.RunStrategy != virtv1.RunStrategyHalted {
			b.awaitInstance()
			if vm, err = vms.Get(context.Background(), b.name, metav1.GetOptions{}); err != nil {
				return
			}
		}
		vm.Spec.Template = b.user.DeepCopy()
		if _, err = vms.Update(context.Background(), vm, metav1.UpdateOptions{}); err == nil {
			undone.Add(1)
		}
	}
	u.undo.Store(&undo)
	b.reset(t, "On")
	b.booting(t, "new:none new:iso")
	require.Positive(t, undone.Load(), "nobody has undone anything")
}
