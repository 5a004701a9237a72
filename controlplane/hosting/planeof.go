package hosting

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// PlaneOf returns the control plane of a VMI or a launcher pod, with an empty name if it has none. The VM's label
// decides, because the others get it only at the next start. Their own count if the VM has none. It reads up to two
// objects, so r should be a cache.
func PlaneOf(ctx context.Context, r client.Reader, o client.Object) (client.ObjectKey, error) {
	key := client.ObjectKeyFromObject(o)
	if _, isPod := o.(*corev1.Pod); isPod {
		owner := metav1.GetControllerOfNoCopy(o)
		if owner == nil || owner.Kind != kubevirtv1.VirtualMachineInstanceGroupVersionKind.Kind {
			return KeyOf(o), nil
		}
		key.Name = owner.Name
	}
	for _, owner := range []client.Object{&kubevirtv1.VirtualMachine{}, &kubevirtv1.VirtualMachineInstance{}} {
		if err := r.Get(ctx, key, owner, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
			return client.ObjectKey{}, fmt.Errorf("failed to find the control plane of %s: %w", o.GetName(), err)
		}
		if plane := KeyOf(owner); plane.Name != "" {
			return plane, nil
		}
	}
	return KeyOf(o), nil
}
