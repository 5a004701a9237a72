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

// LintOptions are the flags of lint.
type LintOptions struct {
	// Kubeconfig is the path of --kubeconfig.
	Kubeconfig string
	// Namespace is where the VMs are; empty means everywhere.
	Namespace string
	// Audit says which VMs are members, and what is asked of them.
	Audit vmpolicy.Options
	// JSON asks for the whole report as JSON.
	JSON bool
}

// Findings is the error of a lint that has found so many things.
type Findings int

func (f Findings) Error() string {
	if f == 1 {
		return "1 finding"
	}
	return fmt.Sprintf("%d findings", int(f))
}

func newLint(run func(context.Context, LintOptions) error) *cobra.Command {
	var o LintOptions
	var selector, output, bootMode string
	var accepted []string
	cmd := &cobra.Command{
		Use:   "lint",
		Short: "Check the VMs of virtualized control planes, and their disruption budgets",
		Long: "Checks the VMs of virtualized control planes, and their disruption budgets, by the rules that make them survive drains and losses\n" +
			"of hosts. It changes nothing and needs the rights to list of manifests/rbac/lint.yaml alone.\n\n" +
			"VMs of a namespace with the same label " + vmpolicy.ClusterLabel + " are one control plane. Those without it are one too, but beside VMs with it they are\n" +
			"left alone unless --selector names them. Exits with 0 when nothing was found, 3 when something was, 1 when it could not check, 2 for a wrong command line.\n\n" +
			"Rules: " + strings.Join(texts(vmpolicy.Rules()), ", "),
		Args: noArguments,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if o.Audit.Selector, err = labels.Parse(selector); err != nil {
				return usageError{fmt.Errorf("--selector: %w", err)}
			}
			if output != "text" && output != "json" {
				return usageError{fmt.Errorf("--output: %q is neither text nor json", output)}
			}
			o.JSON = output == "json"
			if bootMode != "" {
				mode, err := oneOf("boot-mode", vmpolicy.Firmwares(), bootMode)
				if err != nil {
					return err
				}
				o.Audit.Firmware = mode
			}
			for _, name := range accepted {
				rule, err := oneOf("accept", vmpolicy.Rules(), name)
				if err != nil {
					return err
				}
				o.Audit.Accepted = append(o.Audit.Accepted, rule)
			}
			return run(cmd.Context(), o)
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&o.Namespace, "namespace", "n", "", "`NAMESPACE` of the VMs (default: all)")
	flags.StringVarP(&selector, "selector", "l", "", "label `SELECTOR` of the VMs that are members of control planes")
	kubeconfigFlag(flags, &o.Kubeconfig)
	flags.StringVar(&bootMode, "boot-mode", "", "`MODE` that installers are told as bootMode: UEFI, UEFISecureBoot or legacy (default: what each VM names)")
	flags.StringSliceVar(&accepted, "accept", nil, "`RULES` whose findings are left out, as pinned-disk")
	flags.StringVarP(&output, "output", "o", "text", "`FORMAT` of the report: text or json")
	return cmd
}

// oneOf is the value of a flag that takes one of some words.
func oneOf[T ~string](flag string, words []T, text string) (T, error) {
	if i := slices.Index(words, T(text)); i >= 0 {
		return words[i], nil
	}
	return "", usageError{fmt.Errorf("--%s: %q is none of %s", flag, text, strings.Join(texts(words), ", "))}
}

func texts[T ~string](words []T) []string {
	all := make([]string, len(words))
	for i, word := range words {
		all[i] = string(word)
	}
	return all
}
