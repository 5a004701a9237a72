package maintain

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

// NewRestartCommand returns the command restart.
func NewRestartCommand(factory cmdutil.Factory) *cobra.Command {
	var o RestartOptions
	cmd := &cobra.Command{
		Use:     "rolling-restart NAME",
		Aliases: []string{"restart"},
		Short:   "Restart a control plane's members one at a time",
		Long: "Asks the controller to restart the running members of a VirtualizedControlPlane, each while all others are healthy,\n" +
			"and shows the progress. The restart continues if this command ends.",
		Example: cmdutil.Example("rolling-restart prod -n cp1", "rolling-restart vcp/prod --member prod-1"),
		Args: func(cmd *cobra.Command, args []string) error {
			switch {
			case len(args) != 1 || args[0] == "":
				return errors.New("rolling-restart requires the name of a control plane")
			case cmd.Flags().Changed("member") && len(o.Members) == 0:
				return errors.New("--member is empty; omit it to select all members")
			case o.Timeout < 0:
				return errors.New("--timeout must not be negative")
			default:
				return nil
			}
		},
	}
	flags := cmd.Flags()
	cmdutil.AddNamespaceFlag(cmd, cmdutil.ControlPlaneNamespaceUsage)
	flags.StringSliceVar(&o.Members, "member", nil, "`NAMES` of the member VMs (default: all)")
	flags.DurationVar(&o.Timeout, "timeout", time.Hour, "`TIME` to wait until the members are healthy again; 0 returns at once")
	cmd.ValidArgsFunction = cmdutil.OnlyFirst(factory.CompleteNames(cmdutil.ControlPlaneType, cmdutil.ControlPlanes))
	return cmdutil.ControlPlaneType.Accept(factory.WithCluster(cmd, cmdutil.ClusterCommand{Changes: cmdutil.Always, Run: func(ctx context.Context, c *cmdutil.Connection, args []string) error {
		o.Plane.Namespace, o.Plane.Name = c.Namespace, args[0]
		return newRunner(cmd, c).Restart(ctx, o)
	}}))
}
