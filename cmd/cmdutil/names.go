package cmdutil

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// ResourceType lists the names that kubectl has for a resource, the usual one first.
type ResourceType []string

// The resources that commands take as arguments.
var (
	NodeType         = ResourceType{"node", "nodes", "no"}
	MaintenanceType  = ResourceType{"hm", "hostmaintenance", "hostmaintenances"}
	VMType           = ResourceType{"vm", "vms", "virtualmachine", "virtualmachines", "virtualmachine.kubevirt.io"}
	ControlPlaneType = ResourceType{"vcp", "virtualizedcontrolplane", "virtualizedcontrolplanes"}
)

// Name returns the NAME of NAME or TYPE/NAME.
func (r ResourceType) Name(arg string) (string, error) {
	_, name, typed := strings.Cut(arg, "/")
	if !typed {
		return arg, nil
	}
	if VMType.IsTypeOf(arg) && !r.IsTypeOf(arg) {
		return "", fmt.Errorf("%q must be NAME or %s/NAME; for a VM, see the commands power and list", arg, r[0])
	}
	if !r.IsTypeOf(arg) || name == "" || strings.Contains(name, "/") {
		return "", fmt.Errorf("%q must be NAME or %s/NAME", arg, r[0])
	}
	return name, nil
}

// IsTypeOf reports whether arg begins with one of the resource's names and a slash.
func (r ResourceType) IsTypeOf(arg string) bool {
	prefix, _, typed := strings.Cut(strings.ToLower(arg), "/")
	return typed && slices.Contains(r, strings.TrimSuffix(prefix, "."+v1alpha1.GroupVersion.Group))
}

// TakeNamespace returns args with NAME in the place of NAMESPACE/NAME, and sets --namespace. It leaves a namespace that
// is named like a resource type to that flag.
func TakeNamespace(cmd *cobra.Command, args []string) ([]string, error) {
	flag := cmd.Flag("namespace")
	args = slices.Clone(args)
	for i, arg := range args {
		namespace, name, _ := strings.Cut(arg, "/")
		hasType := slices.Concat(NodeType, MaintenanceType, VMType, ControlPlaneType).IsTypeOf(arg)
		isKey := len(validation.IsDNS1123Label(namespace)) == 0 && name != "" && !strings.Contains(name, "/")
		if flag == nil || hasType || !isKey {
			continue
		}
		if other := flag.Value.String(); other != "" && other != namespace {
			return nil, fmt.Errorf("%s is not in the namespace %s, which --namespace or another argument names", arg, other)
		}
		if err := cmd.Flags().Set(flag.Name, namespace); err != nil {
			return nil, err
		}
		args[i] = name
	}
	return args, nil
}

// Accept lets all arguments of a complete cmd be TYPE/NAME or, if it has --namespace, NAMESPACE/NAME. Its Args and RunE get the bare names.
func (r ResourceType) Accept(cmd *cobra.Command) *cobra.Command { return r.AcceptFrom(0, cmd) }

// AcceptFrom is Accept for the arguments from index first on.
func (r ResourceType) AcceptFrom(first int, cmd *cobra.Command) *cobra.Command {
	withNames := func(next func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
		return func(cmd *cobra.Command, args []string) error {
			names, err := TakeNamespace(cmd, args)
			if err != nil {
				return err
			}
			for i := first; i < len(names); i++ {
				if names[i], err = r.Name(names[i]); err != nil {
					return err
				}
			}
			return next(cmd, names)
		}
	}
	cmd.Args, cmd.RunE = withNames(cmd.Args), withNames(cmd.RunE)
	return cmd
}

// WriteNames writes the format [Name], which kubectl and these commands accept as arguments.
func (r ResourceType) WriteNames(w io.Writer, names ...string) error {
	for _, name := range names {
		if _, err := fmt.Fprintf(w, "%s/%s\n", r[0], name); err != nil {
			return err
		}
	}
	return nil
}
