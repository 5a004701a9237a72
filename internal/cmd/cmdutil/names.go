package cmdutil

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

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
	if VMType.isTypeOf(arg) && !r.isTypeOf(arg) {
		return "", fmt.Errorf("%q must be NAME or %s/NAME; for a VM, see the commands power and list", arg, r[0])
	}
	if !r.isTypeOf(arg) || name == "" || strings.Contains(name, "/") {
		return "", fmt.Errorf("%q must be NAME or %s/NAME", arg, r[0])
	}
	return name, nil
}

// isTypeOf reports whether arg begins with one of the resource's names and a slash.
func (r ResourceType) isTypeOf(arg string) bool {
	prefix, _, typed := strings.Cut(strings.ToLower(arg), "/")
	return typed && slices.Contains(r, strings.TrimSuffix(prefix, "."+v1alpha1.GroupVersion.Group))
}

// Accept lets all arguments of a complete cmd be TYPE/NAME. Its Args and RunE get the bare names.
func (r ResourceType) Accept(cmd *cobra.Command) *cobra.Command { return r.AcceptFrom(0, cmd) }

// AcceptFrom is Accept for the arguments from index first on.
func (r ResourceType) AcceptFrom(first int, cmd *cobra.Command) *cobra.Command {
	withNames := func(next func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
		return func(cmd *cobra.Command, args []string) (err error) {
			names := slices.Clone(args)
			for i := first; i < len(args); i++ {
				if names[i], err = r.Name(args[i]); err != nil {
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
