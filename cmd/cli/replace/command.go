package replace

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/replace/kubeadm"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/vm"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

type replaceFlags struct {
	installer                    *vm.Installer
	targetKubeconfig             string
	target                       *kubeadm.Cluster
	timeout                      time.Duration
	leftEtcd, again, yes, dryRun bool
}

const replaceHelp = `Replaces members, which are VMs of a VirtualizedControlPlane: one that cannot be
repaired, or several to give them a new image or storage class. The command
deletes each VM and its disks, so all its data is lost. It first checks that the
new VM can start, lists what it will delete, and asks you to type the names.

With --target-kubeconfig, it also removes the member from etcd, deletes its Node
and waits until the new member votes in etcd. It then ejects the ISO, and goes
on to the next member. That needs a cluster that kubeadm has set up. For any
other, remove one member from etcd yourself, and say so with --left-etcd.

The controller creates the VM again with new disks. If spec.rootDisk names a
disk image, the VM starts from that. Otherwise give --iso to boot an installer,
or let a tool such as Metal3 install the VM. The command waits until the member
is healthy. If it is interrupted, run it again to resume.`

// NewCommand returns the command replace.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f replaceFlags
	cmd := &cobra.Command{
		Use:   "replace MEMBER...",
		Short: "Destroy VMs of a control plane with their disks, and install them again",
		Long:  replaceHelp,
		Example: cmdutil.Example(
			"# See what would be deleted",
			"replace prod-1 -n cp1 --target-kubeconfig prod.kubeconfig --dry-run",
			"# Replace all members in turn",
			"replace prod-0 prod-1 prod-2 -n cp1 --target-kubeconfig prod.kubeconfig",
			"# Replace a member that you have removed from etcd, and boot an installer",
			"replace prod-1 -n cp1 --left-etcd --iso ./node.iso",
		),
		Args:              f.validate,
		ValidArgsFunction: factory.CompleteNames(cmdutil.VMType, cmdutil.Members),
	}
	flags := cmd.Flags()
	cmdutil.AddNamespaceFlag(cmd, cmdutil.ControlPlaneNamespaceUsage)
	flags.StringVar(&f.targetKubeconfig, "target-kubeconfig", "",
		"Change etcd's members and the Nodes with this kubeconfig `FILE` of the target cluster's administrator. It is not stored.")
	flags.BoolVar(&f.yes, "yes", false,
		"Delete the VMs and their disks without asking for the members' names. "+
			"The command then refuses if a new VM gains a setting whose effect on its pod is unknown.")
	flags.BoolVar(&f.leftEtcd, "left-etcd", false, "Confirm that you have removed the member from etcd.")
	flags.BoolVar(&f.again, "again", false,
		"Replace a member although it has been replaced before, or start over after a replacement has failed.")
	cmdutil.AddDryRunFlag(cmd, &f.dryRun, "Run the checks and print what would be deleted, but change nothing.")
	f.installer = vm.NewInstaller(factory, cmd)
	flags.DurationVar(&f.timeout, "timeout", 2*time.Hour, "Wait at most this `TIME` for each new member to be healthy.")
	factory.WithCluster(cmd, cmdutil.ClusterCommand{Changes: func() bool { return !f.dryRun }, Run: func(ctx context.Context, c *cmdutil.Connection, args []string) error {
		return f.run(ctx, cmd, c, args)
	}})
	return cmdutil.VMType.Accept(cmd)
}

// validate also checks the flags that are used only after the disks are gone.
func (f *replaceFlags) validate(cmd *cobra.Command, args []string) error {
	hasTarget := cmd.Flags().Changed("target-kubeconfig")
	switch {
	case len(args) == 0:
		return errors.New("replace requires the name of at least one member's VM")
	case len(sets.New(args...)) < len(args):
		return errors.New("name each member only once")
	case len(args) > 1 && !hasTarget:
		return errors.New("several members need --target-kubeconfig, because each must leave etcd in its turn; otherwise name one member's VM at a time")
	case hasTarget && f.leftEtcd:
		return errors.New("--left-etcd cannot be combined with --target-kubeconfig, which asks etcd itself")
	case f.timeout <= 0:
		return errors.New("--timeout must be positive")
	}
	if hasTarget {
		if err := f.loadTarget(); err != nil {
			return fmt.Errorf("--target-kubeconfig: %w", err)
		}
	}
	return f.installer.Validate(cmd)
}

func (f *replaceFlags) loadTarget() error {
	if f.targetKubeconfig == "" {
		return errors.New("the name of a file is required")
	}
	config, err := cmdutil.LoadTargetKubeconfig(f.targetKubeconfig)
	if err != nil {
		return err
	}
	f.target, err = kubeadm.New(config)
	return err
}

func (f *replaceFlags) run(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, members []string) error {
	o := Options{
		Namespace: c.Namespace, Members: members, Target: f.target,
		LeftEtcd: f.leftEtcd, Again: f.again, DryRun: f.dryRun, Timeout: f.timeout, Out: cmd.OutOrStdout(), Now: time.Now,
		IsUnattended: f.yes,
		Confirm: func(ctx context.Context, warning string, members []string) error {
			cmd.PrintErrln(warning)
			if f.yes || f.dryRun {
				return nil
			}
			return askForNames(ctx, cmd, members...)
		},
	}
	if f.installer.HasImage() {
		o.ISOSize = func(ctx context.Context) (int64, error) { return f.installer.Size(ctx, cmd, c) }
		o.CheckBoot = func(ctx context.Context, m vm.MemberKey) (string, error) { return f.installer.Check(ctx, cmd, c, m) }
		o.Eject = func(ctx context.Context, m vm.MemberKey) error { return f.installer.Eject(ctx, cmd, c, m) }
		o.Boot = func(ctx context.Context, m vm.MemberKey) error {
			err := f.installer.Boot(ctx, cmd, c, m)
			if errors.Is(err, vm.ErrChecksFailed) { // its text would deny the deletion
				return errors.New("failed to boot the new VM")
			}
			return err
		}
	}
	return Run(ctx, c.Client, o)
}

// askForNames takes the names in any order.
func askForNames(ctx context.Context, cmd *cobra.Command, names ...string) error {
	what := "the member's name"
	if len(names) > 1 {
		what = "the members' names"
	}
	answer, err := cmdutil.Ask(ctx, cmd, "To continue, type "+what+" ("+strings.Join(names, " ")+"): ")
	if err == nil && !sets.New(strings.Fields(answer)...).Equal(sets.New(names...)) {
		return errors.New("not confirmed; type " + what + ", or use --yes unless a new VM gains a setting whose effect on its pod is unknown")
	}
	return err
}
