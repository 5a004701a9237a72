package maintain

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

type overrideFlags struct {
	quorum.Override
	duration time.Duration
	remove   bool
}

// NewOverrideCommand returns the command override.
func NewOverrideCommand(factory cmdutil.Factory) *cobra.Command {
	var f overrideFlags
	cmd := withRunner(factory, &cobra.Command{
		Use:   "override [NODE] --control-plane NAMESPACE/NAME --reason TEXT",
		Short: "Let drains evict a control plane's members, even if that breaks quorum",
		Long: "Lets any drain evict the members of these control planes, whatever their state. The target clusters can lose quorum.\n" +
			"Without a node it applies to all nodes, as for an upgrade, and a member still waits while another one restarts. With a node nothing waits.\n" +
			"The override is an annotation on the nodes, and each eviction that needs it is logged and recorded as an Event.",
		Example: cmdutil.Example("override --control-plane cp1/prod --reason 'cluster upgrade' --for 8h", "override --control-plane cp1/prod --remove",
			"override node-1 --control-plane cp1/prod --reason 'kernel update' --for 2h", "override node-1 --remove"),
		Args: f.validate,
	}, cmdutil.Always, f.run)
	flags := cmd.Flags()
	flags.StringSliceVar(&f.ControlPlanes, "control-plane", nil, "control planes that may be disrupted, each as `NAMESPACE/NAME`")
	flags.StringVar(&f.Reason, "reason", "", "`TEXT` for the log and the Events")
	flags.DurationVar(&f.duration, "for", time.Hour, "`TIME` that the override lasts")
	flags.BoolVar(&f.remove, "remove", false, "end the override of the node, or that of the control planes for all nodes")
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
