package compat

import (
	"encoding/json"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const crdVersion = "kubevirt-redfish.io/v1alpha1"

func TestReleasedCRDFieldsAreUnchanged(t *testing.T) {
	t.Parallel()
	type crd struct {
		Spec   any
		Fields map[string]map[string]any
	}
	for file, released := range decode[map[string]crd](t, baseline.read(t, "crds.yaml")) {
		data, err := os.ReadFile(filepath.Join("../../manifests/base/crd", file))
		require.NoError(t, err)
		spec := decode[map[string]any](t, string(data))["spec"].(map[string]any)
		require.Equal(t, released.Spec, pruneTo(released.Spec, spec))

		fields := map[string]map[string]any{}
		for _, item := range spec["versions"].([]any) {
			if version := item.(map[string]any); version["served"].(bool) {
				flattenSchema(fields, version["name"].(string), version["schema"].(map[string]any)["openAPIV3Schema"])
			}
		}
		for path, want := range released.Fields {
			got := fields[path]
			if want["enum"] != nil && got["enum"] != nil { // new values are compatible
				require.Subset(t, got["enum"], want["enum"], "%s: %s", file, path)
				got["enum"] = want["enum"]
			}
			require.Equal(t, want, got, "%s: %s", file, path)
		}
	}
}

// flattenSchema adds the type, default and constraints of schema and of each field below it to fields.
func flattenSchema(fields map[string]map[string]any, path string, schema any) {
	fields[path] = map[string]any{}
	for keyword, value := range schema.(map[string]any) {
		switch keyword {
		case "description", "x-kubernetes-validations":
		case "items":
			flattenSchema(fields, path+"[]", value)
		case "properties":
			for name, property := range value.(map[string]any) {
				flattenSchema(fields, path+"."+name, property)
			}
		default:
			fields[path][keyword] = value
		}
	}
}

func findObject(t *testing.T, objects []*unstructured.Unstructured, kind, name string) *unstructured.Unstructured {
	t.Helper()
	for _, object := range objects {
		if object.GetKind() == kind && object.GetName() == name {
			return object
		}
	}
	require.FailNow(t, "objects.yaml has no "+kind+" "+name)
	return nil
}

// roundTrip decodes object strictly into a T and requires that encoding it again loses nothing.
func roundTrip[T any](t *testing.T, object *unstructured.Unstructured) *T {
	t.Helper()
	typed := new(T)
	require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(object.Object, typed, true))
	data, err := json.Marshal(typed)
	require.NoError(t, err)
	require.Equal(t, object.Object, pruneTo(object.Object, decode[unstructured.Unstructured](t, string(data)).Object))
	return typed
}

// A changed revision hash would restart every member of every control plane after an upgrade.
func TestReleasedCustomResourcesDecodeAndNeedNoRollout(t *testing.T) {
	forEachRelease(t, checkCustomResources)
}

func checkCustomResources(t *testing.T, r release) {
	objects := decode[[]*unstructured.Unstructured](t, r.read(t, "objects.yaml"))
	for _, object := range objectsOfKind(objects, "HostMaintenance") {
		roundTrip[v1alpha1.HostMaintenance](t, object)
	}
	for _, object := range objectsOfKind(objects, "VirtualizedControlPlane") {
		requireNoRollout(t, roundTrip[v1alpha1.VirtualizedControlPlane](t, object), objectsIn(objects, object.GetNamespace()))
	}
}

func requireNoRollout(t *testing.T, plane *v1alpha1.VirtualizedControlPlane, objects []*unstructured.Unstructured) {
	t.Helper()
	for i := range int(plane.Spec.Replicas) {
		desired, err := vmpolicy.Machine(plane, i, vmpolicy.Capabilities{})
		require.NoError(t, err)
		if i < len(plane.Status.Members) && plane.Status.Members[i].Phase == v1alpha1.MemberMissing {
			continue // the release has not created its VM
		}
		stored := roundTrip[kubevirtv1.VirtualMachine](t, findObject(t, objects, "VirtualMachine", desired.Name))
		require.NotEmpty(t, vmpolicy.Revision(stored))
		require.Equal(t, vmpolicy.Revision(stored), vmpolicy.Revision(desired), desired.Name)
		if len(plane.Spec.Members) > 0 {
			continue // an adopted VM keeps its own template and disks until its next restart
		}
		require.Empty(t, vmpolicy.Drift(desired, stored))
		for _, volume := range vmpolicy.DataVolumes(plane, i) {
			require.Equal(t, findObject(t, objects, "DataVolume", volume.Name).GetLabels(), volume.Labels)
		}
	}
}

