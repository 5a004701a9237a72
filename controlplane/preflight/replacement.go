package preflight

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Replacement describes a member that gets a new VM, while the other members stay as they are.
type Replacement struct {
	Plane  *v1alpha1.VirtualizedControlPlane
	Member string
	// Deleted are the DataVolumes and claims that are deleted first, or together with the old VM.
	Deleted []client.Object
}

// replacement adds what has been taken out of the facts.
type replacement struct {
	Replacement
	// oldVM is nil if it is gone already.
	oldVM *kubevirtv1.VirtualMachine
	// freed is what the deleted objects take of a quota.
	freed capacity.Amounts
}

// ReadReplacement is [Read] for the cluster as it will be once the member's VM, its pod and the deleted volumes are gone.
// [Result.PreventsStart] and its siblings are then about that member alone.
func ReadReplacement(ctx context.Context, source Source, r Replacement) (*Facts, error) {
	index := vmpolicy.IndexOf(r.Plane, r.Member)
	if index < 0 || index >= int(r.Plane.Spec.Replicas) {
		return nil, fmt.Errorf("%s has no member %s", r.Plane.Name, r.Member)
	}
	all, err := readShared(ctx, source.Reader, r.Plane)
	if err != nil {
		return nil, err
	}
	f := all[0]
	f.replacement = &replacement{Replacement: r}
	// The first member stands for all, and a problem that several share is reported for the first that has it.
	f.members[0], f.members[index] = f.members[index], f.members[0]
	n, err := readNamespace(ctx, source.Reader, r.Plane.Namespace)
	if err != nil {
		return nil, err
	}
	return f, f.complete(ctx, source, n)
}

// starting returns the members whose start is checked.
func (f *Facts) starting() []*kubevirtv1.VirtualMachine {
	if f.replacement != nil {
		return f.members[:1]
	}
	return f.members
}

func (f *Facts) isStarting(vm *kubevirtv1.VirtualMachine) bool {
	return slices.Contains(f.starting(), vm)
}

// about returns a result that concerns only that member.
func (f *Facts) about(vm *kubevirtv1.VirtualMachine, r Result) Result {
	if f.isStarting(vm) {
		return r
	}
	return r.unrelatedToStart()
}

func (f *Facts) isReplaced(memberName string) bool {
	return f.replacement != nil && f.replacement.Member == memberName
}

// isDeleted reports whether a replacement deletes the claim.
func (f *Facts) isDeleted(claimName string) bool {
	return f.replacement != nil && slices.ContainsFunc(f.replacement.Deleted, func(o client.Object) bool { return o.GetName() == claimName })
}

// removeReplaced takes the old VM and the deleted claims out of the facts, and adds up the quota that is freed.
func (f *Facts) removeReplaced() {
	r := f.replacement
	if vm := f.existingVM(r.Member); vm != nil {
		r.oldVM = vm.DeepCopy()
		r.free(capacity.Amounts{countVMs: 1})
	}
	f.vms = slices.DeleteFunc(f.vms, func(vm kubevirtv1.VirtualMachine) bool { return vm.Name == r.Member })
	for i := range f.pods {
		pod := &f.pods[i]
		if vmi := metav1.GetControllerOf(pod); vmi != nil && vmi.Name == r.Member && !capacity.IsFinished(pod) {
			r.free(runningUsage(capacity.ResourcesOf(pod)))
		}
	}
	for _, o := range r.Deleted {
		if _, isDataVolume := o.(*cdiv1.DataVolume); isDataVolume {
			r.free(capacity.Amounts{countDataVolumes: 1})
		}
	}
	for name, claim := range f.namespace.claims { // a replacement shares its namespace with no other check
		switch {
		case !r.deletes(claim):
			continue
		case strings.HasPrefix(claim.Name, record.PersistentStateLabel):
			// KubeVirt may have made it larger than the demand assumes, and will do so again.
			r.free(capacity.ClaimUsage(ptr.Deref(claim.Spec.StorageClassName, ""), stateSize))
		default:
			r.free(claimUsage(claim))
		}
		delete(f.namespace.claims, name)
	}
}

func (r *replacement) free(usage capacity.Amounts) { r.freed = r.freed.Plus(1, usage) }

// deletes is also true for the temporary claims of an unfinished import, which CDI deletes with it.
func (r *replacement) deletes(claim *corev1.PersistentVolumeClaim) bool {
	return slices.ContainsFunc(r.Deleted, func(o client.Object) bool {
		deleted, isClaim := o.(*corev1.PersistentVolumeClaim)
		return isClaim && (deleted.UID == claim.UID || capacity.IsTemporaryOf(claim, deleted))
	})
}
