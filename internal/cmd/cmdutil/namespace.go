package cmdutil

import (
	"errors"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"
)

// namespaceFlag is a namespace's name, or empty for the command's default.
type namespaceFlag string

func (n *namespaceFlag) String() string { return string(*n) }
func (*namespaceFlag) Type() string     { return "string" }

func (n *namespaceFlag) Set(name string) error {
	if name != "" && len(validation.IsDNS1123Label(name)) > 0 {
		return errors.New("a namespace has up to 63 lowercase letters, digits and hyphens")
	}
	*n = namespaceFlag(name)
	return nil
}

// AddNamespaceFlag adds -n, which sets [Connection].Namespace. The result is the flag's own value.
func AddNamespaceFlag(cmd *cobra.Command, usage string) *string {
	namespace := new(string)
	cmd.Flags().VarP((*namespaceFlag)(namespace), "namespace", "n", usage)
	return namespace
}

// ControlPlaneNamespaceUsage is the help of -n for a command that works on one control plane.
const ControlPlaneNamespaceUsage = "`NAMESPACE` of the control plane (default: from the kubeconfig context)"

// AddScopeFlags adds -n and -A to a command that covers all namespaces by default. As in kubectl, -A wins. The result
// returns "" for all.
func AddScopeFlags(cmd *cobra.Command) (scope func(*Connection) string) {
	namespace := AddNamespaceFlag(cmd, "only this `NAMESPACE` (default: all)")
	all := cmd.Flags().BoolP("all-namespaces", "A", false, "all namespaces; this is the default")
	return func(c *Connection) string {
		switch {
		case *all:
			return ""
		case cmd.Flags().Changed("all-namespaces"): // -A=false
			return c.Namespace
		default:
			return *namespace
		}
	}
}
