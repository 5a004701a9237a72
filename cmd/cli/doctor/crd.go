package doctor

import (
	"bytes"
	"context"
	"encoding/json"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const crdKind = "CustomResourceDefinition"

func (in *installation) readCRD(ctx context.Context, name string) (*unstructured.Unstructured, error) {
	crd := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apiextensions.k8s.io/v1", "kind": crdKind}}
	return crd, in.client.Get(ctx, client.ObjectKey{Name: name}, crd)
}

func (in *installation) checkCRDs(ctx context.Context) (r report) {
	if in.controller == nil {
		return nil
	}
	for _, want := range in.manifests {
		if want.GetKind() != crdKind {
			continue
		}
		fix := "kubectl apply --server-side --force-conflicts -f " + want.file
		switch crd, err := in.readCRD(ctx, want.GetName()); {
		case isAbsent(err):
			r = append(r, failed.Because("CRD %s does not exist.", want.GetName()).WithFix(fix))
		case err != nil:
			r = append(r, in.notChecked(err)...)
		case crd.GetDeletionTimestamp() != nil:
			r = append(r, failed.Because("CRD %s is being deleted.", want.GetName()).WithFix("wait until it is gone, then: "+fix))
		case !bytes.Equal(versionsOf(crd), versionsOf(&want.Unstructured)):
			r = append(r, warning.Because("CRD %s is not the one of this version of kubevirt-redfish. An older CRD drops new fields.", want.GetName()).WithFix(fix))
		}
	}
	return orPassed(r, "The CRDs are current.")
}

// versionsOf returns JSON, in which numbers compare equal whatever their Go type.
func versionsOf(crd *unstructured.Unstructured) []byte {
	versions, _, _ := unstructured.NestedFieldNoCopy(crd.Object, "spec", "versions")
	text, _ := json.Marshal(versions) // it was decoded from JSON
	return text
}

// keepsField reports whether the API server stores a field of a version instead of pruning it.
func keepsField(crd *unstructured.Unstructured, version string, path ...string) bool {
	var node map[string]any
	versions, _, _ := unstructured.NestedSlice(crd.Object, "spec", "versions")
	for _, v := range versions {
		if v, _ := v.(map[string]any); v["name"] == version {
			node, _, _ = unstructured.NestedMap(v, "schema", "openAPIV3Schema")
		}
	}
	for _, name := range path {
		child, found, _ := unstructured.NestedMap(node, "properties", name)
		if !found {
			return node["x-kubernetes-preserve-unknown-fields"] == true
		}
		node = child
	}
	return true
}
