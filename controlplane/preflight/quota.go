package preflight

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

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
	peak := steady.plus(1, f.installUsage())
	for _, q := range f.quotas {
		const fix = "raise the quota, or make the members smaller"
		switch short, peakShort := quotaShortfalls(steady, &q), quotaShortfalls(peak, &q); {
		case peakShort == nil:
		case len(q.Spec.Scopes) > 0 || q.Spec.ScopeSelector != nil:
			r = append(r, Warning.Because("If its scopes include the members, ResourceQuota %s lacks %s.", q.Name, joinTruncated(peakShort)).WithFix(fix))
		case short != nil:
			r = append(r, Failed.Because("ResourceQuota %s lacks %s.", q.Name, joinTruncated(short)).WithFix(fix))
		default:
			r = append(r, Warning.Because("For the media, importers and scratch space of an installation, ResourceQuota %s lacks %s.", q.Name, joinTruncated(peakShort)).WithFix(fix))
		}
	}
	return r.orPassed("Each ResourceQuota has room for the members and their installation.")
}

func quotaShortfalls(usage amounts, q *corev1.ResourceQuota) []string {
	limited := amounts{}
	for name := range q.Spec.Hard {
		limited[name] = usage[name]
	}
	return limited.shortfalls(amountsOf(q.Spec.Hard).plus(-1, amountsOf(q.Status.Used)))
}

// steadyUsage returns the quota that the members need beyond their current usage.
func (f *Facts) steadyUsage() amounts {
	vmi := amounts{countVMIs: 1}
	usage := amounts{}.plus(len(f.members), f.launcher().usage().plus(1, vmi))
	for _, vm := range f.members {
		if f.existingVM(vm.Name) == nil {
			usage[countVMs]++
		}
	}
	for i := range f.pods {
		if !finished(&f.pods[i]) {
			usage = usage.plus(-1, podResources(&f.pods[i]).usage().plus(1, vmi))
		}
	}
	for _, d := range f.disks() {
		usage = usage.plus(d.missing, pvcUsage(d.class, f.pvcSize(d))).plus(d.missing, amounts{countDataVolumes: 1})
	}
	if state := f.efiState(); state.class != nil {
		usage = usage.plus(state.missing, pvcUsage(state.class, stateSize))
	}
	return usage
}

// installUsage assumes that all uninstalled members import media at once. An import uses a pod and three PVCs: the
// target, CDI's prime PVC and scratch space.
func (f *Facts) installUsage() amounts {
	waiting := len(f.members)
	for _, m := range f.plane.Status.Members {
		if m.Installed || m.InstallingSince != nil {
			waiting--
		}
	}
	size, class := imagesource.VolumeSize(cmp.Or(f.ImageSize, 2*gibibyte), 0), vmpolicy.StorageClass(f.cluster.classes, "")
	scratch := vmpolicy.StorageClass(f.cluster.classes, f.cluster.cdiConfig.Status.ScratchSpaceStorageClass)
	perImport := amounts{countDataVolumes: 1}.plus(1, f.importer().usage()).plus(2, pvcUsage(class, size)).plus(1, pvcUsage(scratch, size))
	return amounts{}.plus(max(waiting, 0), perImport)
}

// usage returns a pod's resources under every name that a quota can use.
func (n resources) usage() amounts {
	usage := amounts{corev1.ResourcePods: 1, "count/pods": 1}
	for name, amount := range n.requests {
		usage[name], usage["requests."+name] = amount, amount
	}
	for name, amount := range n.limits {
		usage["limits."+name] = amount
	}
	return usage
}

func pvcUsage(class *storagev1.StorageClass, size int64) amounts {
	usage := amounts{corev1.ResourcePersistentVolumeClaims: 1, "count/persistentvolumeclaims": 1, corev1.ResourceRequestsStorage: size}
	if class != nil {
		prefix := corev1.ResourceName(class.Name + ".storageclass.storage.k8s.io/")
		usage[prefix+corev1.ResourcePersistentVolumeClaims], usage[prefix+corev1.ResourceRequestsStorage] = 1, size
	}
	return usage
}
