package app

import (
	"context"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/lint"
)

// Lint checks control plane VMs. It returns [cli.Findings] if there are findings or, with o.Strict, warnings.
func (a App) Lint(ctx context.Context, c *cli.Connection, o cli.LintOptions) error {
	report, err := lint.Run(ctx, c.Config, o.Namespace, o.Audit)
	if err != nil {
		return err
	}
	if o.Output == cli.Text {
		for _, text := range report.Unchecked {
			_, _ = fmt.Fprintf(a.Err, "kubevirt-redfish: %s\n", text)
		}
		_ = report.WriteWarnings(a.Err)
	}
	if err := o.Output.Write(a.Out, report, report.WriteText); err != nil {
		return fmt.Errorf("failed to write report: %w", err)
	}
	n := len(report.Findings)
	if o.Strict {
		n += len(report.Warnings)
	}
	if n > 0 {
		return cli.Findings(n)
	}
	return nil
}
