package virt

import (
	"fmt"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// maxEvents bounds the stored Events. A real cluster expires them after an hour instead.
const maxEvents = 2000

type events struct {
	mu     sync.Mutex
	serial uint64
	keys   []store.Key
}

// add returns the key for a new Event, and the key of an Event to evict, if any.
func (e *events) add(namespace, name string) (store.Key, *store.Key) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.serial++
	key := store.Key{Namespace: namespace, Name: fmt.Sprintf("%s.%016x", name, e.serial)}
	e.keys = append(e.keys, key)
	if len(e.keys) <= maxEvents {
		return key, nil
	}
	old := e.keys[0]
	e.keys = e.keys[1:]
	return key, &old
}

func kindOf(o metav1.Object) *resource.Type {
	switch o.(type) {
	case *kubevirtv1.VirtualMachine:
		return resource.VirtualMachines
	case *kubevirtv1.VirtualMachineInstance:
		return resource.VirtualMachineInstances
	}
	return resource.DataVolumes
}

// recordEvent creates an Event on a best-effort basis.
func (v *Virt) recordEvent(o metav1.Object, reason, message string) {
	t := kindOf(o)
	key, old := v.events.add(o.GetNamespace(), o.GetName())
	if old != nil {
		_, _, _ = v.Store.Delete(resource.Events, *old, metav1.DeleteOptions{}) // it may already be gone
	}
	now := v.now()
	err := create(v.Store, resource.Events, &corev1.Event{
		ObjectMeta:     metav1.ObjectMeta{Name: key.Name, Namespace: key.Namespace},
		InvolvedObject: corev1.ObjectReference{APIVersion: t.APIVersion(), Kind: t.Kind, Namespace: o.GetNamespace(), Name: o.GetName(), UID: o.GetUID()},
		Reason:         reason, Message: message, Type: corev1.EventTypeNormal, Count: 1, FirstTimestamp: now, LastTimestamp: now,
		Source: corev1.EventSource{Component: "virtualmachine-controller"},
	})
	if err != nil {
		v.Log.Debug("failed to record Event", "reason", reason, "err", err)
	}
}
