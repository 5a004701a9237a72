package cmdutil

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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

// AddServerNamespaceFlag adds --server-namespace.
func AddServerNamespaceFlag(cmd *cobra.Command, namespace *string) {
	cmd.Flags().Var((*namespaceFlag)(namespace), "server-namespace",
		"Look for the server in this `NAMESPACE`. By default, its ClusterRoleBinding says where it is installed.")
}

// ControlPlaneNamespaceUsage is the help of -n for a command that works on one control plane.
const ControlPlaneNamespaceUsage = "Look for the control plane in this `NAMESPACE`. The default comes from the kubeconfig context."

// AddScopeFlags adds -n and -A to a command that covers all namespaces by default. As in kubectl, -A wins. The result
// returns "" for all.
func AddScopeFlags(cmd *cobra.Command) (scope func(*Connection) string) {
	namespace := AddNamespaceFlag(cmd, "Look only in this `NAMESPACE`. The default is all namespaces.")
	all := cmd.Flags().BoolP("all-namespaces", "A", false, "Look in all namespaces, which is the default.")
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

// namespaceTimeout leaves a cluster that does not answer to the command's own requests, which report it.
const namespaceTimeout = 2 * time.Second

// checkNamespace fails only if the API server says that the namespace does not exist. Many users may not get
// namespaces, and a 404 from a proxy says nothing about one.
func (c *Connection) checkNamespace(ctx context.Context, name string) error {
	if name == "" || c.namespaces == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, namespaceTimeout)
	defer cancel()
	_, err := c.namespaces.Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err) {
		return fmt.Errorf("namespace %q not found", name)
	}
	return nil
}
