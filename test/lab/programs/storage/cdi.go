package storage

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/dynamic/dynamicinformer"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/reconcile"
)

var (
	dataVolumes = schema.GroupVersionResource{Group: "cdi.kubevirt.io", Version: "v1beta1", Resource: "datavolumes"}
	profiles    = schema.GroupVersionResource{Group: "cdi.kubevirt.io", Version: "v1beta1", Resource: "storageprofiles"}
)

const (
	bindImmediate = "cdi.kubevirt.io/storage.bind.immediate.requested"
	importSource  = "cdi.kubevirt.io/storage.import.source"
	// A backup tool sets prePopulated on a DataVolume and populatedFor on its PVC.
	prePopulated = "cdi.kubevirt.io/storage.prePopulated"
	populatedFor = "cdi.kubevirt.io/storage.populatedFor"
)

// CDI simulates the Containerized Data Importer. It creates and populates the PVC of each DataVolume.
//
//   - source.http is downloaded, from loopback addresses only. certConfigMap, secretRef (basic auth), extraHeaders,
//     secretExtraHeaders, insecureSkipVerify and checksum are supported. PVC annotations record the result.
//   - source.blank succeeds immediately, and source.pvc copies the guest annotations.
//   - source.upload is UploadReady until a test's upload proxy has annotated the PVC with the image's size.
//   - Other sources stay in ImportScheduled.
//   - A restored DataVolume waits for its restored PVC, adopts it and imports nothing.
//
// The phases are WaitForFirstConsumer (if applicable), ImportScheduled, ImportInProgress and Succeeded. A failed
// download increments status.restartCount, sets Running=False with reason Error, and is retried forever. Only a
// checksum mismatch leads to Failed. There are no importer pods, scratch space, populators, format conversion or
// webhooks.
type CDI struct {
	kube        kubernetes.Interface
	dyn         dynamic.Interface
	retry       time.Duration
	upNodes     func() []string
	pvcs        cache.Store
	classes     cache.Store
	dataVolumes cache.Store
	factory     dynamicinformer.DynamicSharedInformerFactory
	synced      []cache.InformerSynced
	loop        *reconcile.Loop
	imports     imports
}

// NewCDI registers informers with factory, which the caller must start before Run. retry is the delay after an import's
// first failure, and upNodes returns the nodes that can run an importer.
func NewCDI(kube kubernetes.Interface, dyn dynamic.Interface, factory informers.SharedInformerFactory, retry time.Duration, upNodes func() []string) (*CDI, error) {
	pvcs, classes := factory.Core().V1().PersistentVolumeClaims().Informer(), factory.Storage().V1().StorageClasses().Informer()
	c := &CDI{kube: kube, dyn: dyn, retry: retry, upNodes: upNodes, pvcs: pvcs.GetStore(), classes: classes.GetStore(),
		factory: dynamicinformer.NewDynamicSharedInformerFactory(dyn, 0)}
	c.loop = reconcile.New("datavolume", c.sync)
	volumes := c.factory.ForResource(dataVolumes).Informer()
	c.dataVolumes = volumes.GetStore()
	c.synced = []cache.InformerSynced{pvcs.HasSynced, classes.HasSynced, volumes.HasSynced}
	if _, err := volumes.AddEventHandler(c.loop.Handler()); err != nil {
		return nil, err
	}
	if _, err := volumes.AddEventHandler(cache.ResourceEventHandlerFuncs{DeleteFunc: c.onDelete}); err != nil {
		return nil, err
	}
	_, err := pvcs.AddEventHandler(c.loop.Handler()) // a DataVolume and its PVC share a name
	return c, err
}

// Run reconciles DataVolumes until ctx is done.
func (c *CDI) Run(ctx context.Context) {
	c.factory.Start(ctx.Done())
	if !cache.WaitForCacheSync(ctx.Done(), c.synced...) {
		return
	}
	c.loop.Run(ctx, 2)
	c.imports.wait()
	c.factory.Shutdown()
}

func (c *CDI) onDelete(o any) {
	if tombstone, ok := o.(cache.DeletedFinalStateUnknown); ok {
		o = tombstone.Obj
	}
	if dv, ok := o.(*unstructured.Unstructured); ok {
		c.imports.cancel(dv.GetUID())
	}
}

// source returns the only entry of spec.source.
func source(dv *unstructured.Unstructured) (kind string, fields map[string]any) {
	m, _, _ := unstructured.NestedMap(dv.Object, "spec", "source")
	for kind, v := range m {
		if fields, ok := v.(map[string]any); ok {
			return kind, fields
		}
	}
	return "", nil
}

func (c *CDI) sync(ctx context.Context, key string) (time.Duration, error) {
	o, ok, _ := c.dataVolumes.GetByKey(key)
	if !ok {
		return 0, nil
	}
	dv := o.(*unstructured.Unstructured)
	phase, _, _ := unstructured.NestedString(dv.Object, "status", "phase")
	if dv.GetDeletionTimestamp() != nil || phase == "Failed" || (phase == "Succeeded" && !c.hasRestoredPVC(dv)) {
		return 0, nil
	}
	pvc, err := c.ensurePVC(ctx, dv)
	if err != nil || pvc == nil {
		return 0, err
	}
	if pvc.Status.Phase != corev1.ClaimBound {
		return 0, c.waitForBinding(ctx, dv, pvc)
	}
	return 0, c.populate(ctx, dv, pvc)
}

