package sim_test

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/metadata"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"kubevirt.io/client-go/containerizeddataimporter"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// randomFor is given after the package: go test -race -run Random ./kubevirt/sim -random 60s.
var randomFor = flag.Duration("random", 2*time.Second, "how long random operations and faults go on")

// observed are the kinds that are watched meanwhile.
var observed = []schema.GroupVersionResource{
	{Group: "kubevirt.io", Version: "v1", Resource: "virtualmachines"},
	{Group: "kubevirt.io", Version: "v1", Resource: "virtualmachineinstances"},
	{Group: "cdi.kubevirt.io", Version: "v1beta1", Resource: "datavolumes"},
	{Group: "apps", Version: "v1", Resource: "controllerrevisions"},
	{Version: "v1", Resource: "persistentvolumeclaims"},
	{Version: "v1", Resource: "pods"},
	{Version: "v1", Resource: "configmaps"},
}

// observer follows one kind like a client's cache: a list, then a watch from it, again when that ends.
type observer struct {
	kind   schema.GroupVersionResource
	client metadata.ResourceInterface

	mu      sync.Mutex
	objects map[types.NamespacedName]*metav1.PartialObjectMetadata
	wrong   error
	events  int
	lists   int
}

func (o *observer) run(ctx context.Context) {
	for ctx.Err() == nil {
		if err := o.follow(ctx); err != nil {
			o.mu.Lock()
			o.wrong = err
			o.mu.Unlock()
			return
		}
	}
}

// follow returns an error only for what must not be; faults end it without one.
func (o *observer) follow(ctx context.Context) error {
	list, err := o.client.List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil // an injected fault
	}
	o.mu.Lock()
	o.lists++
	o.objects = map[types.NamespacedName]*metav1.PartialObjectMetadata{}
	for i := range list.Items {
		o.objects[nameOf(&list.Items[i])] = &list.Items[i]
	}
	o.mu.Unlock()
	last := number(list.ResourceVersion)
	w, err := o.client.Watch(ctx, metav1.ListOptions{ResourceVersion: list.ResourceVersion, AllowWatchBookmarks: true})
	if err != nil {
		return nil // an injected fault
	}
	defer w.Stop()
	for e := range w.ResultChan() {
		if e.Type == watch.Error {
			return nil
		}
		object, ok := e.Object.(*metav1.PartialObjectMetadata)
		if !ok {
			return fmt.Errorf("%s: a %T", o.kind.Resource, e.Object)
		}
		version := number(object.ResourceVersion)
		if version <= last && (e.Type != watch.Bookmark || version < last) {
			return fmt.Errorf("%s: resource version %d after %d", o.kind.Resource, version, last)
		}
		last = version
		if err := o.note(e.Type, object); err != nil {
			return fmt.Errorf("%s %s: %w", o.kind.Resource, nameOf(object), err)
		}
	}
	return nil
}

