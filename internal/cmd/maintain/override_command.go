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

// NewOverrideCommand returns the command override.
func NewOverrideCommand(factory cmdutil.Factory) *cobra.Command {
	var o quorum.Override
	var duration time.Duration
	var remove bool
	cmd := withRunner(factory, &cobra.Command{
		Use:   "override NODE --control-plane NAMESPACE/NAME --reason TEXT",
		Short: "Let a drain evict a control plane's members from a node, even if that breaks quorum",
		Long: "Lets any drain evict the members of these control planes from the node, whatever their state. The target clusters can lose quorum.\n" +
			"The override is an annotation on the node, and each eviction that needs it is logged and recorded as an Event.",
		Example: cmdutil.Example("override host-1 --control-plane cp1/prod --reason 'kernel update' --for 2h", "override host-1 --remove"),
		Args: func(_ *cobra.Command, args []string) error {
			switch {
			case len(args) != 1:
				return errors.New("override requires one node name")
			case remove && (len(o.ControlPlanes) > 0 || o.Reason != ""):
				return errors.New("--remove ends the node's whole override and takes no --control-plane or --reason")
			case !remove && (len(o.ControlPlanes) == 0 || strings.TrimSpace(o.Reason) == ""):
				return errors.New("override requires --control-plane and --reason, or --remove")
			case duration < time.Second:
				return errors.New("--for must be at least 1s")
			default:
				return nil
			}
		},
	}, cmdutil.Always, func(ctx context.Context, c runner, args []string) error {
		if remove {
			return c.RemoveOverride(ctx, args[0])
		}
		o.Until = c.Now().Add(duration)
		return c.Override(ctx, args[0], o)
	})
	flags := cmd.Flags()
	flags.StringSliceVar(&o.ControlPlanes, "control-plane", nil, "control planes that may be disrupted, each as `NAMESPACE/NAME`")
	flags.StringVar(&o.Reason, "reason", "", "`TEXT` for the log and the Events")
	flags.DurationVar(&duration, "for", time.Hour, "`TIME` that the override lasts")
	flags.BoolVar(&remove, "remove", false, "end the node's override")
	cmd.ValidArgsFunction = cmdutil.OnlyFirst(factory.CompleteNames(cmdutil.NodeType, cmdutil.Nodes))
	factory.CompleteFlag(cmd, "control-plane", qualifiedControlPlanes)
	return cmdutil.NodeType.Accept(cmd)
}

// qualifiedControlPlanes completes NAMESPACE/NAME.
func qualifiedControlPlanes(ctx context.Context, c *cmdutil.Connection, _ []string) (names []string) {
	for _, key := range c.ControlPlaneKeys(ctx, "") {
		names = append(names, key.String())
	}
	return names
}
