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

// maxEvents bounds the simulator's own Events, and separately those of clients. A real cluster expires them after an
// hour instead.
const maxEvents = 2000

// events holds the keys of stored Events, oldest first.
type events struct {
	mu   sync.Mutex
	keys []store.Key
}

// add tracks a new Event, and deletes the oldest beyond the limit.
func (e *events) add(s *store.Store, key store.Key) {
	if old, evict := e.push(key); evict {
		_, _, _ = s.Delete(resource.Events, old, metav1.DeleteOptions{}) // it may already be gone
	}
}

func (e *events) push(key store.Key) (old store.Key, evict bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.keys = append(e.keys, key); len(e.keys) > maxEvents {
		old, e.keys, evict = e.keys[0], e.keys[1:], true
	}
	return old, evict
}

// TrackEvent makes an Event that a client has created expire.
func (v *Virt) TrackEvent(key store.Key) { v.clientEvents.add(v.Store, key) }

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
	key := store.Key{Namespace: o.GetNamespace(), Name: fmt.Sprintf("%s.%016x", o.GetName(), v.eventSerial.Add(1))}
	v.events.add(v.Store, key)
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
