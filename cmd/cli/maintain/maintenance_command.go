package maintain

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// maintainOptions holds the flags of maintain. Those that need no parsing are set directly in object.
type maintainOptions struct {
	object                           v1alpha1.HostMaintenance
	selector, hold, onFailure, order string
	follow, dryRun                   bool
	format                           cmdutil.Format
}

const maintainHelp = `Takes nodes out of service one at a time, for work such as a kernel update. A
control plane that runs in VMs needs a majority of them, its quorum. So the next
node is drained only when the VMs of the previous one are healthy again.

The command creates a HostMaintenance object. For each node, the controller then:
  1. waits until every control plane can spare the node,
  2. cordons and drains the node,
  3. holds it, which means that it stays cordoned while you work on it,
  4. uncordons it, and waits until its control plane VMs are healthy.

With --on-failure skip, the controller does not wait at a node that a control
plane cannot spare. It goes on with the others, and returns to that node later.

By default, a node is held until you run the command release. The maintenance
goes on if this command ends, so use abort to stop it. To follow a maintenance
that already exists, give --name and --follow but no nodes.`

// NewMaintainCommand returns the command maintain.
func NewMaintainCommand(factory cmdutil.Factory) *cobra.Command {
	var o maintainOptions
	cmd := &cobra.Command{
		Use:        "maintain NODE...",
		SuggestFor: []string{"drain"},
		Short:      "Drain nodes one at a time, and keep the control planes available",
		Long:       maintainHelp,
		Example: cmdutil.Example(
			"# Maintain two nodes in turn, and show the progress",
			"maintain node-1 node-2 --follow",
			"# Preview the maintenance of a rack, where each node is held until it has rebooted",
			"maintain -l rack=a --hold reboot --on-failure skip --dry-run",
		),
		Args: func(_ *cobra.Command, args []string) error { return o.complete(args) },
	}
	o.addFlags(cmd)
	withRunner(factory, cmd, func() bool { return !o.dryRun && o.selectsNodes() }, func(ctx context.Context, c runner, _ []string) error {
		if o.format == cmdutil.Text {
			return o.run(ctx, c)
		}
		err := o.run(ctx, toStderr(cmd, c))
		if err != nil && o.object.UID == "" { // one that exists is printed even if it has failed
			return err
		}
		o.object.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("HostMaintenance"))
		o.object.ManagedFields = nil
		writeName := func(w io.Writer) error { return cmdutil.MaintenanceType.WriteNames(w, o.object.Name) }
		return errors.Join(err, o.format.Write(c.Out, &o.object, writeName))
	})
	cmd.ValidArgsFunction = factory.CompleteNames(cmdutil.NodeType, cmdutil.Nodes)
	factory.CompleteFlag(cmd, "name", cmdutil.Maintenances)
	return cmdutil.NodeType.Accept(cmd)
}

func (o *maintainOptions) addFlags(cmd *cobra.Command) {
	flags, spec := cmd.Flags(), &o.object.Spec
	flags.StringVarP(&o.selector, "selector", "l", "", "Maintain the nodes that match this label `SELECTOR`, instead of naming them.")
	flags.StringVar(&o.hold, "hold", "release",
		"Hold each drained node `UNTIL` you run the command release (release), it has rebooted (reboot), or a time has passed (such as 10m).")
	flags.BoolVarP(&o.follow, "follow", "f", false,
		"Show the progress until the maintenance ends. The exit code is 1 unless all nodes succeed.")
	cmdutil.AddDryRunFlag(cmd, &o.dryRun, "List the nodes in order, with their control plane VMs and what blocks them now, but change nothing.")
	flags.StringVar(&o.object.Name, "name", "", "Give the HostMaintenance this `NAME`. By default, a name is generated.")
	flags.BoolVar(&spec.AllowDowntime, "allow-downtime", false,
		"Drain a node even if that takes down a control plane that has only one VM, or that has no quorum anyway.")
	flags.BoolVar(&spec.DeleteBarePods, "delete-bare-pods", false,
		"Also delete pods that nothing would create again, such as those without a controller. By default, a node waits until they are gone.")
	flags.BoolVar(&spec.Rebalance, "rebalance", false,
		"At the end, restart control plane VMs that share a node, so that they move to a free one.")
	flags.StringVar(&o.order, "order", "listed",
		"Take the nodes in this `ORDER`: as you name them, or by name with --selector (listed), or those with the fewest control plane VMs first (fewest-members).")
	flags.StringVar(&o.onFailure, "on-failure", "stop",
		"Take this `ACTION` when a node fails: stop the maintenance (stop), or go on with the next node (skip). "+
			"With skip, nodes that are blocked also wait until the others are done.")
	flags.Var((*stepTimeout)(&spec.Timeouts.Check), "check-timeout",
		"Fail a node that is not safe to drain within this `TIME`. The default is 2h, and 0 means no limit.")
	flags.Var((*stepTimeout)(&spec.Timeouts.Drain), "drain-timeout",
		"Fail a node whose drain takes longer than this `TIME`. The default is 30m.")
	flags.Var((*stepTimeout)(&spec.Timeouts.Hold), "hold-timeout",
		"Fail a node that is held for longer than this `TIME`. By default, there is no limit.")
	flags.Var((*stepTimeout)(&spec.Timeouts.Return), "return-timeout",
		"Fail a node if it and its control plane VMs have not recovered within this `TIME`. The default is 1h.")
	cmdutil.AddOutputFlag(cmd, &o.format, cmdutil.Name)
	cmdutil.CompleteValues(cmd, "hold", "release", "reboot")
	cmdutil.CompleteValues(cmd, "order", "listed", "fewest-members")
	cmdutil.CompleteValues(cmd, "on-failure", "stop", "skip")
}

