package maintain

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

type overrideFlags struct {
	quorum.Override
	duration time.Duration
	remove   bool
}

const overrideHelp = `Lets drains evict the VMs of the given control planes, even when that is not
safe. Normally a drain waits as long as a control plane could lose its quorum,
which is the majority of VMs that etcd needs. Use an override when a broken
control plane blocks work that cannot wait. Its cluster may then stop working.

If you name a node, the override applies only to that node, and its VMs are
evicted at once. If you name none, it applies to all nodes, as you need for a
cluster upgrade. An eviction then still waits while another VM of the same
control plane is restarting.

The override is stored as an annotation on the nodes, and expires after the time
in --for. Each eviction that needs it is logged and recorded as an Event.`

// NewOverrideCommand returns the command override.
func NewOverrideCommand(factory cmdutil.Factory) *cobra.Command {
	var f overrideFlags
	cmd := withRunner(factory, &cobra.Command{
		Use:   "override [NODE] --control-plane NAMESPACE/NAME --reason TEXT",
		Short: "Let drains evict a control plane's VMs, even if that takes it down",
		Long:  overrideHelp,
		Example: cmdutil.Example(
			"# Keep the control plane cp1/prod from blocking a cluster upgrade",
			"override --control-plane cp1/prod --reason 'cluster upgrade' --for 8h",
			"# End that override early",
			"override --control-plane cp1/prod --remove",
			"# Allow the drain of one node",
			"override node-1 --control-plane cp1/prod --reason 'kernel update' --for 2h",
			"# End that override early",
			"override node-1 --remove",
		),
		Args: f.validate,
	}, cmdutil.Always, f.run)
	flags := cmd.Flags()
	flags.StringSliceVar(&f.ControlPlanes, "control-plane", nil,
		"Let drains take down the control plane `NAMESPACE/NAME`. You can repeat the flag.")
	flags.StringVar(&f.Reason, "reason", "", "Record this `TEXT` as the reason in the log and the Events.")
	flags.DurationVar(&f.duration, "for", time.Hour, "End the override after this `TIME`.")
	flags.BoolVar(&f.remove, "remove", false,
		"End an override now. Name the node, or use --control-plane for an override that applies to all nodes.")
	cmd.ValidArgsFunction = cmdutil.OnlyFirst(factory.CompleteNames(cmdutil.NodeType, cmdutil.Nodes))
	factory.CompleteFlag(cmd, "control-plane", qualifiedControlPlanes)
	return cmdutil.NodeType.Accept(cmd)
}

func (f *overrideFlags) validate(_ *cobra.Command, nodes []string) error {
	hasNode, hasPlanes := len(nodes) > 0, len(f.ControlPlanes) > 0
	switch {
	case len(nodes) > 1:
		return errors.New("override takes one node name, or none for all nodes")
	case f.remove && (hasNode == hasPlanes || f.Reason != ""):
		return errors.New("--remove takes either a node or --control-plane, and no --reason")
	case !f.remove && (!hasPlanes || strings.TrimSpace(f.Reason) == ""):
		return errors.New("override requires --control-plane and --reason, or --remove")
	case f.duration < time.Second:
		return errors.New("--for must be at least 1s")
	default:
		return nil
	}
}

func (f *overrideFlags) run(ctx context.Context, c runner, nodes []string) error {
	f.Until = c.Now().Add(f.duration)
	switch {
	case f.remove && len(nodes) > 0:
		return c.RemoveOverride(ctx, nodes[0])
	case f.remove:
		return c.RemoveControlPlaneOverrides(ctx, f.ControlPlanes)
	case len(nodes) > 0:
		return c.Override(ctx, nodes[0], f.Override)
	default:
		return c.OverrideControlPlanes(ctx, f.Override)
	}
}

// qualifiedControlPlanes completes NAMESPACE/NAME.
func qualifiedControlPlanes(ctx context.Context, c *cmdutil.Connection, _ []string) (names []string) {
	for _, key := range c.ControlPlaneKeys(ctx, "") {
		names = append(names, key.String())
	}
	return names
}
