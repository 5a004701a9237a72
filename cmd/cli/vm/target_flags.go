package vm

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members"
)

// selectionHelp ends the description of each command with [targetFlags].
const selectionHelp = `Name a VM as vm/NAME, or select VMs by their labels with --selector. To select
all VMs of a control plane, which are called its members, name its
VirtualizedControlPlane as vcp/NAME. A NAME without a prefix means the control
plane if there is one, and otherwise the VM, so use the prefix in scripts.

` + cmdutil.BMCHelp

// targetFlags holds the flags of the commands that send Redfish requests to VMs.
type targetFlags struct {
	factory  cmdutil.Factory
	bmc      cmdutil.BMCFlags
	timeout  time.Duration
	accepted consent
	// ask is nil unless the command runs on a terminal.
	ask cmdutil.Asker
	// Either plane is set, perhaps with members, or vms is.
	plane   string
	members []string
	vms     cmdutil.VMArguments
	// mayBeVM is true if plane is the name of a VM unless there is such a control plane.
	mayBeVM bool
}

func (f *targetFlags) addTo(cmd *cobra.Command, timeout time.Duration) {
	cmdutil.AddNamespaceFlag(cmd, "Look for the VMs or the control plane in this `NAMESPACE`. The default comes from the kubeconfig context.")
	members.AddFlag(cmd, &f.members)
	cmdutil.AddSelectorFlag(cmd)
	f.bmc.AddTo(cmd)
	f.accepted.addTo(cmd)
	cmd.Flags().DurationVar(&f.timeout, "timeout", timeout, "Wait at most this `TIME` for all VMs.")
	cmd.ValidArgsFunction = f.bmc.CompleteVMs(f.factory, cmdutil.ControlPlanes)
}

func (f *targetFlags) validate(cmd *cobra.Command, args []string) error {
	if err := f.parseArguments(cmd, args); err != nil {
		return err
	}
	return f.validateFlags(cmd)
}

func (f *targetFlags) parseArguments(cmd *cobra.Command, args []string) (err error) {
	if args, err = cmdutil.TakeNamespace(cmd, args); err != nil {
		return err
	}
	mayBePlane := len(args) == 1 && !namesVM(args[0]) && !cmd.Flags().Changed("selector")
	if mayBePlane && args[0] != "" {
		if f.plane, err = cmdutil.ControlPlaneType.Name(args[0]); err != nil {
			return fmt.Errorf("%w, or vm/NAME", err)
		}
		f.mayBeVM = f.plane == args[0] && !cmd.Flags().Changed("member")
		return nil
	}
	if f.vms, err = cmdutil.ParseVMs(cmd, args); err == nil && !f.vms.IsSet() {
		return errors.New(cmd.Name() + " requires the name of one control plane, the names of VMs, or --selector")
	}
	return err
}

// namesVM reports whether arg cannot be a control plane, whose name has no dot.
func namesVM(arg string) bool {
	isBareWithDot := !strings.Contains(arg, "/") && strings.Contains(arg, ".")
	return isBareWithDot || cmdutil.VMType.IsTypeOf(arg)
}

func (f *targetFlags) validateFlags(cmd *cobra.Command) error {
	switch {
	case f.timeout <= 0:
		return errors.New("--timeout must be positive")
	case f.vms.IsSet() && cmd.Flags().Changed("member"):
		return errors.New("--member applies only to a control plane")
	}
	if err := members.ValidateFlag(cmd, f.members); err != nil {
		return err
	}
	return f.bmc.ValidateWithEnvironment(f.factory, cmd)
}

// namesWholePlane reports whether the user has given a control plane's name, and has left out none of its members.
func (f *targetFlags) namesWholePlane() bool { return f.plane != "" && len(f.members) == 0 }

// withTargets is [cmdutil.Factory.WithCluster] for a command that works on the selected VMs.
func (f *targetFlags) withTargets(cmd *cobra.Command, changes func() bool, run func(context.Context, *cmdutil.Connection, targets) error) *cobra.Command {
	return f.withConnection(cmd, changes, func(ctx context.Context, c *cmdutil.Connection) error {
		vms, err := f.read(ctx, cmd, c)
		if err != nil {
			return err
		}
		return run(ctx, c, vms)
	})
}

// withConnection is withTargets for a command that reads its VMs itself.
func (f *targetFlags) withConnection(cmd *cobra.Command, changes func() bool, run func(context.Context, *cmdutil.Connection) error) *cobra.Command {
	return f.factory.WithCluster(cmd, cmdutil.ClusterCommand{BMC: &f.bmc, Changes: changes, Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		return cmdutil.WithTimeout(ctx, f.timeout, func(ctx context.Context) error {
			f.ask = f.factory.AskerOf(cmd)
			return run(ctx, c)
		})
	}})
}

func (f *targetFlags) read(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) (targets, error) {
	finder, err := f.bmc.NewFinder(ctx, cmd, c)
	if err != nil {
		return nil, err
	}
	selected, err := f.selectVMs(ctx, cmd, c, finder)
	if err != nil {
		return nil, err
	}
	vms, err := readTargets(ctx, finder, selected)
	for _, t := range vms {
		t.takesMemberFlag = f.plane != ""
	}
	return vms, err
}

// selectVMs clears f.plane if it turns out to be the name of a VM.
func (f *targetFlags) selectVMs(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, finder *bmcaccess.Finder) ([]bmcaccess.Target, error) {
	if f.vms.IsSet() {
		return f.vms.Select(ctx, cmd, c, finder)
	}
	selected, err := selectPlane(ctx, c, finder, members.Selection{Namespace: c.Namespace, Name: f.plane, Members: f.members})
	if !f.mayBeVM || !errors.As(err, new(noPlaneError)) {
		return selected, err
	}
	asVM := cmdutil.BareVMNames(f.plane)
	selected, vmErr := asVM.Select(ctx, cmd, c, finder)
	if bmcaccess.IsUnavailable(vmErr) {
		return nil, fmt.Errorf("%s is no VM that you may see, and no control plane: %w", f.plane, err)
	}
	f.plane, f.vms = "", asVM
	return selected, vmErr
}
