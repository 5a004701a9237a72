package cli

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/installer"
)

type bootFlags struct {
	bmcFlags
	installer.BootOptions
}

func newBoot(c Commands) *cobra.Command {
	var f bootFlags
	cmd := &cobra.Command{
		Use:   "boot NAME --iso URL",
		Short: "Boot the members of a control plane from an image, once",
		Long: "Uses Redfish to insert the image, set a one-time CD boot and power on each member of a VirtualizedControlPlane, then waits until all run.\n" +
			"Changes nothing if a member is on (see --restart) or installed (see --reinstall).",
		Example: example("boot prod -n cp1 --iso http://images.example.com/agent.iso --ca-file bmc.crt"),
		Args:    f.validate,
	}
	f.addTo(cmd, 30*time.Minute)
	flags := cmd.Flags()
	flags.StringVar(&f.ISO, "iso", "", "`URL` of the image, reachable from the hosting cluster")
	flags.BoolVar(&f.Restart, "restart", false, "force-restart running members, all at once")
	flags.BoolVar(&f.Reinstall, "reinstall", false, "also boot installed members; the image may overwrite their disks")
	return f.withPlane(c, cmd, always, func(ctx context.Context, plane *installer.Plane) error {
		return plane.Boot(ctx, cmd.OutOrStdout(), f.BootOptions)
	})
}

func (f *bootFlags) validate(cmd *cobra.Command, args []string) error {
	switch err := f.bmcFlags.validate(cmd, args); {
	case err != nil:
		return err
	case f.ISO == "":
		return errors.New("--iso is required")
	case parseHTTPURL(f.ISO) == nil:
		return errors.New("--iso must be an http or https URL without credentials; serve a local file over HTTP so that the cluster can download it")
	}
	f.BMCOptions = f.options
	return nil
}
