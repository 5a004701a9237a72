package probe

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Parse returns the only VirtualizedControlPlane in a YAML or JSON stream.
func Parse(text []byte) (*unstructured.Unstructured, error) {
	var planes []*unstructured.Unstructured
	for documents := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(text))); ; {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			break
		}
		o := &unstructured.Unstructured{}
		if err := cmp.Or(err, utilyaml.UnmarshalStrict(document, &o.Object)); err != nil {
			return nil, err
		}
		if o.GetKind() == "VirtualizedControlPlane" {
			planes = append(planes, o)
		}
	}
	if len(planes) != 1 {
		return nil, fmt.Errorf("expected one VirtualizedControlPlane, found %d", len(planes))
	}
	return planes[0], nil
}

// Admit defaults and strictly validates manifest in a server-side dry run. If the control plane exists, the dry run is
// an update and the result includes its status.
func Admit(ctx context.Context, c client.Client, manifest *unstructured.Unstructured) (*v1alpha1.VirtualizedControlPlane, error) {
	if manifest.GetName() == "" {
		return nil, errors.New(`metadata.name is missing or not a string; quote names such as "0123" or "yes"`)
	}
	const strict = client.FieldValidation(metav1.FieldValidationStrict)
	o := manifest.DeepCopy()
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		var existing v1alpha1.VirtualizedControlPlane
		if err := c.Get(ctx, client.ObjectKeyFromObject(o), &existing); client.IgnoreNotFound(err) != nil {
			return err
		}
		o.SetUID(existing.UID)
		o.SetResourceVersion(existing.ResourceVersion)
		if existing.ResourceVersion == "" {
			return c.Create(ctx, o, client.DryRunAll, strict)
		}
		return c.Update(ctx, o, client.DryRunAll, strict)
	})
	if err != nil {
		return nil, fmt.Errorf("failed to validate VirtualizedControlPlane %s in a dry run: %w", manifest.GetName(), err)
	}
	plane := &v1alpha1.VirtualizedControlPlane{}
	return plane, runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, plane)
}
