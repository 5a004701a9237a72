package chart

import (
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// serveRendered runs the server on the simulator with the chart's configuration. Only the users, the chassis and the
// listener are replaced, since they refer to the cluster.
func serveRendered(t *testing.T, values examplevalues.File) harness.Client {
	t.Helper()
	var config map[string]any
	require.NoError(t, yaml.Unmarshal(render(t, string(values)).configText(t), &config))
	require.NoError(t, yaml.Unmarshal([]byte(`
server: {}
chassis: [{name: demo, namespace: demo}]
authentication: {users: [{username: admin, password: correct-horse, role: Operator, chassis: [demo]}]}`), &config))
	text, err := yaml.Marshal(config)
	require.NoError(t, err)
	return harness.Product(t).Serve(t, nil, "--simulate", "--config", harness.File(t, string(text))).As("admin", "correct-horse")
}

func TestTheExampleSendsNoPasswordToAWrongCertificate(t *testing.T) {
	shipped := examplevalues.Read(t)
	for name, tc := range map[string]struct {
		values             examplevalues.File
		statusWithoutLogin int
	}{
		"as shipped":         {shipped, http.StatusBadRequest},
		"with the exception": {shipped.On(t, "insecure-iso").WithIronicAt(t, "127.0.0.1"), http.StatusAccepted},
	} {
		t.Run(name, func(t *testing.T) {
			var requests atomic.Int32
			images := harness.NewServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				requests.Add(1)
				harness.GuestImage("live").ServeHTTP(w, r)
			}))
			images.StartTLS()
			client := serveRendered(t, tc.values)
			const insert = "POST /redfish/v1/Systems/demo.blank/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia"
			image := images.URL + "/a.iso"

			response := client.Do(t, insert, map[string]any{"Image": image, "UserName": "me", "Password": "s3cret"})
			require.Equal(t, http.StatusBadRequest, response.Status, response.Text)
			require.Contains(t, response.Text, "certificate")
			require.Zero(t, requests.Load())
			response = client.Do(t, insert, map[string]any{"Image": image})
			require.Equal(t, tc.statusWithoutLogin, response.Status, response.Text)
		})
	}
}
