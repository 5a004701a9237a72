package fleet

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// served is an object of [API].
type served struct {
	labels  labels.Set
	fields  fields.Set
	encoded json.RawMessage
}

// API returns an API server for commands. A list has one page. It allows everything and accepts every write, but stores nothing.
func API(t testing.TB, objects []client.Object) http.Handler {
	t.Helper()
	scheme := hosting.Scheme()
	byKind := map[schema.GroupVersionKind][]served{}
	for _, o := range objects {
		kind, err := apiutil.GVKForObject(o, scheme)
		require.NoError(t, err)
		o.GetObjectKind().SetGroupVersionKind(kind)
		o.SetResourceVersion("1")
		s := served{labels: o.GetLabels(), fields: fields.Set{"metadata.namespace": o.GetNamespace(), "metadata.name": o.GetName()}}
		if pod, isPod := o.(*corev1.Pod); isPod {
			s.fields["spec.nodeName"] = pod.Spec.NodeName
		}
		s.encoded, err = json.Marshal(o)
		require.NoError(t, err)
		byKind[kind] = append(byKind[kind], s)
	}
	mux := http.NewServeMux()
	resources := map[schema.GroupVersion][]metav1.APIResource{}
	for kind := range scheme.AllKnownTypes() {
		version, all := kind.GroupVersion(), byKind[kind]
		if scheme.Recognizes(version.WithKind(kind.Kind+"List")) || strings.HasSuffix(kind.Kind, "Review") {
			serveKind(mux, kind, all)
			isNamespaced := len(all) > 0 && all[0].fields["metadata.namespace"] != ""
			resource := metav1.APIResource{Name: pluralOf(kind), Kind: kind.Kind, Namespaced: isNamespaced}
			resources[version] = append(resources[version], resource)
		}
	}
	serveDiscovery(mux, resources)
	mux.HandleFunc("POST /apis/authorization.k8s.io/v1/", func(w http.ResponseWriter, _ *http.Request) {
		respond(w, json.RawMessage(`{"status": {"allowed": true}}`))
	})
	for _, method := range []string{http.MethodPost, http.MethodPut} {
		mux.HandleFunc(method+" /", func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			w.Header().Set("Content-Type", r.Header.Get("Content-Type"))
			_, _ = w.Write(body)
		})
	}
	mux.HandleFunc("/", http.NotFound)
	return mux
}

func pathOf(version schema.GroupVersion) string {
	if version.Group == "" {
		return "/api/v1"
	}
	return "/apis/" + version.String()
}

func pluralOf(kind schema.GroupVersionKind) string {
	plural, _ := meta.UnsafeGuessKindToResource(kind)
	return plural.Resource
}

func serveDiscovery(mux *http.ServeMux, resources map[schema.GroupVersion][]metav1.APIResource) {
	documents := map[string]any{"/api": metav1.APIVersions{Versions: []string{"v1"}}}
	groups := map[string]metav1.APIGroup{}
	for version, all := range resources {
		documents[pathOf(version)] = metav1.APIResourceList{GroupVersion: version.String(), APIResources: all}
		listed := metav1.GroupVersionForDiscovery{GroupVersion: version.String(), Version: version.Version}
		groups[version.Group] = metav1.APIGroup{Name: version.Group, Versions: append(groups[version.Group].Versions, listed)}
	}
	delete(groups, "")
	documents["/apis"] = metav1.APIGroupList{Groups: slices.Collect(maps.Values(groups))}
	for path, document := range documents {
		mux.HandleFunc("GET "+path, func(w http.ResponseWriter, _ *http.Request) { respond(w, document) })
	}
}

func serveKind(mux *http.ServeMux, kind schema.GroupVersionKind, all []served) {
	byName := map[string]json.RawMessage{}
	for _, s := range all {
		byName[s.fields["metadata.namespace"]+"/"+s.fields["metadata.name"]] = s.encoded
	}
	get := func(w http.ResponseWriter, r *http.Request) {
		if encoded := byName[r.PathValue("namespace")+"/"+r.PathValue("name")]; encoded != nil {
			respond(w, encoded)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusNotFound)
		status := apierrors.NewNotFound(schema.GroupResource{Group: kind.Group, Resource: pluralOf(kind)}, r.PathValue("name")).Status()
		status.APIVersion, status.Kind = "v1", "Status"
		respond(w, status)
	}
	for _, scope := range []string{"/", "/namespaces/{namespace}/"} {
		path := pathOf(kind.GroupVersion()) + scope + pluralOf(kind)
		mux.HandleFunc("GET "+path, func(w http.ResponseWriter, r *http.Request) { serveList(w, r, kind, all) })
		mux.HandleFunc("GET "+path+"/{name}", get)
		mux.HandleFunc("PATCH "+path+"/{name}", get)
	}
}

func serveList(w http.ResponseWriter, r *http.Request, kind schema.GroupVersionKind, all []served) {
	byLabel, labelErr := labels.Parse(r.FormValue("labelSelector"))
	byField, fieldErr := fields.ParseSelector(r.FormValue("fieldSelector"))
	if labelErr != nil || fieldErr != nil {
		http.Error(w, "malformed selector", http.StatusBadRequest)
		return
	}
	var items []string
	for _, s := range all {
		isInScope := r.PathValue("namespace") == "" || r.PathValue("namespace") == s.fields["metadata.namespace"]
		if isInScope && byLabel.Matches(s.labels) && byField.Matches(s.fields) {
			items = append(items, string(s.encoded))
		}
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = fmt.Fprintf(w, `{"apiVersion": %q, "kind": "%sList", "items": [%s]}`, kind.GroupVersion(), kind.Kind, strings.Join(items, ","))
}

func respond(w http.ResponseWriter, document any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(document) // fails only if the client is gone
}
