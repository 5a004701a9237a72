package doctor

import (
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// maxObjects limits each kind in each namespace.
const maxObjects = 200

// reportedKind lists the fields that a report has besides commonFields. No spec is taken whole, because it may hold
// cloud-init data or the headers of an import.
type reportedKind struct{ apiVersion, kind, fields string }

const commonFields = "metadata.labels metadata.finalizers metadata.deletionTimestamp status"

var (
	clusterKinds = []reportedKind{
		{"kubevirt.io/v1", "KubeVirt", "spec.configuration.developerConfiguration spec.configuration.vmRolloutStrategy"},
		{"cdi.kubevirt.io/v1beta1", "CDI", "spec.config.featureGates"},
		{"cdi.kubevirt.io/v1beta1", "StorageProfile", ""},
		{v1alpha1.GroupVersion.String(), "VirtualizedControlPlane", "spec.replicas spec.bmc spec.health spec.placement"},
		{v1alpha1.GroupVersion.String(), "HostMaintenance", ""},
	}
	vmNamespaceKinds = []reportedKind{
		{"kubevirt.io/v1", "VirtualMachine", "spec.runStrategy spec.template.spec.domain.devices.disks spec.template.spec.domain.firmware.bootloader"},
		{"kubevirt.io/v1", "VirtualMachineInstance", ""},
		{"cdi.kubevirt.io/v1beta1", "DataVolume", "spec.storage"},
	}
)

func (b *bugReport) addObjects(ctx context.Context, in *installation) {
	for _, k := range clusterKinds {
		b.note(k.kind, b.addKind(ctx, in.client, k, metav1.NamespaceAll))
	}
	namespaces := in.planeNamespaces()
	if in.config != nil {
		namespaces, _ = in.vmNamespaces() // the checks say if it is incomplete
	}
	for _, namespace := range slices.Sorted(slices.Values(namespaces)) {
		for _, k := range vmNamespaceKinds {
			b.note(k.kind+" in "+namespace, b.addKind(ctx, in.client, k, namespace))
		}
	}
}

func (b *bugReport) addKind(ctx context.Context, c client.Reader, k reportedKind, namespace string) error {
	var list unstructured.UnstructuredList
	list.SetAPIVersion(k.apiVersion)
	list.SetKind(k.kind + "List")
	if err := c.List(ctx, &list, client.InNamespace(namespace), client.Limit(maxObjects)); err != nil && !isAbsent(err) {
		return err
	}
	for _, o := range list.Items {
		b.Objects[objectKey(k.kind, &o)] = k.excerpt(&o)
	}
	if list.GetContinue() != "" {
		return fmt.Errorf("all but the first %d", maxObjects)
	}
	return nil
}

func (k reportedKind) excerpt(o *unstructured.Unstructured) map[string]any {
	excerpt := map[string]any{}
	for field := range strings.FieldsSeq(commonFields + " " + k.fields) {
		if value, found, _ := unstructured.NestedFieldNoCopy(o.Object, strings.Split(field, ".")...); found {
			excerpt[field] = value
		}
	}
	records := o.GetAnnotations() // others may copy the spec, as kubectl's does
	maps.DeleteFunc(records, func(key, _ string) bool { return !strings.HasPrefix(key, v1alpha1.GroupVersion.Group+"/") })
	delete(records, markers.Applied) // it copies a member's template
	if len(records) > 0 {
		excerpt["metadata.annotations"] = records
	}
	return excerpt
}

func objectKey(kind string, o metav1.Object) string {
	return path.Join(kind, o.GetNamespace(), o.GetName())
}
