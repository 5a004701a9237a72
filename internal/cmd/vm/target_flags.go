package vm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/members"
)

// selectionHelp ends the description of each command with [targetFlags].
const selectionHelp = "NAME stands for the members of a VirtualizedControlPlane; vm/NAME and --selector take any exposed VM.\n" +
	cmdutil.BMCHelp

// targetFlags holds the flags of the commands that send Redfish requests to VMs.
type targetFlags struct {
	factory  cmdutil.Factory
	bmc      cmdutil.BMCFlags
	timeout  time.Duration
	accepted consent
	// Either plane is set, perhaps with members, or vms is.
	plane   string
	members []string
	vms     bmcaccess.Selection
}

func (f *targetFlags) addTo(cmd *cobra.Command, timeout time.Duration) {
	cmdutil.AddNamespaceFlag(cmd, "`NAMESPACE` of the control plane or the VMs (default: from the kubeconfig context)")
	members.AddFlag(cmd, &f.members)
	cmdutil.AddSelectorFlag(cmd)
	f.bmc.AddTo(cmd)
	f.accepted.addTo(cmd)
	cmd.Flags().DurationVar(&f.timeout, "timeout", timeout, "`TIME` to wait for all VMs")
	cmd.ValidArgsFunction = f.factory.Complete(cmdutil.ControlPlanes, cmdutil.VMs.WithPrefix("vm/"))
}

func (f *targetFlags) validate(cmd *cobra.Command, args []string) error {
	if err := f.parseArguments(cmd, args); err != nil {
		return err
	}
	return f.validateFlags(cmd)
}

func (f *targetFlags) parseArguments(cmd *cobra.Command, args []string) (err error) {
	if f.vms, err = cmdutil.ParseVMs(cmd, args); err != nil || f.vms.IsSet() {
		return err
	}
	if len(args) != 1 || args[0] == "" {
		return errors.New(cmd.Name() + " requires the name of one control plane, vm/NAME or --selector")
	}
	if f.plane, err = cmdutil.ControlPlaneType.Name(args[0]); err != nil {
		return fmt.Errorf("%w, or vm/NAME", err)
	}
	return nil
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
	return f.factory.WithCluster(cmd, cmdutil.ClusterCommand{BMC: &f.bmc, Changes: changes, Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		return cmdutil.WithTimeout(ctx, f.timeout, func(ctx context.Context) error {
			vms, err := f.read(ctx, cmd, c)
			if err != nil {
				return err
			}
			return run(ctx, c, vms)
		})
	}})
}

func (f *targetFlags) read(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) (targets, error) {
	finder, err := f.bmc.NewFinder(ctx, cmd, c)
	if err != nil {
		return nil, err
	}
	selected, err := f.selectVMs(ctx, c, finder)
	if err != nil {
		return nil, err
	}
	vms, err := readTargets(ctx, c.Client, finder, selected)
	for _, t := range vms {
		t.byPlane = f.plane != ""
	}
	return vms, err
}

func (f *targetFlags) selectVMs(ctx context.Context, c *cmdutil.Connection, finder *bmcaccess.Finder) (selected []bmcaccess.Target, err error) {
	ofPlane := members.Selection{Namespace: c.Namespace, Name: f.plane, Members: f.members}
	switch {
	case f.vms.IsSet():
		selected, err = finder.Require(ctx, f.vms, c.Namespace)
	case c.Client == nil:
		selected, err = selectMemberSystems(ctx, finder, ofPlane)
	default:
		selected, err = selectMembers(ctx, c.Client, ofPlane)
	}
	isAbsent := apierrors.IsNotFound(err) || meta.IsNoMatchError(err) || errors.Is(err, bmcaccess.ErrNoSystem)
	if isAbsent || errors.Is(err, bmcaccess.ErrNoNamespace) {
		return nil, cmp.Or(f.suggestVM(ctx, finder, c.Namespace), err)
	}
	if c.Client == nil {
		err = cmdutil.ExplainTLSError(err)
	}
	return selected, err
}

// suggestVM returns an error with the right argument if the user gave a system ID, or a VM's name for a control plane's.
func (f *targetFlags) suggestVM(ctx context.Context, finder *bmcaccess.Finder, namespace string) error {
	exists := func(namespace, name string) bool {
		_, err := finder.Select(ctx, bmcaccess.Selection{Names: []string{name}}, namespace)
		return err == nil
	}
	if f.plane != "" && exists(namespace, f.plane) {
		return fmt.Errorf("%s is a VM, not a control plane; write vm/%[1]s", f.plane)
	}
	for _, id := range append([]string{f.plane}, f.vms.Names...) {
		if namespace, vm, ok := strings.Cut(id, "."); ok && exists(namespace, vm) {
			return fmt.Errorf("%s is a system ID; write vm/%s -n %s", id, vm, namespace)
		}
	}
	return nil
}
