package hosting

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Evict requests the pod's eviction once, with a UID precondition, through a core API client. A typed client would
// retry a rejection long after the decision was made. NotFound is ignored.
func Evict(ctx context.Context, core rest.Interface, pod *corev1.Pod) error {
	eviction := &policyv1.Eviction{
		ObjectMeta:    metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name},
		DeleteOptions: metav1.NewPreconditionDeleteOptions(string(pod.UID)),
	}
	request := core.Post().Namespace(pod.Namespace).Resource("pods").Name(pod.Name).SubResource("eviction")
	return client.IgnoreNotFound(request.MaxRetries(0).Body(eviction).Do(ctx).Error())
}

// Delete gracefully deletes an object unless it has changed since it was read. NotFound is ignored.
func Delete(ctx context.Context, c client.Client, o client.Object) error {
	return client.IgnoreNotFound(c.Delete(ctx, o, client.Preconditions{UID: new(o.GetUID()), ResourceVersion: new(o.GetResourceVersion())}))
}

// Change applies edit to a copy of the object and patches the difference, with optimistic locking.
func Change[T client.Object](ctx context.Context, c client.Client, o T, edit func(T)) error {
	changed := o.DeepCopyObject().(T)
	edit(changed)
	return c.Patch(ctx, changed, client.MergeFromWithOptions(o, client.MergeFromWithOptimisticLock{}))
}

// SetFinalizer adds or removes the controller's finalizer, with optimistic locking.
func SetFinalizer(ctx context.Context, c client.Client, o client.Object, on bool) error {
	return client.IgnoreNotFound(Change(ctx, c, o, func(o client.Object) {
		all := slices.DeleteFunc(o.GetFinalizers(), func(f string) bool { return f == markers.Finalizer })
		if on {
			all = append(all, markers.Finalizer)
		}
		o.SetFinalizers(all)
	}))
}

// Annotate sets annotations, with a UID precondition. An empty value removes one. It makes no call if nothing changes.
func Annotate(ctx context.Context, c client.Client, o client.Object, want map[string]string) error {
	changes := map[string]*string{}
	for key, value := range want {
		switch value {
		case o.GetAnnotations()[key]:
		case "":
			changes[key] = nil
		default:
			changes[key] = &value
		}
	}
	if len(changes) == 0 {
		return nil
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"uid": o.GetUID(), "annotations": changes}})
	if err != nil {
		return fmt.Errorf("failed to encode patch: %w", err)
	}
	return client.IgnoreNotFound(c.Patch(ctx, o.DeepCopyObject().(client.Object), client.RawPatch(types.MergePatchType, patch)))
}
