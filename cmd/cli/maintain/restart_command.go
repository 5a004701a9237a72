package maintain

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

const restartHelp = `Restarts the running VMs of the VirtualizedControlPlane NAME, which are called
its members. To keep the control plane available, the controller restarts a
member only while all the others are healthy.

The command shows the progress. The controller does the work, so the restart
goes on if you interrupt the command.`

// NewRestartCommand returns the command rolling-restart.
func NewRestartCommand(factory cmdutil.Factory) *cobra.Command {
	var o RestartOptions
	cmd := &cobra.Command{
		Use:        "rolling-restart NAME",
		SuggestFor: []string{"restart"},
		Short:      "Restart a control plane's VMs one at a time",
		Long:       restartHelp,
		Example: cmdutil.Example(
			"# Restart all members",
			"rolling-restart prod -n cp1",
			"# Restart one member, as soon as the others are healthy",
			"rolling-restart vcp/prod --member prod-1",
		),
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
	flags.StringSliceVar(&o.Members, "member", nil, "Restart only the members with these `NAMES`. The default is all members.")
	flags.DurationVar(&o.Timeout, "timeout", time.Hour,
		"Wait at most this `TIME` until the members are healthy again. With 0, the command returns at once.")
	cmd.ValidArgsFunction = cmdutil.OnlyFirst(factory.CompleteNames(cmdutil.ControlPlaneType, cmdutil.ControlPlanes))
	return cmdutil.ControlPlaneType.Accept(factory.WithCluster(cmd, cmdutil.ClusterCommand{Changes: cmdutil.Always, Run: func(ctx context.Context, c *cmdutil.Connection, args []string) error {
		o.Plane.Namespace, o.Plane.Name = c.Namespace, args[0]
		return newRunner(cmd, c).Restart(ctx, o)
	}}))
}
