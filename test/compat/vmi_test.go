package compat

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// The simulator cannot be given a VMI. To get one that does not follow from its VM, such as an installer's, the VM is
// seeded with the VMI as its template, and gets its own spec back before the product starts.

const vmiKind = "VirtualMachineInstance"

// vmiOf returns nil unless object is a VM whose VMI is among the objects.
func vmiOf(object *unstructured.Unstructured, objects []*unstructured.Unstructured) *unstructured.Unstructured {
	for _, vmi := range objectsOfKind(objects, vmiKind) {
		if vmPath(vmi) == objectPath(object) {
			return vmi
		}
	}
	return nil
}

func vmPath(vmi *unstructured.Unstructured) string {
	return strings.Replace(objectPath(vmi), "/virtualmachineinstances/", "/virtualmachines/", 1)
}

// specThatRuns returns the spec of a VM from which the simulator seeds the VMI.
func specThatRuns(vmi *unstructured.Unstructured) map[string]any {
	metadata := map[string]any{"labels": vmi.GetLabels(), "annotations": vmi.GetAnnotations()}
	return map[string]any{"runStrategy": "Always", "template": map[string]any{"metadata": metadata, "spec": vmi.Object["spec"]}}
}

// restoreVMAround gives the VMI's VM its captured spec, and takes the VMI as far towards its end as it was.
func (c *cluster) restoreVMAround(t *testing.T, vmi *unstructured.Unstructured) {
	t.Helper()
	vm := findObject(t, objectsIn(c.objects, vmi.GetNamespace()), "VirtualMachine", vmi.GetName())
	replaceSpec := []any{map[string]any{"op": "replace", "path": "/spec", "value": vm.Object["spec"]}}
	jsonPatch := http.Header{"Content-Type": {"application/json-patch+json"}}
	step{Body: replaceSpec, Status: http.StatusOK}.write(t, c.api.With(jsonPatch), "PATCH "+vmPath(vmi))

	if vmi.GetDeletionTimestamp() != nil { // its guest ignores the request to shut down
		response := c.api.Do(t, "DELETE "+objectPath(vmi), nil)
		require.Equal(t, http.StatusOK, response.Status, response.Text)
	}
	phase, _, _ := unstructured.NestedString(vmi.Object, "status", "phase")
	if phase == string(virtv1.Succeeded) {
		shutDown := map[string]any{"metadata": map[string]any{"annotations": map[string]any{guest.KeyDo: "shutdown"}}}
		step{Body: shutDown, Status: http.StatusOK}.write(t, c.api.With(mergePatch), "PATCH "+objectPath(vmi))
	}
	hasPhase := map[string]any{"status": map[string]any{"phase": phase}}
	step{Contains: hasPhase, Status: http.StatusOK}.read(t, c.api, objectPath(vmi))
}
