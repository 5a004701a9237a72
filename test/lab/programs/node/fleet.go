// Package node simulates the kubelet and virt-handler of every lab node. The kubelet part covers node status, leases
// and the pod lifecycle. The virt-handler part covers VMI phases, conditions and volumes, the HTTPS endpoint for
// virt-api, and the guests. No container or QEMU process runs.
package node

import (
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	v1 "kubevirt.io/api/core/v1"
	kubevirt "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/reconcile"
)

// Options configures a Fleet. All fields are required.
type Options struct {
	Nodes       int
	HandlerPort int    // node-N's virt-handler listens on 127.0.1.N
	PKI         string // directory with virt-handler-server.{crt,key} and kubevirt-ca.crt
	Heartbeat   time.Duration
	Delays      Delays
}

// Delays sets the duration of simulated operations.
type Delays struct {
	PodStart time.Duration // pod Pending to Running
	Launch   time.Duration // VMI Scheduled to Running
	Boot     time.Duration // guest boot time
	Agent    time.Duration // from boot until the guest agent connects
	Shutdown time.Duration // guest shutdown time
	Hotplug  time.Duration // per hotplug phase
}

// Fleet simulates all of the lab's nodes.
type Fleet struct {
	Options
	kube     kubernetes.Interface
	handlers map[string]kubevirt.Interface // by node: a client that impersonates its virt-handler
	address  map[string]string             // by node
	nodes    cache.Store
	pvcs     cache.Store
	pods     cache.Indexer
	vmis     cache.Indexer
	synced   []cache.InformerSynced
	vmiCache cache.SharedIndexInformer
	podLoop  *reconcile.Loop
	vmiLoop  *reconcile.Loop
	timers   timers
	guests   guests

	kubeletPorts map[string]int // by node
}

const (
	byNode  = "node"
	byOwner = "owner"
)

// New returns a Fleet and registers its informers with factory, which the caller must start before Run.
func New(config *rest.Config, kube kubernetes.Interface, factory informers.SharedInformerFactory, o Options) (*Fleet, error) {
	f := &Fleet{Options: o, kube: kube, handlers: map[string]kubevirt.Interface{}, address: map[string]string{}, kubeletPorts: map[string]int{}}
	for i := 1; i <= o.Nodes; i++ {
		name := fmt.Sprintf("node-%d", i)
		client, err := asVirtHandler(config, name)
		if err != nil {
			return nil, err
		}
		f.handlers[name], f.address[name] = client, fmt.Sprintf("127.0.1.%d", i)
	}
	f.podLoop, f.vmiLoop = reconcile.New("pod", f.syncPod), reconcile.New("vmi", f.syncVMI)
	if err := f.watch(config, factory); err != nil {
		return nil, err
	}
	return f, nil
}

// asVirtHandler impersonates a node's virt-handler. KubeVirt only lets a virt-handler update VMIs on the node that its
// ServiceAccount token is bound to.
func asVirtHandler(config *rest.Config, node string) (kubevirt.Interface, error) {
	c := rest.CopyConfig(config)
	c.Impersonate = rest.ImpersonationConfig{
		UserName: "system:serviceaccount:kubevirt:kubevirt-handler",
		Groups:   []string{"system:serviceaccounts", "system:serviceaccounts:kubevirt", "system:authenticated"},
		Extra:    map[string][]string{"authentication.kubernetes.io/node-name": {node}},
	}
	return kubevirt.NewForConfig(c)
}

