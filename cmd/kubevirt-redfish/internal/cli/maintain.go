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

// connector makes the client of a cluster.
type connector func(kubeconfig string) (client.WithWatch, error)

// command gives cmd the flag --kubeconfig, and has it run on that cluster.
func (connect connector) command(cmd *cobra.Command, run func(context.Context, maintain.Console, []string) error) *cobra.Command {
	var kubeconfig string
	kubeconfigFlag(cmd.Flags(), &kubeconfig)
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
		Use: "status", Short: "Show control planes, their members, hosts and running maintenance", Args: noArguments,
	}, func(ctx context.Context, c maintain.Console, _ []string) error { return c.Status(ctx) })
	release := connect.command(&cobra.Command{
		Use: "release [NODE]", Short: "End the hold of the host that is drained", Args: cobra.MaximumNArgs(1),
	}, func(ctx context.Context, c maintain.Console, args []string) error {
		return c.Release(ctx, strings.Join(args, ""))
	})
	abort := connect.command(&cobra.Command{
		Use: "abort [NAME]", Short: "End a maintenance and take its cordon away", Args: cobra.MaximumNArgs(1),
	}, func(ctx context.Context, c maintain.Console, args []string) error {
		return c.Abort(ctx, strings.Join(args, ""))
	})
	return []*cobra.Command{status, newDrain(connect), newMaintain(connect), release, abort}
}

func newDrain(connect connector) *cobra.Command {
	var check bool
	cmd := connect.command(&cobra.Command{
		Use:   "drain --check NODE...",
		Short: "Tell whether hosts can be drained now",
		Long: "Tells which members of control planes are on the hosts, and whether all of these hosts can be drained now. It changes nothing.\n" +
			"Exits with 0 when they can, 3 when they cannot, 1 when it could not check, 2 for a wrong command line.",
		Args: func(_ *cobra.Command, args []string) error {
			if !check || len(args) == 0 {
				return errors.New("drain takes --check and names of nodes; the command that drains is maintain")
			}
			return nil
		},
	}, func(ctx context.Context, c maintain.Console, args []string) error { return c.Check(ctx, args) })
	cmd.Flags().BoolVar(&check, "check", false, "check, and change nothing")
	return cmd
}

func newMaintain(connect connector) *cobra.Command {
	var m v1alpha1.HostMaintenance
	var selector, hold string
	var follow bool
	cmd := connect.command(&cobra.Command{
		Use:   "maintain NODE...",
		Short: "Drain hosts one after another, never below a control plane's quorum",
		Long: "Makes a HostMaintenance, which the controller carries out: for each host in turn it waits until control planes can spare it,\n" +
			"cordons, drains and holds it, uncordons it, and waits until its members are healthy again.\n\n" +
			"With --name and --follow, and no hosts, it follows one that is there.",
		Args: func(_ *cobra.Command, args []string) (err error) {
			m.Spec.Hosts, selector = args, strings.TrimSpace(selector) // a blank one would select all
			if len(args) > 0 && selector != "" || len(args) == 0 && selector == "" && (m.Name == "" || !follow) {
				return errors.New("maintain takes either names of nodes or --selector")
			}
			if selector != "" {
				if m.Spec.HostSelector, err = metav1.ParseToLabelSelector(selector); err != nil {
					return fmt.Errorf("--selector: %w", err)
				}
			}
			m.Spec.Hold, err = holdOf(hold)
			return err
		},
	}, func(ctx context.Context, c maintain.Console, _ []string) error { return c.Maintain(ctx, &m, follow) })
	flags := cmd.Flags()
	flags.StringVarP(&selector, "selector", "l", "", "label `SELECTOR` of the nodes, in place of their names")
	flags.StringVar(&hold, "hold", "release", "what a drained host waits for: `release` (the command), reboot, or a duration as 10m")
	flags.BoolVarP(&follow, "follow", "f", false, "show the progress until the end; exits with 1 unless all hosts are done")
	flags.StringVar(&m.Name, "name", "", "`NAME` of the HostMaintenance (default: generated)")
	flags.BoolVar(&m.Spec.AllowDowntime, "allow-downtime", false, "let control planes of one member go down with their host")
	flags.BoolVar(&m.Spec.Rebalance, "rebalance", false, "at the end, restart members that share a host while another is free")
	return cmd
}

func holdOf(text string) (v1alpha1.Hold, error) {
	switch span, err := time.ParseDuration(text); {
	case text == "release":
		return v1alpha1.Hold{Until: v1alpha1.UntilReleased}, nil
	case text == "reboot":
		return v1alpha1.Hold{Until: v1alpha1.UntilRebooted}, nil
	case err != nil || span < 0:
		return v1alpha1.Hold{}, fmt.Errorf("--hold: %q is neither release, nor reboot, nor a duration as 10m", text)
	default:
		return v1alpha1.Hold{Until: v1alpha1.UntilElapsed, Duration: v1alpha1.Duration(span.Round(time.Second).String())}, nil
	}
}
