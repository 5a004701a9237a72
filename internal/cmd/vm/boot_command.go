package vm

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
)

type bootFlags struct {
	targetFlags
	image imageFlags
	// restart allows VMs that are not off, and reinstall those whose disks may contain data.
	restart, reinstall bool
	options            bootOptions
}

// NewBootCommand returns the command boot.
func NewBootCommand(factory cmdutil.Factory) *cobra.Command {
	f := bootFlags{targetFlags: targetFlags{factory: factory}}
	cmd := &cobra.Command{
		Use:   "boot NAME|vm/NAME... --iso URL|FILE",
		Short: "Boot VMs or a control plane from an image, once",
		Long: "Has the Redfish server import the image and start each VM from it once, then waits until all run.\n" +
			"Fails if the image cannot boot with a VM's firmware, or the firmware passes over it.\n" +
			"Asks first if a VM is on (see --restart) or its disks may contain data (see --reinstall). Without a terminal, it refuses.\n" +
			"Ctrl-C cancels the boot. --timeout ends only the wait, unless a file is still being uploaded.\n\n" + selectionHelp,
		Example: cmdutil.Example("boot vm/vm-1 -n cp1 --iso ./agent.iso", "boot -l role=worker -n cp1 --iso ./agent.iso",
			"boot prod -n cp1 --iso http://images.example.com/agent.iso"),
		Args: func(cmd *cobra.Command, args []string) error {
			return cmp.Or(f.validate(cmd, args), f.image.validate(factory, cmd))
		},
	}
	f.addTo(cmd, 30*time.Minute)
	f.image.addTo(cmd)
	addOlderFlag(cmd, &f.restart, "restart", risk.GuestRunning)
	addOlderFlag(cmd, &f.reinstall, "reinstall", risk.DataOverwritten)
	cmd.Flags().BoolVar(&f.options.diskFirst, "disk-first", false, "without rebootPolicy, try the disk before the image; only for disks on which nothing boots")
	cmdutil.AddDryRunFlag(cmd, &f.options.dryRun, "only run the checks, and print what is at risk")
	return f.withTargets(cmd, func() bool { return !f.options.dryRun }, func(ctx context.Context, c *cmdutil.Connection, vms targets) error {
		return f.boot(ctx, cmd, c, vms)
	})
}

func (f *bootFlags) boot(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, vms targets) (err error) {
	o := f.options
	if o.diskFirst && c.Client == nil {
		return fmt.Errorf("--disk-first %w", bmcaccess.ErrNeedsKubernetes)
	}
	o.cluster = c.Client
	p := permission{ask: f.ask}
	restartsWholePlane := f.restart && f.namesWholePlane()
	p.accepted = f.accepted.with(risk.GuestRunning, f.restart).with(risk.DataOverwritten, f.reinstall).with(risk.QuorumLoss, restartsWholePlane)
	if o.image, err = f.image.open(ctx, cmd, c); err != nil {
		return err
	}
	defer o.image.close()
	return vms.boot(ctx, cmd.OutOrStdout(), o, p)
}
