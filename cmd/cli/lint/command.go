package lint

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

type lintFlags struct {
	selector, bootMode string
	accepted           []string
	output             cmdutil.Format
	// strict also counts warnings as findings.
	strict bool
	// audit is the result of parse.
	audit vmpolicy.Options
}

const lintHelp = `Checks that the VMs in which a cluster's control plane runs can survive node
drains and node failures. For example, they must be on separate nodes and have a
PodDisruptionBudget. The command prints a fix for each problem. It changes
nothing, and needs the permissions in manifests/rbac/lint.yaml.

VMs that are in the same namespace and have the same value of the label
` + vmpolicy.ClusterLabel + ` count as one control plane. If no VM in a namespace has that label,
its VMs count as one control plane too. Otherwise the VMs without the label are
skipped, unless --selector matches them. VMs that have the label role=worker
instead are always skipped.

A rule in spec.acceptedRules of a VirtualizedControlPlane is ignored for that
control plane.

The exit code is 0 if no rule is broken, 3 if one is, 1 if the checks could not
run, and 2 if the command line is invalid. Warnings go to standard error, and
change the exit code only with --strict.`

// NewCommand returns the command lint.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f lintFlags
	cmd := &cobra.Command{
		Use:   "lint",
		Short: "Check that existing control plane VMs can survive drains and node failures",
		Long:  lintHelp + "\n\nThese are the rules, by the names that --accept takes:\n" + strings.Join(text.Strings(vmpolicy.Rules()), ", ") + ".",
		Example: cmdutil.Example(
			"# Check the control planes of all namespaces",
			"lint -A",
			"# Check one namespace, whose installer is configured for UEFI",
			"lint -n cp1 --boot-mode UEFI -o json",
		),
		Args:    cmdutil.NoArguments,
		PreRunE: func(*cobra.Command, []string) error { return f.parse() },
	}
	flags := cmd.Flags()
	scope := cmdutil.AddScopeFlags(cmd)
	flags.StringVarP(&f.selector, "selector", "l", "", "Check only the VMs that match this label `SELECTOR`.")
	flags.StringVar(&f.bootMode, "boot-mode", "",
		"Check the VMs' firmware against the boot `MODE` that the installer is configured for: UEFI, UEFISecureBoot or legacy. "+
			"By default, any firmware that a VM sets explicitly is accepted.")
	flags.StringSliceVar(&f.accepted, "accept", nil, "Ignore these `RULES`, such as pinned-disk, for all control planes.")
	flags.BoolVar(&f.strict, "strict", false, "Also exit with 3 if there is a warning.")
	cmdutil.CompleteValues(cmd, "boot-mode", text.Strings(vmpolicy.Firmwares())...)
	cmdutil.CompleteValues(cmd, "accept", text.Strings(vmpolicy.Rules())...)
	cmdutil.AddOutputFlag(cmd, &f.output)
	return factory.WithCluster(cmd, cmdutil.ClusterCommand{Namespace: scope, Run: func(ctx context.Context, connection *cmdutil.Connection, _ []string) error {
		report, err := Run(ctx, connection.Client, scope(connection), f.audit)
		if err != nil {
			return err
		}
		return f.writeReport(cmd, report)
	}})
}

func (f *lintFlags) parse() (err error) {
	if f.audit.Selector, err = labels.Parse(f.selector); err != nil {
		return cmdutil.UsageError(fmt.Errorf("--selector: %w", err))
	}
	if f.bootMode != "" {
		if f.audit.Firmware, err = parseEnum("boot-mode", vmpolicy.Firmwares(), f.bootMode); err != nil {
			return err
		}
	}
	for _, name := range f.accepted {
		rule, err := parseEnum("accept", vmpolicy.Rules(), name)
		if err != nil {
			return err
		}
		f.audit.Accepted = append(f.audit.Accepted, rule)
	}
	return nil
}

// writeReport returns [cmdutil.Findings] if there are findings or, with --strict, warnings.
func (f *lintFlags) writeReport(cmd *cobra.Command, report *Report) error {
	if f.output == cmdutil.Text {
		for _, line := range report.Unchecked {
			cmd.PrintErrf("%s: %s\n", cmdutil.Program, line)
		}
		_ = report.WriteWarnings(cmd.ErrOrStderr())
	}
	if err := f.output.Write(cmd.OutOrStdout(), report, report.WriteText); err != nil {
		return fmt.Errorf("failed to write report: %w", err)
	}
	count := len(report.Findings)
	if f.strict {
		count += len(report.Warnings)
	}
	return cmdutil.Findings(count)
}

func parseEnum[T ~string](flag string, values []T, value string) (T, error) {
	if i := slices.Index(values, T(value)); i >= 0 {
		return values[i], nil
	}
	return "", cmdutil.UsageError(fmt.Errorf("--%s: %q must be one of %s", flag, value, strings.Join(text.Strings(values), ", ")))
}