func (o *observer) note(how watch.EventType, object *metav1.PartialObjectMetadata) error {
	if how == watch.Bookmark {
		return nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.events++
	before := o.objects[nameOf(object)]
	switch {
	case how == watch.Added && before != nil:
		return fmt.Errorf("added although it was there")
	case how != watch.Added && before == nil:
		return fmt.Errorf("%s although it was not there", how)
	case before != nil && before.UID != object.UID:
		return fmt.Errorf("another object without an end of the one before")
	case before != nil && before.DeletionTimestamp != nil && object.DeletionTimestamp == nil:
		return fmt.Errorf("no longer deleted")
	case how == watch.Deleted && len(object.Finalizers) > 0:
		return fmt.Errorf("gone with finalizers %v", object.Finalizers)
	case how == watch.Deleted:
		delete(o.objects, nameOf(object))
		return nil
	}
	o.objects[nameOf(object)] = object
	return nil
}

// versions are the resource versions of what is known.
func (o *observer) versions(t *testing.T) map[types.NamespacedName]string {
	t.Helper()
	o.mu.Lock()
	defer o.mu.Unlock()
	require.NoError(t, o.wrong)
	known := map[types.NamespacedName]string{}
	for name, object := range o.objects {
		known[name] = object.ResourceVersion
	}
	return known
}

func nameOf(o metav1.Object) types.NamespacedName {
	return types.NamespacedName{Namespace: o.GetNamespace(), Name: o.GetName()}
}

func number(version string) uint64 {
	n, err := strconv.ParseUint(version, 10, 64)
	if err != nil {
		panic(err) // the simulator's are numbers
	}
	return n
}

// chaos does things to a cluster at random. What fails does not matter.
type chaos struct {
	cluster
	cdi    containerizeddataimporter.Interface
	random *rand.Rand
	image  string
	done   *atomic.Int64 // operations that worked
}

// enough is how many operations must work, however long that takes.
const enough = 25

var strategies = []kubevirtv1.VirtualMachineRunStrategy{"Always", "Halted", "Manual", "RerunOnFailure", "Once"}

func (c *chaos) name() string { return fmt.Sprintf("m%d", c.random.IntN(6)) }

func (c *chaos) disc() string { return fmt.Sprintf("d%d", c.random.IntN(3)) }

func (c *chaos) step(ctx context.Context) {
	vms, vmis := c.virt.KubevirtV1().VirtualMachines("cp1"), c.virt.KubevirtV1().VirtualMachineInstances("cp1")
	operations := []func() error{
		func() error { return c.createMachine(ctx) },
		func() error { return c.createDisc(ctx) },
		func() error { return c.createOwned(ctx) },
		func() error { return c.release(ctx) },
		func() error { return vms.Start(ctx, c.name(), &kubevirtv1.StartOptions{}) },
		func() error { return vms.Stop(ctx, c.name(), &kubevirtv1.StopOptions{GracePeriod: new(int64(0))}) },
		func() error {
			return vms.Restart(ctx, c.name(), &kubevirtv1.RestartOptions{GracePeriodSeconds: new(int64(0))})
		},
		func() error { return vmis.Pause(ctx, c.name(), &kubevirtv1.PauseOptions{}) },
		func() error { return vmis.Unpause(ctx, c.name(), &kubevirtv1.UnpauseOptions{}) },
		func() error { return c.insert(ctx) },
		func() error {
			what := []string{"shutdown", "reboot", "crash"}[c.random.IntN(3)]
			_, err := vmis.Patch(ctx, c.name(), types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, guest.KeyDo, what), metav1.PatchOptions{})
			return err
		},
		func() error {
			how := []metav1.DeletionPropagation{metav1.DeletePropagationBackground, metav1.DeletePropagationForeground, metav1.DeletePropagationOrphan}[c.random.IntN(3)]
			return vms.Delete(ctx, c.name(), metav1.DeleteOptions{PropagationPolicy: &how})
		},
		func() error {
			return c.cdi.CdiV1beta1().DataVolumes("cp1").Delete(ctx, c.disc(), metav1.DeleteOptions{})
		},
		func() error { return c.kube.CoreV1().ConfigMaps("cp1").Delete(ctx, c.name(), metav1.DeleteOptions{}) },
	}
	if operations[c.random.IntN(len(operations))]() == nil {
		c.done.Add(1)
	}
}

func (c *chaos) createMachine(ctx context.Context) error {
	vm := machine(c.name(), strategies[c.random.IntN(len(strategies))], template(emptyTray))
	vm.Spec.DataVolumeTemplates = []kubevirtv1.DataVolumeTemplateSpec{{ObjectMeta: metav1.ObjectMeta{Name: vm.Name},
		Spec: dataVolume("", "standard").Spec}}
	vm.Spec.DataVolumeTemplates[0].Spec.Source = &cdiv1beta1.DataVolumeSource{Blank: &cdiv1beta1.DataVolumeBlankImage{}}
	vm.Spec.Template.Spec.Volumes[0].VolumeSource = kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: vm.Name}}
	_, err := c.virt.KubevirtV1().VirtualMachines("cp1").Create(ctx, vm, metav1.CreateOptions{})
	return err
}

func (c *chaos) createDisc(ctx context.Context) error {
	dv := fromHTTP(c.image)
	dv.Name = c.disc()
	_, err := c.cdi.CdiV1beta1().DataVolumes("cp1").Create(ctx, dv, metav1.CreateOptions{})
	return err
}

// createOwned makes something with a finalizer that belongs to a machine.
func (c *chaos) createOwned(ctx context.Context) error {
	vm, err := c.virt.KubevirtV1().VirtualMachines("cp1").Get(ctx, c.name(), metav1.GetOptions{})
	if err != nil {
		return err
	}
	_, err = c.kube.CoreV1().ConfigMaps("cp1").Create(ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: vm.Name, Finalizers: []string{"example.com/held"},
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(vm, kubevirtv1.VirtualMachineGroupVersionKind)}}}, metav1.CreateOptions{})
	return err
}

func (c *chaos) release(ctx context.Context) error {
	_, err := c.kube.CoreV1().ConfigMaps("cp1").Patch(ctx, c.name(), types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{})
	return err
}

func (c *chaos) insert(ctx context.Context) error {
	vm, err := c.virt.KubevirtV1().VirtualMachines("cp1").Get(ctx, c.name(), metav1.GetOptions{})
	if err != nil {
		return err
	}
	vm.Spec.Template.Spec.Volumes = vm.Spec.Template.Spec.Volumes[:1]
	if c.random.IntN(2) == 0 {
		vm.Spec.Template.Spec.Volumes = append(vm.Spec.Template.Spec.Volumes, discOf(c.disc()))
	}
	_, err = c.virt.KubevirtV1().VirtualMachines("cp1").Update(ctx, vm, metav1.UpdateOptions{})
	return err
}

