package hosting

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"strings"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// CacheOptions restricts cached VMs and DataVolumes to those of control planes, pods to those of VMIs, and Secrets and
// Leases to the password hashes and the target health Lease in namespace. All VMIs are cached, because a member's VMI
// may lack the label. Cached objects lack unused fields: patch them, never update them.
func CacheOptions(namespace string) cache.Options {
	labelled, err := labels.Parse(markers.Cluster)
	utilruntime.Must(err)
	named := func(name string) cache.ByObject {
		return cache.ByObject{Namespaces: map[string]cache.Config{namespace: {}}, Field: fields.OneTermEqualSelector("metadata.name", name)}
	}
	return cache.Options{DefaultTransform: stripUnusedFields, ByObject: map[client.Object]cache.ByObject{
		&kubevirtv1.VirtualMachine{}: {Label: labelled},
		&corev1.Pod{}:                {Label: labels.SelectorFromSet(launcherLabels)},
		&cdiv1.DataVolume{}:          {Label: labelled},
		&corev1.Secret{}:             named(markers.CredentialsSecret),
		&coordinationv1.Lease{}:      named(markers.TargetHealthLease),
	}}
}

// Kinds returns the kinds that [Read] and [Groups] read.
func Kinds() []client.Object {
	return []client.Object{
		&v1alpha1.VirtualizedControlPlane{}, &kubevirtv1.VirtualMachine{}, &kubevirtv1.VirtualMachineInstance{},
		&corev1.Pod{}, &policyv1.PodDisruptionBudget{}, &corev1.Node{}, &coordinationv1.Lease{},
		&corev1.PersistentVolumeClaim{}, &corev1.PersistentVolume{},
	}
}

func stripUnusedFields(object any) (any, error) {
	if o, ok := object.(metav1.Object); ok {
		o.SetManagedFields(nil)
	}
	switch o := object.(type) {
	case *corev1.Pod:
		o.Annotations = nil
		o.Spec = corev1.PodSpec{NodeName: o.Spec.NodeName, NodeSelector: o.Spec.NodeSelector, Affinity: o.Spec.Affinity, Tolerations: o.Spec.Tolerations}
		o.Status = corev1.PodStatus{Phase: o.Status.Phase, Conditions: o.Status.Conditions}
	case *kubevirtv1.VirtualMachineInstance:
		for i := range o.Spec.Volumes { // user data can be large, and may be secret
			o.Spec.Volumes[i].CloudInitNoCloud, o.Spec.Volumes[i].CloudInitConfigDrive = nil, nil
		}
	case *corev1.Node:
		maps.DeleteFunc(o.Annotations, func(key, _ string) bool { return strings.HasPrefix(key, "kubevirt.io/") }) // heartbeat
		o.Status = corev1.NodeStatus{Conditions: o.Status.Conditions, NodeInfo: corev1.NodeSystemInfo{BootID: o.Status.NodeInfo.BootID}}
		for i := range o.Status.Conditions {
			o.Status.Conditions[i].LastHeartbeatTime = metav1.Time{}
		}
	case *corev1.PersistentVolumeClaim:
		maps.DeleteFunc(o.Annotations, func(key, _ string) bool { return !slices.Contains(member.ClaimKeys, key) })
		maps.DeleteFunc(o.Labels, func(key, _ string) bool { return !slices.Contains(member.ClaimKeys, key) })
		o.Spec.AccessModes, o.Spec.Selector, o.Spec.DataSourceRef = nil, nil, nil
		o.Status = corev1.PersistentVolumeClaimStatus{Capacity: o.Status.Capacity, AllocatedResourceStatuses: o.Status.AllocatedResourceStatuses}
	case *corev1.PersistentVolume:
		if o.Spec.NodeAffinity == nil {
			o.Spec.ClaimRef = nil
		}
		o.Annotations, o.Spec = nil, corev1.PersistentVolumeSpec{NodeAffinity: o.Spec.NodeAffinity, ClaimRef: o.Spec.ClaimRef}
	}
	return object, nil
}

// NoHeartbeats drops node updates that are only heartbeats.
var NoHeartbeats = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	oldNode, isNode := e.ObjectOld.(*corev1.Node)
	if !isNode {
		return true
	}
	node := *oldNode
	node.ResourceVersion = e.ObjectNew.GetResourceVersion()
	return !reflect.DeepEqual(&node, e.ObjectNew)
}}

// EnqueueGroup enqueues the control plane named by an object's label.
var EnqueueGroup = handler.EnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []reconcile.Request {
	return []reconcile.Request{{NamespacedName: KeyOf(o)}}
})
