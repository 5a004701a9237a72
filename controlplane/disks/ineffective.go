package disks

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// IneffectiveSettings describes the parts of the spec that have no effect on the disks of a declared member.
func (s Provisioner) IneffectiveSettings(m *quorum.Member) (all []string) {
	root, volumes := s.Plane.Spec.RootDisk, s.specVolumes(m.Name)
	index := vmpolicy.IndexOf(s.Plane, m.Name)
	boot := vmpolicy.DataVolumes(s.Plane, index)[0]
	if member.HasImage(s.Plane) && (len(volumes) == 0 || volumes[0].Name != boot.Name) {
		all = append(all, "the source of rootDisk is not used, because a template names another volume")
	}
	// adopt copies the size of the first member's boot disk.
	if size := root.Size.Quantity(); index == 0 && size.Cmp(*boot.Spec.Storage.Resources.Requests.Storage()) > 0 {
		all = append(all, "rootDisk.size does not apply to an adopted member, whose size is in members[].volumes")
	}
	for _, want := range volumes {
		if have := s.findVolume(want.Name); have != nil && have.Status.Phase == cdiv1.Succeeded && !s.isReplaced(m, want) {
			all = append(all, s.settingsForNewDisks(have, want)...)
		}
	}
	return all
}

// settingsForNewDisks describes how the spec differs from a finished DataVolume.
func (s Provisioner) settingsForNewDisks(have, want *cdiv1.DataVolume) (all []string) {
	if have.Spec.Storage == nil {
		return nil
	}
	involvesImage := isImport(have) || !isBlank(&want.Spec) // an adopted DataVolume may have any source
	if involvesImage && originalRequest(have).source != requestOf(&want.Spec).source {
		all = append(all, "the source of rootDisk applies only to new disks, as after a replacement")
	}
	if claim := s.Claims[want.Name]; claim != nil && hasOtherStorage(claim, have.Spec.Storage, want.Spec.Storage) {
		all = append(all, "a disk's storage class and modes apply only to new disks, as after a replacement, "+
			"and never to EFI and TPM state, which follows KubeVirt's vmStateStorageClass")
	}
	return all
}

// hasOtherStorage compares with the claim what the spec may leave to defaults. The cache has no access modes of claims.
func hasOtherStorage(claim *corev1.PersistentVolumeClaim, have, want *cdiv1.StorageSpec) bool {
	otherClass := want.StorageClassName != nil && !ptr.Equal(want.StorageClassName, claim.Spec.StorageClassName)
	otherMode := want.VolumeMode != nil && !ptr.Equal(want.VolumeMode, claim.Spec.VolumeMode)
	otherAccess := len(have.AccessModes) > 0 && !slices.Contains(have.AccessModes, want.AccessModes[0])
	return otherClass || otherMode || otherAccess
}
