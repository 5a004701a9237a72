package preflight

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/creation"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const mebibyte, gibibyte = 1 << 20, 1 << 30

const (
	countVMs         corev1.ResourceName = "count/virtualmachines.kubevirt.io"
	countVMIs        corev1.ResourceName = "count/virtualmachineinstances.kubevirt.io"
	countDataVolumes corev1.ResourceName = "count/datavolumes.cdi.kubevirt.io"

	// stateSize is the size of the PVC for a VM's EFI variables.
	stateSize = 10 * mebibyte
)

// sizingKinds determine the size of pods and PVCs.
var sizingKinds = []kind{kindKubeVirts, kindCDIConfigs, kindClasses, kindProfiles}

func (f *Facts) checkQuota() (r Report) {
	if len(f.quotas) == 0 {
		return r.orPassed("The namespace has no ResourceQuota.")
	}
	r = f.reportUnread(append([]kind{kindDrivers}, sizingKinds...)...)
	besides := creation.Besides{Steady: f.steadyUsage(), Passing: f.installUsage()}
	for _, other := range f.together {
		if other.plane.Namespace == f.plane.Namespace && other.invalid == nil {
			besides = other.request().AddTo(creation.Besides{
				Steady: besides.Steady.Plus(1, other.steadyUsage()), Passing: besides.Passing.Plus(1, other.installUsage()),
			}, f.cluster.storage())
		}
	}
	r = append(r, reportFrom(f.request().CheckQuotas(f.cluster.storage(), f.quotas, besides))...)
	return r.orPassed("Each ResourceQuota has room for the members and their installation.")
}

// steadyUsage returns the quota that the members need beyond their current usage, apart from the claims of their disks.
func (f *Facts) steadyUsage() quota.Amounts {
	vmi := quota.Amounts{countVMIs: 1}
	usage := quota.Amounts{}.Plus(len(f.members), f.launcher().Resources().Usage().Plus(1, vmi))
	for _, vm := range f.members {
		if f.existingVM(vm.Name) == nil {
			usage[countVMs]++
		}
	}
	for i := range f.pods {
		if !capacity.IsFinished(&f.pods[i]) {
			usage = usage.Plus(-1, capacity.ResourcesOf(&f.pods[i]).Usage().Plus(1, vmi))
		}
	}
	for _, d := range f.disks() {
		usage = usage.Plus(d.missing, quota.Amounts{countDataVolumes: 1})
	}
	if state := f.efiState(); state.class != nil {
		usage = usage.Plus(state.missing, pvcUsage(state.class, stateSize))
	}
	return usage
}

// installUsage assumes that all uninstalled members import media at once. An import uses a pod and three PVCs: the
// target, CDI's prime PVC and scratch space. Members from an image need no media, but an importer for each new disk.
func (f *Facts) installUsage() quota.Amounts {
	if member.HasImage(f.plane) {
		return quota.Amounts{}.Plus(len(f.request().NewDisks()), f.importer().Usage())
	}
	waiting := len(f.members)
	for _, m := range f.plane.Status.Members {
		if m.Installed || m.InstallingSince != nil {
			waiting--
		}
	}
	size, class := imagesource.VolumeSize(cmp.Or(f.ImageSize, 2*gibibyte), 0), vmpolicy.StorageClass(f.cluster.classes, "")
	scratch := vmpolicy.StorageClass(f.cluster.classes, f.cluster.cdiConfig.Status.ScratchSpaceStorageClass)
	perImport := quota.Amounts{countDataVolumes: 1}.Plus(1, f.importer().Usage()).Plus(2, pvcUsage(class, size)).Plus(1, pvcUsage(scratch, size))
	return quota.Amounts{}.Plus(max(waiting, 0), perImport)
}

func pvcUsage(class *storagev1.StorageClass, size int64) quota.Amounts {
	if class == nil {
		return quota.Claim("", size)
	}
	return quota.Claim(class.Name, size)
}
