package member

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// lastRestoreAnnotation is on a VM that KubeVirt has restored or cloned.
const lastRestoreAnnotation = "restore.kubevirt.io/lastRestoreUID"

// isPlain reports whether there is a VM for which no controller keeps records.
func (o *Objects) isPlain() bool {
	if o.Plane != nil || TemplateOf(o.VM) == nil {
		return false
	}
	return o.VM.Labels[markers.ManagedBy] != markers.Product && o.VM.Annotations[record.MemberAnnotation] == ""
}

// setPlainData applies the server's rule to a plain VM.
func (a *assessment) setPlainData() {
	var vmi string
	if a.VMI != nil {
		vmi = string(a.VMI.UID)
	}
	isCopy := a.VM.Annotations[lastRestoreAnnotation] != "" || a.VM.Labels[record.VeleroRestoreLabel] != ""
	vm := record.PlainVM{
		UID:              string(a.VM.UID),
		HasStarted:       a.hasRun() || isCopy,
		HasBootedNothing: InstallationOf(a.VM).HasBootedNothing(string(a.VM.UID), vmi, a.VM.Status.ObservedGeneration),
		IsRestoring:      a.VM.Status.RestoreInProgress != nil,
	}
	spec := TemplateOf(a.VM)
	for _, v := range spec.Volumes {
		if isPersistentDisk(spec, v) {
			vm.Disks = append(vm.Disks, a.originOf(v))
		}
	}
	a.DataReason = vm.DataReason()
	a.Data = v1alpha1.DataBlank
	if a.DataReason.MayHoldData() {
		a.Data = v1alpha1.DataUsed
	}
}

// isPersistentDisk includes hotplugged disks, unlike [DisksOf], because an installer can write to them too.
func isPersistentDisk(spec *kubevirtv1.VirtualMachineInstanceSpec, v kubevirtv1.Volume) bool {
	devices := &spec.Domain.Devices
	isCD := slices.ContainsFunc(devices.Disks, func(d kubevirtv1.Disk) bool { return d.Name == v.Name && d.CDRom != nil })
	isFilesystem := slices.ContainsFunc(devices.Filesystems, func(f kubevirtv1.Filesystem) bool { return f.Name == v.Name })
	isDisk := !isCD && !isFilesystem && !isMediaDrive(v.Name)
	hasStorage := v.DataVolume != nil || v.PersistentVolumeClaim != nil || v.HostDisk != nil
	return isDisk && hasStorage
}

func isMediaDrive(name string) bool { return name == markers.CdDisk || name == record.USBDisk }

func (o *Objects) originOf(v kubevirtv1.Volume) record.Disk {
	d := record.Disk{Name: v.Name}
	claimName := vmpolicy.ClaimName(v)
	d.HasBlankTemplate = slices.ContainsFunc(o.VM.Spec.DataVolumeTemplates, func(t kubevirtv1.DataVolumeTemplateSpec) bool {
		return t.Name == claimName && templateFields(&t).IsBlank()
	})
	if claim := o.Claims[claimName]; claim != nil {
		d.Claim = claimFields(claim).Origin()
	}
	return d
}

func templateFields(t *kubevirtv1.DataVolumeTemplateSpec) record.VolumeTemplate {
	pvc := t.Spec.PVC
	storage := t.Spec.Storage
	pvcSelects := pvc != nil && (pvc.VolumeName != "" || pvc.Selector != nil)
	storageSelects := storage != nil && (storage.VolumeName != "" || storage.Selector != nil)
	return record.VolumeTemplate{
		Annotations:    t.Annotations,
		HasBlankSource: t.Spec.Source != nil && t.Spec.Source.Blank != nil,
		SelectsVolume:  pvcSelects || storageSelects,
	}
}

func claimFields(claim *corev1.PersistentVolumeClaim) record.Claim {
	fields := record.Claim{Labels: claim.Labels, Annotations: claim.Annotations, VolumeName: claim.Spec.VolumeName}
	if source := claim.Spec.DataSource; source != nil {
		fields.SourceKind = source.Kind
	}
	return fields
}
