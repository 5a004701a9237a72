package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/maintain"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

type connector func(kubeconfig string) (client.WithWatch, error)

// command adds --kubeconfig to cmd and calls run with a client for that cluster.
func (connect connector) command(cmd *cobra.Command, run func(context.Context, maintain.Console, []string) error) *cobra.Command {
	var kubeconfig string
	addKubeconfigFlag(cmd.Flags(), &kubeconfig)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c, err := connect(kubeconfig)
		if err != nil {
			return err
		}
		return run(cmd.Context(), maintain.Console{Client: c, Out: cmd.OutOrStdout(), Now: time.Now}, args)
	}
	return cmd
}

func maintenanceCommands(connect connector) []*cobra.Command {
	status := connect.command(&cobra.Command{
		Use: "status", Short: "Show control planes, members, nodes and active maintenance", Args: noArguments,
	}, func(ctx context.Context, c maintain.Console, _ []string) error { return c.Status(ctx) })
	release := connect.command(&cobra.Command{
		Use: "release [NODE]", Short: "Release a drained node so that maintenance continues", Args: cobra.MaximumNArgs(1),
	}, func(ctx context.Context, c maintain.Console, args []string) error {
		return c.Release(ctx, strings.Join(args, ""))
	})
	abort := connect.command(&cobra.Command{
		Use: "abort [NAME]", Short: "Abort a maintenance and uncordon its node", Args: cobra.MaximumNArgs(1),
	}, func(ctx context.Context, c maintain.Console, args []string) error {
		return c.Abort(ctx, strings.Join(args, ""))
	})
	return []*cobra.Command{status, newDrain(connect), newMaintain(connect), release, abort, newOverride(connect)}
}

func newDrain(connect connector) *cobra.Command {
	var check bool
	cmd := connect.command(&cobra.Command{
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
	}, func(ctx context.Context, c maintain.Console, args []string) error { return c.Check(ctx, args) })
	cmd.Flags().BoolVar(&check, "check", false, "only check (required)")
	return cmd
}

func newMaintain(connect connector) *cobra.Command {
	var m v1alpha1.HostMaintenance
	var selector, hold string
	var follow bool
	cmd := connect.command(&cobra.Command{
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
	}, func(ctx context.Context, c maintain.Console, _ []string) error { return c.Maintain(ctx, &m, follow) })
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
