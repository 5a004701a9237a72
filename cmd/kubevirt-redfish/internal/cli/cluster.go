package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/kubeconfig"
)

// Connection is the cluster that a command works on. Namespace is --namespace if that is set.
type Connection struct {
	kubeconfig.Cluster
	Client client.WithWatch
}

var errTimeout = errors.New("--timeout exceeded")

// clusterCommand gives a command kubectl's flags and a connection.
type clusterCommand struct {
	// changes reports whether this run may change the cluster, which is then named first. Nil means read-only.
	changes func() bool
	run     func(ctx context.Context, c *Connection, args []string) error
}

func always() bool { return true }

// withCluster completes cmd. Call it after adding the command's own flags: it adds --timeout unless there is one.
func (c Commands) withCluster(cmd *cobra.Command, command clusterCommand) *cobra.Command {
	var selected kubeconfig.Flags
	var timeout time.Duration
	addKubeconfigFlags(cmd, &selected)
	if cmd.Flags().Lookup("timeout") == nil {
		cmd.Flags().DurationVar(&timeout, "timeout", 0, "give up after this `TIME`, such as 30s (default: no limit)")
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if timeout < 0 {
			return usageError{errors.New("--timeout must not be negative")}
		}
		if selected.User == "" && len(selected.Groups) > 0 {
			return usageError{errors.New("--as-group requires --as")}
		}
		selected.Timeout, _ = cmd.Flags().GetDuration("timeout") // the flag exists
		return withTimeout(cmd.Context(), timeout, func(ctx context.Context) error {
			connection, err := c.connect(ctx, cmd, selected)
			if err != nil {
				return err
			}
			if command.changes != nil && command.changes() {
				cmd.PrintErrf("%s: using cluster %s\n", program, &connection.Cluster)
			}
			return command.run(ctx, connection, args)
		})
	}
	return cmd
}

func (c Commands) connect(ctx context.Context, cmd *cobra.Command, selected kubeconfig.Flags) (*Connection, error) {
	connection, err := c.Connect(ctx, selected)
	if err != nil {
		return nil, err
	}
	if flag := cmd.Flag("namespace"); flag != nil {
		connection.Namespace = cmp.Or(flag.Value.String(), connection.Namespace)
	}
	return connection, nil
}

// withTimeout calls run with a deadline, unless timeout is 0.
func withTimeout(ctx context.Context, timeout time.Duration, run func(context.Context) error) error {
	if timeout == 0 {
		return run(ctx)
	}
	ctx, cancel := context.WithTimeoutCause(ctx, timeout, errTimeout)
	defer cancel()
	err := run(ctx)
	if errors.Is(err, context.DeadlineExceeded) && errors.Is(context.Cause(ctx), errTimeout) && !errors.Is(err, errTimeout) {
		return fmt.Errorf("%w: %w", errTimeout, err)
	}
	return err
}

func addKubeconfigFlags(cmd *cobra.Command, selected *kubeconfig.Flags) {
	selected.AddTo(cmd.Flags())
	_ = cmd.RegisterFlagCompletionFunc("context", func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) { // the flag exists
		return selected.Contexts(), cobra.ShellCompDirectiveNoFileComp
	})
}

// namespaceFlag is a namespace's name, or empty for the command's default.
type namespaceFlag string

func (n *namespaceFlag) String() string { return string(*n) }
func (*namespaceFlag) Type() string     { return "string" }

func (n *namespaceFlag) Set(name string) error {
	if name != "" && len(validation.IsDNS1123Label(name)) > 0 {
		return errors.New("a namespace has up to 63 lowercase letters, digits and hyphens")
	}
	*n = namespaceFlag(name)
	return nil
}

// addNamespaceFlag adds -n, which sets [Connection].Namespace. The result is the flag's own value.
func addNamespaceFlag(cmd *cobra.Command, usage string) *string {
	namespace := new(string)
	cmd.Flags().VarP((*namespaceFlag)(namespace), "namespace", "n", usage)
	return namespace
}

const planeNamespaceUsage = "`NAMESPACE` of the control plane (default: from the kubeconfig context)"

// addScopeFlags adds -n and -A to a command that covers all namespaces by default. As in kubectl, -A wins. The result
// returns "" for all.
func addScopeFlags(cmd *cobra.Command) (scope func(*Connection) string) {
	namespace := addNamespaceFlag(cmd, "only this `NAMESPACE` (default: all)")
	all := cmd.Flags().BoolP("all-namespaces", "A", false, "all namespaces; this is the default")
	return func(c *Connection) string {
		switch {
		case *all:
			return ""
		case cmd.Flags().Changed("all-namespaces"): // -A=false
			return c.Namespace
		default:
			return *namespace
		}
	}
}
