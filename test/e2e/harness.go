package e2e

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// This file offers test/internal/harness to other modules, which cannot import it.

type (
	// Log collects output. It is safe for concurrent use.
	Log = harness.Log
	// Process is a running kubevirt-redfish binary.
	Process = harness.Process
	// Response is an HTTP response.
	Response = harness.Response
)

// InPod is the environment variable by which the server knows that it runs in a pod. It needs --kubeconfig as well.
const InPod = "KUBERNETES_SERVICE_HOST=127.0.0.1"

// Run starts the binary with env, in an empty home directory. It inherits only PATH, and is killed when the test ends.
func Run(t testing.TB, env []string, args ...string) *Process {
	t.Helper()
	return harness.Product(t).Start(t, env, args...)
}

// Serving starts `kubevirt-redfish serve` and waits until it is ready. It retries on a port conflict.
func Serving(t testing.TB, env []string, args ...string) (*Process, Endpoint) {
	t.Helper()
	return ServingProgram(t, string(harness.Product(t)), env, args...)
}

// ServingProgram is [Serving] for another build of the program.
func ServingProgram(t testing.TB, path string, env []string, args ...string) (*Process, Endpoint) {
	t.Helper()
	server := harness.Program(path).Serve(t, env, args...)
	return server.Process, Endpoint{URL: server.URL, Metrics: server.Metrics.URL}
}

// BuildRelease extracts a commit from the Git history and builds its program. It returns the paths of both.
func BuildRelease(t *testing.T, commit string) (source, program string) {
	t.Helper()
	source, built := harness.Release(t, commit)
	return source, string(built)
}

// FreeAddress returns an unused loopback address, which no other test process gets until the test ends.
func FreeAddress(t testing.TB) string {
	t.Helper()
	return harness.FreeAddress(t)
}

// Endpoint holds the base URLs of a running server.
type Endpoint struct{ URL, Metrics string }

// Do sends a request such as "GET /Systems", relative to the Redfish root. It returns the status (0 if there is no
// response) and the body.
func (e Endpoint) Do(t testing.TB, login *url.Userinfo, request, body string) (int, string) {
	t.Helper()
	client := harness.Client{URL: e.URL + "/redfish/v1"}
	if user := login.Username(); user != "" {
		password, _ := login.Password()
		client = client.As(user, password)
	}
	response := client.Try(t, request, harness.Raw(body))
	return response.Status, response.Text
}

// Status returns the status of a GET relative to the Redfish root.
func (e Endpoint) Status(t testing.TB, path string, user auth.UserName, password string) int {
	t.Helper()
	status, _ := e.Do(t, url.UserPassword(string(user), password), "GET "+path, "")
	return status
}

// Client sends Redfish requests to one server.
type Client struct {
	URL  string
	HTTP *http.Client
}

// Send sends a request such as "GET /redfish/v1/" with the given headers. A non-nil body is sent as JSON.
func (c Client) Send(ctx context.Context, header http.Header, request string, body any) (Response, error) {
	client := harness.Client{URL: c.URL, HTTP: c.HTTP}.With(header)
	client.Header.Del("Host") // as in net/http, the URL names the host
	if body != nil {
		client.Header.Set("Content-Type", "application/json")
	}
	return client.Send(ctx, request, body)
}

// The default -parallel values are high because the tests mostly wait.
const (
	labParallel = "16"
	simParallel = "12"
)

// RunWithLab runs the tests, with a lab if the environment requests one.
func RunWithLab(m *testing.M) int {
	return harness.Main(func() int {
		parallel := simParallel
		if harness.LabIsRequested() {
			parallel = labParallel
			var err error
			if lab, err = openLab(context.Background()); err != nil { // there is no test yet
				fmt.Fprintln(os.Stderr, "failed to open the lab:", err)
				return 1
			}
		}
		_ = flag.Set("test.parallel", parallel) // the command line is parsed later and takes precedence
		return m.Run()
	})
}

// LabKubeconfig returns the path of the admin kubeconfig. It skips the test if there is no lab.
func LabKubeconfig(t testing.TB) string {
	t.Helper()
	return sharedLab(t).Kubeconfig
}

// LabPrograms returns the directory of the lab's binaries, which include kubectl.
var LabPrograms = harness.LabPrograms
