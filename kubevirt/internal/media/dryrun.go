package media

import (
	"context"
	"errors"
	"slices"
	"time"

	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// dryRunReserveDivisor gives the dry run a fifth of the probe's timeout beyond what the probe has left. By default the
// response then still comes within a second.
const dryRunReserveDivisor = 5

// checkCluster returns an error if the cluster will refuse the import of the prepared medium. The reconciler would find
// that out moments later, but could tell it only through the task, which clients such as Ironic never read. Failures
// that may pass are left to the reconciler.
func (in *insertion) checkCluster(ctx context.Context, found imagesource.Found) error {
	medium := in.numbered(in.m)
	if medium.Shared > 0 && in.r.shareStates(in.m.Namespace, in.settings)(medium.SharedName()) != plan.ShareAbsent {
		return nil // there is nothing to create
	}
	deadline := in.probeDeadline
	if deadline.IsZero() { // the response need not be prompt
		deadline = time.Now().Add(in.r.ProbeTimeout)
	}
	ctx, cancel := context.WithDeadline(ctx, deadline.Add(in.r.ProbeTimeout/dryRunReserveDivisor))
	defer cancel()
	err := in.dryRun(ctx, &medium, found)
	if kubeapi.IsQuotaExceeded(err) && len(in.m.MediaVolumes()) > 0 && !in.m.IsStaged() {
		return nil // the previous medium's volume may be about to make room
	}
	return refusalOf(err)
}

// refusalOf converts an error that a retry does not fix to one for the client. For any other it returns nil.
func refusalOf(err error) error {
	switch {
	case errors.As(err, new(setupError)):
		return plan.Conflict(imagesource.Scrub(err.Error()))
	case kubeapi.IsRBACDenied(err):
		return kubeapi.Denied(err)
	case kubeapi.IsPermanent(err):
		return plan.Conflict("The cluster rejected the volume for the image: " + imagesource.Scrub(kubeapi.StatusMessage(err)))
	default:
		return nil
	}
}

const errPacked = setupError("The image is compressed or a disk image. Without certificate verification, CDI before 1.66 can import only raw images such as ISOs.")

// dryRun sends the requests that start an import, without effect. The background probe may yet find an unknown size, so
// it asks for the smallest volume then.
func (in *insertion) dryRun(ctx context.Context, medium *model.Medium, found imagesource.Found) error {
	desired := in.settings.dataVolume(in.m, in.device, medium, max(found.Size, 1))
	listClasses := in.r.listClassesOnce(ctx)
	if err := in.r.adaptVolume(ctx, in.m, desired, listClasses); err != nil {
		return err
	}
	admitted, err := in.r.postDataVolume(ctx, desired, metav1.DryRunAll)
	switch {
	case err != nil:
		return err
	case !isVerificationForced(desired, admitted):
		return in.checkStorageClass(admitted.Spec.Storage.Class, listClasses)
	case !in.settings.Importer.enabled():
		return in.settings.Importer.check()
	case found.PackedSize > 0:
		return errPacked
	default:
		return in.dryRunImporter(ctx, medium, desired, listClasses)
	}
}

// dryRunImporter is dryRun for the built-in importer.
func (in *insertion) dryRunImporter(ctx context.Context, medium *model.Medium, desired *cdiv1beta1.DataVolume, listClasses classLister) error {
	pvc, err := in.r.postPVC(ctx, desired, metav1.DryRunAll)
	if err != nil {
		return err
	}
	if err := in.checkStorageClass(pvc.Class, listClasses); err != nil {
		return err
	}
	if err := in.r.resolveImage(ctx, &in.settings.Importer); err != nil {
		return err
	}
	pod, err := in.settings.importerPod(pvc.MediaVolume, medium, &placement{}, false)
	if err != nil {
		return err
	}
	_, err = in.r.postImporter(ctx, pod, metav1.DryRunAll)
	return err
}

// checkStorageClass returns an error if the named class, or else a default class, does not exist. Admission accepts such
// a volume, which then stays pending. Static PersistentVolumes need no class, but CDI needs an access mode for them.
func (in *insertion) checkStorageClass(name string, listClasses classLister) error {
	if in.settings.AccessMode != "" {
		return nil
	}
	classes, err := listClasses()
	if err != nil || classes.Kind == "" {
		return err // without the permission, nothing is known
	}
	switch {
	case name == "" && kube.DefaultStorageClass(classes.Items) == nil:
		return setupError("The cluster has no default StorageClass for the image's volume. Set datavolume.storage_class.")
	case name != "" && !slices.ContainsFunc(classes.Items, func(c storagev1.StorageClass) bool { return c.Name == name }):
		return setupError("StorageClass " + name + " for the image's volume does not exist. Check datavolume.storage_class.")
	default:
		return nil
	}
}
