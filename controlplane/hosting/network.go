package hosting

import (
	"context"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Attachment summarizes a NetworkAttachmentDefinition.
type Attachment struct {
	Key client.ObjectKey
	// Config is the CNI configuration.
	Config string
	// Device is the node resource that each interface consumes, if any.
	Device corev1.ResourceName
}

// ReadAttachment takes the name that a VM in the namespace uses. The result has its Key even after an error.
func ReadAttachment(ctx context.Context, reader client.Reader, namespace, networkName string) (Attachment, error) {
	a := Attachment{Key: client.ObjectKey{Namespace: namespace, Name: networkName}}
	if namespace, name, found := strings.Cut(networkName, "/"); found {
		a.Key = client.ObjectKey{Namespace: namespace, Name: name}
	}
	o := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition"}}
	err := reader.Get(ctx, a.Key, o)
	a.Config, _, _ = unstructured.NestedString(o.Object, "spec", "config")
	a.Device = corev1.ResourceName(o.GetAnnotations()["k8s.v1.cni.cncf.io/resourceName"])
	return a, err
}
