package neighbours

import (
	"encoding/json"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/util/jsonpath"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestMain(m *testing.M) { os.Exit(harness.Main(m.Run)) }

// cluster is one test's access to the lab, as its administrator.
type cluster struct {
	*testing.T
	api *kubernetes.Clientset
	lab *harness.Lab
	// shell runs every program, in one directory that is also its home.
	shell harness.Shell
}

func newCluster(t *testing.T) *cluster {
	t.Helper()
	neighbours := os.Getenv("NEIGHBOURS")
	if neighbours == "" || os.Getenv("LAB_ISOLATED") == "" {
		t.Skip("needs the programs and its own network namespace: make test-neighbours")
	}
	lab := harness.SharedLab(t)
	// A program's name is looked up in the test's own PATH.
	t.Setenv("PATH", filepath.Dir(harness.Kubectl(t))+":"+neighbours+":"+os.Getenv("PATH"))
	return &cluster{T: t, api: kubernetes.NewForConfigOrDie(lab.Config), lab: lab, shell: harness.Isolated(t, "KUBECONFIG="+lab.Kubeconfig)}
}

func (c *cluster) kubectl(args ...string) string {
	c.Helper()
	return c.shell.Run(c, "kubectl", args...)
}

func (c *cluster) apply(namespace, manifest string) {
	c.Helper()
	c.kubectl("apply", "--server-side", "-n", namespace, "-f", harness.File(c, manifest))
}

func (c *cluster) applyCRDs(paths ...string) {
	c.Helper()
	files := strings.Join(paths, ",")
	c.kubectl("apply", "--server-side", "-f", files)
	c.lab.WaitForCRDs(c, "-f", files)
}

// createNamespace creates one that is deleted when the test ends.
func (c *cluster) createNamespace(name string) {
	c.Helper()
	c.waitFor(namespaceObject(name), "{.kind}", absent) // an earlier test may have used the name
	c.kubectl("create", "namespace", name)
	c.Cleanup(func() { c.kubectl("delete", "namespace", name, "--wait=false", "--ignore-not-found") })
}

// object is the path of an object or a list in the Kubernetes API.
type object string

// absent is every field of an object that does not exist.
const absent = "absent"

func namespaceObject(name string) object { return object("/api/v1/namespaces/" + name) }

func namespaced(groupVersion, resource, namespace, name string) object {
	return object(path.Join("/apis", groupVersion, "namespaces", namespace, resource, name))
}

// field evaluates a JSONPath template, as kubectl does.
func (c *cluster) field(o object, template string) string {
	c.Helper()
	data, err := c.api.RESTClient().Get().AbsPath(string(o)).DoRaw(c.Context())
	if apierrors.IsNotFound(err) {
		return absent
	}
	require.NoError(c, err)
	return c.evaluate(data, template)
}

func (c *cluster) evaluate(data []byte, template string) string {
	c.Helper()
	var value any
	require.NoError(c, json.Unmarshal(data, &value), "%s", data)
	query := jsonpath.New(template).AllowMissingKeys(true)
	require.NoError(c, query.Parse(template))
	var out strings.Builder
	require.NoError(c, query.Execute(&out, value))
	return out.String()
}

func (c *cluster) waitFor(o object, template, want string) {
	c.Helper()
	state := lazy(func() string {
		return fmt.Sprintf("%q, with the status %s", c.field(o, template), c.field(o, "{.status}"))
	})
	harness.Eventually(c, func() bool { return c.field(o, template) == want }, "%s %s: want %q, have %s", o, template, want, state)
}

// lazy is a part of a failure message that is computed only if it is printed.
type lazy func() string

func (l lazy) String() string { return l() }
