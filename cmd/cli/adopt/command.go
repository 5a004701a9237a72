package adopt

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

type adoptFlags struct {
	Options
	selector string
	dryRun   bool
	timeout  time.Duration
}

const adoptHelp = `Creates the VirtualizedControlPlane NAME from VMs in which a cluster's control
plane already runs, so that the controller manages them from now on. Name the
VMs, or select them with --selector.

The VMs are not restarted, and keep their names, MAC addresses, UUIDs and disks.
The controller's PodDisruptionBudget replaces the one that they have. If the
command is interrupted, run it again.`

// NewCommand returns the command adopt.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f adoptFlags
	cmd := &cobra.Command{
		Use:   "adopt NAME VM...",
		Short: "Put existing VMs under a VirtualizedControlPlane, without a restart",
		Long:  adoptHelp,
		Example: cmdutil.Example(
			"# See the manifest that would be created",
			"adopt prod master-0 master-1 master-2 -n cp1 --dry-run",
			"# Adopt the VMs that have a label",
			"adopt prod -n cp1 -l role=master",
		),
		Args: func(_ *cobra.Command, args []string) error { return f.parse(args) },
	}
	flags := cmd.Flags()
	cmdutil.AddNamespaceFlag(cmd, "Look for the VMs in this `NAMESPACE`. The default comes from the kubeconfig context.")
	flags.StringVarP(&f.selector, "selector", "l", "", "Adopt the VMs that match this label `SELECTOR`, instead of naming them.")
	cmdutil.AddDryRunFlag(cmd, &f.dryRun, "Check the VMs and print the manifest, but change nothing.")
	flags.DurationVar(&f.timeout, "timeout", 2*time.Minute, "Wait at most this `TIME` for the controller to take over.")
	factory.WithCluster(cmd, cmdutil.ClusterCommand{Changes: func() bool { return !f.dryRun }, Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		f.Plane.Namespace, f.Out, f.Warn = c.Namespace, cmd.OutOrStdout(), func(text string) { cmdutil.Warn(cmd, text) }
		return cmdutil.WithTimeout(ctx, f.timeout, func(ctx context.Context) error {
			if f.dryRun {
				return WriteManifest(ctx, c.Client, f.Options)
			}
			return Run(ctx, c.Client, f.Options)
		})
	}})
	cmd.ValidArgsFunction = cmdutil.ByPosition(cobra.NoFileCompletions, factory.CompleteNames(cmdutil.VMType, cmdutil.VMs))
	return cmdutil.VMType.AcceptFrom(1, cmd)
}

func (f *adoptFlags) parse(args []string) (err error) {
	selector := strings.TrimSpace(f.selector) // a blank selector would match all VMs
	if len(args) == 0 || (len(args) > 1) == (selector != "") {
		return errors.New("adopt requires the name of the control plane, and either VM names or --selector")
	}
	f.Plane.Name, f.Names = args[0], args[1:]
	switch {
	case len(validation.IsDNS1123Label(f.Plane.Name)) > 0:
		return fmt.Errorf("the name %q must consist of lowercase letters, digits and hyphens", f.Plane.Name)
	case f.timeout <= 0:
		return errors.New("--timeout must be positive")
	case selector != "":
		if f.Selector, err = labels.Parse(selector); err != nil {
			return fmt.Errorf("--selector: %w", err)
		}
	}
	return nil
}