func (o *maintainOptions) selectsNodes() bool {
	return len(o.object.Spec.Hosts) > 0 || o.selector != ""
}

// complete validates the flags and fills in the object.
func (o *maintainOptions) complete(nodes []string) (err error) {
	spec := &o.object.Spec
	spec.Hosts, o.selector = nodes, strings.TrimSpace(o.selector) // a blank selector would match all nodes
	spec.OnFailure = map[string]v1alpha1.FailurePolicy{"stop": v1alpha1.StopOnFailure, "skip": v1alpha1.SkipOnFailure}[strings.ToLower(o.onFailure)]
	spec.Order = map[string]v1alpha1.HostOrder{"listed": v1alpha1.OrderListed, "fewest-members": v1alpha1.OrderFewestMembers}[strings.ToLower(o.order)]
	switch {
	case len(nodes) > 0 && o.selector != "", !o.selectsNodes() && (o.object.Name == "" || !o.follow || o.dryRun):
		return errors.New("maintain requires either node names or --selector")
	case spec.OnFailure == "":
		return fmt.Errorf("--on-failure: %q must be stop or skip", o.onFailure)
	case spec.Order == "":
		return fmt.Errorf("--order: %q must be listed or fewest-members", o.order)
	case o.selector != "":
		if spec.HostSelector, err = metav1.ParseToLabelSelector(o.selector); err != nil {
			return fmt.Errorf("--selector: %w", err)
		}
	}
	if o.object.Name, err = cmdutil.MaintenanceType.Name(o.object.Name); err != nil {
		return fmt.Errorf("--name: %w", err)
	}
	spec.Hold, err = parseHold(o.hold)
	return err
}

func (o *maintainOptions) run(ctx context.Context, c runner) error {
	if o.dryRun {
		return c.DryRun(ctx, &o.object)
	}
	return c.Maintain(ctx, &o.object, o.follow)
}

// stepTimeout is a flag for a field of [v1alpha1.Timeouts]. If it is not set, the API server's default applies.
type stepTimeout v1alpha1.Duration

func (t *stepTimeout) String() string { return string(*t) }
func (*stepTimeout) Type() string     { return "duration" }

func (t *stepTimeout) Set(text string) error {
	duration, err := time.ParseDuration(text)
	if err != nil || duration != 0 && duration < time.Second {
		return errors.New("must be 0, or a duration of at least 1s such as 10m")
	}
	*t = stepTimeout(duration.Round(time.Second).String())
	return nil
}

func parseHold(text string) (v1alpha1.Hold, error) {
	switch duration, err := time.ParseDuration(text); {
	case text == "release":
		return v1alpha1.Hold{Until: v1alpha1.UntilReleased}, nil
	case text == "reboot":
		return v1alpha1.Hold{Until: v1alpha1.UntilRebooted}, nil
	case err != nil || duration < 0:
		return v1alpha1.Hold{}, fmt.Errorf("--hold: %q must be release, reboot, or a duration such as 10m", text)
	default:
		return v1alpha1.Hold{Until: v1alpha1.UntilElapsed, Duration: v1alpha1.Duration(duration.Round(time.Second).String())}, nil
	}
}
