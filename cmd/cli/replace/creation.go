package replace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkCreation fails unless the new VM could start now, once the old one and its volumes are gone.
func (r *replacement) checkCreation(ctx context.Context, s *state, want *kubevirtv1.VirtualMachine) error {
	source := preflight.Source{
		Reader: r.client, Resolve: net.DefaultResolver.LookupHost,
		User: &preflight.User{Writer: r.client, FindController: install.ControllerIdentity},
	}
	deleted := s.withOwnedVolumes(r.record.VM, s.oldVolumes(r.record))
	facts, err := preflight.ReadReplacement(ctx, source, preflight.Replacement{Plane: s.Plane, Member: want.Name, Deleted: deleted})
	if err != nil {
		return err
	}
	if r.ISOSize != nil && facts.HasLimits() { // it may wait long for a server that only the cluster reaches
		size, err := r.ISOSize(ctx)
		if err != nil {
			return err
		}
		facts.ISO = &preflight.ISO{Size: size}
	}
	if err := r.judge(append(facts.Check(), preflight.CheckController(ctx, r.client)...)); err != nil {
		return err
	}
	for _, disk := range vmpolicy.DataVolumesOf(s.Plane, want) {
		r.noteSmallerDisk(disk, deleted)
	}
	if name := vmpolicy.UserDataSecretOf(want); name != "" {
		r.notes = append(r.notes, "The new VM gets the user data in Secret "+name+", which must join the existing cluster instead of creating one.")
	}
	return nil
}

// judge also refuses for what may still arrive, because the old disks would be gone meanwhile. It leaves out preflight's
// advice, which holds for the old VM as well.
func (r *replacement) judge(report preflight.Report) error {
	var obstacles, unchecked []string
	for _, result := range report {
		switch {
		case result.PreventsStart():
			obstacles = append(obstacles, fmt.Sprintf("%s: %s Fix: %s.", result.Check, result.Reason, result.Fix))
		case result.Status == preflight.Failed:
			r.notes = append(r.notes, fmt.Sprintf("The check %s fails, but does not keep the new VM from starting: %s", result.Check, result.Reason))
		case result.IsUnpredictable() && r.IsUnattended:
			return errors.New("--yes does not confirm this, so run the command without it. " + result.Reason)
		case result.IsUnpredictable():
			r.noteUnchecked(result.Reason)
		case result.DoubtsStart():
			r.notes = append(r.notes, result.Reason)
		case result.LeavesStartUnknown():
			unchecked = append(unchecked, string(result.Check))
		}
	}
	if obstacles != nil {
		return errors.New("the new VM would not start. " + strings.Join(obstacles, " "))
	}
	if unchecked != nil {
		r.noteUnchecked("These checks of kubevirt-redfish preflight could not be made for the new VM: " + strings.Join(slices.Compact(unchecked), ", ") + ".")
	}
	return nil
}

// withOwnedVolumes adds the volumes that the garbage collector deletes with the VM, such as an ISO that no other VM shares.
func (s *state) withOwnedVolumes(vm types.UID, deleted []client.Object) []client.Object {
	gone := sets.New(vm)
	for _, v := range deleted {
		gone.Insert(v.GetUID())
	}
	stays := func(owner metav1.OwnerReference) bool { return !gone.Has(owner.UID) }
	for _, v := range s.volumes { // a DataVolume comes before the claim that it owns
		owners := v.GetOwnerReferences()
		isCollected := len(owners) > 0 && !slices.ContainsFunc(owners, stays)
		if isCollected && !gone.Has(v.GetUID()) {
			gone.Insert(v.GetUID())
			deleted = append(deleted, v)
		}
	}
	return deleted
}

// noteSmallerDisk points out a size that may be mistyped. Whether a compressed image fits shows only when it is imported.
func (r *replacement) noteSmallerDisk(disk *cdiv1.DataVolume, deleted []client.Object) {
	size := disk.Spec.Storage.Resources.Requests.Storage()
	for _, v := range deleted {
		old, isClaim := v.(*corev1.PersistentVolumeClaim)
		if isClaim && old.Name == disk.Name && size.Value() < sizeOf(old)*85/100 { // allows for CDI's overhead
			r.notes = append(r.notes, fmt.Sprintf("The new disk %s has %s, which is less than the old one.", disk.Name, size))
		}
	}
}

// sizeOf ignores an expansion that has not happened, and capacity that nobody has asked for.
func sizeOf(claim *corev1.PersistentVolumeClaim) int64 {
	requested := claim.Spec.Resources.Requests.Storage().Value()
	return min(requested, cmp.Or(claim.Status.Capacity.Storage().Value(), requested))
}
