package compat

import (
	"bufio"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// cluster is a simulator that holds objects.yaml, behind a proxy. The simulator assigns new UIDs to VMs and to what
// it recreates, but volume names and stored records depend on the captured ones, so the proxy translates between the two.
type cluster struct {
	api        harness.Client
	kubeconfig string
	mux        *http.ServeMux // of the proxy
	objects    []*unstructured.Unstructured
	faults     *sim.Faults
	release    release
	age        time.Duration // since the capture

	// webAddress replaces the captured address of images and event subscribers. Downloads block until finishDownload.
	webAddress     string
	finishDownload func()
	eventHeaders   chan http.Header
}

func restoreCluster(t *testing.T, r release) *cluster {
	t.Helper()
	c := &cluster{mux: http.NewServeMux(), release: r, age: r.age(t)}
	c.startWebServer(t)
	c.objects = decode[[]*unstructured.Unstructured](t, c.readFixture(t, "objects.yaml"))
	simulator, err := sim.Start(t.Context(), sim.Options{Fleet: newFleet(t, c.objects), CDI: "1.65"})
	require.NoError(t, err)
	t.Cleanup(simulator.Close)
	c.faults = simulator.Faults()
	c.startProxy(t, simulator)
	for _, object := range c.objects {
		if object.GetKind() == vmiKind {
			c.restoreVMAround(t, object)
		}
		if isOwnedByVM(object) {
			patch := map[string]any{"metadata": map[string]any{"ownerReferences": object.GetOwnerReferences()}}
			require.Equal(t, http.StatusOK, c.api.With(mergePatch).Do(t, "PATCH "+objectPath(object), patch).Status)
		}
		c.restoreUnseededState(t, object)
	}
	return c
}

// restoreUnseededState adds what records refer to, and what the simulator does not take from a seed.
func (c *cluster) restoreUnseededState(t *testing.T, object *unstructured.Unstructured) {
	t.Helper()
	path := objectPath(object)
	if status := object.Object["status"]; status != nil && object.GetKind() == "VirtualMachine" {
		step{Body: map[string]any{"status": status}}.write(t, c.api.With(mergePatch), "PATCH "+path+"/status")
	}
	if object.GetDeletionTimestamp() != nil && object.GetKind() == "PersistentVolumeClaim" {
		step{}.write(t, c.api, "DELETE "+path)
	}
	if generation := object.GetAnnotations()[virtv1.VirtualMachineGenerationAnnotation]; generation != "" {
		annotations := map[string]any{virtv1.VirtualMachineGenerationAnnotation: generation}
		step{Body: map[string]any{"metadata": map[string]any{"annotations": annotations}}}.write(t, c.api.With(mergePatch), "PATCH "+path)
		isObserved := map[string]any{"status": map[string]any{"observedGeneration": decode[any](t, generation)}}
		step{Contains: isObserved, Status: http.StatusOK}.read(t, c.api, vmPath(object))
	}
}

// readFixture returns a fixture as if it had just been captured on this cluster.
func (c *cluster) readFixture(t *testing.T, name string) string {
	t.Helper()
	const captured = "127.0.0.1:18001"
	moved := strings.NewReplacer(captured, c.webAddress, imageHash(captured), imageHash(c.webAddress))
	return moved.Replace(shiftTimes(t, c.release.read(t, name), c.age))
}

// imageHash returns what the releases write in the annotation disk-request for the members' image on that server.
func imageHash(address string) string {
	return fmt.Sprintf("%.5x", sha256.Sum256(fmt.Appendf(nil, `[{"http":{"url":"http://%s/os.img"}},null]`, address)))
}

func newFleet(t *testing.T, objects []*unstructured.Unstructured) sim.Fleet {
	t.Helper()
	var seeds []runtime.Object
	for i := range 1200 { // raises the resourceVersion above those stored in boot overrides
		seeds = append(seeds, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint("filler-", i)}})
	}
	for _, object := range objects {
		if object.GetAPIVersion() == crdVersion || object.GetKind() == vmiKind {
			continue
		}
		object = object.DeepCopy()
		if vmi := vmiOf(object, objects); vmi != nil {
			object.Object["spec"] = specThatRuns(vmi)
		}
		if isOwnedByVM(object) {
			object.SetOwnerReferences(nil) // it would be garbage-collected before the VM exists
		}
		if object.GetKind() == "Node" { // the captured ones had neither a kubelet nor a virt-handler to describe them
			status, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&fixture.Node(0).Status)
			require.NoError(t, err)
			require.NoError(t, unstructured.SetNestedField(object.Object, status["allocatable"], "status", "allocatable"))
			require.NoError(t, unstructured.SetNestedField(object.Object, "true", "metadata", "labels", "machine-type.node.kubevirt.io/q35"))
		}
		if data, ok := object.Object["stringData"].(map[string]any); ok {
			for key, value := range data {
				data[key] = base64.StdEncoding.EncodeToString([]byte(value.(string)))
			}
			object.Object["data"] = data
			delete(object.Object, "stringData")
		}
		seeds = append(seeds, object)
	}
	fleet, err := sim.FleetOf(seeds...)
	require.NoError(t, err)
	return fleet
}

func isOwnedByVM(object *unstructured.Unstructured) bool {
	owners := object.GetOwnerReferences()
	return len(owners) > 0 && owners[0].Kind == "VirtualMachine"
}

func resourceName(object *unstructured.Unstructured) string {
	return strings.ToLower(object.GetKind()) + "s"
}

