package replace

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/vm"
)

type replaceFlags struct {
	installer                    *vm.Installer
	timeout                      time.Duration
	leftEtcd, again, yes, dryRun bool
}

const replaceHelp = `Replaces a member, which is one VM of a VirtualizedControlPlane, when it cannot
be repaired. The command deletes the VM and its disks, so all its data is lost.
It first lists what it will delete, and asks you to type the member's name.

Before you run it, remove the member from etcd. The other members must be a
healthy majority, so that the cluster keeps working.

The controller then creates the VM again with new disks. If spec.rootDisk names
a disk image, the VM starts from that. Otherwise give --iso to boot an
installer, or let a tool such as Metal3 install the VM. The command waits until
the member is healthy. If it is interrupted, run it again to resume.`

// NewCommand returns the command replace.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f replaceFlags
	cmd := &cobra.Command{
		Use:   "replace MEMBER",
		Short: "Destroy one VM of a control plane with its disks, and install it again",
		Long:  replaceHelp,
		Example: cmdutil.Example(
			"# See what would be deleted",
			"replace prod-1 -n cp1 --iso ./node.iso --dry-run",
			"# Replace the member, and boot the new VM from an installer's ISO",
			"replace prod-1 -n cp1 --iso ./node.iso",
		),
		Args:              f.validate,
		ValidArgsFunction: cmdutil.OnlyFirst(factory.CompleteNames(cmdutil.VMType, cmdutil.Members)),
	}
	flags := cmd.Flags()
	cmdutil.AddNamespaceFlag(cmd, cmdutil.ControlPlaneNamespaceUsage)
	flags.BoolVar(&f.yes, "yes", false, "Delete the VM and its disks without asking for the member's name.")
	flags.BoolVar(&f.leftEtcd, "left-etcd", false, "Confirm that you have removed the member from etcd.")
	flags.BoolVar(&f.again, "again", false,
		"Replace the member although it has been replaced before, or start over after a replacement has failed.")
	cmdutil.AddDryRunFlag(cmd, &f.dryRun, "Run the checks and print what would be deleted, but change nothing.")
	f.installer = vm.NewInstaller(factory, cmd)
	flags.DurationVar(&f.timeout, "timeout", 2*time.Hour, "Wait at most this `TIME` for the new member to be healthy.")
	factory.WithCluster(cmd, cmdutil.ClusterCommand{Changes: func() bool { return !f.dryRun }, Run: func(ctx context.Context, c *cmdutil.Connection, args []string) error {
		return f.run(ctx, cmd, c, args[0])
	}})
	return cmdutil.VMType.Accept(cmd)
}

// validate also checks the flags that are used only after the disks are gone.
func (f *replaceFlags) validate(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) != 1:
		return errors.New("replace requires the name of one member's VM")
	case f.timeout <= 0:
		return errors.New("--timeout must be positive")
	default:
		return f.installer.Validate(cmd)
	}
}

func (f *replaceFlags) run(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, member string) error {
	o := Options{
		Member:   client.ObjectKey{Namespace: c.Namespace, Name: member},
		LeftEtcd: f.leftEtcd, Again: f.again, DryRun: f.dryRun, Timeout: f.timeout, Out: cmd.OutOrStdout(), Now: time.Now,
		Confirm: func(ctx context.Context, warning string) error {
			cmd.PrintErrln(warning)
			if f.yes || f.dryRun {
				return nil
			}
			return askForName(ctx, cmd, member)
		},
	}
	if f.installer.HasImage() {
		o.ISOSize = func(ctx context.Context) (int64, error) { return f.installer.Size(ctx, cmd, c) }
		o.CheckBoot = func(ctx context.Context, plane string) (string, error) {
			return f.installer.Check(ctx, cmd, c, vm.MemberKey{ControlPlane: plane, Name: member})
		}
		o.Boot = func(ctx context.Context, plane string) error {
			err := f.installer.Boot(ctx, cmd, c, vm.MemberKey{ControlPlane: plane, Name: member})
			if errors.Is(err, vm.ErrChecksFailed) { // its text would deny the deletion
				return errors.New("failed to boot the new VM")
			}
			return err
		}
	}
	return Run(ctx, c.Client, o)
}

func askForName(ctx context.Context, cmd *cobra.Command, name string) error {
	answer, err := cmdutil.Ask(ctx, cmd, "To continue, type the member's name ("+name+"): ")
	if err == nil && answer != name {
		return errors.New("not confirmed; type the member's name, or use --yes")
	}
	return err
}
