package maintain

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

const statusHelp = `Shows the control planes that run in this cluster's VMs, or only those named
NAME. The command changes nothing.

It prints up to four tables: the control planes, their VMs (called members), the
nodes of this cluster, and any maintenance that is in progress. Below them, it
explains each problem and says what blocks a drain.

If you have no cluster-wide permissions, give --namespace. The command then
shows what it can read there, and says what is unknown.`

// NewStatusCommand returns the command status.
func NewStatusCommand(factory cmdutil.Factory) *cobra.Command {
	var format cmdutil.Format
	var watch bool
	cmd := &cobra.Command{
		Use:   "status [NAME]",
		Short: "Show the health of control planes, and which nodes can be drained",
		Long:  statusHelp,
		Example: cmdutil.Example(
			"# Show all control planes",
			"status",
			"# Follow one control plane while it changes",
			"status prod -n cp1 --watch",
			"# Print the status for a script",
			"status -o json",
		),
		Args: cobra.MaximumNArgs(1),
	}
	namespace := cmdutil.AddScopeFlags(cmd)
	cmdutil.AddOutputFlag(cmd, &format, cmdutil.Wide, cmdutil.Name)
	cmd.Flags().BoolVarP(&watch, "watch", "w", false, "Keep running, and print the status again whenever it changes.")
	factory.WithCluster(cmd, cmdutil.ClusterCommand{Namespace: namespace, Run: func(ctx context.Context, c *cmdutil.Connection, args []string) error {
		scope, out := Scope{Namespace: namespace(c), Name: strings.Join(args, "")}, newRunner(cmd, c)
		out.wide = format == cmdutil.Wide
		show := func(r *Report) error {
			if watch {
				printSeparator(cmd.OutOrStdout(), format)
			}
			if format == cmdutil.Name {
				return cmdutil.ControlPlaneType.WriteNames(cmd.OutOrStdout(), r.names()...)
			}
			return format.Write(cmd.OutOrStdout(), r, func(io.Writer) error { out.PrintReport(r); return nil })
		}
		if watch {
			return toStderr(cmd, out).Watch(ctx, scope, show)
		}
		r, err := out.Status(ctx, scope)
		if err != nil {
			return err
		}
		return show(r)
	}})
	cmd.ValidArgsFunction = cmdutil.OnlyFirst(factory.CompleteNames(cmdutil.ControlPlaneType, controlPlanesIn(namespace)))
	return cmdutil.ControlPlaneType.Accept(cmd)
}

// printSeparator starts one of a series of reports.
func printSeparator(w io.Writer, format cmdutil.Format) {
	switch format {
	case cmdutil.Text, cmdutil.Wide:
		_, _ = fmt.Fprintln(w, "---", time.Now().Format(time.TimeOnly))
	case cmdutil.YAML:
		_, _ = fmt.Fprintln(w, "---")
	case cmdutil.JSON, cmdutil.Name: // a stream of values needs none
	}
}

// controlPlanesIn completes the names that status would show.
func controlPlanesIn(namespace func(*cmdutil.Connection) string) cmdutil.Source {
	return func(ctx context.Context, c *cmdutil.Connection, _ []string) (names []string) {
		for _, key := range c.ControlPlaneKeys(ctx, namespace(c)) {
			names = append(names, key.Name)
		}
		return names
	}
}
