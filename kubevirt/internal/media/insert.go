package media

import (
	"context"
	"errors"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// insertion holds the state of one request that inserts an image.
type insertion struct {
	r      *Reconciler
	m      *model.Machine // as it was when the request began
	device redfish.MediaID
	redfish.Medium
	settings *Settings
	next     model.Medium // the medium to write, without ID and sequence number
	// distrusted is true in the retry of an import whose importer has rejected the source's certificate.
	distrusted bool
	// bootCheck is required for an image that must boot.
	bootCheck *BootCheck
	// isDryRun lets the check of the image share a probe with the requests for other VMs.
	isDryRun bool
	probed   probeResult
	// probeDeadline is when a prompt probe has or would have timed out. It is zero for any other.
	probeDeadline time.Time
}

// InsertRequest is one request of InsertMedia.
type InsertRequest struct {
	redfish.Medium
	// CheckConsent returns an error unless the image may go into the device of the live machine.
	CheckConsent func(*model.Machine) error
}

// Insert validates an image and stores it as the device's medium. It returns the import's task, or "" if the image is
// already inserted.
func (r *Reconciler) Insert(ctx context.Context, m *model.Machine, device redfish.MediaID, request InsertRequest) (redfish.TaskID, error) {
	in := &insertion{r: r, m: m, device: device, Medium: request.Medium, settings: r.settingsFor(m)}
	if reason := in.settings.checkURL(request.Image); reason != "" {
		return "", plan.Invalid(reason)
	}
	if err := r.CheckCanImport(m.Namespace); err != nil {
		return "", err
	}
	kind, volume, err := in.classify(ctx, m)
	if err != nil {
		return "", err
	}
	if task, done, err := in.earlyResult(m, kind); done {
		return task, err
	}
	found, err := in.probe(ctx)
	if err != nil {
		return "", err
	}
	if in.isSatisfied(m, kind, volume) {
		return "", nil
	}
	if err := in.prepare(ctx, found); err != nil {
		return "", err
	}
	return in.write(ctx, request.CheckConsent)
}

// classify returns the case of the request and the device's volume.
func (in *insertion) classify(ctx context.Context, m *model.Machine) (plan.InsertCase, *model.Volume, error) {
	kind, medium := plan.ClassifyInsert(m, in.device, in.Image), m.Medium(in.device)
	if kind != plan.InsertImport || medium.IsHTTPBootImage() {
		return kind, m.Volume(in.device), nil
	}
	volume, err := in.attachedVolume(ctx, m)
	if volume != nil {
		kind = plan.InsertUnchanged
	}
	return kind, volume, err
}

// attachedVolume returns the volume that holds the requested image in the device, or nil. It looks for a volume that is
// not cached live, since another replica may have just imported it.
func (in *insertion) attachedVolume(ctx context.Context, m *model.Machine) (*model.Volume, error) {
	medium := m.Medium(in.device)
	if !medium.Is(model.MediaReady) || medium.Image != in.Image || medium.IsAdopted() || medium.IsCopied() {
		return nil, nil
	}
	if volume := m.Volume(in.device); volume != nil {
		return volume, nil
	}
	volume, err := in.r.ReadVolume(ctx, m.Sibling(m.AttachedVolumeName(in.device, medium)))
	if volume == nil || !volume.Deleted.IsZero() {
		return nil, err
	}
	return volume, nil
}

// CheckCanImport returns an error unless the namespace's DataVolumes can be read.
func (r *Reconciler) CheckCanImport(namespace string) error {
	if r.Store.VolumesSynced(namespace) {
		return nil
	}
	if r.Permissions.IsDenied(kubeapi.WatchDataVolumes, namespace) {
		return &redfish.Refusal{Kind: redfish.ErrForbidden, Reason: "The service has no RBAC permission to list and watch DataVolumes."}
	}
	return kubeapi.Unavailable("The DataVolumes of the namespace cannot be read (yet). Is CDI installed on the cluster?", nil)
}

// earlyResult handles the cases that need no probe of the image URL.
func (in *insertion) earlyResult(m *model.Machine, kind plan.InsertCase) (task redfish.TaskID, done bool, err error) {
	switch {
	case kind == plan.InsertRunning && !in.needsVerification(m):
		return m.TaskID(m.Medium(in.device).ID), true, nil
	case in.Replace:
		return "", false, nil
	case kind == plan.InsertRunning:
		return "", true, plan.Conflict("The image is being imported without verification; eject it first.")
	case kind == plan.InsertConflict:
		return "", true, plan.Conflict("Another medium is inserted; eject it first, or send InsertMedia with Oem.KubeVirt.Replace.")
	default:
		return "", false, nil
	}
}

// probe asks the image server for size and fingerprint. It returns an error only if the import is certain to fail.
func (in *insertion) probe(ctx context.Context) (imagesource.Found, error) {
	if in.UserName != "" { // only the request knows the password, so no probe follows in the background
		return in.accept(in.sourceProbe().runPatiently(ctx))
	}
	ctx, cancel := context.WithTimeout(ctx, in.r.ProbeTimeout)
	defer cancel()
	in.probeDeadline, _ = ctx.Deadline()
	return in.accept(in.sourceProbe().run(ctx))
}

func (in *insertion) sourceProbe() sourceProbe {
	source := imagesource.Source{URL: in.Image, UserName: in.UserName, Password: in.Password, Unverified: in.skipsVerification()}
	return sourceProbe{r: in.r, namespace: in.m.Namespace, settings: in.settings, source: source, distrusted: in.distrusted}
}

// accept keeps the result for the later steps, and returns its refusal as an error.
func (in *insertion) accept(result probeResult) (imagesource.Found, error) {
	in.probed = result
	if result.refusal.Exists() {
		return result.Found, redfish.Refuse(redfish.ErrInvalid, result.refusal)
	}
	return result.Found, nil
}

// skipsVerification applies the request, the device's setting and the configuration, in that order.
func (in *insertion) skipsVerification() bool {
	if in.Verify != nil {
		return !*in.Verify
	}
	// Whoever has written the configuration has not decided that this client's password may go to any certificate.
	protectsLogin := in.UserName != "" && model.IsHTTPS(in.Image)
	return !in.m.Medium(in.device).ShouldVerify(protectsLogin || !in.settings.SkipsVerification(in.Image))
}

// needsVerification reports whether the request demands TLS verification that the current medium has not had.
func (in *insertion) needsVerification(m *model.Machine) bool {
	return in.Verify != nil && *in.Verify && m.Medium(in.device).Unverified && model.IsHTTPS(in.Image)
}

// isSatisfied reports whether the device already has the probed image, with the verification that the request demands.
func (in *insertion) isSatisfied(m *model.Machine, kind plan.InsertCase, v *model.Volume) bool {
	return kind == plan.InsertUnchanged && !in.isOutdated(m, v) && !in.needsVerification(m)
}

// isOutdated reports whether the inserted image must be imported again. Clients reuse URLs for new content, so that is also
// done if the source is too slow for the comparison, unless it would take the disc from a guest unasked.
func (in *insertion) isOutdated(m *model.Machine, v *model.Volume) bool {
	isComparable := v != nil && v.Fingerprint != ""
	if isComparable && errors.Is(in.probed.doubt, imagesource.ErrTimeout) {
		return in.Replace || !m.IsActive()
	}
	return imageChanged(v, in.probed.Fingerprint())
}

// imageChanged reports whether the server is known to have another image than the volume.
func imageChanged(v *model.Volume, fingerprint string) bool {
	return v != nil && v.Fingerprint != "" && fingerprint != "" && v.Fingerprint != fingerprint
}

// prepare describes the medium to write, and returns an error if its import is unsafe or the cluster will refuse it.
func (in *insertion) prepare(ctx context.Context, found imagesource.Found) error {
	if err := in.checkLogin(); err != nil {
		return err
	}
	in.describe(found)
	return in.checkCluster(ctx, found)
}

func (in *insertion) describe(found imagesource.Found) {
	in.next = model.Medium{
		Version: model.MediumVersion, VM: in.m.VM.UID, State: model.MediaImporting, Image: in.Image, UserName: in.UserName, Unverified: in.skipsVerification(),
		Size: found.Size, Fingerprint: found.Fingerprint(), Since: in.r.Now().UTC(), Inherited: in.Verify == nil && model.IsHTTPS(in.Image),
	}
	if found.Identified() && in.next.IsShareable() {
		in.r.chooseSharedName(in.m.Namespace, in.settings, &in.next)
	}
}

// numbered returns the prepared medium as the successor of the device's current one.
func (in *insertion) numbered(m *model.Machine) model.Medium {
	old, next := m.Medium(in.device), in.next
	next.ID, next.Insertion, next.Verify, next.LegacyPVC = in.r.NewID(), m.NextInsertion(in.device), old.VerifySetting(), old.LegacyPVCName()
	if in.device == redfish.MediaCd {
		next.BootPermit = m.PermitForInsertion(in.r.Claims(m.Namespace), in.r.Now())
	}
	return next
}

// EmptyMedium returns a medium that holds the settings of a device that has never had an image.
func (r *Reconciler) EmptyMedium(m *model.Machine) *model.Medium {
	return &model.Medium{Version: model.MediumVersion, VM: m.VM.UID, ID: r.NewID(), State: model.MediaEmpty, Since: r.Now().UTC()}
}

// SetMedium writes the device's annotation and the resulting template changes in one patch.
func (r *Reconciler) SetMedium(ctx context.Context, m *model.Machine, device redfish.MediaID, next *model.Medium) error {
	patch, err := r.mediumPatch(ctx, m, device, next)
	if err != nil || patch.IsEmpty() {
		return err
	}
	return r.PatchVM(ctx, m, patch)
}

// EjectPatch returns the patch of [plan.Eject].
func (r *Reconciler) EjectPatch(ctx context.Context, m *model.Machine, device redfish.MediaID) plan.Patch {
	caps, _ := r.capabilitiesFor(ctx, m, device, nil) // detaching works even if they are unknown
	return plan.Eject(m, device, caps, r.Now())
}

func (r *Reconciler) mediumPatch(ctx context.Context, m *model.Machine, device redfish.MediaID, next *model.Medium) (plan.Patch, error) {
	caps, err := r.capabilitiesFor(ctx, m, device, next)
	if err != nil && next.Is(model.MediaReady) {
		return plan.Patch{}, err
	}
	return plan.SetMedium(m, device, next, caps), nil
}

// capabilitiesFor detects KubeVirt's capabilities only if the change of the medium depends on them. Otherwise, and beside an
// error, it returns those that leave the template unchanged.
func (r *Reconciler) capabilitiesFor(ctx context.Context, m *model.Machine, device redfish.MediaID, next *model.Medium) (model.Capabilities, error) {
	if !plan.ChangesDrive(m, device, next) {
		return m.CapabilitiesInUse(), nil
	}
	caps, err := r.Capabilities(ctx, m)
	if err != nil {
		return m.CapabilitiesInUse(), err
	}
	return caps, nil
}
