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

// Usage: go test -race -run Random ./kubevirt/sim -random 60s
var randomFor = flag.Duration("random", 2*time.Second, "duration of the random operations and faults")

var watchedResources = []schema.GroupVersionResource{
	{Group: "kubevirt.io", Version: "v1", Resource: "virtualmachines"},
	{Group: "kubevirt.io", Version: "v1", Resource: "virtualmachineinstances"},
	{Group: "cdi.kubevirt.io", Version: "v1beta1", Resource: "datavolumes"},
	{Group: "apps", Version: "v1", Resource: "controllerrevisions"},
	{Version: "v1", Resource: "persistentvolumeclaims"},
	{Version: "v1", Resource: "pods"},
	{Version: "v1", Resource: "configmaps"},
}

// observer caches one resource like an informer and checks each watch event.
type observer struct {
	kind   schema.GroupVersionResource
	client metadata.ResourceInterface

	mu        sync.Mutex
	objects   map[types.NamespacedName]*metav1.PartialObjectMetadata
	violation error
	events    int
	lists     int
}

func (o *observer) run(ctx context.Context) {
	for ctx.Err() == nil {
		if err := o.listAndWatch(ctx); err != nil {
			o.mu.Lock()
			o.violation = err
			o.mu.Unlock()
			return
		}
	}
}

// listAndWatch returns an error only for an invariant violation, not for an injected fault.
func (o *observer) listAndWatch(ctx context.Context) error {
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
	last := parseRevision(list.ResourceVersion)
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
			return fmt.Errorf("%s: unexpected type %T", o.kind.Resource, e.Object)
		}
		version := parseRevision(object.ResourceVersion)
		if version <= last && (e.Type != watch.Bookmark || version < last) {
			return fmt.Errorf("%s: resource version %d after %d", o.kind.Resource, version, last)
		}
		last = version
		if err := o.applyEvent(e.Type, object); err != nil {
			return fmt.Errorf("%s %s: %w", o.kind.Resource, nameOf(object), err)
		}
	}
	return nil
}