func (c *CDI) waitForBinding(ctx context.Context, dv *unstructured.Unstructured, pvc *corev1.PersistentVolumeClaim) error {
	phase := "ImportScheduled"
	if kind, _ := source(dv); kind == "pvc" {
		phase = "CloneScheduled"
	}
	if class, ok := classOf(c.classes, pvc); ok && waitsForConsumer(class) && pvc.Annotations[selectedNode] == "" {
		phase = "WaitForFirstConsumer"
		nodes := c.upNodes()
		if _, immediate := dv.GetAnnotations()[bindImmediate]; immediate && len(nodes) > 0 {
			return c.annotatePVC(ctx, pvc, map[string]string{selectedNode: nodes[0]}) // the importer pod would be the first consumer
		}
	}
	return c.updateStatus(ctx, dv, func(s status) {
		s["phase"], s["claimName"], s["progress"] = phase, pvc.Name, "N/A"
		s.setCondition("Bound", "False", "Pending", fmt.Sprintf("PVC %s Pending", pvc.Name))
		s.setCondition("Ready", "False", "", "")
		s.setCondition("Running", "False", "", "")
	})
}

func (c *CDI) populate(ctx context.Context, dv *unstructured.Unstructured, pvc *corev1.PersistentVolumeClaim) error {
	kind, src := source(dv)
	switch {
	case pvc.Annotations[populatedFor] == dv.GetName():
		return c.completeImport(ctx, dv, pvc, map[string]string{})
	case dv.GetAnnotations()[guest.KeyImportHold] == "true":
	case kind == "http":
		c.imports.start(ctx, dv.GetUID(), func(ctx context.Context) { c.importHTTP(ctx, dv, pvc, src) })
		return nil
	case kind == "blank":
		return c.completeImport(ctx, dv, pvc, map[string]string{guest.KeyContent: string(guest.Blank)})
	case kind == "pvc":
		return c.clone(ctx, dv, pvc, src)
	case kind == "upload" && pvc.Annotations[guest.KeyContentSize] != "":
		return c.completeImport(ctx, dv, pvc, map[string]string{})
	case kind == "upload":
		return c.updateStatus(ctx, dv, func(s status) {
			s["phase"], s["claimName"] = "UploadReady", pvc.Name
			s.setCondition("Bound", "True", "Bound", fmt.Sprintf("PVC %s Bound", pvc.Name))
		})
	}
	return c.updateStatus(ctx, dv, func(s status) { s["phase"] = "ImportScheduled" })
}

func (c *CDI) clone(ctx context.Context, dv *unstructured.Unstructured, pvc *corev1.PersistentVolumeClaim, src map[string]any) error {
	namespace, _ := src["namespace"].(string)
	if namespace == "" {
		namespace = dv.GetNamespace()
	}
	o, ok, _ := c.pvcs.GetByKey(namespace + "/" + fmt.Sprint(src["name"]))
	if !ok {
		return c.updateStatus(ctx, dv, func(s status) { s["phase"] = "CloneScheduled" })
	}
	annotations := map[string]string{}
	for k, v := range o.(*corev1.PersistentVolumeClaim).Annotations {
		if strings.HasPrefix(k, guest.Prefix) {
			annotations[k] = v
		}
	}
	return c.completeImport(ctx, dv, pvc, annotations)
}

func (c *CDI) completeImport(ctx context.Context, dv *unstructured.Unstructured, pvc *corev1.PersistentVolumeClaim, annotations map[string]string) error {
	if pvc.Annotations[guest.KeyContent] != "" { // the DataVolume's annotation takes precedence
		delete(annotations, guest.KeyContent)
	}
	annotations["cdi.kubevirt.io/storage.pod.phase"] = "Succeeded"
	if err := c.annotatePVC(ctx, pvc, annotations); err != nil {
		return err
	}
	return c.updateStatus(ctx, dv, func(s status) {
		s["phase"], s["progress"], s["claimName"] = "Succeeded", "100.0%", pvc.Name
		s.setCondition("Bound", "True", "Bound", fmt.Sprintf("PVC %s Bound", pvc.Name))
		s.setCondition("Ready", "True", "", "")
		s.setCondition("Running", "False", "Completed", "Import Complete")
	})
}

func (c *CDI) profile(ctx context.Context, class string) (*unstructured.Unstructured, error) {
	return c.dyn.Resource(profiles).Get(ctx, class, metav1.GetOptions{})
}

// imports tracks the downloads by DataVolume.
type imports struct {
	mu      sync.Mutex
	running map[types.UID]context.CancelFunc
	wg      sync.WaitGroup
}

// start runs at most one download per DataVolume.
func (i *imports) start(ctx context.Context, uid types.UID, run func(context.Context)) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.running == nil {
		i.running = map[types.UID]context.CancelFunc{}
	}
	if i.running[uid] != nil {
		return
	}
	ctx, cancel := context.WithCancel(ctx)
	i.running[uid] = cancel
	i.wg.Go(func() { run(ctx) })
}

func (i *imports) cancel(uid types.UID) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if cancel := i.running[uid]; cancel != nil {
		cancel()
	}
	delete(i.running, uid)
}

func (i *imports) wait() { i.wg.Wait() }
