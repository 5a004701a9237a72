package monitoring

import (
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/testwait"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func startSimulator(t *testing.T) *sim.Server {
	t.Helper()
	cluster, err := sim.Start(t.Context(), sim.Options{})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	return cluster
}

// scrapeServer returns the metrics of a server that has handled a request and has been denied permissions.
func scrapeServer(t *testing.T) string {
	t.Helper()
	cluster := startSimulator(t)
	require.NoError(t, cluster.Faults().Inject("resource=virtualmachines deny"))
	require.NoError(t, cluster.Faults().Inject("resource=virtualmachineinstances deny"))
	server := e2e.Start(t, e2e.Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{e2e.User(t, e2e.Admin, auth.Administrator, auth.AllChassis)},
	})
	server.Get(t, e2e.Admin, "/redfish/v1/")
	metrics := httptest.NewServer(promhttp.HandlerFor(server.Metrics, promhttp.HandlerOpts{}))
	defer metrics.Close()
	return scrape(t, metrics.URL, "kubevirt_redfish_http_requests_total")
}

// scrapeController returns the metrics of a controller with a control plane, and a maintenance in each step.
func scrapeController(t *testing.T) string {
	t.Helper()
	log.SetLogger(logr.Discard())
	cluster, address := withCustomResources(t, startSimulator(t).RESTConfig()), e2e.FreeAddress(t)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() {
		done <- controlplane.Run(ctx, cluster, controlplane.Options{
			Namespace: "default", GuardListen: "127.0.0.1:0", MetricsListen: address, Logger: slog.New(slog.DiscardHandler),
		})
	}()
	defer func() { cancel(); require.NoError(t, <-done) }()
	return scrape(t, "http://"+address+"/metrics", "kubevirt_redfish_control_planes")
}

// scrape waits until the metrics at address include the awaited one.
func scrape(t *testing.T, address, awaited string) string {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	require.NoError(t, err)
	var text []byte
	poll.Until(t, func() bool {
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return false
		}
		defer func() { _ = response.Body.Close() }()
		text, err = io.ReadAll(response.Body)
		return err == nil && strings.Contains(string(text), awaited)
	}, testwait.Timeout, 10*time.Millisecond, "%s is not exported", awaited)
	return string(text)
}

func customResources() (v1alpha1.VirtualizedControlPlaneList, v1alpha1.HostMaintenanceList) {
	planes := v1alpha1.VirtualizedControlPlaneList{Items: []v1alpha1.VirtualizedControlPlane{{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "prod"}, Spec: v1alpha1.VirtualizedControlPlaneSpec{Replicas: 3},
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
	target, err := url.Parse(cluster.Host)
	require.NoError(t, err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
	proxy.Transport, err = rest.TransportFor(cluster)
	require.NoError(t, err)
	groups, err := discovery.NewDiscoveryClientForConfigOrDie(cluster).ServerGroups()
	require.NoError(t, err)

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
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return &rest.Config{Host: server.URL}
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
