package vm

import (
	"context"
	"fmt"
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/prefetch"
)

// target is a VM that a command works on through its BMC. It need not be a member.
type target struct {
	Name   string
	VM     *kubevirtv1.VirtualMachine
	access *bmcaccess.Access
	// takesMemberFlag is true if it was selected through its control plane, by a command line to which --member applies.
	takesMemberFlag bool
}

type targets []*target

// noPlaneError means that the user sees no control plane of that name.
type noPlaneError struct{ error }

func (e noPlaneError) Unwrap() error { return e.error }

// selectPlane returns the members of a control plane, or those of them in s.Members.
func selectPlane(ctx context.Context, c *cmdutil.Connection, finder *bmcaccess.Finder, s members.Selection) ([]bmcaccess.Target, error) {
	if c.Client == nil {
		return selectMemberSystems(ctx, finder, s)
	}
	return selectMembers(ctx, c.Client, s)
}

func selectMembers(ctx context.Context, c client.Reader, s members.Selection) (selected []bmcaccess.Target, err error) {
	plane, err := s.ReadPlane(ctx, c)
	if bmcaccess.IsUnavailable(err) {
		return nil, noPlaneError{err}
	}
	if err != nil {
		return nil, err
	}
	names := members.Names(plane)
	if err := s.CheckNames(names); err != nil {
		return nil, err
	}
	names = slices.DeleteFunc(names, func(name string) bool { return !s.Includes(name) })
	vms := prefetch.New(c)
	vms.Load(ctx, prefetch.VMs, prefetch.Keys(plane.Namespace, names...))
	for _, name := range names {
		m, err := members.Read(ctx, vms, plane, name)
		if err != nil {
			return nil, fmt.Errorf("member %s: %w", name, err)
		}
		selected = append(selected, bmcaccess.Target{VM: m.VM, Plane: plane})
	}
	return selected, nil
}

// selectMemberSystems is selectMembers without Kubernetes.
func selectMemberSystems(ctx context.Context, finder *bmcaccess.Finder, s members.Selection) ([]bmcaccess.Target, error) {
	visible, size, err := finder.SelectMembers(ctx, s.Namespace, s.Name)
	switch {
	case err != nil:
		return nil, err
	case len(visible) == 0:
		return nil, noPlaneError{fmt.Errorf("control plane %s in namespace %s: %w", s.Name, s.Namespace, bmcaccess.ErrNoSystem)}
	case len(visible) < size && len(s.Members) == 0:
		return nil, fmt.Errorf("this login sees only %d of the %d members of %s; name them with --member", len(visible), size, s.Name)
	}
	var names []string
	for _, t := range visible {
		names = append(names, t.VM.Name)
	}
	if err := s.CheckNames(names); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(visible, func(t bmcaccess.Target) bool { return !s.Includes(t.VM.Name) }), nil
}

// readTargets treats a member the same however it was selected.
func readTargets(ctx context.Context, finder *bmcaccess.Finder, selected []bmcaccess.Target) (all targets, err error) {
	finder.Prepare(ctx, selected)
	for _, s := range selected {
		t := &target{Name: s.VM.Name, VM: s.VM}
		if t.access, err = finder.Find(ctx, s); err != nil {
			return nil, fmt.Errorf("VM %s: %w", t.Name, err)
		}
		all = append(all, t)
	}
	return all, nil
}
