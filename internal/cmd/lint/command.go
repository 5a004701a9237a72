package lint

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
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

// NewCommand returns the command lint.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f lintFlags
	cmd := &cobra.Command{
		Use:   "lint",
		Short: "Check control plane VMs and their PodDisruptionBudgets",
		Long: "Checks that control plane VMs and their PodDisruptionBudgets can survive node drains and failures.\n" +
			"Read-only; needs the RBAC permissions in manifests/rbac/lint.yaml.\n\n" +
			"VMs in a namespace with the same " + vmpolicy.ClusterLabel + " label form one control plane. So do unlabeled VMs, but next to labeled ones\n" +
			"they are skipped unless --selector matches them. Workers, which have the label role=worker instead, are always skipped.\n" +
			"Exit codes: 0 no findings, 1 error, 2 usage error, 3 findings.\n" +
			"Warnings go to standard error, and count as findings only with --strict.\n\n" +
			"Rules: " + strings.Join(text.Strings(vmpolicy.Rules()), ", "),
		Example: cmdutil.Example("lint -A", "lint -n cp1 --boot-mode UEFI -o json"),
		Args:    cmdutil.NoArguments,
		PreRunE: func(*cobra.Command, []string) error { return f.parse() },
	}
	flags := cmd.Flags()
	scope := cmdutil.AddScopeFlags(cmd)
	flags.StringVarP(&f.selector, "selector", "l", "", "label `SELECTOR` of the member VMs")
	flags.StringVar(&f.bootMode, "boot-mode", "", "boot `MODE` configured in the installer: UEFI, UEFISecureBoot or legacy (default: from each VM)")
	flags.StringSliceVar(&f.accepted, "accept", nil, "`RULES` to ignore, such as pinned-disk")
	flags.BoolVar(&f.strict, "strict", false, "also exit with 3 for warnings")
	cmdutil.CompleteValues(cmd, "boot-mode", text.Strings(vmpolicy.Firmwares())...)
	cmdutil.CompleteValues(cmd, "accept", text.Strings(vmpolicy.Rules())...)
	cmdutil.AddOutputFlag(cmd, &f.output)
	return factory.WithCluster(cmd, cmdutil.ClusterCommand{Namespace: scope, Run: func(ctx context.Context, connection *cmdutil.Connection, _ []string) error {
		report, err := Run(ctx, connection.Config, scope(connection), f.audit)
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
