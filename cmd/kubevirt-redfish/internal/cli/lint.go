package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// LintOptions holds the lint flags.
type LintOptions struct {
	// Namespace is empty for all namespaces.
	Namespace string
	// Audit selects the VMs and rules.
	Audit  vmpolicy.Options
	Output Format
	// Strict also counts warnings as findings.
	Strict bool
}

// Findings is the number of findings of lint or preflight, as an error.
type Findings int

func (f Findings) Error() string {
	if f == 1 {
		return "1 finding"
	}
	return fmt.Sprintf("%d findings", int(f))
}

func newLint(c Commands) *cobra.Command {
	var o LintOptions
	var selector, bootMode string
	var accepted []string
	cmd := &cobra.Command{
		Use:   "lint",
		Short: "Check control plane VMs and their PodDisruptionBudgets",
		Long: "Checks that control plane VMs and their PodDisruptionBudgets can survive node drains and failures.\n" +
			"Read-only; needs the RBAC permissions in manifests/rbac/lint.yaml.\n\n" +
			"VMs in a namespace with the same " + vmpolicy.ClusterLabel + " label form one control plane. So do unlabeled VMs, but next to labeled ones\n" +
			"they are skipped unless --selector matches them. Exit codes: 0 no findings, 1 error, 2 usage error, 3 findings.\n" +
			"Warnings go to standard error, and count as findings only with --strict.\n\n" +
			"Rules: " + strings.Join(toStrings(vmpolicy.Rules()), ", "),
		Example: example("lint -A", "lint -n cp1 --boot-mode UEFI -o json"),
		Args:    noArguments,
		PreRunE: func(*cobra.Command, []string) (err error) {
			if o.Audit.Selector, err = labels.Parse(selector); err != nil {
				return usageError{fmt.Errorf("--selector: %w", err)}
			}
			if bootMode != "" {
				mode, err := parseEnum("boot-mode", vmpolicy.Firmwares(), bootMode)
				if err != nil {
					return err
				}
				o.Audit.Firmware = mode
			}
			for _, name := range accepted {
				rule, err := parseEnum("accept", vmpolicy.Rules(), name)
				if err != nil {
					return err
				}
				o.Audit.Accepted = append(o.Audit.Accepted, rule)
			}
			return nil
		},
	}
	flags := cmd.Flags()
	scope := addScopeFlags(cmd)
	flags.StringVarP(&selector, "selector", "l", "", "label `SELECTOR` of the member VMs")
	flags.StringVar(&bootMode, "boot-mode", "", "boot `MODE` configured in the installer: UEFI, UEFISecureBoot or legacy (default: from each VM)")
	flags.StringSliceVar(&accepted, "accept", nil, "`RULES` to ignore, such as pinned-disk")
	flags.BoolVar(&o.Strict, "strict", false, "also exit with 3 for warnings")
	addOutputFlag(cmd, &o.Output)
	return c.withCluster(cmd, clusterCommand{run: func(ctx context.Context, connection *Connection, _ []string) error {
		o.Namespace = scope(connection)
		return c.Lint(ctx, connection, o)
	}})
}

func parseEnum[T ~string](flag string, values []T, text string) (T, error) {
	if i := slices.Index(values, T(text)); i >= 0 {
		return values[i], nil
	}
	return "", usageError{fmt.Errorf("--%s: %q must be one of %s", flag, text, strings.Join(toStrings(values), ", "))}
}

func toStrings[T ~string](values []T) []string {
	all := make([]string, len(values))
	for i, value := range values {
		all[i] = string(value)
	}
	return all
}
