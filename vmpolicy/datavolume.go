package vmpolicy

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// RootDisk is the name and serial number of a member's boot disk.
const RootDisk = "root"

// DefaultAccessMode rules out live migration, which stalls etcd and needs a spare node.
const DefaultAccessMode = corev1.ReadWriteOnce

// DataVolumes returns a member's disks: root, spec.dataDisks, and then the other disks of an adopted member. All but the
// first are blank. They have no owner, so that garbage collection can never delete etcd's data.
func DataVolumes(plane *v1alpha1.VirtualizedControlPlane, index int) (all []*cdiv1.DataVolume) {
	member := NameOf(plane, index)
	var volumes []v1alpha1.MemberVolume
	for _, d := range disksOf(&plane.Spec) {
		volumes = append(volumes, v1alpha1.MemberVolume{ClaimName: VolumeName(member, d.Name), Disk: d.Disk})
	}
	if adopted := memberAt(plane, index).Volumes; len(adopted) > 0 {
		volumes = slices.Concat(adopted[:1], volumes[1:], adopted[1:])
	}
	for _, d := range volumes {
		volume := &cdiv1.DataVolume{
			ObjectMeta: metav1.ObjectMeta{Namespace: plane.Namespace, Name: d.ClaimName, Labels: Labels(plane.Name)},
			Spec:       cdiv1.DataVolumeSpec{Source: &cdiv1.DataVolumeSource{Blank: &cdiv1.DataVolumeBlankImage{}}, Storage: storageOf(d.Disk)},
		}
		volume.Labels[markers.Member] = member
		all = append(all, volume)
	}
	setSource(&all[0].Spec, plane)
	return all
}

// DataVolumesOf returns the disks that the controller creates for a member's desired VM. It leaves out one to which a
// template gives another volume.
func DataVolumesOf(plane *v1alpha1.VirtualizedControlPlane, vm *kubevirtv1.VirtualMachine) []*cdiv1.DataVolume {
	all := DataVolumes(plane, IndexOf(plane, vm.Name))
	return slices.DeleteFunc(all, func(v *cdiv1.DataVolume) bool { return !UsesClaim(vm, v.Name) })
}

// UsesClaim reports whether one of the VM's volumes is that claim.
func UsesClaim(vm *kubevirtv1.VirtualMachine, name string) bool {
	return vm.Spec.Template != nil && slices.ContainsFunc(vm.Spec.Template.Spec.Volumes, func(v kubevirtv1.Volume) bool { return ClaimName(v) == name })
}

// IsAdoptedVolume reports whether spec.members gives the member that claim.
func IsAdoptedVolume(plane *v1alpha1.VirtualizedControlPlane, memberName, claimName string) bool {
	isClaim := func(v v1alpha1.MemberVolume) bool { return v.ClaimName == claimName }
	return slices.ContainsFunc(plane.Spec.Members, func(m v1alpha1.Member) bool {
		return m.Name == memberName && slices.ContainsFunc(m.Volumes, isClaim)
	})
}

// setSource gives the root disk's image, if there is one, to a blank DataVolume.
func setSource(spec *cdiv1.DataVolumeSpec, plane *v1alpha1.VirtualizedControlPlane) {
	if ref := plane.Spec.RootDisk.SourceRef; ref != nil {
		spec.Source = nil
		spec.SourceRef = &cdiv1.DataVolumeSourceRef{Kind: cdiv1.DataVolumeDataSource, Namespace: new(cmp.Or(ref.Namespace, plane.Namespace)), Name: ref.Name}
		return
	}
	source := plane.Spec.RootDisk.Source.DeepCopy()
	if source == nil {
		return
	}
	spec.Source = &cdiv1.DataVolumeSource{HTTP: source.HTTP, Registry: source.Registry, S3: source.S3, GCS: source.GCS}
	if pvc := source.PVC; pvc != nil {
		spec.Source.PVC = &cdiv1.DataVolumeSourcePVC{Namespace: cmp.Or(pvc.Namespace, plane.Namespace), Name: pvc.Name}
	}
	if snapshot := source.Snapshot; snapshot != nil {
		spec.Source.Snapshot = &cdiv1.DataVolumeSourceSnapshot{Namespace: cmp.Or(snapshot.Namespace, plane.Namespace), Name: snapshot.Name}
	}
}

func storageOf(d v1alpha1.Disk) *cdiv1.StorageSpec {
	storage := &cdiv1.StorageSpec{Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: d.Size.Quantity()}}}
	if d.StorageClassName != "" {
		storage.StorageClassName = &d.StorageClassName
	}
	storage.AccessModes = []corev1.PersistentVolumeAccessMode{cmp.Or(d.AccessMode, DefaultAccessMode)}
	if d.VolumeMode != "" {
		storage.VolumeMode = &d.VolumeMode
	}
	return storage
}

func disksOf(spec *v1alpha1.VirtualizedControlPlaneSpec) []v1alpha1.DataDisk {
	return append([]v1alpha1.DataDisk{{Name: RootDisk, Disk: spec.RootDisk}}, spec.DataDisks...)
}

// VolumeName returns the DataVolume name for a member's disk.
func VolumeName(member, disk string) string { return member + "-" + disk }
