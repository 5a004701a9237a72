package app

import (
	"context"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/lint"
)

// Lint checks control plane VMs. It returns [cli.Findings] if there are findings or, with o.Strict, warnings.
func (a App) Lint(ctx context.Context, o cli.LintOptions) error {
	config, _, err := clusterConfig(o.Kubeconfig)
	if err != nil {
		return fmt.Errorf("%w (use --kubeconfig)", err)
	}
	config.UserAgent = a.userAgent()
	report, err := lint.Run(ctx, config, o.Namespace, o.Audit)
	if err != nil {
		return err
	}
	write := report.WriteText
	if o.JSON {
		write = report.WriteJSON
	} else {
		for _, text := range report.Unchecked {
			_, _ = fmt.Fprintf(a.Err, "kubevirt-redfish: %s\n", text)
		}
		_ = report.WriteWarnings(a.Err)
	}
	if err := write(a.Out); err != nil {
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
