package contract

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// kind identifies an API resource.
type kind struct{ group, version, plural string }

var (
	vms                 = kind{"kubevirt.io", "v1", "virtualmachines"}
	vmis                = kind{"kubevirt.io", "v1", "virtualmachineinstances"}
	dataVolumes         = kind{"cdi.kubevirt.io", "v1beta1", "datavolumes"}
	pvcs                = kind{"", "v1", "persistentvolumeclaims"}
	configMaps          = kind{"", "v1", "configmaps"}
	secrets             = kind{"", "v1", "secrets"}
	namespaces          = kind{"", "v1", "namespaces"}
	pods                = kind{"", "v1", "pods"}
	nodes               = kind{"", "v1", "nodes"}
	leases              = kind{"coordination.k8s.io", "v1", "leases"}
	events              = kind{"", "v1", "events"}
	controllerRevisions = kind{"apps", "v1", "controllerrevisions"}
	migrations          = kind{"kubevirt.io", "v1", "virtualmachineinstancemigrations"}
	snapshots           = kind{"snapshot.kubevirt.io", "v1beta1", "virtualmachinesnapshots"}
	restores            = kind{"snapshot.kubevirt.io", "v1beta1", "virtualmachinerestores"}
	clones              = kind{"clone.kubevirt.io", "v1beta1", "virtualmachineclones"}
	pdbs                = kind{"policy", "v1", "poddisruptionbudgets"}
)

func (k kind) root() string {
	if k.group == "" {
		return "/api/" + k.version
	}
	return "/apis/" + k.group + "/" + k.version
}

// clusterPath returns the path of a cluster-scoped object or, without a name, of a cluster-wide list.
func (k kind) clusterPath(name string) string {
	return strings.TrimSuffix(k.root()+"/"+k.plural+"/"+name, "/")
}

// testNS is the namespace that a test shares with its rows.
type testNS struct {
	*testing.T
	*backend
	*watchCache
	name          string
	singleBackend bool // its rows do not count as shared
	isRechecking  bool // a watch event has woken a wait
}

// newNamespace creates a namespace for the duration of a test.
func newNamespace(t *testing.T, b *backend) *testNS {
	t.Helper()
	s := &testNS{T: t, backend: b}
	s.name = s.create(namespaces.clusterPath(""), object{"metadata": map[string]any{"generateName": "contract-"}}).name()
	if !b.ephemeral {
		t.Cleanup(func() { s.deleteOnCleanup(namespaces.clusterPath(s.name)) })
	}
	s.watchCache = newWatchCache(t, b, s.name)
	return s
}

// forSubtest reuses the namespace in a subtest, because deleting a namespace costs one request per kind.
func (s *testNS) forSubtest(t *testing.T) *testNS {
	c := *s
	c.T = t
	return &c
}

// path returns the path of an object or, without a name, of its collection.
func (s *testNS) path(k kind, name string) string {
	return strings.TrimSuffix(fmt.Sprintf("%s/namespaces/%s/%s/%s", k.root(), s.name, k.plural, name), "/")
}

func (s *testNS) request(method, path string, body any) response {
	s.Helper()
	resp, err := s.do(s.Context(), method, path, "", body)
	require.NoError(s, err)
	return resp
}

func (s *testNS) patch(contentType, path string, body any) response {
	s.Helper()
	resp, err := s.do(s.Context(), http.MethodPatch, path, contentType, body)
	require.NoError(s, err)
	return resp
}

// merge applies a merge patch and requires it to succeed.
func (s *testNS) merge(k kind, name string, body object) object {
	s.Helper()
	resp := s.patch(mergePatch, s.path(k, name), body)
	require.Equal(s, http.StatusOK, resp.code, resp)
	return resp.body
}

// create posts an object and requires it to be created.
func (s *testNS) create(path string, o object) object {
	s.Helper()
	resp := s.request(http.MethodPost, path, o)
	require.Equal(s, http.StatusCreated, resp.code, resp)
	return resp.body
}

// get does a live read. It returns nil if the object does not exist.
func (s *testNS) get(k kind, name string) object {
	s.Helper()
	resp := s.request(http.MethodGet, s.path(k, name), nil)
	if resp.code == http.StatusNotFound {
		return nil
	}
	require.Equal(s, http.StatusOK, resp.code, resp)
	return resp.body
}

// remove deletes an object with the given DeleteOptions.
func (s *testNS) remove(k kind, name string, options any) response {
	s.Helper()
	return s.request(http.MethodDelete, s.path(k, name), options)
}

var conflictPrefix = regexp.MustCompile(`Operation cannot be fulfilled on (\S+) "NAME": `)

// deleteOnCleanup deletes an object even though the test's context is already cancelled.
func (s *testNS) deleteOnCleanup(path string) {
	s.Helper()
	_, err := s.do(context.WithoutCancel(s.Context()), http.MethodDelete, path, "", nil)
	require.NoError(s, err)
}

// normalize formats a response with placeholders for names and without the standard conflict prefix.
func (s *testNS) normalize(resp response, name string) string {
	text := strings.NewReplacer(`"`+name+`"`, `"NAME"`, "("+name+")", "(NAME)", s.name, "NAMESPACE").Replace(resp.String())
	return conflictPrefix.ReplaceAllString(text, "$1: ")
}
