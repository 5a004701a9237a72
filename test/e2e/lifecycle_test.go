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
						case <-r.Context().Done():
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
	requireStopsAtOnce := func(p *Process, signal os.Signal) {
		begin := time.Now()
		require.NoError(t, p.Signal(signal))
		require.Zero(t, p.Exit(t))
		require.Less(t, time.Since(begin), 7*time.Second, "the delay in a pod is 10 s")
	}
	p, _ := Serving(t, nil, "--config", path, "--kubeconfig", kubeconfig)
	requireStopsAtOnce(p, syscall.SIGTERM)

	p, e := Serving(t, []string{InPod}, "--config", path, "--kubeconfig", kubeconfig)
	require.NoError(t, p.Signal(syscall.SIGTERM))
	eventually(t, "the pod is not ready", func() bool {
		status, _ := e.get(t, e.Metrics+"/readyz", "", "")
		return status == http.StatusServiceUnavailable
	})
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems", "operator1", "password-A"))
	requireStopsAtOnce(p, os.Interrupt)
}
