package members

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Selection selects members of a VirtualizedControlPlane.
type Selection struct {
	// Namespace and Name are those of the control plane.
	Namespace, Name string
	// Members, if set, limits the selection to these VM names.
	Members []string
}

// ReadPlane gets the control plane, and none of its VMs.
func (s Selection) ReadPlane(ctx context.Context, c client.Reader) (*v1alpha1.VirtualizedControlPlane, error) {
	var plane v1alpha1.VirtualizedControlPlane
	if err := c.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: s.Name}, &plane); err != nil {
		return nil, fmt.Errorf("namespace %s: %w", s.Namespace, err)
	}
	return &plane, nil
}

// CheckNames fails if the selection names a VM that is not among the known ones.
func (s Selection) CheckNames(known []string) error {
	for _, name := range s.Members {
		if !slices.Contains(known, name) {
			return fmt.Errorf("unknown member %q; the members are %s", name, strings.Join(known, ", "))
		}
	}
	return nil
}

// Includes reports whether the VM is selected.
func (s Selection) Includes(name string) bool {
	return len(s.Members) == 0 || slices.Contains(s.Members, name)
}

// AddFlag adds --member.
func AddFlag(cmd *cobra.Command, names *[]string) {
	cmd.Flags().StringSliceVar(names, "member", nil, "Select only the control plane's members with these `NAMES`. The default is all members.")
}

// ValidateFlag rejects an empty --member, so that an unset shell variable does not select all members.
func ValidateFlag(cmd *cobra.Command, names []string) error {
	if cmd.Flags().Changed("member") && len(names) == 0 {
		return errors.New("--member is empty; omit it to select all members")
	}
	return nil
}
