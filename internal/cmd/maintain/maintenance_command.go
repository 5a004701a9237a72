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

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

// maintainOptions holds the flags of maintain. Those that need no parsing are set directly in object.
type maintainOptions struct {
	object                    v1alpha1.HostMaintenance
	selector, hold, onFailure string
	follow, dryRun            bool
	format                    cmdutil.Format
}

// NewMaintainCommand returns the command maintain.
func NewMaintainCommand(factory cmdutil.Factory) *cobra.Command {
	var o maintainOptions
	cmd := &cobra.Command{
		Use:   "maintain NODE...",
		Short: "Drain nodes one at a time without losing control plane quorum",
		Long: "Creates a HostMaintenance. For each node, the controller waits until the control planes can spare it,\n" +
			"cordons, drains and holds it, uncordons it, and waits until its members are healthy again.\n\n" +
			"With --name and --follow but no nodes, follows an existing HostMaintenance.",
		Example: cmdutil.Example("maintain node-1 node-2 --follow", "maintain -l rack=a --hold reboot --on-failure skip --dry-run"),
		Args:    func(_ *cobra.Command, args []string) error { return o.complete(args) },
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
	flags.StringVarP(&o.selector, "selector", "l", "", "label `SELECTOR` of the nodes, instead of names")
	flags.StringVar(&o.hold, "hold", "release", "hold a drained node `UNTIL` release (the command) or reboot, or for a duration such as 10m")
	flags.BoolVarP(&o.follow, "follow", "f", false, "show progress; exit with 1 unless all nodes succeed")
	cmdutil.AddDryRunFlag(cmd, &o.dryRun, "only validate, and list the nodes with their members and what blocks them now")
	flags.StringVar(&o.object.Name, "name", "", "`NAME` of the HostMaintenance (default: generated)")
	flags.BoolVar(&spec.AllowDowntime, "allow-downtime", false, "allow control planes with a single member, or without quorum, to go down with their node")
	flags.BoolVar(&spec.Rebalance, "rebalance", false, "at the end, restart members that share a node if another is free")
	flags.StringVar(&o.onFailure, "on-failure", "stop", "`ACTION` after a node fails: stop, or skip to do the remaining nodes")
	flags.Var((*stepTimeout)(&spec.Timeouts.Check), "check-timeout", "`TIME` that a node may wait until it is safe to drain; 0 is no limit (default: 2h)")
	flags.Var((*stepTimeout)(&spec.Timeouts.Drain), "drain-timeout", "`TIME` that a node's drain may take (default: 30m)")
	flags.Var((*stepTimeout)(&spec.Timeouts.Hold), "hold-timeout", "`TIME` that a node may be held (default: no limit)")
	flags.Var((*stepTimeout)(&spec.Timeouts.Return), "return-timeout", "`TIME` that a node and its members may take to recover (default: 1h)")
	cmdutil.AddOutputFlag(cmd, &o.format, cmdutil.Name)
	cmdutil.CompleteValues(cmd, "hold", "release", "reboot")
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
	switch {
	case len(nodes) > 0 && o.selector != "", !o.selectsNodes() && (o.object.Name == "" || !o.follow || o.dryRun):
		return errors.New("maintain requires either node names or --selector")
	case spec.OnFailure == "":
		return fmt.Errorf("--on-failure: %q must be stop or skip", o.onFailure)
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
