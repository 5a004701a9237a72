package preflight

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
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
	r = f.reportUnread(sizingKinds...)
	steady := f.steadyUsage()
	peak := steady.Plus(1, f.installUsage())
	for _, q := range f.quotas {
		const fix = "raise the quota, or make the members smaller"
		switch short, peakShort := quota.Lacks(&q, steady, nil), quota.Lacks(&q, peak, nil); {
		case peakShort == nil:
		case quota.IsScoped(&q):
			r = append(r, Warning.Because("If its scopes include the members, ResourceQuota %s lacks %s.", q.Name, joinTruncated(peakShort)).WithFix(fix))
		case short != nil:
			r = append(r, Failed.Because("ResourceQuota %s lacks %s.", q.Name, joinTruncated(short)).WithFix(fix))
		default:
			r = append(r, Warning.Because("For the media, importers and scratch space of an installation, ResourceQuota %s lacks %s.", q.Name, joinTruncated(peakShort)).WithFix(fix))
		}
	}
	return r.orPassed("Each ResourceQuota has room for the members and their installation.")
}

// steadyUsage returns the quota that the members need beyond their current usage.
func (f *Facts) steadyUsage() quota.Amounts {
	vmi := quota.Amounts{countVMIs: 1}
	usage := quota.Amounts{}.Plus(len(f.members), f.launcher().usage().Plus(1, vmi))
	for _, vm := range f.members {
		if f.existingVM(vm.Name) == nil {
			usage[countVMs]++
		}
	}
	for i := range f.pods {
		if !finished(&f.pods[i]) {
			usage = usage.Plus(-1, podResources(&f.pods[i]).usage().Plus(1, vmi))
		}
	}
	for _, d := range f.disks() {
		usage = usage.Plus(d.missing, pvcUsage(d.class, f.pvcSize(d))).Plus(d.missing, quota.Amounts{countDataVolumes: 1})
	}
	if state := f.efiState(); state.class != nil {
		usage = usage.Plus(state.missing, pvcUsage(state.class, stateSize))
	}
	return usage
}

// installUsage assumes that all uninstalled members import media at once. An import uses a pod and three PVCs: the
// target, CDI's prime PVC and scratch space.
func (f *Facts) installUsage() quota.Amounts {
	waiting := len(f.members)
	for _, m := range f.plane.Status.Members {
		if m.Installed || m.InstallingSince != nil {
			waiting--
		}
	}
	size, class := imagesource.VolumeSize(cmp.Or(f.ImageSize, 2*gibibyte), 0), vmpolicy.StorageClass(f.cluster.classes, "")
	scratch := vmpolicy.StorageClass(f.cluster.classes, f.cluster.cdiConfig.Status.ScratchSpaceStorageClass)
	perImport := quota.Amounts{countDataVolumes: 1}.Plus(1, f.importer().usage()).Plus(2, pvcUsage(class, size)).Plus(1, pvcUsage(scratch, size))
	return quota.Amounts{}.Plus(max(waiting, 0), perImport)
}

// usage returns a pod's resources under every name that a quota can use.
func (n resources) usage() quota.Amounts {
	usage := quota.Amounts{corev1.ResourcePods: 1, "count/pods": 1}
	for name, amount := range n.requests {
		usage[name], usage["requests."+name] = amount, amount
	}
	for name, amount := range n.limits {
		usage["limits."+name] = amount
	}
	return usage
}

func pvcUsage(class *storagev1.StorageClass, size int64) quota.Amounts {
	if class == nil {
		return quota.Claim("", size)
	}
	return quota.Claim(class.Name, size)
}
