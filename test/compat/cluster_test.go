package compat

import (
	"bufio"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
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

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// cluster is a simulator that holds objects.yaml, behind a proxy. The simulator assigns new UIDs to VMs, but volume
// names are hashes of the captured ones, so the proxy translates between the two.
type cluster struct {
	url, kubeconfig string
	mux             *http.ServeMux // of the proxy
	objects         []*unstructured.Unstructured
	faults          *sim.Faults
	age             time.Duration // since the capture

	// webURL replaces the captured address of images and event subscribers. Downloads block until finishDownload.
	webURL         string
	finishDownload func()
	eventHeaders   chan http.Header
}

func restoreCluster(t *testing.T) *cluster {
	t.Helper()
	c := &cluster{mux: http.NewServeMux(), age: time.Duration(time.Now().Unix()-capturedAt) * time.Second}
	c.startWebServer(t)
	c.objects = decode[[]*unstructured.Unstructured](t, c.readFixture(t, "objects.yaml"))
	simulator, err := sim.Start(t.Context(), sim.Options{Fleet: newFleet(t, c.objects), CDI: "1.65"})
	require.NoError(t, err)
	t.Cleanup(simulator.Close)
	c.faults = simulator.Faults()
	c.startProxy(t, simulator)
	for _, object := range c.objects {
		if isOwnedByVM(object) {
			patch := map[string]any{"metadata": map[string]any{"ownerReferences": object.GetOwnerReferences()}}
			require.Equal(t, http.StatusOK, send(t, http.MethodPatch, c.url+objectPath(object), mergePatch, patch).status)
		}
	}
	return c
}

// readFixture returns a fixture as if it had just been captured on this cluster.
func (c *cluster) readFixture(t *testing.T, name string) string {
	t.Helper()
	return strings.ReplaceAll(shiftTimes(t, readFixture(t, name), c.age), "http://127.0.0.1:18001", c.webURL)
}

func newFleet(t *testing.T, objects []*unstructured.Unstructured) sim.Fleet {
	t.Helper()
	var seeds []runtime.Object
	for i := range 400 { // raises the resourceVersion above those stored in boot overrides
		seeds = append(seeds, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint("filler-", i)}})
	}
	for _, object := range objects {
		if object.GetAPIVersion() == crdVersion {
			continue
		}
		object = object.DeepCopy()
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
	c.webURL = server.URL
}

func (c *cluster) startProxy(t *testing.T, simulator *sim.Server) {
	t.Helper()
	token := http.Header{"Authorization": {"Bearer " + simulator.RESTConfig().BearerToken}}
	var toSimulator, toCaptured []string
	for _, object := range c.objects {
		if object.GetKind() == "VirtualMachine" {
			vm := decode[unstructured.Unstructured](t, send(t, http.MethodGet, simulator.URL()+objectPath(object), token, nil).body)
			// Only whole JSON values: inside annotations and as keys of Secrets, the captured UIDs are stored.
			captured, assigned := fmt.Sprintf(":%q", object.GetUID()), fmt.Sprintf(":%q", vm.GetUID())
			toSimulator, toCaptured = append(toSimulator, captured, assigned), append(toCaptured, assigned, captured)
		}
	}
	client, err := rest.HTTPClientFor(simulator.RESTConfig())
	require.NoError(t, err)
	c.mux.Handle("/", &replacingProxy{simulator.URL(), client, strings.NewReplacer(toSimulator...), strings.NewReplacer(toCaptured...)})
	server := httptest.NewServer(c.mux)
	t.Cleanup(server.Close)
	c.url, c.kubeconfig = server.URL, filepath.Join(t.TempDir(), "kubeconfig")
	const kubeconfig = `
current-context: test
contexts: [{name: test, context: {cluster: test}}]
clusters: [{name: test, cluster: {server: %q}}]`
	require.NoError(t, os.WriteFile(c.kubeconfig, fmt.Appendf(nil, kubeconfig, c.url), 0o600))
}

// replacingProxy replaces text in request and response bodies. It forwards responses line by line, for watches.
type replacingProxy struct {
	target              string
	client              *http.Client
	requests, responses *strings.Replacer
}

func (p *replacingProxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, readErr := io.ReadAll(r.Body)
	request, err := http.NewRequestWithContext(r.Context(), r.Method, p.target+r.RequestURI, strings.NewReader(p.requests.Replace(string(body))))
	if err := cmp.Or(readErr, err); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	request.Header = http.Header{"Accept": r.Header["Accept"], "Content-Type": r.Header["Content-Type"]}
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

// stubObjects serves objects of kinds that the simulator lacks, one per kind. Writes succeed and change nothing.
func (c *cluster) stubObjects(t *testing.T, objects ...*unstructured.Unstructured) {
	t.Helper()
	groups := decode[metav1.APIGroupList](t, send(t, http.MethodGet, c.url+"/apis", nil, nil).body)
	resources := map[string][]metav1.APIResource{}
	for _, object := range objects {
		version, kind := object.GetAPIVersion(), object.GroupVersionKind()
		if resources[version] == nil {
			groups.Groups = append(groups.Groups, metav1.APIGroup{Name: kind.Group, Versions: []metav1.GroupVersionForDiscovery{{GroupVersion: version, Version: kind.Version}}})
		}
		resources[version] = append(resources[version], metav1.APIResource{Name: resourceName(object), Kind: kind.Kind, Namespaced: object.GetNamespace() != ""})
		c.stubPath(objectPath(object), object)
		c.stubPath(objectPath(object)+"/status", object)
		c.stubPath("/apis/"+version+"/"+resourceName(object), map[string]any{"apiVersion": version, "kind": kind.Kind + "List", "items": []any{object}})
	}
	for version, list := range resources {
		c.stubPath("/apis/"+version, metav1.APIResourceList{GroupVersion: version, APIResources: list})
	}
	c.stubPath("/apis", groups)
}

func (c *cluster) stubPath(path string, body any) {
	c.mux.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch query := r.URL.Query(); {
		case query.Has("sendInitialEvents"):
			w.WriteHeader(http.StatusBadRequest) // the client falls back to a list
		case query.Has("watch"):
			w.(http.Flusher).Flush()
			<-r.Context().Done()
		default:
			_ = json.NewEncoder(w).Encode(body)
		}
	})
}
