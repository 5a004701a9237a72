package e2e

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"os"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Response is an HTTP response.
type Response = harness.Response

// InPod is the environment variable by which the server knows that it runs in a pod. It needs --kubeconfig as well.
const InPod = "KUBERNETES_SERVICE_HOST=127.0.0.1"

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
