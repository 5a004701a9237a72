package compat

import (
	"encoding/json"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// objectStore serves the objects of one kind that the simulator lacks. It supports get, list, watch, update and merge
// patch, with optimistic locking. It creates and deletes nothing.
type objectStore struct {
	mutex sync.Mutex
	// history holds every version of every object, and is only appended to. A resourceVersion is an index plus one.
	history []*unstructured.Unstructured
	// changed is closed and replaced by each write.
	changed chan struct{}
}

// serveObjects adds objects of kinds that the simulator lacks to the cluster and to its discovery.
func (c *cluster) serveObjects(t *testing.T, objects ...*unstructured.Unstructured) {
	t.Helper()
	groups := decode[metav1.APIGroupList](t, c.api.Do(t, "GET /apis", nil).Text)
	resources := map[string][]metav1.APIResource{}
	stores := map[string]*objectStore{}
	for _, object := range objects {
		version := object.GetAPIVersion()
		kind := object.GroupVersionKind()
		if resources[version] == nil {
			groups.Groups = append(groups.Groups, metav1.APIGroup{Name: kind.Group, Versions: []metav1.GroupVersionForDiscovery{{GroupVersion: version, Version: kind.Version}}})
		}
		if stores[kind.Kind] == nil {
			stores[kind.Kind] = c.addStore(object)
			resources[version] = append(resources[version], metav1.APIResource{Name: resourceName(object), Kind: kind.Kind, Namespaced: object.GetNamespace() != ""})
		}
		stores[kind.Kind].add(object.DeepCopy())
	}
	for version, list := range resources {
		c.serveConstant("/apis/"+version, metav1.APIResourceList{GroupVersion: version, APIResources: list})
	}
	c.serveConstant("/apis", groups)
}

func (c *cluster) serveConstant(path string, body any) {
	c.mux.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, body) })
}

// addStore routes the paths of the example's kind to a new, empty store.
func (c *cluster) addStore(example *unstructured.Unstructured) *objectStore {
	s := &objectStore{changed: make(chan struct{})}
	for _, scope := range []string{"/", "/namespaces/{namespace}/"} {
		collection := "/apis/" + example.GetAPIVersion() + scope + resourceName(example)
		c.mux.HandleFunc("GET "+collection, s.serveCollection)
		c.mux.HandleFunc(collection+"/{name}", s.serveObject)
		c.mux.HandleFunc(collection+"/{name}/status", s.serveObject)
	}
	return s
}

// add stores a new version. While the store is served, the caller must hold the mutex.
func (s *objectStore) add(object *unstructured.Unstructured) {
	object.SetResourceVersion(strconv.Itoa(len(s.history) + 1))
	s.history = append(s.history, object)
	close(s.changed)
	s.changed = make(chan struct{})
}

func (s *objectStore) snapshot() (history []*unstructured.Unstructured, changed <-chan struct{}) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.history, s.changed
}

// latest returns the last version of each object, by NAMESPACE/NAME.
func latest(history []*unstructured.Unstructured) map[string]*unstructured.Unstructured {
	objects := map[string]*unstructured.Unstructured{}
	for _, object := range history {
		objects[object.GetNamespace()+"/"+object.GetName()] = object
	}
	return objects
}

func (s *objectStore) serveCollection(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Has("sendInitialEvents") {
		w.WriteHeader(http.StatusBadRequest) // the client falls back to a list
		return
	}
	if r.URL.Query().Has("watch") {
		s.serveWatch(w, r)
		return
	}
	history, _ := s.snapshot()
	list := &unstructured.UnstructuredList{}
	list.SetAPIVersion(history[0].GetAPIVersion())
	list.SetKind(history[0].GetKind() + "List")
	list.SetResourceVersion(strconv.Itoa(len(history)))
	for _, object := range latest(history) {
		if isInScope(r, object) {
			list.Items = append(list.Items, *object)
		}
	}
	writeJSON(w, list)
}

func isInScope(r *http.Request, object *unstructured.Unstructured) bool {
	return r.PathValue("namespace") == "" || r.PathValue("namespace") == object.GetNamespace()
}

func (s *objectStore) serveWatch(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	sent, _ := strconv.Atoi(r.URL.Query().Get("resourceVersion")) // without one, the watch starts at the beginning
	for {
		history, changed := s.snapshot()
		for _, object := range history[sent:] {
			if isInScope(r, object) {
				writeJSON(w, map[string]any{"type": "MODIFIED", "object": object})
			}
		}
		sent = len(history)
		w.(http.Flusher).Flush()
		select {
		case <-changed:
		case <-r.Context().Done():
			return
		}
	}
}

func (s *objectStore) serveObject(w http.ResponseWriter, r *http.Request) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	current := latest(s.history)[r.PathValue("namespace")+"/"+r.PathValue("name")]
	if current == nil {
		http.NotFound(w, r)
		return
	}
	if r.Method == http.MethodGet {
		writeJSON(w, current)
		return
	}
	next, err := applyWrite(r, current)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if next.GetResourceVersion() != current.GetResourceVersion() {
		http.Error(w, "the object has been modified", http.StatusConflict)
		return
	}
	s.add(next)
	writeJSON(w, next)
}

// applyWrite returns the result of a PUT or a merge patch, with the resourceVersion that the client expects.
func applyWrite(r *http.Request, current *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, err
	}
	next := &unstructured.Unstructured{}
	if r.Method == http.MethodPut {
		return next, next.UnmarshalJSON(body)
	}
	if !strings.Contains(r.Header.Get("Content-Type"), "merge-patch") {
		return nil, http.ErrNotSupported
	}
	original, err := current.MarshalJSON()
	if err != nil {
		return nil, err
	}
	patched, err := jsonpatch.MergePatch(original, body)
	if err != nil {
		return nil, err
	}
	return next, next.UnmarshalJSON(patched)
}

func writeJSON(w http.ResponseWriter, body any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(body) // the client has gone
}
