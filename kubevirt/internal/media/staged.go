package media

import (
	"cmp"
	"context"
	"slices"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/utils/ptr"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// StagedImage is an image for a [model.BootAction] that has passed the checks of an insertion.
type StagedImage struct{ in *insertion }

// CheckStaged applies the checks of Insert to an image that stays out of the CD until it has been imported or uploaded,
// and checks that the VM can boot it. It changes nothing.
func (r *Reconciler) CheckStaged(ctx context.Context, m *model.Machine, request *BootRequest) (StagedImage, error) {
	in := r.stagedInsertion(m, request)
	if err := r.CheckCanImport(m.Namespace); err != nil {
		return StagedImage{}, err
	}
	if oem.IsUpload(in.Image) {
		return StagedImage{in}, in.prepareUpload(ctx, request.BootImageOptions)
	}
	if reason := in.m.AttachBlocker(); reason != "" {
		return StagedImage{}, plan.Conflict(reason)
	}
	found, err := in.checkBootable(ctx, m.NextFirmware())
	if err != nil {
		return StagedImage{}, err
	}
	return StagedImage{in}, in.prepare(ctx, found)
}

func (r *Reconciler) stagedInsertion(m *model.Machine, request *BootRequest) *insertion {
	// The dry run must know that the import is staged. The current medium still supplies the device's settings.
	staged := m.WithStaged(m.Medium(redfish.MediaCd))
	return &insertion{r: r, m: staged, device: redfish.MediaCd, Medium: request.Medium, settings: r.settingsFor(m), bootCheck: &request.Check, isDryRun: request.DryRun}
}

// prepareUpload is prepare for an image that has no source to probe.
func (in *insertion) prepareUpload(ctx context.Context, options oem.BootImageOptions) error {
	if in.settings.isTooLarge(options.UploadSize) {
		return plan.Invalid(tooLargeReason)
	}
	found := imagesource.Found{Size: options.UploadSize}
	in.describe(found)
	in.next.Fingerprint = options.UploadID
	in.r.chooseSharedName(in.m.Namespace, in.settings, &in.next)
	return in.checkCluster(ctx, found)
}

// Medium returns a new insertion of the image for the machine's CD.
func (s StagedImage) Medium(m *model.Machine) *model.Medium {
	medium := s.in.numbered(m)
	medium.LegacyPVC = ""                   // it stays with the CD until the action is applied
	medium.BootPermit = record.BootPermit{} // it gets its own then
	return &medium
}

// StoreCredentials creates the medium's volume and Secret if its source needs a login, which only the request knows.
func (s StagedImage) StoreCredentials(ctx context.Context, m *model.Machine, medium *model.Medium) error {
	return s.in.createVolumeEarly(ctx, m.WithStaged(medium), medium)
}

// selectedNodeAnnotation makes a WaitForFirstConsumer claim bind on a node. CDI copies it from a DataVolume to its claim.
const selectedNodeAnnotation = "volume.kubernetes.io/selected-node"

// bindBesideGuest lets a staged import run without a consumer. That would be the next VMI, but the running guest is
// stopped only for an image that is complete.
func bindBesideGuest(m *model.Machine, desired *cdiv1beta1.DataVolume, listClasses classLister) error {
	if !m.IsStaged() || !m.IsActive() || m.VMI.Node == "" {
		return nil
	}
	classes, err := listClasses()
	if err != nil {
		return err
	}
	name := ptr.Deref(cmp.Or(desired.Spec.Storage.StorageClassName, kube.DefaultStorageClass(classes.Items)), "")
	i := slices.IndexFunc(classes.Items, func(c storagev1.StorageClass) bool { return c.Name == name })
	switch {
	case i < 0: // the annotation does no harm to a class that binds at once
	case ptr.Deref(classes.Items[i].VolumeBindingMode, "") != storagev1.VolumeBindingWaitForFirstConsumer:
		return nil
	case classes.Items[i].Provisioner == "kubernetes.io/no-provisioner":
		return setupError("StorageClass " + name + " has only static volumes, which bind when a VM starts. Power the VM off first.")
	}
	desired.Annotations[selectedNodeAnnotation] = m.VMI.Node
	return nil
}

// machineFor returns the machine to which a step applies, or nil if the step's action has ended.
func machineFor(m *model.Machine, step plan.MediaStep) *model.Machine {
	if m != nil && step.Staged {
		return m.Staged()
	}
	return m
}
