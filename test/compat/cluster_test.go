package compat

import (
	"bufio"
	"cmp"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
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
)

// cluster is a simulator that holds objects.yaml, behind a proxy. The simulator assigns new UIDs to VMs and to what
// it recreates, but volume names and stored records depend on the captured ones, so the proxy translates between the two.
type cluster struct {
	url, kubeconfig string
	mux             *http.ServeMux // of the proxy
	objects         []*unstructured.Unstructured
	faults          *sim.Faults
	release         release
	age             time.Duration // since the capture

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
			require.Equal(t, http.StatusOK, send(t, http.MethodPatch, c.url+objectPath(object), mergePatch, patch).status)
		}
		c.restoreUnseededState(t, object)
	}
	return c
}

// restoreUnseededState adds what records refer to, and what the simulator does not take from a seed.
func (c *cluster) restoreUnseededState(t *testing.T, object *unstructured.Unstructured) {
	t.Helper()
	url := c.url + objectPath(object)
	if status := object.Object["status"]; status != nil && object.GetKind() == "VirtualMachine" {
		step{Body: map[string]any{"status": status}}.write(t, http.MethodPatch, url+"/status", mergePatch)
	}
	if object.GetDeletionTimestamp() != nil && object.GetKind() == "PersistentVolumeClaim" {
		step{}.write(t, http.MethodDelete, url, nil)
	}
	if generation := object.GetAnnotations()[virtv1.VirtualMachineGenerationAnnotation]; generation != "" {
		annotations := map[string]any{virtv1.VirtualMachineGenerationAnnotation: generation}
		step{Body: map[string]any{"metadata": map[string]any{"annotations": annotations}}}.write(t, http.MethodPatch, url, mergePatch)
		isObserved := map[string]any{"status": map[string]any{"observedGeneration": decode[any](t, generation)}}
		step{Contains: isObserved, Status: http.StatusOK}.read(t, c.url+vmPath(object), nil)
	}
}

// readFixture returns a fixture as if it had just been captured on this cluster.
func (c *cluster) readFixture(t *testing.T, name string) string {
	t.Helper()
	return strings.ReplaceAll(shiftTimes(t, c.release.read(t, name), c.age), "127.0.0.1:18001", c.webAddress)
}

func newFleet(t *testing.T, objects []*unstructured.Unstructured) sim.Fleet {
	t.Helper()
	var seeds []runtime.Object
	for i := range 700 { // raises the resourceVersion above those stored in boot overrides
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
	finished := make(chan struct{})
	c.finishDownload, c.eventHeaders = sync.OnceFunc(func() { close(finished) }), make(chan http.Header, 100)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			c.eventHeaders <- r.Header
			return
		}
		select {
		case <-finished:
			_, _ = io.WriteString(w, "GUEST-CONTENT live\n")
		case <-r.Context().Done():
		}
	}))
	t.Cleanup(server.Close)
	c.webAddress = server.Listener.Addr().String()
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

func (c *cluster) startProxy(t *testing.T, simulator *sim.Server) {
	t.Helper()
	token := http.Header{"Authorization": {"Bearer " + simulator.RESTConfig().BearerToken}}
	var toSimulator, toCaptured []string
	for path, uid := range c.capturedUIDs(t) {
		live := decode[unstructured.Unstructured](t, send(t, http.MethodGet, simulator.URL()+path, token, nil).body)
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
	client, err := rest.HTTPClientFor(simulator.RESTConfig())
	require.NoError(t, err)
	c.mux.Handle("/", &replacingProxy{simulator.URL(), client, strings.NewReplacer(toSimulator...), strings.NewReplacer(toCaptured...)})
	server := httptest.NewServer(c.mux)
	t.Cleanup(server.Close)
	c.url = server.URL
	c.kubeconfig = writeKubeconfig(t, c.url)
}

// writeKubeconfig returns the path of a kubeconfig for a proxy, which needs no credentials.
func writeKubeconfig(t *testing.T, url string) string {
	t.Helper()
	const kubeconfig = `
current-context: test
contexts: [{name: test, context: {cluster: test}}]
clusters: [{name: test, cluster: {server: %q}}]`
	path := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(path, fmt.Appendf(nil, kubeconfig, url), 0o600))
	return path
}

// replacingProxy replaces text in requests and in response bodies. It forwards responses line by line, for watches.
type replacingProxy struct {
	target              string
	client              *http.Client
	requests, responses *strings.Replacer
}

func (p *replacingProxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, readErr := io.ReadAll(r.Body)
	url := p.target + p.requests.Replace(r.RequestURI)
	request, err := http.NewRequestWithContext(r.Context(), r.Method, url, strings.NewReader(p.requests.Replace(string(body))))
	if err := cmp.Or(readErr, err); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	request.Header = http.Header{"Accept": r.Header["Accept"], "Content-Type": r.Header["Content-Type"]}
	if strings.Contains(r.Header.Get("Content-Type"), "apply-patch") {
		// The simulator has no server-side apply. A merge patch does the same to a PDB that exists.
		request.Header.Set("Content-Type", mergePatch.Get("Content-Type"))
		request.URL.RawQuery = ""
	}
	response, err := p.client.Do(request)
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