// disturb injects a fault now and then.
func (c *chaos) disturb(ctx context.Context, t *testing.T) {
	t.Helper()
	for ctx.Err() == nil {
		kind := observed[c.random.IntN(len(observed))].Resource
		faults := []string{"resource=" + kind + " watch-lag=20ms", "resource=" + kind + " verb=list status=500 times=1", "resource=" + kind + " status=429 retry-after=0s times=2",
			"resource=" + kind + " verb=watch drop times=1", "resource=" + kind + " drop-answer times=1", "latency=5ms times=20", "drop-watches resource=" + kind, "expire resource=" + kind}
		if err := c.Faults().Inject(faults[c.random.IntN(len(faults))]); err != nil {
			t.Error(err)
			return
		}
		pause(ctx, 20*time.Millisecond)
		if c.random.IntN(4) == 0 {
			c.Faults().Clear()
		}
	}
}

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

func TestRandomOperationsAndFaultsKeepTheAPIsPromises(t *testing.T) {
	tier.Soak(t)
	c := start(t, sim.Options{Delays: &sim.Delays{Schedule: time.Millisecond, Launch: time.Millisecond, Import: time.Millisecond, BackOff: 5 * time.Millisecond,
		Hotplug: time.Millisecond, Boot: 2 * time.Millisecond, Shutdown: 2 * time.Millisecond}})
	createNamespace(t, c, "cp1")
	cdi, err := containerizeddataimporter.NewForConfig(c.RESTConfig())
	require.NoError(t, err)
	client, err := metadata.NewForConfig(c.RESTConfig())
	require.NoError(t, err)
	var watching, acting sync.WaitGroup
	defer watching.Wait()
	follow, unfollow := context.WithCancel(t.Context())
	defer unfollow()
	observers := make([]*observer, len(observed))
	for i, kind := range observed {
		observers[i] = &observer{kind: kind, client: client.Resource(kind)}
		watching.Go(func() { observers[i].run(follow) })
	}
	seed := tier.Seed(t)
	ctx, stop := context.WithTimeout(t.Context(), *randomFor)
	defer stop()
	var done atomic.Int64
	url := serveImage(t, image("live"))
	for worker := range uint64(4) {
		one := &chaos{cluster: c, cdi: cdi, random: rand.New(rand.NewPCG(seed, worker)), image: url, done: &done}
		if worker == 0 {
			acting.Go(func() { one.disturb(ctx, t) })
			continue
		}
		acting.Go(func() {
			for ctx.Err() == nil || done.Load() < enough {
				one.step(t.Context())
				pause(ctx, time.Millisecond)
			}
		})
	}
	acting.Wait()
	c.Faults().Clear()
	for _, o := range observers {
		o.settles(t)
	}
	ownersExist(t, observers)
	t.Logf("%d operations worked", done.Load())
}

// settles waits until the watch knows what a list says.
func (o *observer) settles(t *testing.T) {
	t.Helper()
	until(t, func() bool {
		known := o.versions(t)
		list, err := o.client.List(t.Context(), metav1.ListOptions{})
		require.NoError(t, err)
		listed := map[types.NamespacedName]string{}
		for i := range list.Items {
			listed[nameOf(&list.Items[i])] = list.Items[i].ResourceVersion
		}
		return maps.Equal(known, listed)
	}, "the watch of "+o.kind.Resource+" never equals the list")
	o.mu.Lock()
	defer o.mu.Unlock()
	t.Logf("%s: %d events, %d lists", o.kind.Resource, o.events, o.lists)
}

// ownersExist waits until nothing is left whose owners are all gone.
func ownersExist(t *testing.T, observers []*observer) {
	t.Helper()
	orphans := orphansOf(observers)
	for deadline := time.Now().Add(patience); len(orphans) > 0 && time.Now().Before(deadline); orphans = orphansOf(observers) {
		time.Sleep(glance)
	}
	require.Empty(t, orphans)
}

func orphansOf(observers []*observer) (orphans []string) {
	uids, objects := map[types.UID]bool{}, []*metav1.PartialObjectMetadata{}
	for _, o := range observers {
		o.mu.Lock()
		for _, object := range o.objects {
			uids[object.UID] = true
			objects = append(objects, object)
		}
		o.mu.Unlock()
	}
	for _, object := range objects {
		owner := metav1.GetControllerOf(object)
		if owner != nil && !uids[owner.UID] && object.DeletionTimestamp == nil {
			orphans = append(orphans, fmt.Sprintf("%s %s of %s %s", object.Kind, object.Name, owner.Kind, owner.Name))
		}
	}
	return orphans
}