func (o *observer) applyEvent(eventType watch.EventType, object *metav1.PartialObjectMetadata) error {
	if eventType == watch.Bookmark {
		return nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.events++
	before := o.objects[nameOf(object)]
	switch {
	case eventType == watch.Added && before != nil:
		return fmt.Errorf("ADDED event for an existing object")
	case eventType != watch.Added && before == nil:
		return fmt.Errorf("%s event for an unknown object", eventType)
	case before != nil && before.UID != object.UID:
		return fmt.Errorf("UID changed without a DELETED event")
	case before != nil && before.DeletionTimestamp != nil && object.DeletionTimestamp == nil:
		return fmt.Errorf("deletionTimestamp was cleared")
	case eventType == watch.Deleted && len(object.Finalizers) > 0:
		return fmt.Errorf("deleted with finalizers %v", object.Finalizers)
	case eventType == watch.Deleted:
		delete(o.objects, nameOf(object))
		return nil
	}
	o.objects[nameOf(object)] = object
	return nil
}

// versions returns the cached resource versions.
func (o *observer) versions(t *testing.T) map[types.NamespacedName]string {
	t.Helper()
	o.mu.Lock()
	defer o.mu.Unlock()
	require.NoError(t, o.violation)
	cached := map[types.NamespacedName]string{}
	for name, object := range o.objects {
		cached[name] = object.ResourceVersion
	}
	return cached
}

func nameOf(o metav1.Object) types.NamespacedName {
	return types.NamespacedName{Namespace: o.GetNamespace(), Name: o.GetName()}
}

func parseRevision(version string) uint64 {
	n, err := strconv.ParseUint(version, 10, 64)
	if err != nil {
		panic(err) // the simulator's resource versions are numeric
	}
	return n
}

// chaos performs random operations on a cluster and ignores their errors.
type chaos struct {
	cluster
	cdi       containerizeddataimporter.Interface
	random    *rand.Rand
	image     string
	succeeded *atomic.Int64
}

// minOperations must succeed before the test ends, even if that exceeds -random.
const minOperations = 25

var strategies = []kubevirtv1.VirtualMachineRunStrategy{"Always", "Halted", "Manual", "RerunOnFailure", "Once"}

func (c *chaos) name() string { return fmt.Sprintf("m%d", c.random.IntN(6)) }

func (c *chaos) isoName() string { return fmt.Sprintf("d%d", c.random.IntN(3)) }

func (c *chaos) step(ctx context.Context) {
	vms, vmis := c.virt.KubevirtV1().VirtualMachines("cp1"), c.virt.KubevirtV1().VirtualMachineInstances("cp1")
	operations := []func() error{
		func() error { return c.createVM(ctx) },
		func() error { return c.createISO(ctx) },
		func() error { return c.createOwned(ctx) },
		func() error { return c.removeFinalizers(ctx) },
		func() error { return vms.Start(ctx, c.name(), &kubevirtv1.StartOptions{}) },
		func() error { return vms.Stop(ctx, c.name(), &kubevirtv1.StopOptions{GracePeriod: new(int64(0))}) },
		func() error {
			return vms.Restart(ctx, c.name(), &kubevirtv1.RestartOptions{GracePeriodSeconds: new(int64(0))})
		},
		func() error { return vmis.Pause(ctx, c.name(), &kubevirtv1.PauseOptions{}) },
		func() error { return vmis.Unpause(ctx, c.name(), &kubevirtv1.UnpauseOptions{}) },
		func() error { return c.insert(ctx) },
		func() error {
			action := []string{"shutdown", "reboot", "crash"}[c.random.IntN(3)]
			_, err := vmis.Patch(ctx, c.name(), types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, guest.KeyDo, action), metav1.PatchOptions{})
			return err
		},
		func() error {
			policy := []metav1.DeletionPropagation{metav1.DeletePropagationBackground, metav1.DeletePropagationForeground, metav1.DeletePropagationOrphan}[c.random.IntN(3)]
			return vms.Delete(ctx, c.name(), metav1.DeleteOptions{PropagationPolicy: &policy})
		},
		func() error {
			return c.cdi.CdiV1beta1().DataVolumes("cp1").Delete(ctx, c.isoName(), metav1.DeleteOptions{})
		},
		func() error { return c.kube.CoreV1().ConfigMaps("cp1").Delete(ctx, c.name(), metav1.DeleteOptions{}) },
	}
	if operations[c.random.IntN(len(operations))]() == nil {
		c.succeeded.Add(1)
	}
}

func (c *chaos) createVM(ctx context.Context) error {
	vm := newVM(c.name(), strategies[c.random.IntN(len(strategies))], withTemplate(addEmptyCDROM))
	vm.Spec.DataVolumeTemplates = []kubevirtv1.DataVolumeTemplateSpec{{ObjectMeta: metav1.ObjectMeta{Name: vm.Name},
		Spec: dataVolume("", "standard").Spec}}
	vm.Spec.DataVolumeTemplates[0].Spec.Source = &cdiv1beta1.DataVolumeSource{Blank: &cdiv1beta1.DataVolumeBlankImage{}}
	vm.Spec.Template.Spec.Volumes[0].VolumeSource = kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: vm.Name}}
	_, err := c.virt.KubevirtV1().VirtualMachines("cp1").Create(ctx, vm, metav1.CreateOptions{})
	return err
}

func (c *chaos) createISO(ctx context.Context) error {
	dv := httpDataVolume(c.image)
	dv.Name = c.isoName()
	_, err := c.cdi.CdiV1beta1().DataVolumes("cp1").Create(ctx, dv, metav1.CreateOptions{})
	return err
}

// createOwned creates a ConfigMap with a finalizer, owned by a VM.
func (c *chaos) createOwned(ctx context.Context) error {
	vm, err := c.virt.KubevirtV1().VirtualMachines("cp1").Get(ctx, c.name(), metav1.GetOptions{})
	if err != nil {
		return err
	}
	_, err = c.kube.CoreV1().ConfigMaps("cp1").Create(ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: vm.Name, Finalizers: []string{"example.com/held"},
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(vm, kubevirtv1.VirtualMachineGroupVersionKind)}}}, metav1.CreateOptions{})
	return err
}

func (c *chaos) removeFinalizers(ctx context.Context) error {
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
		vm.Spec.Template.Spec.Volumes = append(vm.Spec.Template.Spec.Volumes, isoVolume(c.isoName()))
	}
	_, err = c.virt.KubevirtV1().VirtualMachines("cp1").Update(ctx, vm, metav1.UpdateOptions{})
	return err
}