func objectPath(object *unstructured.Unstructured) string {
	path := "/apis/" + object.GetAPIVersion()
	if object.GetAPIVersion() == "v1" {
		path = "/api/v1"
	}
	if object.GetNamespace() != "" {
		path += "/namespaces/" + object.GetNamespace()
	}
	return path + "/" + resourceName(object) + "/" + object.GetName()
}

func (c *cluster) startWebServer(t *testing.T) {
	t.Helper()
	var image http.Handler
	image, c.finishDownload = harness.HoldDownloads(harness.GuestImage("live").Unshared())
	c.eventHeaders = make(chan http.Header, 100)
	mux := http.NewServeMux()
	mux.Handle("/", image)
	mux.HandleFunc("POST /", func(_ http.ResponseWriter, r *http.Request) { c.eventHeaders <- r.Header })
	c.webAddress = harness.Serve(t, mux).Listener.Addr().String()
}

// capturedUIDs returns, by path, the UIDs of the objects to which the simulator gives new ones.
func (c *cluster) capturedUIDs(t *testing.T) map[string]string {
	t.Helper()
	uids := decode[map[string]string](t, c.release.read(t, "uids.yaml"))
	for _, object := range objectsOfKind(c.objects, "VirtualMachine", vmiKind) {
		uids[objectPath(object)] = string(object.GetUID())
	}
	return uids
}

func objectsOfKind(objects []*unstructured.Unstructured, kinds ...string) []*unstructured.Unstructured {
	return slices.DeleteFunc(slices.Clone(objects), func(object *unstructured.Unstructured) bool {
		return !slices.Contains(kinds, object.GetKind())
	})
}

func objectsIn(objects []*unstructured.Unstructured, namespace string) []*unstructured.Unstructured {
	return slices.DeleteFunc(slices.Clone(objects), func(object *unstructured.Unstructured) bool {
		return object.GetNamespace() != namespace
	})
}

func (c *cluster) startProxy(t *testing.T, simulator *sim.Server) {
	t.Helper()
	client, err := rest.HTTPClientFor(simulator.RESTConfig())
	require.NoError(t, err)
	direct := harness.Client{URL: simulator.URL(), HTTP: client}
	var toSimulator, toCaptured []string
	for path, uid := range c.capturedUIDs(t) {
		live := decode[unstructured.Unstructured](t, direct.Do(t, "GET "+path, nil).Text)
		if strings.HasSuffix(path, "/pods") {
			live = c.protectOnlyPod(t, live)
		}
		require.NotEmpty(t, live.GetUID(), "the simulator has not recreated %s", path)
		// Only whole JSON values: inside annotations and as keys of Secrets, the captured UIDs are stored.
		captured := fmt.Sprintf(":%q", uid)
		assigned := fmt.Sprintf(":%q", live.GetUID())
		toSimulator = append(toSimulator, captured, assigned)
		toCaptured = append(toCaptured, assigned, captured)
		if strings.Contains(path, "/persistentvolumeclaims/") { // the precondition of its deletion is sent as protobuf
			const uidField = "\x0a\x24"
			toSimulator = append(toSimulator, uidField+uid, uidField+string(live.GetUID()))
		}
		// The selector by which the server finds the pod with a VMI's serial console log.
		const createdBy = "created-by%3D"
		toSimulator = append(toSimulator, createdBy+uid, createdBy+string(live.GetUID()))
	}
	c.mux.Handle("/", &replacingProxy{direct, strings.NewReplacer(toSimulator...), strings.NewReplacer(toCaptured...)})
	// The replacing proxy cannot carry a WebSocket.
	c.mux.Handle("/apis/subresources.kubevirt.io/v1/namespaces/{namespace}/virtualmachineinstances/{name}/console", harness.APIProxy(t, simulator.RESTConfig()))
	c.api = harness.Client{URL: harness.Serve(t, c.mux).URL}
	c.kubeconfig = harness.KubeconfigFile(t, &rest.Config{Host: c.api.URL})
}

// protectOnlyPod returns the one pod of a list, because a launcher's name is random. The only record that refers to a pod is
// that of a failed move, so the cluster goes on refusing to delete it.
func (c *cluster) protectOnlyPod(t *testing.T, list unstructured.Unstructured) unstructured.Unstructured {
	t.Helper()
	pods, err := list.ToList()
	require.NoError(t, err)
	require.Len(t, pods.Items, 1)
	pod := pods.Items[0]
	c.mux.HandleFunc("DELETE /api/v1/namespaces/"+pod.GetNamespace()+"/pods/"+pod.GetName(), func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusForbidden)
	})
	return pod
}

// replacingProxy replaces text in requests and in response bodies. It forwards responses line by line, for watches.
type replacingProxy struct {
	target              harness.Client
	requests, responses *strings.Replacer
}

func (p *replacingProxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	uri := p.requests.Replace(r.RequestURI)
	header := http.Header{"Accept": r.Header["Accept"], "Content-Type": r.Header["Content-Type"]}
	if strings.Contains(r.Header.Get("Content-Type"), "apply-patch") {
		// The simulator has no server-side apply. A merge patch does the same to a PDB that exists.
		header.Set("Content-Type", mergePatch.Get("Content-Type"))
		uri, _, _ = strings.Cut(uri, "?")
	}
	response, err := p.target.With(header).Open(r.Context(), r.Method+" "+uri, harness.Raw(p.requests.Replace(string(body))))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer func() { _ = response.Body.Close() }()
	w.Header()["Content-Type"] = response.Header["Content-Type"]
	w.WriteHeader(response.StatusCode)
	for reader := bufio.NewReader(response.Body); err == nil; {
		w.(http.Flusher).Flush()
		var line string
		line, err = reader.ReadString('\n')
		_, _ = p.responses.WriteString(w, line)
	}
}