const webhookConfig = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: kubevirt-redfish-guard}
webhooks: [{clientConfig: {url: "https://localhost"}}]`

func (c *cluster) serveControllerObjects(t *testing.T) {
	t.Helper()
	customResources := objectsOfKind(c.objects, "VirtualizedControlPlane", "HostMaintenance")
	c.serveObjects(t, append(customResources, decode[*unstructured.Unstructured](t, webhookConfig))...)
	// The simulator calls no webhook. Without the guard's answer to their probe, the commands would take the controller for stopped.
	c.mux.HandleFunc("POST /api/v1/namespaces/default/pods/virt-launcher-guard-probe/eviction", func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "the eviction guard is reachable", http.StatusForbidden)
	})
}

func TestControllerResumesFromReleasedObjects(t *testing.T) {
	forEachRelease(t, checkControllerResumes)
}

func checkControllerResumes(t *testing.T, r release) {
	c := restoreCluster(t, r)
	c.serveControllerObjects(t)
	// The control plane in namespace cp is at rest. Those in other namespaces have work left, which the scenarios follow.
	atRest := objectsIn(c.objects, "cp")
	nodes := objectsOfKind(c.objects, "Node")
	membersBefore := c.snapshot(t, atRest)
	nodesBefore := c.snapshot(t, nodes)

	controller := startController(t, c)
	waitForReconciles(t, c, controller.Metrics)
	require.Equal(t, nodesBefore, c.snapshot(t, nodes), "the cordon must survive an upgrade")

	runScenarios(t, c, harness.Client{}, "controller-scenarios.yaml")
	require.Equal(t, membersBefore, c.snapshot(t, atRest), "members, disks and BMC passwords must survive an upgrade")
	pdb := decode[policyv1.PodDisruptionBudget](t, c.api.Do(t, "GET /apis/policy/v1/namespaces/cp/poddisruptionbudgets/prod", nil).Text)
	require.Equal(t, 3, pdb.Spec.MinAvailable.IntValue(), "a control plane that is not connected must hold drains back")
}

func TestReleasedControllerMetricsAreServed(t *testing.T) {
	t.Parallel()
	c := restoreCluster(t, baseline)
	c.serveControllerObjects(t)
	controller := startController(t, c)

	// The guard's metric appears with the first eviction.
	pods := decode[corev1.PodList](t, c.api.Do(t, "GET /api/v1/namespaces/cp/pods", nil).Text)
	review := map[string]any{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": map[string]any{"namespace": "cp", "name": pods.Items[0].Name}}
	require.Equal(t, http.StatusOK, controller.Do(t, "POST /", review).Status)
	requireMetrics(t, controller.Metrics, baseline.read(t, "metrics-controller.txt"))
}

// snapshot returns the parts of the objects' live versions that the product writes, by path.
func (c *cluster) snapshot(t *testing.T, objects []*unstructured.Unstructured) map[string]any {
	t.Helper()
	state := map[string]any{}
	for _, stored := range objects {
		live := decode[unstructured.Unstructured](t, c.api.Do(t, "GET "+objectPath(stored), nil).Text)
		annotations := map[string]string{}
		maps.Copy(annotations, live.GetAnnotations())
		for _, added := range []string{"disk", "member-disk", "used-members", "identity-namespace", "member-status", "maintenance-uid"} { // by an upgrade
			delete(annotations, "kubevirt-redfish.io/"+added)
		}
		labels := live.GetLabels()
		if live.GetKind() == "PersistentVolumeClaim" { // an adopted member's claims get these with member-disk
			labels = map[string]string{}
			maps.Copy(labels, live.GetLabels())
			delete(labels, "vcp-cluster")
			delete(labels, "kubevirt-redfish.io/member")
		}
		if live.GetKind() == "PodDisruptionBudget" { // it is raised, because the control plane is not connected
			unstructured.RemoveNestedField(live.Object, "spec", "minAvailable")
		}
		state[objectPath(stored)] = []any{live.GetUID(), labels, annotations, live.Object["spec"], live.Object["data"]}
	}
	return state
}

// waitForReconciles waits until each controller has run once for each of its objects.
func waitForReconciles(t *testing.T, c *cluster, metrics harness.Client) {
	t.Helper()
	for _, kind := range []string{"VirtualizedControlPlane", "HostMaintenance"} {
		sample := regexp.MustCompile(`reconcile_time_seconds_count\{controller="` + strings.ToLower(kind) + `"\} (\d+)`)
		harness.Eventually(t, func() bool {
			match := sample.FindStringSubmatch(metrics.Try(t, "GET /metrics", nil).Text)
			return match != nil && decode[int](t, match[1]) >= len(objectsOfKind(c.objects, kind))
		}, "the %s controller did not reconcile", kind)
	}
}

// startController waits until the controller is ready.
func startController(t *testing.T, c *cluster, env ...string) harness.Server {
	t.Helper()
	controller := harness.Product(t).Listen(t, harness.FreeAddress(t), env, "controller", "--kubeconfig", c.kubeconfig, "--namespace", "bmc", "--leader-elect=false")
	controller.WaitReady(t)
	return controller
}
