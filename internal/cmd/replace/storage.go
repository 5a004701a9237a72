package replace

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkStorage fails if one of the new disks could not be created once the old volumes are gone.
func (r *replacement) checkStorage(ctx context.Context, disks []*cdiv1.DataVolume, old []client.Object) error {
	var classes storagev1.StorageClassList
	var quotas corev1.ResourceQuotaList
	var limits corev1.LimitRangeList
	knowsClasses, err := r.list(ctx, "storage classes", &classes)
	if err != nil {
		return err
	}
	if _, err := r.list(ctx, "ResourceQuotas", &quotas, client.InNamespace(r.Member.Namespace)); err != nil {
		return err
	}
	if _, err := r.list(ctx, "LimitRanges", &limits, client.InNamespace(r.Member.Namespace)); err != nil {
		return err
	}
	needed := quota.Amounts{}
	for _, disk := range disks {
		className := ptr.Deref(disk.Spec.Storage.StorageClassName, "")
		if class := vmpolicy.StorageClass(classes.Items, className); class != nil {
			className = class.Name
		} else if knowsClasses {
			return fmt.Errorf("the storage class %s of the new disk %s does not exist; create it, or change the disk's storageClassName in the control plane's spec",
				cmp.Or(className, "(default)"), disk.Name)
		}
		request := quota.Request(disk.Spec.Storage.Resources.Requests.Storage(), volumeModeOf(disk, className, old))
		if err := checkLimits(limits.Items, disk.Name, request.Value()); err != nil {
			return err
		}
		r.noteSmallerDisk(disk, request.Value(), old)
		needed = needed.Plus(1, quota.Claim(className, request.Value()))
	}
	return r.checkQuotas(quotas.Items, needed, usageOf(old))
}

// noteSmallerDisk points out a size that may be mistyped. Whether a compressed image fits shows only when it is imported.
func (r *replacement) noteSmallerDisk(disk *cdiv1.DataVolume, request int64, old []client.Object) {
	for _, o := range old {
		claim, isClaim := o.(*corev1.PersistentVolumeClaim)
		if isClaim && claim.Name == disk.Name && request < sizeOf(claim)*9/10 { // allows for CDI's overhead
			r.notes = append(r.notes, fmt.Sprintf("The new disk %s has %s, which is less than the old one.", disk.Name, disk.Spec.Storage.Resources.Requests.Storage()))
		}
	}
}

// sizeOf ignores an expansion that has not happened, and capacity that nobody has asked for.
func sizeOf(claim *corev1.PersistentVolumeClaim) int64 {
	requested := claim.Spec.Resources.Requests.Storage().Value()
	return min(requested, cmp.Or(claim.Status.Capacity.Storage().Value(), requested))
}

// list leaves a note if the permission is denied, because the command has never required these.
func (r *replacement) list(ctx context.Context, what string, into client.ObjectList, options ...client.ListOption) (isListed bool, err error) {
	err = r.client.List(ctx, into, options...)
	if apierrors.IsForbidden(err) {
		r.noteUnchecked("The " + what + " of the new disks were not checked: permission to list them is denied.")
		return false, nil
	}
	if err != nil && !meta.IsNoMatchError(err) { // a cluster that lacks the kind has none
		return false, fmt.Errorf("failed to list %s: %w", what, err)
	}
	return true, nil
}

// volumeModeOf takes the default of a storage class from an old claim of that class. It returns nil if there is none.
func volumeModeOf(disk *cdiv1.DataVolume, className string, old []client.Object) *corev1.PersistentVolumeMode {
	i := slices.IndexFunc(old, func(o client.Object) bool {
		claim, isClaim := o.(*corev1.PersistentVolumeClaim)
		return isClaim && claim.Name == disk.Name && ptr.Deref(claim.Spec.StorageClassName, "") == className
	})
	if disk.Spec.Storage.VolumeMode != nil || i < 0 {
		return disk.Spec.Storage.VolumeMode
	}
	return old[i].(*corev1.PersistentVolumeClaim).Spec.VolumeMode
}

// usageOf leaves out the EFI state, which the new VM needs again.
func usageOf(volumes []client.Object) quota.Amounts {
	usage := quota.Amounts{}
	for _, o := range volumes {
		if claim, isClaim := o.(*corev1.PersistentVolumeClaim); isClaim && !strings.HasPrefix(claim.Name, record.PersistentStateLabel) {
			usage = usage.Plus(1, quota.Claim(ptr.Deref(claim.Spec.StorageClassName, ""), claim.Spec.Resources.Requests.Storage().Value()))
		}
	}
	return usage
}

func (r *replacement) checkQuotas(quotas []corev1.ResourceQuota, needed, freed quota.Amounts) error {
	const claimsPerImport = 3 // the disk, the claim of CDI's populator, and scratch space
	for i := range quotas {
		q := &quotas[i]
		if quota.IsScoped(q) { // its scopes select pods, or claims with an attribute that members do not have
			continue
		}
		if lacks := quota.Lacks(q, needed, freed); lacks != nil {
			return fmt.Errorf("ResourceQuota %s would refuse the new disks, because it lacks %s; raise it, or correct the sizes in the control plane's spec",
				q.Name, strings.Join(lacks, ", "))
		}
		if lacks := quota.Lacks(q, quota.Amounts{}.Plus(claimsPerImport, needed), freed); lacks != nil {
			r.notes = append(r.notes, fmt.Sprintf("If CDI needs temporary claims for the new disks, ResourceQuota %s may lack %s.", q.Name, strings.Join(lacks, ", ")))
		}
	}
	return nil
}

func checkLimits(ranges []corev1.LimitRange, disk string, bytes int64) error {
	for i := range ranges {
		for _, item := range ranges[i].Spec.Limits {
			isTooLarge := !item.Max.Storage().IsZero() && bytes > item.Max.Storage().Value()
			if item.Type == corev1.LimitTypePersistentVolumeClaim && (isTooLarge || bytes < item.Min.Storage().Value()) {
				return fmt.Errorf("LimitRange %s would refuse the size of the new disk %s; widen it, or correct the control plane's spec", ranges[i].Name, disk)
			}
		}
	}
	return nil
}
