package e2e

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

func TestReadinessWaitsForEachSecret(t *testing.T) {
	t.Parallel()
	cluster := simcluster.Start(t, sim.Options{Fleet: sim.DefaultFleet()})
	_, err := kubernetes.NewForConfigOrDie(cluster.RESTConfig()).CoreV1().Namespaces().
		Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: serverNamespace}}, metav1.CreateOptions{})
	require.NoError(t, err)
	_, err = simcluster.Virt(t, cluster).KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-0", types.MergePatchType,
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
			harness.Eventually(t, func() bool { return ownSecretRequested.Load() && len(p.Log.Records("serving")) > 0 }, "the server has started")
			server := harness.Server{Metrics: harness.Client{URL: "http://" + p.Log.Records("serving")[0]["metrics"].(string)}}
			ready := func() bool { return server.IsReady(t) }
			harness.Consistently(t, 100*time.Millisecond, func() bool { return !ready() }, "the server is ready too early")
			close(held)
			harness.Eventually(t, ready, "the server is ready")
		})
	}
}
