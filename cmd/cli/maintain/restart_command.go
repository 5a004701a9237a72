package maintain

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

const restartHelp = `Restarts the running VMs of the VirtualizedControlPlane NAME, which are called
its members. To keep the control plane available, the controller restarts a
member only while all the others are healthy.

With --all-namespaces, it restarts every VirtualizedControlPlane that has a
running member, as you need to after an upgrade of KubeVirt. They restart side
by side, each one member at a time. If one cannot be restarted, the others go
on, and the command fails at the end.

The command shows the progress. The controller does the work, so the restart
goes on if you interrupt the command.`

// NewRestartCommand returns the command rolling-restart.
func NewRestartCommand(factory cmdutil.Factory) *cobra.Command {
	var o RestartOptions
	var all bool
	cmd := &cobra.Command{
		Use:        "rolling-restart (NAME | -A)",
		SuggestFor: []string{"restart"},
		Short:      "Restart a control plane's VMs one at a time",
		Long:       restartHelp,
		Example: cmdutil.Example(
			"# Restart all members",
			"rolling-restart prod -n cp1",
			"# Restart one member, as soon as the others are healthy",
			"rolling-restart vcp/prod --member prod-1",
			"# Restart all control planes",
			"rolling-restart -A",
		),
		Args: func(cmd *cobra.Command, args []string) error { return o.validate(cmd, args, all) },
	}
	flags := cmd.Flags()
	cmdutil.AddNamespaceFlag(cmd, cmdutil.ControlPlaneNamespaceUsage)
	flags.BoolVarP(&all, "all-namespaces", "A", false, "Restart all control planes in all namespaces, instead of naming one.")
	flags.StringSliceVar(&o.Members, "member", nil, "Restart only the members with these `NAMES`. The default is all members.")
	flags.DurationVar(&o.Timeout, "timeout", time.Hour,
		"Wait at most this `TIME` until the members are healthy again. With 0, the command returns at once.")
	cmd.ValidArgsFunction = cmdutil.OnlyFirst(factory.CompleteNames(cmdutil.ControlPlaneType, cmdutil.ControlPlanes))
	return cmdutil.ControlPlaneType.Accept(factory.WithCluster(cmd, cmdutil.ClusterCommand{Changes: cmdutil.Always, Run: func(ctx context.Context, c *cmdutil.Connection, args []string) error {
		if all {
			return newRunner(cmd, c).RestartAll(ctx, o.Timeout)
		}
		o.Plane.Namespace, o.Plane.Name = c.Namespace, args[0]
		return newRunner(cmd, c).Restart(ctx, o)
	}}))
}

// validate refuses what would narrow --all-namespaces. kubectl ignores --namespace then, but here that would restart more than
// the user has named.
func (o *RestartOptions) validate(cmd *cobra.Command, args []string, all bool) error {
	hasMembers := cmd.Flags().Changed("member")
	isNarrowed := len(args) > 0 || hasMembers || cmd.Flags().Changed("namespace")
	hasOneName := len(args) == 1 && args[0] != ""
	switch {
	case all && isNarrowed:
		return errors.New("--all-namespaces cannot be combined with a name, --namespace or --member")
	case !all && !hasOneName:
		return errors.New("rolling-restart requires the name of a control plane, or --all-namespaces")
	case hasMembers && len(o.Members) == 0:
		return errors.New("--member is empty; omit it to select all members")
	case o.Timeout < 0:
		return errors.New("--timeout must not be negative")
	default:
		return nil
	}
}
