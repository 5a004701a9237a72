package e2e

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

func TestReadinessWaitsForEachSecret(t *testing.T) {
	t.Parallel()
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: sim.DefaultFleet()})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	_, err = kubernetes.NewForConfigOrDie(cluster.RESTConfig()).CoreV1().Namespaces().
		Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: serverNamespace}}, metav1.CreateOptions{})
	require.NoError(t, err)
	_, err = virtClient(t, cluster).KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-0", types.MergePatchType,
		[]byte(`{"metadata":{"annotations":{"`+markers.Credentials+`":"node-0-bmc"}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	for _, secret := range []string{"kubevirt-redfish-sessions", "kubevirt-redfish-accounts", "kubevirt-redfish-subscriptions", "node-0-bmc"} {
		t.Run(secret, func(t *testing.T) {
			t.Parallel()
			held := make(chan struct{})
			var ownSecretRequested atomic.Bool
			p := Start(t, Config{Cluster: cluster.RESTConfig(), Chassis: Chassis(), Namespace: serverNamespace, Wrap: func(next http.RoundTripper) http.RoundTripper {
				return roundTripperFunc(func(r *http.Request) (*http.Response, error) {
					if strings.HasSuffix(r.URL.Path, "node-0-bmc") {
						ownSecretRequested.Store(true)
					}
					if strings.Contains(r.URL.String(), secret) {
						select {
						case <-held:
						case <-t.Context().Done(): // not the request's, whose timeout would end the hold
						}
					}
					return next.RoundTrip(r)
				})
			}})
			eventually(t, "the server has started", func() bool { return ownSecretRequested.Load() && len(p.Log.Records("serving")) > 0 })
			readyz := "http://" + p.Log.Records("serving")[0]["metrics"].(string) + "/readyz"
			ready := func() bool { status, _ := Endpoint{}.get(t, readyz, "", ""); return status == http.StatusOK }
			for range 10 {
				require.False(t, ready())
				time.Sleep(10 * time.Millisecond)
			}
			close(held)
			eventually(t, "the server is ready", ready)
		})
	}
}

func TestOnlySIGTERMInAPodDelaysTheShutdown(t *testing.T) {
	t.Parallel()
	_, kubeconfig := startOddCluster(t)
	path := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, path, configYAML("password-A"))
	const delaying = "terminating; serving until clients have moved to other replicas"
	p, _ := Serving(t, nil, "--config", path, "--kubeconfig", kubeconfig)
	require.Zero(t, p.Terminate(t))
	require.Empty(t, p.Log.Records(delaying))

	p, e := Serving(t, []string{InPod}, "--config", path, "--kubeconfig", kubeconfig)
	require.NoError(t, p.Signal(syscall.SIGTERM))
	eventually(t, "the pod is not ready", func() bool {
		status, _ := e.get(t, e.Metrics+"/readyz", "", "")
		return status == http.StatusServiceUnavailable
	})
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems", "operator1", "password-A"))
	require.NoError(t, p.Signal(os.Interrupt))
	require.Zero(t, p.Exit(t))
	// A delay that runs out takes at least its full length. The log leaves out how long the exit takes.
	delay := loggedAt(t, p.Log, "shutting down; draining requests").Sub(loggedAt(t, p.Log, delaying))
	require.Less(t, delay, 10*time.Second, "the interrupt did not end the delay")
}

// loggedAt returns the time of the only log entry with the message.
func loggedAt(t *testing.T, log *Log, message string) time.Time {
	t.Helper()
	records := log.Records(message)
	require.Len(t, records, 1, message)
	at, err := time.Parse(time.RFC3339Nano, records[0]["time"].(string))
	require.NoError(t, err)
	return at
}
