package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/maintain"
)

func newStatus(c Commands) *cobra.Command {
	var format Format
	var watch bool
	cmd := &cobra.Command{
		Use: "status [NAME]", Short: "Show control planes, members, nodes and active maintenance", Args: cobra.MaximumNArgs(1),
		Long: "Shows the control planes, or those named NAME, with their members and nodes, and any active maintenance.\n" +
			"With --namespace, it also works without cluster-wide permissions, and says what is then unknown.",
		Example: example("status", "status prod -n cp1 --watch", "status -o json"),
	}
	namespace := addScopeFlags(cmd)
	addOutputFlag(cmd, &format)
	cmd.Flags().BoolVarP(&watch, "watch", "w", false, "print the status again whenever it changes")
	return c.withCluster(cmd, clusterCommand{run: func(ctx context.Context, c *Connection, args []string) error {
		scope, out := maintain.Scope{Namespace: namespace(c), Name: strings.Join(args, "")}, maintainConsole(cmd, c)
		show := func(r *maintain.Report) error {
			if watch {
				printSeparator(cmd.OutOrStdout(), format)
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
}

// printSeparator starts one of a series of reports.
func printSeparator(w io.Writer, format Format) {
	switch format {
	case Text:
		_, _ = fmt.Fprintln(w, "---", time.Now().Format(time.TimeOnly))
	case YAML:
		_, _ = fmt.Fprintln(w, "---")
	case JSON: // a stream of values needs none
	}
}

func newDrain(c Commands) *cobra.Command {
	var format Format
	var check bool
	cmd := &cobra.Command{
		Use:   "drain --check NODE...",
		Short: "Check whether nodes can be drained now",
		Long: "Lists the control plane members on the nodes and checks whether all the nodes can be drained now. Read-only.\n" +
			"Exit codes: 0 safe, 1 error, 2 usage error, 3 not safe.",
		Example: example("drain --check host-1", "drain --check node/host-1 node/host-4 -o json"),
		Args: func(_ *cobra.Command, args []string) error {
			if !check || len(args) == 0 {
				return errors.New("drain requires --check and node names; use maintain to drain them")
			}
			return nil
		},
	}
	cmd.Flags().BoolVar(&check, "check", false, "only check (required)")
	addOutputFlag(cmd, &format)
	return c.withConsole(cmd, nil, func(ctx context.Context, c maintain.Console, args []string) error {
		d, err := c.Check(ctx, args)
		if err == nil {
			err = format.Write(c.Out, d, func(io.Writer) error { c.PrintCheck(d); return nil })
		}
		if err == nil && !d.Safe {
			return maintain.ErrUnsafe
		}
		return err
	})
}
