package cli

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/maintain"
)

func newRestart(c Commands) *cobra.Command {
	var o maintain.RestartOptions
	cmd := &cobra.Command{
		Use:   "restart NAME",
		Short: "Restart a control plane's members one at a time",
		Long: "Asks the controller to restart the running members of a VirtualizedControlPlane, each while all others are healthy,\n" +
			"and shows the progress. The restart continues if this command ends.",
		Example: example("restart prod -n cp1", "restart vcp/prod --member prod-1"),
		Args: func(cmd *cobra.Command, args []string) error {
			switch {
			case len(args) != 1 || args[0] == "":
				return errors.New("restart requires the name of a control plane")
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
	addNamespaceFlag(cmd, planeNamespaceUsage)
	flags.StringSliceVar(&o.Members, "member", nil, "`NAMES` of the member VMs (default: all)")
	flags.DurationVar(&o.Timeout, "timeout", time.Hour, "how long to wait until the members are healthy again; 0 returns at once")
	return planeType.accept(c.withCluster(cmd, clusterCommand{changes: always, run: func(ctx context.Context, c *Connection, args []string) error {
		o.Plane.Namespace, o.Plane.Name = c.Namespace, args[0]
		return maintainConsole(cmd, c).Restart(ctx, o)
	}}))
}
