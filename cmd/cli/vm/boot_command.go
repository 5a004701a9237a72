package vm

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
)

type bootFlags struct {
	targetFlags
	image   imageFlags
	options bootOptions
}

const bootHelp = `Boots VMs from an ISO once, for example to install an operating system. The
command inserts the ISO into each VM's virtual CD drive, starts the VM from it,
and waits until all VMs are running. It fails if a VM's firmware cannot boot the
ISO.

An installer can overwrite disks, and a running VM must have its power cut to
boot the ISO. So if a VM is running, or its disks may contain data, the command
lists the risks and asks whether to continue. Without a terminal, it refuses
unless you name the risks in --accept-risk. If another such risk comes up before
the ISO has been imported, the boot fails for that VM and leaves it as it is.

Press Ctrl-C to cancel the boot of the VMs that have not started yet. When
--timeout passes, the command only stops waiting and the boot goes on, unless a
local file is still being uploaded.`

// NewBootCommand returns the command boot.
func NewBootCommand(factory cmdutil.Factory) *cobra.Command {
	f := bootFlags{targetFlags: targetFlags{factory: factory}}
	cmd := &cobra.Command{
		Use:   "boot NAME|vm/NAME... --iso URL|FILE",
		Short: "Boot VMs from an ISO once, for example to install them",
		Long:  bootHelp + "\n\n" + selectionHelp,
		Example: cmdutil.Example(
			"# Upload a local ISO, and boot one VM from it",
			"boot vm/vm-1 -n cp1 --iso ./agent.iso",
			"# Boot all members of the control plane prod from a URL",
			"boot vcp/prod -n cp1 --iso http://images.example.com/agent.iso",
			"# Reinstall running workers from a script",
			"boot -l role=worker -n cp1 --iso ./agent.iso --accept-risk DataOverwritten,GuestRunning",
		),
		Args: func(cmd *cobra.Command, args []string) error {
			return cmp.Or(f.validate(cmd, args), f.image.validate(factory, cmd))
		},
	}
	f.addTo(cmd, 30*time.Minute)
	f.image.addTo(cmd)
	cmd.Flags().BoolVar(&f.options.diskFirst, "disk-first", false,
		"Try the disk first, so that the ISO boots only while the disk has nothing to boot. "+
			"This keeps an installer from running again after its reboot, where KubeVirt lacks rebootPolicy "+
			"and the server cannot read the serial console log either.")
	cmdutil.AddDryRunFlag(cmd, &f.options.dryRun, "Run the checks and print the risks, but change nothing.")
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
	if o.image, err = f.image.open(ctx, cmd, c); err != nil {
		return err
	}
	defer o.image.close()
	return vms.boot(ctx, cmd.OutOrStdout(), o, permission{accepted: f.accepted, ask: f.ask})
}
