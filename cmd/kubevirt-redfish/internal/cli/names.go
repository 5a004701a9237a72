package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// resourceType lists the names that kubectl has for a resource, the usual one first.
type resourceType []string

var (
	nodeType        = resourceType{"node", "nodes", "no"}
	maintenanceType = resourceType{"hm", "hostmaintenance", "hostmaintenances"}
	vmType          = resourceType{"vm", "vms", "virtualmachine", "virtualmachines", "virtualmachine.kubevirt.io"}
	planeType       = resourceType{"vcp", "virtualizedcontrolplane", "virtualizedcontrolplanes"}
)

// name returns the NAME of NAME or TYPE/NAME.
func (r resourceType) name(arg string) (string, error) {
	prefix, name, typed := strings.Cut(arg, "/")
	if !typed {
		return arg, nil
	}
	prefix = strings.TrimSuffix(strings.ToLower(prefix), "."+v1alpha1.GroupVersion.Group)
	if !slices.Contains(r, prefix) || name == "" || strings.Contains(name, "/") {
		return "", fmt.Errorf("%q must be NAME or %s/NAME", arg, r[0])
	}
	return name, nil
}

// accept lets all arguments of a complete cmd be TYPE/NAME. Its Args and RunE get the bare names.
func (r resourceType) accept(cmd *cobra.Command) *cobra.Command { return r.acceptFrom(0, cmd) }

// acceptFrom is accept for the arguments from index first on.
func (r resourceType) acceptFrom(first int, cmd *cobra.Command) *cobra.Command {
	withNames := func(next func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
		return func(cmd *cobra.Command, args []string) (err error) {
			names := slices.Clone(args)
			for i := first; i < len(args); i++ {
				if names[i], err = r.name(args[i]); err != nil {
					return err
				}
			}
			return next(cmd, names)
		}
	}
	cmd.Args, cmd.RunE = withNames(cmd.Args), withNames(cmd.RunE)
	return cmd
}