func (f *Fleet) watch(config *rest.Config, factory informers.SharedInformerFactory) error {
	nodes, pods := factory.Core().V1().Nodes().Informer(), factory.Core().V1().Pods().Informer()
	pvcs := factory.Core().V1().PersistentVolumeClaims().Informer()
	client, err := kubevirt.NewForConfig(config)
	if err != nil {
		return err
	}
	f.vmiCache = cache.NewSharedIndexInformer(
		cache.NewListWatchFromClient(client.KubevirtV1().RESTClient(), "virtualmachineinstances", metav1.NamespaceAll, fields.Everything()),
		&v1.VirtualMachineInstance{}, 0, cache.Indexers{byNode: nodeOfVMI})
	if err := pods.AddIndexers(cache.Indexers{byNode: nodeOfPod, byOwner: ownerOfPod}); err != nil {
		return err
	}
	f.nodes, f.pvcs, f.pods, f.vmis = nodes.GetStore(), pvcs.GetStore(), pods.GetIndexer(), f.vmiCache.GetIndexer()
	for informer, handler := range map[cache.SharedIndexInformer]cache.ResourceEventHandler{
		nodes:      cache.ResourceEventHandlerFuncs{UpdateFunc: func(_, o any) { f.onNodeUpdate(o) }},
		pods:       f.podLoop.Handler(),
		f.vmiCache: cache.ResourceEventHandlerFuncs{AddFunc: f.vmiLoop.Add, UpdateFunc: func(_, o any) { f.vmiLoop.Add(o) }, DeleteFunc: f.onVMIDelete},
	} {
		registration, err := informer.AddEventHandler(handler)
		if err != nil {
			return err
		}
		f.synced = append(f.synced, registration.HasSynced)
	}
	f.synced = append(f.synced, pvcs.HasSynced)
	return nil
}

// Run simulates the nodes until ctx is done.
func (f *Fleet) Run(ctx context.Context) error {
	var wg sync.WaitGroup
	defer wg.Wait()
	wg.Go(func() { f.vmiCache.Run(ctx.Done()) })
	if !cache.WaitForCacheSync(ctx.Done(), f.synced...) {
		return ctx.Err()
	}
	for name, address := range f.address {
		port, kubelet, err := f.listenAsKubelet(ctx, address)
		if err != nil {
			return fmt.Errorf("kubelet of %s: %w", name, err)
		}
		f.kubeletPorts[name] = port
		wg.Go(func() { kubelet(ctx) })
	}
	for name, address := range f.address {
		if err := f.registerNode(ctx, name, address); err != nil {
			return fmt.Errorf("node %s: %w", name, err)
		}
		endpoint, err := f.listen(ctx, address)
		if err != nil {
			return fmt.Errorf("virt-handler of %s: %w", name, err)
		}
		wg.Go(func() { endpoint(ctx) })
		wg.Go(func() { f.runHeartbeat(ctx, name) })
	}
	wg.Go(func() { f.podLoop.Run(ctx, 4) })
	wg.Go(func() { f.vmiLoop.Run(ctx, 4) })
	<-ctx.Done()
	return nil
}

// Up returns the names of the nodes that are not marked down.
func (f *Fleet) Up() []string {
	var out []string
	for name := range f.address {
		if f.isUp(name) {
			out = append(out, name)
		}
	}
	return out
}

// isUp reports whether a node belongs to the fleet and is not marked down.
func (f *Fleet) isUp(name string) bool {
	if _, ok := f.address[name]; !ok {
		return false
	}
	o, ok, _ := f.nodes.GetByKey(name)
	return ok && o.(*corev1.Node).Annotations[guest.KeyNodeDown] != "true"
}

// onNodeUpdate requeues the node's pods and VMIs, in case the node has recovered.
func (f *Fleet) onNodeUpdate(o any) {
	name := o.(*corev1.Node).Name
	for _, loop := range []struct {
		index cache.Indexer
		loop  *reconcile.Loop
	}{{f.pods, f.podLoop}, {f.vmis, f.vmiLoop}} {
		objects, _ := loop.index.ByIndex(byNode, name)
		for _, o := range objects {
			loop.loop.Add(o)
		}
	}
}

func (f *Fleet) onVMIDelete(o any) {
	if tombstone, ok := o.(cache.DeletedFinalStateUnknown); ok {
		o = tombstone.Obj
	}
	if v, ok := o.(*v1.VirtualMachineInstance); ok {
		f.timers.forget(v.UID)
		f.guests.forget(v.UID)
	}
	f.vmiLoop.Add(o)
}

func nodeOfPod(o any) ([]string, error) { return []string{o.(*corev1.Pod).Spec.NodeName}, nil }

func nodeOfVMI(o any) ([]string, error) {
	return []string{o.(*v1.VirtualMachineInstance).Status.NodeName}, nil
}

func ownerOfPod(o any) ([]string, error) {
	if owner := metav1.GetControllerOf(o.(*corev1.Pod)); owner != nil {
		return []string{string(owner.UID)}, nil
	}
	return nil, nil
}
