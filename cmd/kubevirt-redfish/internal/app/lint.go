package app

import (
	"context"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/lint"
)

// Lint checks the VMs of control planes and returns [cli.Findings] when something is wrong with them.
func (p Programs) Lint(ctx context.Context, o cli.LintOptions) error {
	config, _, err := clusterConfig(o.Kubeconfig)
	if err != nil {
		return fmt.Errorf("%w (use --kubeconfig)", err)
	}
	config.UserAgent = p.userAgent()
	report, err := lint.Run(ctx, config, o.Namespace, o.Audit)
	if err != nil {
		return err //nolint:wrapcheck // says what it is about
	}
	write := report.WriteText
	if o.JSON {
		write = report.WriteJSON
	} else {
		for _, text := range report.Unchecked {
			_, _ = fmt.Fprintf(p.Err, "kubevirt-redfish: %s\n", text)
		}
	}
	if err := write(p.Out); err != nil {
		return fmt.Errorf("writing the report: %w", err)
	}
	if n := len(report.Findings); n > 0 {
		return cli.Findings(n)
	}
	return nil
}
