package hosting

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// readVolumeAffinity sets the node affinity of the volumes of one control plane. It reads nothing unless a VMI has no node
// yet, or a VM has a claim in a CD-ROM drive.
func readVolumeAffinity(ctx context.Context, r client.Reader, o *quorum.Objects) error {
	lacksNode := slices.ContainsFunc(o.VMIs, func(vmi kubevirtv1.VirtualMachineInstance) bool { return vmi.Status.NodeName == "" })
	if !lacksNode && !slices.ContainsFunc(o.VMs, hasClaimInDrive) {
		return nil
	}
	for _, name := range usedClaims(o) {
		volume, err := getVolume(ctx, r, client.ObjectKey{Namespace: o.Namespace, Name: name})
		if err != nil && !isUnavailable(err) {
			return fmt.Errorf("failed to read the volume of claim %s: %w", name, err)
		}
		setVolumeAffinity(o, name, volume)
	}
	return nil
}

// getVolume returns nil unless the claim is bound.
func getVolume(ctx context.Context, r client.Reader, key client.ObjectKey) (*corev1.PersistentVolume, error) {
	var claim corev1.PersistentVolumeClaim
	if err := r.Get(ctx, key, &claim, client.UnsafeDisableDeepCopy); err != nil || !isName(claim.Spec.VolumeName) {
		return nil, err
	}
	var volume corev1.PersistentVolume
	return &volume, r.Get(ctx, client.ObjectKey{Name: claim.Spec.VolumeName}, &volume, client.UnsafeDisableDeepCopy)
}

// listPinnedVolumes returns the volumes that have a node affinity, by name.
func listPinnedVolumes(ctx context.Context, r client.Reader) (map[string]*corev1.PersistentVolume, error) {
	var list corev1.PersistentVolumeList
	if err := r.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil && !isUnavailable(err) {
		return nil, fmt.Errorf("failed to list volumes: %w", err)
	}
	pinned := map[string]*corev1.PersistentVolume{}
	for i := range list.Items {
		if list.Items[i].Spec.NodeAffinity != nil {
			pinned[list.Items[i].Name] = &list.Items[i]
		}
	}
	return pinned, nil
}

// setPinnedVolumes is readVolumeAffinity from a list. The control plane's Claims must cover usedClaims.
func setPinnedVolumes(o *quorum.Objects, pinned map[string]*corev1.PersistentVolume) {
	for _, name := range usedClaims(o) {
		if claim := o.Claims[name]; claim != nil {
			setVolumeAffinity(o, name, pinned[claim.Spec.VolumeName])
		}
	}
}

// isUnavailable is true if the object does not exist or may not be read, as with a user's own role.
// Its volume then counts as reachable from every node.
func isUnavailable(err error) bool {
	return apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || meta.IsNoMatchError(err)
}

// setVolumeAffinity takes a volume that may be nil.
func setVolumeAffinity(o *quorum.Objects, claim string, volume *corev1.PersistentVolume) {
	if volume == nil || volume.Spec.NodeAffinity == nil || volume.Spec.NodeAffinity.Required == nil {
		return
	}
	if o.VolumeAffinity == nil {
		o.VolumeAffinity, o.PinnedClaims = map[string]*corev1.NodeSelector{}, map[string]bool{}
	}
	o.VolumeAffinity[claim], o.PinnedClaims[claim] = volume.Spec.NodeAffinity.Required, true
}

// usedClaims returns the claims of the VMs' volumes and of the VMIs' EFI state.
func usedClaims(o *quorum.Objects) (names []string) {
	for i := range o.VMs {
		if template := o.VMs[i].Spec.Template; template != nil {
			for _, volume := range template.Spec.Volumes {
				names = append(names, vmpolicy.ClaimName(volume))
			}
		}
	}
	for i := range o.VMIs {
		names = append(names, vmpolicy.StateClaim(&o.VMIs[i]))
	}
	return slices.DeleteFunc(names, func(name string) bool { return !isName(name) })
}

func hasClaimInDrive(vm kubevirtv1.VirtualMachine) bool {
	if vm.Spec.Template == nil {
		return false
	}
	spec := &vm.Spec.Template.Spec
	return slices.ContainsFunc(spec.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool {
		return d.CDRom != nil && slices.ContainsFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return v.Name == d.Name && vmpolicy.ClaimName(v) != "" })
	})
}
