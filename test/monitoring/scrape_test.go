package monitoring

import (
	"encoding/json"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestMain(m *testing.M) { os.Exit(harness.Main(m.Run)) }

func startSimulator(t *testing.T) *sim.Server {
	t.Helper()
	cluster, err := sim.Start(t.Context(), sim.Options{})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	return cluster
}

const serverConfig = `
chassis: [{name: cp1, namespace: cp1}]
authentication: {users: [{username: admin, password: admin-password, role: Administrator, chassis: ["*"]}]}`

// scrapeServer returns the metrics of a server that has handled a request and has been denied permissions.
func scrapeServer(t *testing.T) string {
	t.Helper()
	cluster := startSimulator(t)
	require.NoError(t, cluster.Faults().Inject("resource=virtualmachines deny"))
	require.NoError(t, cluster.Faults().Inject("resource=virtualmachineinstances deny"))
	server := harness.Product(t).Serve(t, nil, "--config", harness.File(t, serverConfig), "--kubeconfig", harness.KubeconfigFile(t, cluster.RESTConfig()))
	server.As("admin", "admin-password").Get(t, "/redfish/v1/")
	return scrape(t, server, "kubevirt_redfish_http_requests_total")
}

// startController starts a controller with a control plane, and a maintenance in each step. It does not wait for it.
func startController(t *testing.T) harness.Server {
	t.Helper()
	kubeconfig := harness.KubeconfigFile(t, withCustomResources(t, startSimulator(t).RESTConfig()))
	return harness.Product(t).Listen(t, harness.FreeAddress(t), nil, "controller", "--kubeconfig", kubeconfig, "--namespace", "default", "--leader-elect=false")
}

// scrape returns the metrics once they include the awaited one, and stops the process.
func scrape(t *testing.T, server harness.Server, awaited string) (text string) {
	t.Helper()
	harness.Eventually(t, func() bool {
		require.False(t, server.HasExited(), "the program has exited")
		response, err := server.Metrics.Send(t.Context(), "GET /metrics", nil)
		text = response.Text
		return err == nil && strings.Contains(text, awaited)
	}, "%s is not exported", awaited)
	require.Zero(t, server.Terminate(t))
	return text
}

func customResources() (v1alpha1.VirtualizedControlPlaneList, v1alpha1.HostMaintenanceList) {
	planes := v1alpha1.VirtualizedControlPlaneList{Items: []v1alpha1.VirtualizedControlPlane{{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "prod"}, Spec: v1alpha1.VirtualizedControlPlaneSpec{Replicas: 3},
		// Only an installed control plane has all the metrics.
		Status: v1alpha1.VirtualizedControlPlaneStatus{
			Members:    []v1alpha1.MemberStatus{{Name: "prod-0", Installed: true}, {Name: "prod-1", Installed: true}},
			Conditions: []metav1.Condition{{Type: v1alpha1.Stalled}, {Type: v1alpha1.FailoverReady, Reason: v1alpha1.ReasonRoomUsedUp}},
		},
	}}}
	var maintenances v1alpha1.HostMaintenanceList
	for step, phase := range map[v1alpha1.HostStep]v1alpha1.MaintenancePhase{
		v1alpha1.HostChecking: v1alpha1.MaintenanceRunning, v1alpha1.HostDraining: v1alpha1.MaintenanceRunning,
		v1alpha1.HostHolding: v1alpha1.MaintenanceRunning, v1alpha1.HostReturning: v1alpha1.MaintenanceRunning,
		v1alpha1.HostFailed: v1alpha1.MaintenanceFailed,
	} {
		maintenances.Items = append(maintenances.Items, v1alpha1.HostMaintenance{
			ObjectMeta: metav1.ObjectMeta{Name: strings.ToLower(string(step))},
			Status:     v1alpha1.HostMaintenanceStatus{Phase: phase, Hosts: []v1alpha1.HostStatus{{Name: "a", Step: step, Since: new(metav1.NowMicro())}}},
		})
	}
	return planes, maintenances
}

// withCustomResources returns a proxy that adds constant lists of the project's kinds, which the simulator lacks.
func withCustomResources(t *testing.T, cluster *rest.Config) *rest.Config {
	t.Helper()
	proxy := harness.APIProxy(t, cluster)
	api := harness.Client{URL: cluster.Host, HTTP: &http.Client{Transport: proxy.Transport}}
	var groups metav1.APIGroupList
	require.NoError(t, json.Unmarshal([]byte(api.Get(t, "/apis").Text), &groups))

	const group, version = "kubevirt-redfish.io", "kubevirt-redfish.io/v1alpha1"
	groups.Groups = append(groups.Groups, metav1.APIGroup{Name: group, Versions: []metav1.GroupVersionForDiscovery{{GroupVersion: version, Version: "v1alpha1"}}})
	planes, maintenances := customResources()
	mux := http.NewServeMux()
	mux.Handle("/", proxy)
	mux.Handle("/apis", constant(groups))
	mux.Handle("/apis/"+version, constant(metav1.APIResourceList{GroupVersion: version, APIResources: []metav1.APIResource{
		{Name: "virtualizedcontrolplanes", Kind: "VirtualizedControlPlane", Namespaced: true}, {Name: "hostmaintenances", Kind: "HostMaintenance"},
	}}))
	mux.Handle("/apis/"+version+"/virtualizedcontrolplanes", constant(planes))
	mux.Handle("/apis/"+version+"/hostmaintenances", constant(maintenances))
	return &rest.Config{Host: harness.Serve(t, mux).URL}
}

func constant(body any) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch query := r.URL.Query(); {
		case query.Has("sendInitialEvents"):
			w.WriteHeader(http.StatusBadRequest) // the client falls back to a list
		case query.Has("watch"):
			w.(http.Flusher).Flush()
			<-r.Context().Done()
		default:
			_ = json.NewEncoder(w).Encode(body)
		}
	}
}
