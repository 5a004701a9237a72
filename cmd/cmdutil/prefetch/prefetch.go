// Package prefetch reads many named objects in few round trips. Code that gets one object after another stays as it is:
// its caller loads the objects first, and hands it the [Reader]. The package imports no command.
package prefetch

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

// Kind is a type of object that can be loaded.
type Kind struct {
	object client.Object
	list   client.ObjectList
	// labels narrow a list. An object without them is still read by its name.
	labels client.MatchingLabels
}

// The kinds of which commands read one or more for each VM.
var (
	VMs           = Kind{object: &kubevirtv1.VirtualMachine{}, list: &kubevirtv1.VirtualMachineList{}}
	ControlPlanes = Kind{object: &v1alpha1.VirtualizedControlPlane{}, list: &v1alpha1.VirtualizedControlPlaneList{}}
	Claims        = Kind{object: &corev1.PersistentVolumeClaim{}, list: &corev1.PersistentVolumeClaimList{}}
	// BMCSecrets lists no other Secret, so that none is read without a reason.
	BMCSecrets = Kind{object: &corev1.Secret{}, list: &corev1.SecretList{}, labels: client.MatchingLabels{markers.Credentials: "true"}}
)

const (
	// minListed is the number of objects in one namespace from which a list is cheaper than a request for each.
	minListed = 10
	// listedPerWanted bounds a list, so that a few objects in a huge namespace stay cheap.
	listedPerWanted = 10
)

// Reader answers Get from what it has loaded, including the errors, and passes other calls on. It never reads an object
// again, so it is not for code that waits for a change. It is safe for concurrent use.
type Reader struct {
	client.Reader
	results sync.Map // from resultKey to result
}

type resultKey struct {
	kind reflect.Type
	client.ObjectKey
}

type result struct {
	object client.Object
	err    error
}

// New returns c itself if that is a Reader, so that two parts of a command can share what they load.
func New(c client.Reader) *Reader {
	if r, ok := c.(*Reader); ok {
		return r
	}
	return &Reader{Reader: c}
}

// Get implements [client.Reader].
func (r *Reader) Get(ctx context.Context, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
	stored, isLoaded := r.results.Load(resultKey{reflect.TypeOf(into), key})
	if !isLoaded {
		return r.Reader.Get(ctx, key, into, options...)
	}
	loaded := stored.(result)
	if loaded.err == nil {
		reflect.ValueOf(into).Elem().Set(reflect.ValueOf(loaded.object.DeepCopyObject()).Elem())
	}
	return loaded.err
}

// Load reads the objects that are not loaded yet, and ignores keys without a name. It needs only the permission to get
// them: what a list has not brought, for whatever reason, is read by its name.
func (r *Reader) Load(ctx context.Context, kind Kind, keys []client.ObjectKey) {
	counts := map[string]int{}
	for _, key := range r.missing(kind, keys) {
		counts[key.Namespace]++
	}
	maps.DeleteFunc(counts, func(_ string, count int) bool { return count < minListed })
	listErr := parallel.Each(slices.Collect(maps.Keys(counts)), func(_ int, namespace string) error {
		return r.list(ctx, kind, namespace, counts[namespace]*listedPerWanted)
	})
	_ = parallel.Each(r.missing(kind, keys), func(_ int, key client.ObjectKey) error {
		object, err := kind.object.DeepCopyObject().(client.Object), listErr
		if lacksKind := meta.IsNoMatchError(listErr); !lacksKind {
			err = r.Reader.Get(ctx, key, object)
		}
		r.results.Store(kind.keyOf(key), result{object, err})
		return nil
	})
}

func (r *Reader) list(ctx context.Context, kind Kind, namespace string, limit int) error {
	list := kind.list.DeepCopyObject().(client.ObjectList)
	if err := r.List(ctx, list, client.InNamespace(namespace), kind.labels, client.Limit(limit)); err != nil {
		return err
	}
	return meta.EachListItem(list, func(item runtime.Object) error {
		object := item.(client.Object)
		r.results.LoadOrStore(kind.keyOf(client.ObjectKeyFromObject(object)), result{object: object})
		return nil
	})
}

// missing returns each key once.
func (r *Reader) missing(kind Kind, keys []client.ObjectKey) []client.ObjectKey {
	missing := map[client.ObjectKey]bool{}
	for _, key := range keys {
		if _, isLoaded := r.results.Load(kind.keyOf(key)); !isLoaded && key.Name != "" {
			missing[key] = true
		}
	}
	return slices.Collect(maps.Keys(missing))
}

func (k Kind) keyOf(key client.ObjectKey) resultKey { return resultKey{reflect.TypeOf(k.object), key} }

// Keys returns the keys of names in one namespace.
func Keys(namespace string, names ...string) []client.ObjectKey {
	keys := make([]client.ObjectKey, len(names))
	for i, name := range names {
		keys[i] = client.ObjectKey{Namespace: namespace, Name: name}
	}
	return keys
}
