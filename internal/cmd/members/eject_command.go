package members

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

// NewEjectCommand returns the command eject.
func NewEjectCommand(factory cmdutil.Factory) *cobra.Command {
	f := bmcFlags{factory: factory}
	var force bool
	cmd := &cobra.Command{
		Use:     "eject NAME",
		Short:   "Eject the image from a control plane's members",
		Long:    "Uses Redfish to eject the image from the members of a VirtualizedControlPlane, which frees its volume.",
		Example: cmdutil.Example("eject prod -n cp1 --ca-file bmc.crt"),
		Args:    f.validate,
	}
	f.addTo(cmd, 10*time.Minute)
	cmd.Flags().BoolVar(&force, "force", false, "also eject from running members that are not installed yet")
	f.withControlPlane(cmd, cmdutil.Always, func(ctx context.Context, plane *ControlPlane) error {
		return plane.Eject(ctx, cmd.OutOrStdout(), f.options, force)
	})
	return cmdutil.ControlPlaneType.Accept(cmd)
}
