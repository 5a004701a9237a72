package members

import (
	"cmp"
	"context"
	"io"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

type bootFlags struct {
	targetFlags
	image   imageFlags
	options bootOptions
}

// NewBootCommand returns the command boot.
func NewBootCommand(factory cmdutil.Factory) *cobra.Command {
	f := bootFlags{targetFlags: targetFlags{factory: factory}}
	cmd := &cobra.Command{
		Use:   "boot NAME|vm/NAME... --iso URL|FILE",
		Short: "Boot VMs or a control plane from an image, once",
		Long: "Has the Redfish server import the image and start each VM from it once, then waits until all run.\n" +
			"Changes nothing if a VM is on (see --restart) or its disks may hold data (see --reinstall).\n" +
			"Ctrl-C cancels the boot. --timeout ends only the wait, unless a file is still being uploaded.\n\n" + selectionHelp,
		Example: cmdutil.Example("boot vm/node-0 -n cp1 --iso ./agent.iso", "boot -l role=worker -n cp1 --iso ./agent.iso",
			"boot prod -n cp1 --iso http://images.example.com/agent.iso"),
		Args: func(cmd *cobra.Command, args []string) error {
			return cmp.Or(f.validate(cmd, args), f.image.validate())
		},
	}
	f.addTo(cmd, 30*time.Minute)
	f.image.addTo(cmd)
	flags := cmd.Flags()
	flags.BoolVar(&f.options.restart, "restart", false, "force-restart running VMs, all at once")
	flags.BoolVar(&f.options.reinstall, "reinstall", false, "also boot VMs whose disks may hold data; the image may overwrite them")
	flags.BoolVar(&f.options.diskFirst, "disk-first", false, "without rebootPolicy, try the disk before the image; only for disks on which nothing boots")
	return f.withTargets(cmd, cmdutil.Always, func(ctx context.Context, c *cmdutil.Connection, vms targets) error {
		return f.boot(ctx, cmd.OutOrStdout(), c, vms)
	})
}

func (f *bootFlags) boot(ctx context.Context, out io.Writer, c *cmdutil.Connection, vms targets) (err error) {
	o := f.options
	o.cluster = c.Client
	if o.image, err = f.image.open(ctx, c); err != nil {
		return err
	}
	defer o.image.close()
	return vms.boot(ctx, out, o)
}
