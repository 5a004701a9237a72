package replace

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/creation"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/userdata"
)

// checkCreation fails unless the new VM could start now, once the old volumes are gone.
func (r *replacement) checkCreation(ctx context.Context, s *state, want *kubevirtv1.VirtualMachine) error {
	request := &creation.Request{Plane: s.Plane, Desired: []*kubevirtv1.VirtualMachine{want}, Existing: s.Machines, Claims: claimsAmong(s.volumes), IsReplacement: true}
	for _, claim := range claimsAmong(s.oldVolumes(r.record)) {
		request.Deleted = append(request.Deleted, claim.Name)
	}
	if err := r.checkStorage(ctx, request); err != nil {
		return err
	}
	if name := userdata.SecretOf(want); name != "" {
		r.notes = append(r.notes, "The new VM gets the user data in Secret "+name+", which must join the existing cluster instead of creating one.")
	}
	results, err := request.CheckReferences(ctx, &creation.User{Client: r.client, FindController: install.ControllerIdentity})
	if err != nil {
		return err
	}
	return r.judge(results)
}

// judge also refuses for what may still arrive, because the old disks would be gone meanwhile.
func (r *replacement) judge(results creation.Results) error {
	for _, result := range results {
		switch result.Severity {
		case creation.Fatal, creation.Missing:
			return fmt.Errorf("%s; %s", result.Reason, result.Fix)
		case creation.Doubtful:
			r.notes = append(r.notes, result.Sentence())
		case creation.Unchecked:
			r.noteUnchecked(result.Sentence())
		case creation.Fine:
		}
	}
	return nil
}

func claimsAmong(volumes []client.Object) (claims []corev1.PersistentVolumeClaim) {
	for _, o := range volumes {
		if claim, isClaim := o.(*corev1.PersistentVolumeClaim); isClaim {
			claims = append(claims, *claim)
		}
	}
	return claims
}

func (r *replacement) checkStorage(ctx context.Context, request *creation.Request) error {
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
	storage := &quota.Storage{Classes: classes.Items, Profiles: map[string][]cdiv1.ClaimPropertySet{}}
	if hasLimits := len(quotas.Items)+len(limits.Items) > 0; hasLimits {
		if err := r.readSizing(ctx, storage); err != nil {
			return err
		}
	}
	for _, disk := range request.NewDisks() {
		if d := storage.Resolve(disk.Spec.Storage); d.Class == nil && knowsClasses {
			return fmt.Errorf("the storage class %s of the new disk %s does not exist; create it, or change the disk's storageClassName in the control plane's spec",
				cmp.Or(d.ClassName, "(default)"), disk.Name)
		}
		r.noteSmallerDisk(disk, request.Claims)
	}
	return r.judge(append(request.CheckLimitRanges(storage, limits.Items), request.CheckQuotas(storage, quotas.Items, creation.Besides{})...))
}

// readSizing reads what decides the size and the number of the claims for a new disk.
func (r *replacement) readSizing(ctx context.Context, into *quota.Storage) error {
	var profiles cdiv1.StorageProfileList
	var configs cdiv1.CDIConfigList
	var drivers storagev1.CSIDriverList
	if _, err := r.list(ctx, "StorageProfiles", &profiles); err != nil {
		return err
	}
	if _, err := r.list(ctx, "CDIConfigs", &configs); err != nil {
		return err
	}
	knowsDrivers, err := r.list(ctx, "CSIDrivers", &drivers)
	for i := range profiles.Items {
		into.Profiles[profiles.Items[i].Name] = profiles.Items[i].Status.ClaimPropertySets
	}
	for i := range configs.Items {
		into.Config = configs.Items[i].Status
	}
	for i := range drivers.Items {
		into.Drivers = append(into.Drivers, drivers.Items[i].Name)
	}
	into.AreDriversUnknown = !knowsDrivers
	return err
}

// noteSmallerDisk points out a size that may be mistyped. Whether a compressed image fits shows only when it is imported.
func (r *replacement) noteSmallerDisk(disk *cdiv1.DataVolume, claims []corev1.PersistentVolumeClaim) {
	size := disk.Spec.Storage.Resources.Requests.Storage()
	for i := range claims {
		if claims[i].Name == disk.Name && size.Value() < sizeOf(&claims[i])*85/100 { // allows for CDI's overhead
			r.notes = append(r.notes, fmt.Sprintf("The new disk %s has %s, which is less than the old one.", disk.Name, size))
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
