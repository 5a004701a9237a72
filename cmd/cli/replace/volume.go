package replace

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// listVolumes returns the DataVolumes and then the claims. In the other order CDI could recreate a deleted claim.
func listVolumes(ctx context.Context, c client.Reader, namespace string) (all []client.Object, err error) {
	var dataVolumes cdiv1.DataVolumeList
	var claims corev1.PersistentVolumeClaimList
	for _, list := range []client.ObjectList{&dataVolumes, &claims} {
		if err := c.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return nil, fmt.Errorf("failed to list volumes: %w", err)
		}
	}
	for i := range dataVolumes.Items {
		all = append(all, &dataVolumes.Items[i])
	}
	for i := range claims.Items {
		all = append(all, &claims.Items[i])
	}
	return all, nil
}

func describe(o client.Object) string {
	switch o.(type) {
	case *kubevirtv1.VirtualMachine:
		return "VirtualMachine " + o.GetName()
	case *cdiv1.DataVolume:
		return "DataVolume " + o.GetName()
	default:
		return "PersistentVolumeClaim " + o.GetName()
	}
}

// memberVolumes returns the volumes that hold the member's data. want is the VM that the controller will create.
func (s *state) memberVolumes(want *kubevirtv1.VirtualMachine) []client.Object {
	name, index := s.member.Name, vmpolicy.IndexOf(s.Plane, s.member.Name)
	var recreated []string
	for _, v := range vmpolicy.DataVolumes(s.Plane, index) {
		recreated = append(recreated, v.Name)
	}
	// Nothing would recreate a claim that comes from spec.template.
	own := slices.DeleteFunc(vmpolicy.DiskClaims(s.member.VM), func(claim string) bool { return vmpolicy.UsesClaim(want, claim) && !slices.Contains(recreated, claim) })
	for _, v := range s.volumes { // the new VM would go back to a disk that a restore has swapped out
		if v.GetLabels()[markers.Member] == name && slices.Contains(recreated, v.GetName()) {
			own = append(own, v.GetName())
		}
	}
	if index < len(s.Plane.Spec.Members) { // likewise, but an adopted claim has no label
		for _, v := range s.Plane.Spec.Members[index].Volumes {
			own = append(own, v.ClaimName)
		}
	}
	for _, v := range s.volumes { // the claims that it has used before a restore or a storage migration
		if claim, ok := v.(*corev1.PersistentVolumeClaim); ok && member.AssignmentOf(claim).Member == name && !vmpolicy.UsesClaim(want, claim.Name) {
			own = append(own, claim.Name)
		}
	}
	own = append(own, record.PersistentStateLabel+"-"+name) // older versions of KubeVirt do not label it
	return slices.DeleteFunc(slices.Clone(s.volumes), func(v client.Object) bool {
		return !slices.Contains(own, v.GetName()) && v.GetLabels()[record.PersistentStateLabel] != name
	})
}

// checkUnshared fails if a VM other than member uses one of the volumes.
func checkUnshared(ctx context.Context, c client.Reader, member client.ObjectKey, volumes []client.Object) error {
	var vms kubevirtv1.VirtualMachineList
	if err := c.List(ctx, &vms, client.InNamespace(member.Namespace)); err != nil {
		return fmt.Errorf("failed to list VMs: %w", err)
	}
	for i := range vms.Items {
		for _, v := range volumes {
			if vm := &vms.Items[i]; vm.Name != member.Name && vmpolicy.UsesClaim(vm, v.GetName()) {
				return fmt.Errorf("VM %s also uses %s; detach it from one of the VMs first", vm.Name, describe(v))
			}
		}
	}
	return nil
}

// checkBootDisk fails if the new VM would boot from a disk that the old one has. The member would return with its old
// system, although it has left etcd.
func (r *replacement) checkBootDisk(s *state, want *kubevirtv1.VirtualMachine) error {
	old := s.oldVM(r.record)
	claims := vmpolicy.DiskClaims(want)
	if old == nil || len(claims) == 0 {
		return nil
	}
	bootClaim := claims[0]
	isCreated := slices.ContainsFunc(vmpolicy.DataVolumesOf(s.Plane, want), func(v *cdiv1.DataVolume) bool { return v.Name == bootClaim })
	if !isCreated && vmpolicy.UsesClaim(old, bootClaim) {
		return fmt.Errorf("it would keep its boot disk %s, which a template names and the controller cannot create again; "+
			"take that volume out of the template and set rootDisk.source, or name a new one there", bootClaim)
	}
	// This is no failure, because the firmware may pass over that disk.
	if member.HasImage(s.Plane) && bootClaim != member.ImageClaim(s.Plane, want.Name) {
		r.notes = append(r.notes, "The new VM boots from "+bootClaim+" first, which does not get the image of rootDisk.")
	}
	return nil
}
