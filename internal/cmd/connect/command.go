package connect

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

type connectFlags struct {
	Options
	targetKubeconfig string
}

// NewCommand returns the command connect.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f connectFlags
	cmd := &cobra.Command{
		Use:   "connect NAME --target-kubeconfig FILE",
		Short: "Make drains and rollouts check a control plane's etcd",
		Long: "Creates a read-only ServiceAccount in the target cluster, stores its kubeconfig in a Secret in the hosting cluster,\n" +
			"sets spec.health.target and waits for the controller's first check. The credentials in FILE are not stored.",
		Example: cmdutil.Example("connect prod -n cp1 --target-kubeconfig auth/kubeconfig"),
		Args:    f.validate,
	}
	flags := cmd.Flags()
	cmdutil.AddNamespaceFlag(cmd, cmdutil.ControlPlaneNamespaceUsage)
	flags.StringVar(&f.targetKubeconfig, "target-kubeconfig", "", "kubeconfig `FILE` of an administrator of the target cluster")
	flags.StringVar(&f.Server, "target-server", "", "`URL` at which the controller reaches the target's API server (default: from the target kubeconfig)")
	flags.DurationVar(&f.Timeout, "timeout", time.Minute, "`TIME` to wait for the target cluster, and then for the controller")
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
	case f.Server != "" && !IsServerURL(f.Server):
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
