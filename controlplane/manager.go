package controlplane

import (
	"cmp"
	"context"
	"crypto/tls"
	"log/slog"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/guard"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/target"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/vcp"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Options configures [Run].
type Options struct {
	// Namespace is shared with the BMC server.
	Namespace string
	// Namespaces, if set, limits the control planes that are managed. Those elsewhere are still guarded.
	Namespaces hosting.Namespaces
	// BMCURL is where installers reach the BMC server. It defaults to the in-cluster Service.
	BMCURL string
	// BMCCertificateFile has the BMC server's certificate, which is published in each control plane's status if the file exists.
	BMCCertificateFile string
	// ServerRole is a ClusterRole to bind the BMC server to in each control plane's namespace. If empty, none is bound.
	ServerRole string
	// GuardListen is the webhook's host:port. MetricsListen serves /metrics, /healthz and /readyz.
	GuardListen, MetricsListen string
	// GuardTLS, if set, restricts the webhook's TLS versions and cipher suites.
	GuardTLS *tls.Config
	// LeaderElection runs the controllers on one replica only. Every replica serves the guard.
	LeaderElection bool
	Logger         *slog.Logger
}

// Run runs the controllers until ctx ends. Call it once per process. It fails if a CRD is missing, a port is in use or
// this replica loses leadership. It starts nothing until it has the permissions of its shipped roles.
func Run(ctx context.Context, cluster *rest.Config, o Options) error {
	cluster = rest.CopyConfig(cluster)
	cluster.QPS, cluster.Burst = 100, 200
	mgr, err := manager.New(cluster, manager.Options{
		Scheme: hosting.Scheme(), Cache: hosting.CacheOptions(o.Namespace), NewCache: hosting.NewCache,
		Metrics:        metricsserver.Options{BindAddress: o.MetricsListen, ExtraHandlers: map[string]http.Handler{"/healthz": healthz}},
		LeaderElection: o.LeaderElection, LeaderElectionNamespace: o.Namespace, LeaderElectionID: markers.LeaderLease, LeaderElectionReleaseOnCancel: true,
		Controller: config.Controller{ReconciliationTimeout: time.Minute},
	})
	if err == nil {
		err = addControllers(ctx, mgr, o)
	}
	if err != nil {
		return err
	}
	checker := &permission.Checker{
		Client: mgr.GetClient(), Live: mgr.GetAPIReader(), Namespace: o.Namespace, Namespaces: o.Namespaces.Names(), Logger: o.Logger,
	}
	if err := awaitPermissions(ctx, checker, o.MetricsListen); err != nil || ctx.Err() != nil {
		return err
	}
	return mgr.Start(ctx)
}

func addControllers(ctx context.Context, mgr manager.Manager, o Options) error {
	core, err := corev1client.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return err
	}
	if _, err := mgr.GetCache().GetInformer(ctx, &v1alpha1.HostMaintenance{}); err != nil {
		return err
	}
	recorder := mgr.GetEventRecorder(markers.Prefix + markers.Controller)
	env := &managed.Env{
		Client: mgr.GetClient(), Live: mgr.GetAPIReader(), ServerNamespace: o.Namespace, Namespaces: o.Namespaces,
		Recorder: recorder, Logger: o.Logger, Now: time.Now,
	}
	planes := vcp.New(env, vcp.Options{
		Core: core.RESTClient(), BMCURL: cmp.Or(o.BMCURL, string(bmc.DefaultService(o.Namespace))),
		ServerRole: o.ServerRole, BMCCertificateFile: o.BMCCertificateFile,
	})
	drains := &maintenance.Reconciler{
		Client: mgr.GetClient(), Live: mgr.GetAPIReader(), Core: core.RESTClient(), Recorder: recorder, Logger: o.Logger, Now: time.Now,
		Namespace: o.Namespace,
	}
	guardOptions := guard.Options{
		Namespace: o.Namespace, Namespaces: o.Namespaces, Listen: o.GuardListen, TLS: o.GuardTLS, Now: time.Now, Logger: o.Logger, Metrics: metrics.Registry,
	}
	if err := guard.AddTo(ctx, mgr, guardOptions); err != nil {
		return err
	}
	if err := guard.AddProbeTo(mgr, guardOptions); err != nil {
		return err
	}
	if err := planes.AddTo(mgr); err != nil {
		return err
	}
	if err := drains.AddTo(mgr); err != nil {
		return err
	}
	if err := preflight.AddTo(mgr, recorder, o.Namespaces); err != nil {
		return err
	}
	if err := target.AddTo(mgr, target.Options{Namespace: o.Namespace, Namespaces: o.Namespaces, Now: time.Now, Logger: o.Logger}); err != nil {
		return err
	}
	return metrics.Registry.Register(collector(func(out chan<- prometheus.Metric) { collect(ctx, mgr.GetCache(), time.Now(), out) }))
}