// injectFaults injects random faults until ctx is done.
func (c *chaos) injectFaults(ctx context.Context, t *testing.T) {
	t.Helper()
	for ctx.Err() == nil {
		kind := watchedResources[c.random.IntN(len(watchedResources))].Resource
		faults := []string{"resource=" + kind + " watch-lag=20ms", "resource=" + kind + " verb=list status=500 times=1", "resource=" + kind + " status=429 retry-after=0s times=2",
			"resource=" + kind + " verb=watch drop times=1", "resource=" + kind + " drop-answer times=1", "latency=5ms times=20", "drop-watches resource=" + kind, "expire resource=" + kind}
		if err := c.Faults().Inject(faults[c.random.IntN(len(faults))]); err != nil {
			t.Error(err)
			return
		}
		sleep(ctx, 20*time.Millisecond)
		if c.random.IntN(4) == 0 {
			c.Faults().Clear()
		}
	}
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

func TestRandomOperationsAndFaultsKeepAPIInvariants(t *testing.T) {
	tier.Soak(t)
	c := startCluster(t, sim.Options{Delays: &sim.Delays{Schedule: time.Millisecond, Launch: time.Millisecond, Import: time.Millisecond, BackOff: 5 * time.Millisecond,
		Hotplug: time.Millisecond, Boot: 2 * time.Millisecond, Shutdown: 2 * time.Millisecond}})
	createNamespace(t, c, "cp1")
	cdi, err := containerizeddataimporter.NewForConfig(c.RESTConfig())
	require.NoError(t, err)
	client, err := metadata.NewForConfig(c.RESTConfig())
	require.NoError(t, err)
	var watching, acting sync.WaitGroup
	defer watching.Wait()
	watchCtx, stopWatches := context.WithCancel(t.Context())
	defer stopWatches()
	observers := make([]*observer, len(watchedResources))
	for i, kind := range watchedResources {
		observers[i] = &observer{kind: kind, client: client.Resource(kind)}
		watching.Go(func() { observers[i].run(watchCtx) })
	}
	seed := tier.Seed(t)
	ctx, stop := context.WithTimeout(t.Context(), *randomFor)
	defer stop()
	var done atomic.Int64
	url := serveImage(t, newImage("live"))
	for worker := range uint64(4) {
		actor := &chaos{cluster: c, cdi: cdi, random: rand.New(rand.NewPCG(seed, worker)), image: url, succeeded: &done}
		if worker == 0 {
			acting.Go(func() { actor.injectFaults(ctx, t) })
			continue
		}
		acting.Go(func() {
			for ctx.Err() == nil || done.Load() < minOperations {
				actor.step(t.Context())
				sleep(ctx, time.Millisecond)
			}
		})
	}
	acting.Wait()
	c.Faults().Clear()
	for _, o := range observers {
		o.waitForSync(t)
	}
	waitForNoOrphans(t, observers)
	t.Logf("%d operations succeeded", done.Load())
}

// waitForSync waits until the cache equals a fresh list.
func (o *observer) waitForSync(t *testing.T) {
	t.Helper()
	waitFor(t, func() bool {
		cached := o.versions(t)
		list, err := o.client.List(t.Context(), metav1.ListOptions{})
		require.NoError(t, err)
		listed := map[types.NamespacedName]string{}
		for i := range list.Items {
			listed[nameOf(&list.Items[i])] = list.Items[i].ResourceVersion
		}
		return maps.Equal(cached, listed)
	}, "the watch of "+o.kind.Resource+" never equals the list")
	o.mu.Lock()
	defer o.mu.Unlock()
	t.Logf("%s: %d events, %d lists", o.kind.Resource, o.events, o.lists)
}

// waitForNoOrphans waits until all dependents of deleted owners have been garbage collected.
func waitForNoOrphans(t *testing.T, observers []*observer) {
	t.Helper()
	orphans := orphansOf(observers)
	for deadline := time.Now().Add(waitTimeout); len(orphans) > 0 && time.Now().Before(deadline); orphans = orphansOf(observers) {
		time.Sleep(pollInterval)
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
