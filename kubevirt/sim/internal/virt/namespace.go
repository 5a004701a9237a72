package virt

import (
	"encoding/json"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// namespaceFinalizer blocks deletion until the namespace is empty. A real cluster stores it in the spec.
const namespaceFinalizer = "kubernetes"

const namespaceRecheck = 50 * time.Millisecond

// reconcileNamespace deletes the contents of a terminating namespace and then removes its finalizer.
func (v *Virt) reconcileNamespace(key store.Key) error {
	ns, err := v.Store.Get(resource.Namespaces, key)
	if err != nil {
		return ignoreNotFound(err)
	}
	if ns.Meta.DeletionTimestamp == nil {
		return nil
	}
	remaining := 0
	for _, t := range resource.All {
		if t.ClusterScoped {
			continue
		}
		for _, o := range v.Store.List(t).Objects {
			if o.Meta.Namespace != key.Name {
				continue
			}
			remaining++
			if o.Meta.DeletionTimestamp == nil {
				if _, _, err := v.Store.Delete(t, o.Key(), metav1.DeleteOptions{}); ignoreNotFound(err) != nil {
					return err
				}
			}
		}
	}
	d := ns.Draft()
	d.Fields["status"] = json.RawMessage(`{"phase":"Terminating"}`)
	if remaining == 0 {
		d.Meta.Finalizers = nil
	} else {
		v.enqueueAfter(resource.Namespaces, key, v.Delays.Schedule+namespaceRecheck)
	}
	_, err = v.Store.Update(ns, d, store.Options{})
	return err
}
