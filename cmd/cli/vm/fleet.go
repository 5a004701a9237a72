package vm

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// fleetPlane is what --all-namespaces selects of one control plane.
type fleetPlane struct {
	key client.ObjectKey
	// plane is nil for an unmanaged control plane.
	plane    *v1alpha1.VirtualizedControlPlane
	selected []bmcaccess.Target
	// isWhole is true if the selector leaves out none of its members.
	isWhole bool
	// skipped says of each VM that the command leaves alone why it does.
	skipped []string
	// vms holds the selected VMs once their BMCs have been found.
	vms targets
	// err is why the command has failed for this control plane.
	err error
}

// selectFleet returns the control planes of all namespaces, sorted, with two requests. The selector, which may be nil, can
// only narrow their members, so that no mistake in it reaches another VM.
func selectFleet(ctx context.Context, c client.Reader, selector labels.Selector) (fleet []*fleetPlane, err error) {
	var vms kubevirtv1.VirtualMachineList
	var planes v1alpha1.VirtualizedControlPlaneList
	err = parallel.Do(
		func() error {
			if err := c.List(ctx, &vms, client.HasLabels{markers.Cluster}); err != nil {
				return fmt.Errorf("failed to list the VMs of all namespaces: %w", err)
			}
			return nil
		},
		func() error {
			if err := c.List(ctx, &planes); err != nil && !meta.IsNoMatchError(err) {
				return fmt.Errorf("failed to list the control planes of all namespaces: %w", err)
			}
			return nil
		},
	)
	if err != nil {
		return nil, err
	}
	managed := map[client.ObjectKey]*v1alpha1.VirtualizedControlPlane{}
	for i := range planes.Items {
		managed[client.ObjectKeyFromObject(&planes.Items[i])] = &planes.Items[i]
	}
	labelled := map[client.ObjectKey][]kubevirtv1.VirtualMachine{}
	for _, vm := range vms.Items {
		if name := vm.Labels[markers.Cluster]; name != "" {
			key := client.ObjectKey{Namespace: vm.Namespace, Name: name}
			labelled[key] = append(labelled[key], vm)
		}
	}
	for _, key := range slices.SortedFunc(maps.Keys(labelled), compareKeys) {
		p := &fleetPlane{key: key, plane: managed[key]}
		p.selectMembers(labelled[key], selector)
		if len(p.selected)+len(p.skipped) > 0 {
			fleet = append(fleet, p)
		}
	}
	return fleet, nil
}

func compareKeys(a, b client.ObjectKey) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// selectMembers takes the VMs that have the control plane's label.
func (p *fleetPlane) selectMembers(vms []kubevirtv1.VirtualMachine, selector labels.Selector) {
	if p.plane != nil && len(vmpolicy.Unadopted(p.plane, vms)) > 0 { // it only shares the name of an unmanaged one
		p.plane = nil
	}
	slices.SortFunc(vms, func(a, b kubevirtv1.VirtualMachine) int { return cmp.Compare(a.Name, b.Name) })
	p.isWhole = true
	for i := range vms {
		vm := &vms[i]
		matches := selector == nil || selector.Matches(labels.Set(vm.Labels))
		switch isMember := p.hasMember(vm); {
		case isMember && matches:
			p.selected = append(p.selected, bmcaccess.Target{VM: vm, Plane: p.plane})
		case isMember:
			p.isWhole = false
		case matches:
			p.skip(vm.Name, "it has the label of the control plane, but is not a member")
		}
	}
	if p.plane == nil || selector != nil {
		return
	}
	for _, name := range members.Names(p.plane) {
		if !slices.ContainsFunc(vms, func(vm kubevirtv1.VirtualMachine) bool { return vm.Name == name }) {
			p.skip(name, "it has no VM")
		}
	}
}

// hasMember is true for a member that a scale-down has yet to remove, because it may still vote. It is false for a clone.
func (p *fleetPlane) hasMember(vm *kubevirtv1.VirtualMachine) bool {
	if p.plane == nil || quorum.Declared(p.plane, vm.Name) {
		return true
	}
	return metav1.IsControlledBy(vm, p.plane) && vmpolicy.IndexOf(p.plane, vm.Name) >= 0
}

func (p *fleetPlane) skip(name, reason string) {
	p.skipped = append(p.skipped, name+": skipped: "+reason)
}

// keepStartable leaves out the members that were not part of a working cluster. A new one may boot an installer or form a
// cluster of its own, and one that is being replaced or removed has left etcd. Unmanaged VMs count as installed.
func (p *fleetPlane) keepStartable() error {
	if p.plane == nil {
		return nil
	}
	replacement, err := member.ReplacementOf(p.plane)
	if err != nil {
		return err
	}
	var startable []bmcaccess.Target
	for _, t := range p.selected {
		switch status := t.Status(); {
		case replacement.IsReplacing(status.Name):
			p.skip(status.Name, "it is being replaced")
		case status.Phase == v1alpha1.MemberLeaving:
			p.skip(status.Name, "it has left etcd for a scale-down")
		case !status.Installed:
			p.skip(status.Name, "it is not installed")
		default:
			startable = append(startable, t)
		}
	}
	p.selected = startable
	return nil
}
