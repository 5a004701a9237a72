package cmdutil

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/trace"
)

var errTimeout = errors.New("--timeout exceeded")

// ClusterCommand gives a command kubectl's flags and a connection.
type ClusterCommand struct {
	// Changes reports whether this run may change the cluster, which is then named first. Nil means read-only.
	Changes func() bool
	// Namespace returns the namespace that must exist, or "" for none. Nil means the connection's, if the command has
	// --namespace and runs without --all-namespaces.
	Namespace func(*Connection) string
	// BMC is set if the command can also run with BMC credentials alone.
	BMC *BMCFlags
	Run func(ctx context.Context, c *Connection, args []string) error
}

// Always is the Changes of a command that has no read-only mode.
func Always() bool { return true }

// WithCluster completes cmd. Call it after adding the command's own flags: it adds --timeout unless there is one.
func (f Factory) WithCluster(cmd *cobra.Command, command ClusterCommand) *cobra.Command {
	var selected kubeconfig.Flags
	var timeout time.Duration
	AddKubeconfigFlags(cmd, &selected)
	cmd.Flags().BoolP("verbose", "v", false, "Print each request to standard error. Secrets are left out.")
	if cmd.Flags().Lookup("timeout") == nil {
		cmd.Flags().DurationVar(&timeout, "timeout", 0, "Give up after this `TIME`, such as 30s. By default, there is no limit.")
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if timeout < 0 {
			return UsageError(errors.New("--timeout must not be negative"))
		}
		if selected.User == "" && len(selected.Groups) > 0 {
			return UsageError(errors.New("--as-group requires --as"))
		}
		selected.Timeout, _ = cmd.Flags().GetDuration("timeout") // the flag exists
		return WithTimeout(cmd.Context(), timeout, func(ctx context.Context) error {
			connection, err := command.connect(ctx, f, cmd, selected)
			if err != nil {
				return err
			}
			if command.BMC != nil {
				defer func() { command.BMC.finder.Close() }()
			}
			if err = command.run(ctx, cmd, connection, args); err != nil && command.BMC != nil {
				if ExitCode(err) != ExitUsage { // a mistake on the command line is one in any cluster
					command.BMC.WarnOfOtherCluster(cmd, connection)
				}
				return command.BMC.Explain(err)
			}
			return err
		})
	}
	return cmd
}

func (c ClusterCommand) run(ctx context.Context, cmd *cobra.Command, connection *Connection, args []string) error {
	connection.isNamed = connection.Client != nil && c.Changes != nil && c.Changes()
	if connection.isNamed {
		cmd.PrintErrf("%s: using cluster %s\n", Program, &connection.Cluster)
	}
	if err := connection.checkNamespace(ctx, c.requiredNamespace(cmd, connection)); err != nil {
		return err
	}
	err := c.Run(ctx, connection, args)
	if meta.IsNoMatchError(err) && install.IsSimulator(ctx, connection.Client) {
		if c.BMC != nil {
			return errors.New("the simulator has no controller or its CRDs; select VMs with vm/NAME or --selector, or use a real cluster")
		}
		return errors.New("the simulator has no controller or its CRDs, so " + cmd.Name() + " needs a real cluster")
	}
	return err
}

// StartTrace applies -v. Call it before the command runs.
func StartTrace(cmd *cobra.Command) {
	if verbose, _ := cmd.Flags().GetBool("verbose"); verbose {
		cmd.SetContext(trace.To(cmd.Context(), log.New(cmd.ErrOrStderr(), "trace: ", log.Ltime)))
	}
}

// connect does without Kubernetes if the environment names a server, or if the flags do and there is no kubeconfig.
func (c ClusterCommand) connect(ctx context.Context, f Factory, cmd *cobra.Command, flags kubeconfig.Flags) (*Connection, error) {
	if c.BMC == nil {
		if f.urlFromEnvironment(cmd) != "" {
			Warn(cmd, "$"+URLVariable+" is ignored, because "+cmd.Name()+" needs access to Kubernetes")
		}
		return f.connection(ctx, cmd, flags)
	}
	if !c.BMC.isFromEnvironment {
		connection, err := f.connection(ctx, cmd, flags)
		if !errors.Is(err, kubeconfig.ErrNotFound) {
			return connection, err
		}
		if !c.BMC.namesServerAndLogin() {
			return nil, fmt.Errorf("%w (use --kubeconfig, or --bmc-url and --username)", kubeconfig.ErrNotFound)
		}
	}
	return &Connection{Cluster: kubeconfig.Cluster{Namespace: namespaceOf(cmd)}}, nil
}

func (c ClusterCommand) requiredNamespace(cmd *cobra.Command, connection *Connection) string {
	if c.Namespace != nil {
		return c.Namespace(connection)
	}
	if all, _ := cmd.Flags().GetBool("all-namespaces"); all || cmd.Flag("namespace") == nil {
		return ""
	}
	return connection.Namespace
}

// WithTimeout calls run with a deadline, unless timeout is 0.
func WithTimeout(ctx context.Context, timeout time.Duration, run func(context.Context) error) error {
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

// AddKubeconfigFlags adds the flags of selected, and completes context names.
func AddKubeconfigFlags(cmd *cobra.Command, selected *kubeconfig.Flags) {
	selected.AddTo(cmd.Flags())
	_ = cmd.RegisterFlagCompletionFunc("context", func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) { // the flag exists
		return selected.Contexts(), cobra.ShellCompDirectiveNoFileComp
	})
}
