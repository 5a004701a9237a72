package app

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// Connect returns a connection for interactive commands. Its client's requests, including watches, time out after a minute.
func (a App) Connect(ctx context.Context, flags kubeconfig.Flags) (*cli.Connection, error) {
	cluster, err := a.loadCluster(flags, func(text string) { _, _ = fmt.Fprintf(a.Err, "kubevirt-redfish: warning: %s\n", text) })
	if errors.Is(err, kubeconfig.ErrNotFound) {
		return nil, fmt.Errorf("%w (use --kubeconfig)", err)
	} else if err != nil {
		return nil, err
	}
	config := rest.CopyConfig(cluster.Config)
	config.Timeout, config.QPS, config.WarningHandler = time.Minute, -1, rest.NoWarnings{}
	if deadline, ok := ctx.Deadline(); ok { // discovery requests take no context
		config.Timeout = min(config.Timeout, max(time.Until(deadline), 0)+time.Second)
	}
	ctrllog.SetLogger(logr.Discard())
	c, err := client.NewWithWatch(config, client.Options{Scheme: hosting.Scheme()})
	if err != nil {
		return nil, fmt.Errorf("failed to connect to the cluster: %w", err)
	}
	return &cli.Connection{Cluster: *cluster, Client: c}, nil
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
