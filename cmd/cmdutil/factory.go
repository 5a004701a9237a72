package cmdutil

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/trace"
)

// Factory gives commands what they need from outside the process.
type Factory struct {
	// Version is the program's version, and Revision the commit that it was built from.
	Version, Revision string
	// Env reads the environment.
	Env config.LookupEnv
	// Connect replaces the kubeconfig in tests. It is nil in production.
	Connect func(context.Context, kubeconfig.Flags) (*Connection, error)
	// Ask replaces the terminal in tests. It is nil in production.
	Ask Asker
}

// Connection is the cluster that a command works on. Namespace is --namespace if that is set.
type Connection struct {
	kubeconfig.Cluster
	// Client is nil for a command that runs with BMC credentials alone. Cluster then has only the namespace, if any.
	Client client.WithWatch
	// isNamed is true once the command has said which cluster it changes.
	isNamed bool
	// namespaces is nil in a connection from [Factory].Connect.
	namespaces corev1client.NamespaceInterface
}

// connection makes no request. The result works until ctx is done.
func (f Factory) connection(ctx context.Context, cmd *cobra.Command, flags kubeconfig.Flags) (*Connection, error) {
	connection, err := f.connect(ctx, flags, func(line string) { cmd.PrintErrf("%s: %s\n", Program, line) })
	if err != nil {
		return nil, err
	}
	connection.Namespace = cmp.Or(namespaceOf(cmd), connection.Namespace)
	return connection, nil
}

// namespaceOf returns the value of --namespace, or "".
func namespaceOf(cmd *cobra.Command) string {
	namespace, _ := cmd.Flags().GetString("namespace") // not every command has it
	return namespace
}

// connect returns a client whose requests, including watches, time out after a minute at most. report gets a line if
// the API server is slow to respond.
func (f Factory) connect(ctx context.Context, flags kubeconfig.Flags, report func(line string)) (*Connection, error) {
	if f.Connect != nil {
		return f.Connect(ctx, flags)
	}
	cluster, err := f.LoadCluster(flags)
	if errors.Is(err, kubeconfig.ErrNotFound) {
		return nil, fmt.Errorf("%w (use --kubeconfig)", err)
	} else if err != nil {
		return nil, err
	}
	cluster.Config.Wrap(trace.Transport)
	config := rest.CopyConfig(cluster.Config)
	config.Timeout = time.Minute
	config.QPS = -1
	config.Wrap(noticeDelay(func() { report("waiting for the API server of cluster " + cluster.String()) }))
	config.WarningHandler = rest.NoWarnings{}
	if flags.Timeout > 0 { // a little longer, so that the command's own deadline usually explains the failure
		config.Timeout = min(config.Timeout, flags.Timeout+time.Second)
	}
	ctrllog.SetLogger(logr.Discard())
	c, err := newClient(ctx, config)
	if err != nil {
		return nil, fmt.Errorf("failed to connect to the cluster: %w", err)
	}
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("failed to connect to the cluster: %w", err)
	}
	return &Connection{Cluster: *cluster, Client: c, namespaces: core.Namespaces()}, nil
}

// LoadCluster is [kubeconfig.Flags.Load] with the program's user agent.
func (f Factory) LoadCluster(flags kubeconfig.Flags) (*kubeconfig.Cluster, error) {
	cluster, err := flags.Load(f.Env)
	if err != nil {
		return nil, err
	}
	cluster.Config.UserAgent = Program + "/" + f.Version
	return cluster, nil
}
