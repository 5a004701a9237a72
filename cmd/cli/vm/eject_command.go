package vm

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

const ejectHelp = `Ejects the ISO from each VM's virtual CD drive, which frees the volume that
holds it. A boot from the ISO that has not started yet is cancelled. If the VM
has a boot override for the CD, which is a setting that makes it boot the CD
before its disks, that is cleared too.

An installer may fail if it loses its ISO. So if a VM may still be installing,
the command asks whether to continue. Without a terminal, it refuses unless you
name the risk in --accept-risk. It also fails for a VM whose installer starts
after that check.`

// NewEjectCommand returns the command eject.
func NewEjectCommand(factory cmdutil.Factory) *cobra.Command {
	f := targetFlags{factory: factory}
	var clearAny bool
	cmd := &cobra.Command{
		Use:   "eject NAME|vm/NAME...",
		Short: "Eject the ISO from VMs",
		Long:  ejectHelp + "\n\n" + selectionHelp,
		Example: cmdutil.Example(
			"# Eject the ISO from one VM",
			"eject vm/vm-1 -n cp1",
			"# Eject it from all members of the control plane prod",
			"eject vcp/prod -n cp1",
		),
		Args: f.validate,
	}
	f.addTo(cmd, 10*time.Minute)
	cmd.Flags().BoolVar(&clearAny, "clear-override", false, "Also clear a boot override that selects the network or a disk.")
	return f.withTargets(cmd, cmdutil.Always, func(ctx context.Context, _ *cmdutil.Connection, vms targets) error {
		return vms.eject(ctx, cmd.OutOrStdout(), permission{accepted: f.accepted, ask: f.ask}, clearAny)
	})
}
