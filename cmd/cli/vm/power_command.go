package vm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// resetTypes holds the graceful and the forced reset of each action.
var resetTypes = map[string]struct{ graceful, forced redfish.ResetType }{
	"on":      {redfish.ResetOn, redfish.ResetOn},
	"off":     {redfish.ResetGracefulShutdown, redfish.ResetForceOff},
	"restart": {redfish.ResetGracefulRestart, redfish.ResetForceRestart},
}

var powerActions = []string{"status", "on", "off", "restart"}

type powerFlags struct {
	targetFlags
	action        string
	all, force    bool
	allNamespaces bool
	output        cmdutil.Format
}

const powerHelp = `Shows whether VMs are on, or powers them on, powers them off or restarts them.
The command acts on all selected VMs at once, and waits for the result. To
restart a control plane's VMs one at a time, use rolling-restart instead.

The actions off and restart ask the guest to shut down. If it has not done so by
the end of the VM's grace period, KubeVirt cuts the power, and the command warns
you.

A control plane works only while a majority of its VMs, the quorum, is up. If
the action would break quorum, or could destroy the data on a disk, the command
lists the risks and asks whether to continue. Without a terminal, it refuses
unless you name the risks in --accept-risk. The action fails for a VM that gains
another such risk before the server acts.

With --all-namespaces, the command works on the members of all control planes,
and on no other VM. --selector then narrows these members. Each control plane is
checked and changed by itself, so one that fails does not hold up the others,
and no question is asked. The action on starts only the members that are
installed and are not being replaced, and names the others. The action restart
is not available.`

// NewPowerCommand returns the command power.
func NewPowerCommand(factory cmdutil.Factory) *cobra.Command {
	f := powerFlags{targetFlags: targetFlags{factory: factory}}
	cmd := &cobra.Command{
		Use:   "power status|on|off|restart NAME|vm/NAME...",
		Short: "Show the power state of VMs, or start, stop or restart them",
		Long:  powerHelp + "\n\n" + selectionHelp,
		Example: cmdutil.Example(
			"# Show the power state of the members of the control plane prod",
			"power status vcp/prod -n cp1",
			"# Start one VM",
			"power on vm/vm-1 -n cp1",
			"# Restart all workers at once",
			"power restart -l role=worker -n cp1 --all",
			"# Cut the power of one member",
			"power off vcp/prod -n cp1 --member prod-2 --force",
			"# Stop the control planes of all namespaces, and start them again",
			"power off -A --all",
			"power on -A",
		),
		SuggestFor: []string{"start", "stop", "on", "off", "reboot", "reset"},
		Args:       f.validate,
	}
	f.addTo(cmd, 10*time.Minute)
	cmd.ValidArgsFunction = cmdutil.ByPosition(cmdutil.Words(powerActions...), cmd.ValidArgsFunction)
	cmd.Flags().BoolVar(&f.all, "all", false,
		"Confirm that you mean to stop or restart all VMs that match --selector, a whole control plane, or all control planes. "+
			"Each control plane that is selected whole then loses quorum.")
	cmd.Flags().BoolVarP(&f.allNamespaces, "all-namespaces", "A", false, "Select the members of all control planes in all namespaces, instead of naming VMs.")
	cmd.Flags().BoolVar(&f.force, "force", false, "Cut the power at once, without asking the guest to shut down.")
	cmdutil.AddOutputFlag(cmd, &f.output, cmdutil.Wide, cmdutil.Name)
	return f.withConnection(cmd, func() bool { return f.action != "status" }, func(ctx context.Context, c *cmdutil.Connection) error {
		return f.run(ctx, cmd, c)
	})
}

func (f *powerFlags) run(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) error {
	if f.allNamespaces {
		return f.runOnFleet(ctx, cmd, c)
	}
	vms, err := f.read(ctx, cmd, c)
	if err != nil {
		return err
	}
	if f.action == "status" {
		return f.writeStatus(ctx, cmd, vms)
	}
	return f.change(ctx, cmd.OutOrStdout(), vms)
}

func (f *powerFlags) stops() bool { return f.action == "off" || f.action == "restart" }

func (f *powerFlags) change(ctx context.Context, out io.Writer, vms targets) error {
	if f.stops() && f.namesWholePlane() && !f.all {
		return cmdutil.UsageError(errors.New("power " + f.action + " requires --member, or --all to take the whole control plane down and lose its quorum"))
	}
	for _, t := range vms {
		t.takesMemberFlag = t.takesMemberFlag && !f.all
	}
	return vms.power(ctx, out, f.resetType(), permission{accepted: f.accepted, confirm: f.confirmSelection, ask: f.ask})
}

func (f *powerFlags) resetType() redfish.ResetType {
	if f.force {
		return resetTypes[f.action].forced
	}
	return resetTypes[f.action].graceful
}

// confirmSelection requires --all where a selector may have matched more than the user meant. Only those who select
// exactly one control plane can be taken to mean that it loses quorum.
func (f *powerFlags) confirmSelection(action risk.Action, all []*tracker) (consent, error) {
	isWhole := f.namesWholePlane() || isWholePlane(all)
	needsAll := f.stops() && f.vms.Labels != nil && len(all) > 1
	if f.all && isWhole {
		return f.accepted.with(risk.QuorumLoss), nil
	}
	if f.all || !needsAll {
		return f.accepted, nil
	}
	remedy := "which also needs " + acceptFlag(risk.QuorumLoss)
	if isWhole {
		remedy = "which --all accepts"
	}
	refusal := fmt.Sprintf("%d VMs match %s (%s); name only those that you mean, or use --all to take them all down",
		len(all), f.vms.Labels, strings.Join(namesOf(all), ", "))
	if planes := planesLosingQuorum(action, all); len(planes) > 0 {
		refusal += "; control plane " + strings.Join(planes, " and ") + " would lose quorum, " + remedy
	}
	return nil, errors.New(text.Printable(refusal))
}

func (f *powerFlags) writeStatus(ctx context.Context, cmd *cobra.Command, vms targets) error {
	report, err := vms.readPower(ctx)
	if err != nil {
		return err
	}
	title := "MEMBER"
	if f.vms.IsSet() {
		title = "NAME"
	}
	return report.write(cmd, f.output, title)
}

func (f *powerFlags) validate(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return errors.New("power requires status, on, off or restart, and the name of one control plane, vm/NAME or --selector")
	}
	if !slices.Contains(powerActions, args[0]) {
		return fmt.Errorf("power requires status, on, off or restart, not %q%s", args[0], cmdutil.DidYouMean(args[0], powerActions))
	}
	f.action = args[0]
	parse := f.parseArguments
	if f.allNamespaces {
		parse = f.parseFleet
	}
	if err := parse(cmd, args[1:]); err != nil {
		return err
	}
	f.mayBeVM = f.mayBeVM && !f.all
	return cmp.Or(f.validateAction(), f.validateFlags(cmd))
}

func (f *powerFlags) validateAction() error {
	switch {
	case f.all && len(f.members) > 0:
		return errors.New("--all and --member are mutually exclusive")
	case f.force && !f.stops():
		return errors.New("--force applies only to off and restart")
	case f.output != cmdutil.Text && f.action != "status":
		return errors.New("--output applies only to status")
	}
	return nil
}
