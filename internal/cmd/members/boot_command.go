package members

import (
	"context"
	"errors"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

type bootFlags struct {
	bmcFlags
	BootOptions
}

// NewBootCommand returns the command boot.
func NewBootCommand(factory cmdutil.Factory) *cobra.Command {
	f := bootFlags{bmcFlags: bmcFlags{factory: factory}}
	cmd := &cobra.Command{
		Use:   "boot NAME --iso URL",
		Short: "Boot the members of a control plane from an image, once",
		Long: "Uses Redfish to insert the image, set a one-time CD boot and power on each member of a VirtualizedControlPlane, then waits until all run.\n" +
			"Changes nothing if a member is on (see --restart) or its disks may hold data (see --reinstall).",
		Example: cmdutil.Example("boot prod -n cp1 --iso http://images.example.com/agent.iso --ca-file bmc.crt"),
		Args:    f.validate,
	}
	f.addTo(cmd, 30*time.Minute)
	flags := cmd.Flags()
	flags.StringVar(&f.ISO, "iso", "", "`URL` of the image, reachable from the hosting cluster")
	flags.BoolVar(&f.Restart, "restart", false, "force-restart running members, all at once")
	flags.BoolVar(&f.Reinstall, "reinstall", false, "also boot members whose disks may hold data; the image may overwrite them")
	flags.BoolVar(&f.DiskFirst, "disk-first", false, "without rebootPolicy, try the disk before the image; only for disks on which nothing boots")
	f.withControlPlane(cmd, cmdutil.Always, func(ctx context.Context, plane *ControlPlane) error {
		f.Cluster = f.cluster.Client
		return plane.Boot(ctx, cmd.OutOrStdout(), f.BootOptions)
	})
	return cmdutil.ControlPlaneType.Accept(cmd)
}

func (f *bootFlags) validate(cmd *cobra.Command, args []string) error {
	if err := f.bmcFlags.validate(cmd, args); err != nil {
		return err
	}
	return f.validateISO()
}

func (f *bootFlags) validateISO() error {
	switch {
	case f.ISO == "":
		return errors.New("--iso is required")
	case !isHTTPURL(f.ISO):
		return errors.New("--iso must be an http or https URL without credentials; serve a local file over HTTP so that the cluster can download it")
	}
	f.BMCOptions = f.options
	return nil
}

// isHTTPURL rejects a URL with credentials.
func isHTTPURL(text string) bool {
	u, err := url.Parse(text)
	return err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != "" && u.User == nil
}
