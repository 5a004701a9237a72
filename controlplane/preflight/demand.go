package preflight

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
)

const (
	countVMs         corev1.ResourceName = "count/virtualmachines.kubevirt.io"
	countVMIs        corev1.ResourceName = "count/virtualmachineinstances.kubevirt.io"
	countDataVolumes corev1.ResourceName = "count/datavolumes.cdi.kubevirt.io"

	// stateSize is the size of the PVC for a VM's EFI variables.
	stateSize = 10 * mebibyte
)

// demand is what the members need of a quota, beyond what they use now.
type demand struct {
	// steady has the disks' own claims. They are all created before CDI has finished one.
	steady capacity.Amounts
	// oneAtATime adds the temporary claims of the largest disk, and allAtOnce everything that may be needed for a while.
	oneAtATime, allAtOnce capacity.Amounts
	// withISO is oneAtATime with the import of one ISO. It is nil unless that is certain to be needed.
	withISO capacity.Amounts
	freed   capacity.Amounts
}

// demand includes the other control planes that are checked in the namespace.
func (f *Facts) demand() demand {
	storage := f.cluster.storage()
	var steady, passing capacity.Amounts
	for _, each := range f.together.all {
		if each.plane.Namespace != f.plane.Namespace || each.invalid != nil {
			continue
		}
		steady = steady.Plus(1, each.steadyUsage())
		passing = passing.Plus(1, each.installUsage())
		for _, disk := range each.newDisks() {
			_, possible := storage.Temporary(disk)
			steady = steady.Plus(1, storage.Resolve(disk.Spec.Storage).Usage())
			passing = passing.Plus(1, possible)
		}
	}
	disks := f.newDisks()
	d := demand{steady: steady, oneAtATime: steady.Plus(1, f.largestTemporary(disks)), allAtOnce: steady.Plus(1, passing), freed: f.freed()}
	if f.needsISO() {
		d.withISO = steady.Plus(1, f.isoUsage()).Plus(1, f.largestTemporary(append(disks, f.isoVolume())))
	}
	return d
}

// largestTemporary returns the room in which CDI can finish the volumes one after the other.
func (f *Facts) largestTemporary(volumes []*cdiv1.DataVolume) capacity.Amounts {
	largest := capacity.Amounts{}
	for _, volume := range volumes {
		certain, _ := f.cluster.storage().Temporary(volume)
		for name, amount := range certain {
			largest[name] = max(largest[name], amount)
		}
	}
	return largest
}

// steadyUsage returns the quota that the members need beyond their current usage, apart from the claims of their disks.
func (f *Facts) steadyUsage() capacity.Amounts {
	usage := capacity.Amounts{}.Plus(len(f.starting()), runningUsage(f.launcher().Resources()))
	for _, vm := range f.starting() {
		if f.existingVM(vm.Name) == nil {
			usage[countVMs]++
		}
	}
	for i := range f.pods {
		if f.replacement == nil && !capacity.IsFinished(&f.pods[i]) { // in a replacement, the other members keep their pods
			usage = usage.Plus(-1, runningUsage(capacity.ResourcesOf(&f.pods[i])))
		}
	}
	for _, d := range f.disks() {
		usage[countDataVolumes] += int64(d.missing)
	}
	if state := f.efiState(); state.class != nil {
		usage = usage.Plus(state.missing, capacity.ClaimUsage(state.class.Name, stateSize))
	}
	return usage
}

// runningUsage is that of a VMI and its pod.
func runningUsage(pod capacity.Resources) capacity.Amounts {
	return pod.Usage().Plus(1, capacity.Amounts{countVMIs: 1})
}

// installUsage assumes that all imports run at once. Each has a pod. Members from an image need one for each new disk.
func (f *Facts) installUsage() capacity.Amounts {
	importer := f.importer().Usage()
	_, temporary := f.cluster.storage().Temporary(f.isoVolume())
	usage := capacity.Amounts{}.Plus(f.countInstallations(), f.isoUsage().Plus(1, temporary).Plus(1, importer))
	if member.HasImage(f.plane) {
		usage = usage.Plus(len(f.newDisks()), importer)
	}
	return usage
}

// freed returns the usage of what a replacement deletes first, and of the claims that exist of unfinished disks, which
// the demand counts again.
func (f *Facts) freed() (usage capacity.Amounts) {
	var unfinished []*corev1.PersistentVolumeClaim
	for _, disk := range f.newDisks() {
		if claim := f.findPVC(disk.Name); claim != nil {
			unfinished = append(unfinished, claim)
		}
	}
	for _, claim := range f.namespace.claims {
		isPartOf := func(disk *corev1.PersistentVolumeClaim) bool {
			return claim == disk || capacity.IsTemporaryOf(claim, disk)
		}
		if slices.ContainsFunc(unfinished, isPartOf) {
			usage = usage.Plus(1, claimUsage(claim))
		}
	}
	if f.replacement != nil {
		usage = usage.Plus(1, f.replacement.freed)
	}
	return usage
}

func claimUsage(claim *corev1.PersistentVolumeClaim) capacity.Amounts {
	return capacity.ClaimUsage(ptr.Deref(claim.Spec.StorageClassName, ""), claim.Spec.Resources.Requests.Storage().Value())
}
