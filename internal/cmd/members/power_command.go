package members

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// resetTypes holds the graceful and the forced reset of each action.
var resetTypes = map[string]struct{ graceful, forced redfish.ResetType }{
	"on":      {redfish.ResetOn, redfish.ResetOn},
	"off":     {redfish.ResetGracefulShutdown, redfish.ResetForceOff},
	"restart": {redfish.ResetGracefulRestart, redfish.ResetForceRestart},
}

type powerFlags struct {
	bmcFlags
	action     string
	all, force bool
	output     cmdutil.Format
}

// NewPowerCommand returns the command power.
func NewPowerCommand(factory cmdutil.Factory) *cobra.Command {
	f := powerFlags{bmcFlags: bmcFlags{factory: factory}}
	cmd := &cobra.Command{
		Use:   "power status|on|off|restart NAME",
		Short: "Show or change the power state of a control plane's members",
		Long: "Uses Redfish to power the members of a VirtualizedControlPlane, all at once, and waits for the result.\n" +
			"It does not protect quorum. To restart members one at a time, use " + cmdutil.Program + " restart.",
		Example: cmdutil.Example("power status prod -n cp1", "power on prod -n cp1", "power off prod -n cp1 --member prod-2 --force"),
		Args:    f.validate, ValidArgs: []string{"status", "on", "off", "restart"},
	}
	f.addTo(cmd, 10*time.Minute)
	cmd.Flags().BoolVar(&f.all, "all", false, "confirm off or restart of all members, which takes the target cluster down")
	cmd.Flags().BoolVar(&f.force, "force", false, "do not wait for the guest to shut down")
	cmdutil.AddOutputFlag(cmd, &f.output)
	f.withControlPlane(cmd, func() bool { return f.action != "status" }, func(ctx context.Context, plane *ControlPlane) error {
		types, changes := resetTypes[f.action]
		switch {
		case changes && f.force:
			return plane.Power(ctx, cmd.OutOrStdout(), f.options, types.forced)
		case changes:
			return plane.Power(ctx, cmd.OutOrStdout(), f.options, types.graceful)
		}
		report, err := plane.ReadPower(ctx, f.options)
		if err != nil {
			return err
		}
		return f.output.Write(cmd.OutOrStdout(), report, report.WriteText)
	})
	return cmdutil.ControlPlaneType.AcceptFrom(1, cmd)
}

func (f *powerFlags) validate(cmd *cobra.Command, args []string) error {
	if len(args) != 2 || cobra.OnlyValidArgs(cmd, args[:1]) != nil {
		return errors.New("power requires status, on, off or restart, and the name of one control plane")
	}
	f.action = args[0]
	switch stops := f.action == "off" || f.action == "restart"; {
	case f.all && len(f.members) > 0:
		return errors.New("--all and --member are mutually exclusive")
	case stops && !f.all && len(f.members) == 0:
		return errors.New("power " + f.action + " requires --member, or --all to take the whole control plane down")
	case f.force && !stops:
		return errors.New("--force applies only to off and restart")
	case f.output != cmdutil.Text && f.action != "status":
		return errors.New("--output applies only to status")
	}
	return f.bmcFlags.validate(cmd, args[1:])
}
