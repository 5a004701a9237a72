package app

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// Connect returns a connection for interactive commands. Its client's requests, including watches, time out after a minute
// at most.
func (a App) Connect(ctx context.Context, flags kubeconfig.Flags) (*cli.Connection, error) {
	cluster, err := a.loadCluster(flags, func(text string) { _, _ = fmt.Fprintf(a.Err, "kubevirt-redfish: warning: %s\n", text) })
	if errors.Is(err, kubeconfig.ErrNotFound) {
		return nil, fmt.Errorf("%w (use --kubeconfig)", err)
	} else if err != nil {
		return nil, err
	}
	config := rest.CopyConfig(cluster.Config)
	config.Timeout, config.QPS, config.WarningHandler = time.Minute, -1, rest.NoWarnings{}
	if flags.Timeout > 0 { // a little longer, so that the command's own deadline usually explains the failure
		config.Timeout = min(config.Timeout, flags.Timeout+time.Second)
	}
	ctrllog.SetLogger(logr.Discard())
	c, err := newClient(ctx, config)
	if err != nil {
		return nil, fmt.Errorf("failed to connect to the cluster: %w", err)
	}
	return &cli.Connection{Cluster: *cluster, Client: c}, nil
}

// newClient ends discovery requests with ctx. controller-runtime sends them without the caller's context.
func newClient(ctx context.Context, config *rest.Config) (client.WithWatch, error) {
	discovery := rest.CopyConfig(config)
	discovery.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return promhttp.RoundTripperFunc(func(r *http.Request) (*http.Response, error) { return next.RoundTrip(r.WithContext(ctx)) })
	})
	httpClient, err := rest.HTTPClientFor(discovery)
	if err != nil {
		return nil, err
	}
	mapper, err := apiutil.NewDynamicRESTMapper(discovery, httpClient)
	if err != nil {
		return nil, err
	}
	return client.NewWithWatch(config, client.Options{Scheme: hosting.Scheme(), Mapper: mapper})
}

// loadCluster calls warn if the pod's service account wins over $KUBECONFIG.
func (a App) loadCluster(flags kubeconfig.Flags, warn func(string)) (*kubeconfig.Cluster, error) {
	cluster, err := flags.Load(a.Env)
	if err != nil {
		return nil, err
	}
	if cluster.Warning != "" {
		warn(cluster.Warning)
	}
	cluster.Config.UserAgent = a.userAgent()
	return cluster, nil
}
