package vm

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
)

// NewEjectCommand returns the command eject.
func NewEjectCommand(factory cmdutil.Factory) *cobra.Command {
	f := targetFlags{factory: factory}
	var force, clearAny bool
	cmd := &cobra.Command{
		Use:   "eject NAME|vm/NAME...",
		Short: "Eject the image from VMs or a control plane",
		Long: "Uses Redfish to eject the image from each VM, which frees its volume. It also cancels a boot that has not\n" +
			"started yet, and clears a boot override for the CD.\n\n" + selectionHelp,
		Example: cmdutil.Example("eject vm/vm-1 -n cp1", "eject prod -n cp1"),
		Args:    f.validate,
	}
	f.addTo(cmd, 10*time.Minute)
	addOlderFlag(cmd, &force, "force", risk.InstallerNeedsImage)
	cmd.Flags().BoolVar(&clearAny, "clear-override", false, "also clear a boot override for the network or a disk")
	return f.withTargets(cmd, cmdutil.Always, func(ctx context.Context, _ *cmdutil.Connection, vms targets) error {
		return vms.eject(ctx, cmd.OutOrStdout(), permission{accepted: f.accepted.with(risk.InstallerNeedsImage, force), ask: f.ask}, clearAny)
	})
}
