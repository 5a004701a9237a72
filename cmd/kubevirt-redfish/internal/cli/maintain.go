package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/maintain"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// console returns what the maintenance commands run on.
func console(cmd *cobra.Command, c *Connection) maintain.Console {
	return maintain.Console{Client: c.Client, Out: cmd.OutOrStdout(), Now: time.Now}
}

// withConsole is [Commands.withCluster] for a command that needs only a console.
func (c Commands) withConsole(cmd *cobra.Command, changes func() bool, run func(context.Context, maintain.Console, []string) error) *cobra.Command {
	return c.withCluster(cmd, clusterCommand{changes: changes, run: func(ctx context.Context, c *Connection, args []string) error {
		return run(ctx, console(cmd, c), args)
	}})
}

func maintenanceCommands(c Commands) []*cobra.Command {
	status := c.withConsole(&cobra.Command{
		Use: "status", Short: "Show control planes, members, nodes and active maintenance", Args: noArguments,
	}, nil, func(ctx context.Context, c maintain.Console, _ []string) error { return c.Status(ctx) })
	release := c.withConsole(&cobra.Command{
		Use: "release [NODE]", Short: "Release a drained node so that maintenance continues", Args: cobra.MaximumNArgs(1),
	}, always, func(ctx context.Context, c maintain.Console, args []string) error {
		return c.Release(ctx, strings.Join(args, ""))
	})
	abort := c.withConsole(&cobra.Command{
		Use: "abort [NAME]", Short: "Abort a maintenance and uncordon its node", Args: cobra.MaximumNArgs(1),
	}, always, func(ctx context.Context, c maintain.Console, args []string) error {
		return c.Abort(ctx, strings.Join(args, ""))
	})
	return []*cobra.Command{status, newDrain(c), newMaintain(c), release, abort, newOverride(c)}
}

func newDrain(c Commands) *cobra.Command {
	var check bool
	cmd := c.withConsole(&cobra.Command{
		Use:   "drain --check NODE...",
		Short: "Check whether nodes can be drained now",
		Long: "Lists the control plane members on the nodes and checks whether all the nodes can be drained now. Read-only.\n" +
			"Exit codes: 0 safe, 1 error, 2 usage error, 3 not safe.",
		Args: func(_ *cobra.Command, args []string) error {
			if !check || len(args) == 0 {
				return errors.New("drain requires --check and node names; use maintain to drain them")
			}
			return nil
		},
	}, nil, func(ctx context.Context, c maintain.Console, args []string) error { return c.Check(ctx, args) })
	cmd.Flags().BoolVar(&check, "check", false, "only check (required)")
	return cmd
}

func newMaintain(c Commands) *cobra.Command {
	var m v1alpha1.HostMaintenance
	var selector, hold string
	var follow bool
	cmd := c.withConsole(&cobra.Command{
		Use:   "maintain NODE...",
		Short: "Drain nodes one at a time without losing control plane quorum",
		Long: "Creates a HostMaintenance. For each node, the controller waits until the control planes can spare it,\n" +
			"cordons, drains and holds it, uncordons it, and waits until its members are healthy again.\n\n" +
			"With --name and --follow but no nodes, follows an existing HostMaintenance.",
		Args: func(_ *cobra.Command, args []string) (err error) {
			m.Spec.Hosts, selector = args, strings.TrimSpace(selector) // a blank selector would match all nodes
			if len(args) > 0 && selector != "" || len(args) == 0 && selector == "" && (m.Name == "" || !follow) {
				return errors.New("maintain requires either node names or --selector")
			}
			if selector != "" {
				if m.Spec.HostSelector, err = metav1.ParseToLabelSelector(selector); err != nil {
					return fmt.Errorf("--selector: %w", err)
				}
			}
			m.Spec.Hold, err = parseHold(hold)
			return err
		},
	}, always, func(ctx context.Context, c maintain.Console, _ []string) error { return c.Maintain(ctx, &m, follow) })
	flags := cmd.Flags()
	flags.StringVarP(&selector, "selector", "l", "", "label `SELECTOR` of the nodes, instead of names")
	flags.StringVar(&hold, "hold", "release", "what a drained node waits for: `release` (the command), reboot, or a duration such as 10m")
	flags.BoolVarP(&follow, "follow", "f", false, "show progress; exit with 1 unless all nodes succeed")
	flags.StringVar(&m.Name, "name", "", "`NAME` of the HostMaintenance (default: generated)")
	flags.BoolVar(&m.Spec.AllowDowntime, "allow-downtime", false, "allow control planes with a single member, or without quorum, to go down with their node")
	flags.BoolVar(&m.Spec.Rebalance, "rebalance", false, "at the end, restart members that share a node if another is free")
	return cmd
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
