package connect

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

type connectFlags struct {
	Options
	targetKubeconfig string
}

const connectHelp = `Connects the controller to the target cluster, which is the cluster whose
control plane runs in the VMs of the VirtualizedControlPlane NAME.

Without this connection, the controller cannot see whether a VM has rejoined
etcd, so an installed VirtualizedControlPlane holds drains and rollouts back.
With it, they go ahead whenever etcd can spare a member. Run the command once,
after you have installed the target cluster. If that cluster does not show the
health of its etcd, they still wait, and the command prints how to accept that.

The command creates a read-only ServiceAccount in the target cluster, and stores
its kubeconfig in a Secret next to the VirtualizedControlPlane. It then sets
spec.health.target, and waits until the controller has judged the members, which
takes a little longer than spec.health.stabilization. The administrator's
credentials in FILE are used only for this, and are not stored.`

// NewCommand returns the command connect.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f connectFlags
	cmd := &cobra.Command{
		Use:   "connect NAME --target-kubeconfig FILE",
		Short: "Let the controller check a control plane's etcd before each drain",
		Long:  connectHelp,
		Example: cmdutil.Example(
			"# Connect the control plane prod, with the kubeconfig that its installer wrote",
			"connect prod -n cp1 --target-kubeconfig auth/kubeconfig",
		),
		Args: f.validate,
	}
	flags := cmd.Flags()
	cmdutil.AddNamespaceFlag(cmd, cmdutil.ControlPlaneNamespaceUsage)
	flags.StringVar(&f.targetKubeconfig, "target-kubeconfig", "",
		"Reach the target cluster with this kubeconfig `FILE`, which must belong to an administrator.")
	flags.StringVar(&f.Server, "target-server", "",
		"Have the controller reach the target cluster's API server at this `URL`. The default is the one in --target-kubeconfig.")
	flags.DurationVar(&f.Timeout, "timeout", time.Minute,
		"Wait at most this `TIME` for the target cluster, and as long again for each step of the controller.")
	factory.WithCluster(cmd, cmdutil.ClusterCommand{Changes: cmdutil.Always, Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		f.Hosting, f.Plane.Namespace, f.Out = c.Client, c.Namespace, cmd.OutOrStdout()
		return Run(ctx, f.Options)
	}})
	cmd.ValidArgsFunction = cmdutil.OnlyFirst(factory.CompleteNames(cmdutil.ControlPlaneType, cmdutil.ControlPlanes))
	return cmdutil.ControlPlaneType.Accept(cmd)
}

func (f *connectFlags) validate(_ *cobra.Command, args []string) (err error) {
	switch {
	case len(args) != 1 || args[0] == "" || len(validation.IsValidLabelValue(args[0])) > 0:
		return errors.New("connect requires the name of one control plane")
	case f.targetKubeconfig == "":
		return errors.New("--target-kubeconfig is required")
	case f.Server != "" && !cmdutil.IsServerURL(f.Server):
		return errors.New("--target-server must be an https URL without credentials or a query")
	case f.Timeout <= 0:
		return errors.New("--timeout must be positive")
	}
	f.Plane.Name = args[0]
	if f.Target, err = LoadAdmin(f.targetKubeconfig); err != nil {
		return fmt.Errorf("--target-kubeconfig: %w", err)
	}
	return nil
}
