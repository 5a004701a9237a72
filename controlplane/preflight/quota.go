package preflight

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	countMachines    corev1.ResourceName = "count/virtualmachines.kubevirt.io"
	countInstances   corev1.ResourceName = "count/virtualmachineinstances.kubevirt.io"
	countDataVolumes corev1.ResourceName = "count/datavolumes.cdi.kubevirt.io"

	// The claim in which KubeVirt keeps a VM's EFI variables has this size, and the VM's name in this label.
	stateSize, stateLabel = 10 * mebibyte, "persistent-state-for"
)

// sizing are the kinds that say how large pods and claims become.
var sizing = []kind{kindKubeVirts, kindCDIConfigs, kindClasses, kindProfiles}

func (f *Facts) quota() (r Report) {
	if len(f.quotas) == 0 {
		return r.orPassed("The namespace has no ResourceQuota.")
	}
	r = f.lacks(sizing...)
	lasting := f.lastingCharge()
	peak := lasting.plus(1, f.installationCharge())
	for _, q := range f.quotas {
		const fix = "raise the quota, or make the members smaller"
		switch short, tight := exceeds(lasting, &q), exceeds(peak, &q); {
		case tight == nil:
		case len(q.Spec.Scopes) > 0 || q.Spec.ScopeSelector != nil:
			r = append(r, Warning.Because("If its scopes take in the members, ResourceQuota %s lacks %s.", q.Name, few(tight)).WithFix(fix))
		case short != nil:
			r = append(r, Failed.Because("ResourceQuota %s lacks %s.", q.Name, few(short)).WithFix(fix))
		default:
			r = append(r, Warning.Because("For the media, importers and scratch space of an installation, ResourceQuota %s lacks %s.", q.Name, few(tight)).WithFix(fix))
		}
	}
	return r.orPassed("Each ResourceQuota has room for the members and their installation.")
}

func exceeds(charge amounts, q *corev1.ResourceQuota) []string {
	limited := amounts{}
	for name := range q.Spec.Hard {
		limited[name] = charge[name]
	}
	return limited.beyond(amountsOf(q.Spec.Hard).plus(-1, amountsOf(q.Status.Used)))
}

// lastingCharge is what quotas will count for the members beyond what they count for them now.
func (f *Facts) lastingCharge() amounts {
	instance := amounts{countInstances: 1}
	charge := amounts{countMachines: int64(len(f.members) - len(f.machines))}.plus(len(f.members), f.launcher().charge().plus(1, instance))
	for i := range f.pods {
		if !finished(&f.pods[i]) {
			charge = charge.plus(-1, needsOf(&f.pods[i]).charge().plus(1, instance))
		}
	}
	for _, d := range f.disks() {
		charge = charge.plus(d.missing, claimCharge(d.class, f.claimed(d))).plus(d.missing, amounts{countDataVolumes: 1})
	}
	class := vmpolicy.StorageClass(f.cluster.classes, f.cluster.kubeVirt.Spec.Configuration.VMStateStorageClass)
	for _, vm := range f.members {
		stored := slices.ContainsFunc(f.claims, func(c corev1.PersistentVolumeClaim) bool { return c.Labels[stateLabel] == vm.Name })
		if class != nil && f.plane.Spec.Firmware != v1alpha1.FirmwareBIOS && !stored {
			charge = charge.plus(1, claimCharge(class, stateSize))
		}
	}
	return charge
}

// installationCharge is for the members that have not begun theirs, all at once. An import has a pod and three claims: the
// medium's, the one that CDI fills in its place, and scratch space.
func (f *Facts) installationCharge() amounts {
	waiting := len(f.members)
	for _, m := range f.plane.Status.Members {
		if m.Installed || m.InstallingSince != nil {
			waiting--
		}
	}
	size, class := imagesource.VolumeSize(cmp.Or(f.ImageSize, 2*gibibyte), 0), vmpolicy.StorageClass(f.cluster.classes, "")
	scratch := vmpolicy.StorageClass(f.cluster.classes, f.cluster.cdiConfig.Status.ScratchSpaceStorageClass)
	one := amounts{countDataVolumes: 1}.plus(1, f.importer().charge()).plus(2, claimCharge(class, size)).plus(1, claimCharge(scratch, size))
	return amounts{}.plus(max(waiting, 0), one)
}

// charge is a pod under all the names that quotas have for its resources.
func (n needs) charge() amounts {
	charge := amounts{corev1.ResourcePods: 1, "count/pods": 1}
	for name, amount := range n.requests {
		charge[name], charge["requests."+name] = amount, amount
	}
	for name, amount := range n.limits {
		charge["limits."+name] = amount
	}
	return charge
}

func claimCharge(class *storagev1.StorageClass, size int64) amounts {
	charge := amounts{corev1.ResourcePersistentVolumeClaims: 1, "count/persistentvolumeclaims": 1, corev1.ResourceRequestsStorage: size}
	if class != nil {
		of := corev1.ResourceName(class.Name + ".storageclass.storage.k8s.io/")
		charge[of+corev1.ResourcePersistentVolumeClaims], charge[of+corev1.ResourceRequestsStorage] = 1, size
	}
	return charge
}
