package media

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Reconciler imports images and attaches them to VMs. Call SetOptions before any other method.
type Reconciler struct {
	*apply.Client
	// NewID returns the random part of a task ID.
	NewID func() string
	// ProbeTimeout limits the probe of an image URL during a request that has no login and boots nothing.
	ProbeTimeout time.Duration
	// Claims returns the cached PVCs of a namespace.
	Claims func(namespace string) model.Claims
	// RequeueAfter schedules another reconcile of a VM.
	RequeueAfter func(model.Key, time.Duration)

	current atomic.Pointer[Settings]
	// profiles is nil until RefreshProfiles has run.
	profiles     atomic.Pointer[profileCache]
	dryRunProbes sharedProbes
}

// backgroundProbeTimeout limits the probe of an image server that did not respond during the request.
const backgroundProbeTimeout = 30 * time.Second

// Input returns what the VM's steps depend on.
func (r *Reconciler) Input(m *model.Machine, caps model.Capabilities) plan.MediaInput {
	s := r.settingsFor(m)
	return plan.MediaInput{
		Now: r.Now(), Timeout: s.Timeout, AtImportLimit: r.atImportLimit(m.Namespace, s), CheckURL: s.checkURL, Caps: caps, ShareState: r.shareStates(m.Namespace, s),
		NodeOf: func(pvc string) string { return r.Store.NodeOf(m.Sibling(pvc)) },
	}
}

// RecordResult stores a step's failure for clients to see, or clears it, and returns err. A conflict is not a failure.
func (r *Reconciler) RecordResult(m *model.Machine, err error) error {
	var failure model.StepFailure
	if err != nil && !kubeapi.IsConflict(err) {
		failure = model.StepFailure{Reason: failureReason(err), Since: r.Now()}
	}
	r.Store.SetMediaFailure(m.Key, failure)
	return err
}

// failureReason returns what clients may read of a step's error.
func failureReason(err error) string {
	switch {
	case errors.As(err, new(apierrors.APIStatus)):
		return model.TruncateMessage(imagesource.Scrub(kubeapi.StatusMessage(err)))
	case errors.Is(err, errImportLimit):
		return errImportLimit.Error()
	case errors.Is(err, errPodsNotSynced):
		return errPodsNotSynced.Error()
	default:
		return "the request to the Kubernetes API server failed"
	}
}

func (r *Reconciler) atImportLimit(namespace string, s *Settings) bool {
	return s.Limit > 0 && r.Store.RunningImports(namespace) >= s.Limit
}

// Execute runs a step. It takes effect once even if several replicas run it: a volume's name is unique to an insertion,
// a deletion names the UID, and a patch has preconditions.
func (r *Reconciler) Execute(ctx context.Context, m *model.Machine, step plan.MediaStep) error {
	return r.RecordResult(m, r.executeStep(ctx, machineFor(m, step), step))
}

func (r *Reconciler) executeStep(ctx context.Context, m *model.Machine, step plan.MediaStep) error {
	var err error
	switch medium := m.Medium(step.Device); step.Verb {
	case plan.MediaWait, plan.MediaProbe:
		return nil
	case plan.MediaCreate:
		if !step.Shared {
			m = m.WithMedium(step.Device, medium.AsExclusive())
		}
		return r.startImport(ctx, m, step.Device, medium.Size)
	case plan.MediaJoin:
		err = r.joinShare(ctx, m, step.Device)
	case plan.MediaStartImporter:
		err = r.startImporter(ctx, m, step.Device)
	case plan.MediaAttach:
		err = r.SetMedium(ctx, m, step.Device, plan.AttachedMedium(m, step.Device, step.Hotpluggable, r.Now()))
	case plan.MediaMove:
		err = r.SetMedium(ctx, m, step.Device, r.movedMedium(m, step.Device))
	case plan.MediaSyncDrives:
		err = r.syncDrives(ctx, m)
	case plan.MediaFail:
		return r.failImport(ctx, m, step.Device, step.Failure)
	}
	return r.handleResult(ctx, m, step, err)
}

func (r *Reconciler) syncDrives(ctx context.Context, m *model.Machine) error {
	caps, err := r.Capabilities(ctx, m)
	if err != nil {
		return err
	}
	return r.PatchVM(ctx, m, plan.Template(m, nil, m.DesiredDrives(caps), caps))
}

// handleResult returns an error only if the step should be retried.
func (r *Reconciler) handleResult(ctx context.Context, m *model.Machine, step plan.MediaStep, err error) error {
	switch {
	case step.Verb == plan.MediaJoin && r.Permissions.Observe(kubeapi.PatchDataVolumes, m.Namespace, err):
		r.RequeueAfter(m.Key, kubeapi.DenialRetry) // meanwhile the VM gets an exclusive volume
		return nil
	case err == nil:
		r.recordStep(m, step)
		return nil
	case apierrors.IsNotFound(err):
		return nil
	case kubeapi.IsConflict(err):
		return err
	case errors.As(err, new(setupError)):
		return r.failImport(ctx, m, step.Device, remedy.Without(err.Error()))
	case !r.CorrectCapabilities(err) && step.Verb == plan.MediaAttach && kubeapi.IsPermanent(err):
		return r.failImport(ctx, m, step.Device, remedy.Without("KubeVirt rejected the medium: "+kubeapi.StatusMessage(err)))
	default:
		return fmt.Errorf("failed to reconcile virtual media (%s): %w", step.Verb, err)
	}
}

// recordStep logs a step that has succeeded, and delays its repetition.
func (r *Reconciler) recordStep(m *model.Machine, step plan.MediaStep) {
	r.Backoff.Record(WriteOf(step, m))
	r.Logger.Info("reconciled virtual media", "system", m.EnhancedID(), "namespace", m.Namespace, "device", string(step.Device), "step", string(step.Verb))
}

// ProbeAndImport asks the image server for the size, which may be slow, and starts the import.
func (r *Reconciler) ProbeAndImport(ctx context.Context, m *model.Machine, step plan.MediaStep) error {
	device := step.Device
	s, medium := r.settingsFor(m), machineFor(m, step).Medium(device)
	probeCtx, cancel := context.WithTimeout(ctx, backgroundProbeTimeout)
	defer cancel()
	source := imagesource.Source{URL: medium.Image, Unverified: medium.Unverified}
	found := sourceProbe{r: r, namespace: m.Namespace, settings: s, source: source}.run(probeCtx)
	m = machineFor(r.Store.Get(m.Key), step) // a start may have begun to wait
	switch {
	case ctx.Err() != nil:
		return nil // shutting down; another replica continues
	case m == nil || !m.Medium(device).Is(model.MediaImporting) || m.Medium(device).ID != medium.ID:
		return nil // it was ejected meanwhile
	case found.refusal.Exists():
		return r.failImport(ctx, m, device, found.refusal)
	}
	if shared := r.asShared(m, m.Medium(device), found.Found); shared != nil && !step.Staged {
		// The next step creates or joins the shared volume, as after a prompt probe.
		return r.RecordResult(m, r.handleResult(ctx, m, step, r.SetMedium(ctx, m, device, shared)))
	}
	probed := *medium.AsExclusive()
	probed.Fingerprint = cmp.Or(found.Fingerprint(), medium.Fingerprint) // stored on the volume to detect a changed image
	return r.RecordResult(m, r.startImport(ctx, m.WithMedium(device, &probed), device, found.Size))
}

func (r *Reconciler) startImport(ctx context.Context, m *model.Machine, device redfish.MediaID, size int64) error {
	if r.Settings().isTooLarge(size) { // the size may come from the annotation
		return r.failImport(ctx, m, device, remedy.Without(tooLargeReason))
	}
	_, err := r.createVolume(ctx, m, device, m.Medium(device), size)
	switch {
	case err == nil:
		r.recordStep(m, plan.MediaStep{Verb: plan.MediaCreate, Device: device, Staged: m.IsStaged()})
		return nil
	case apierrors.IsAlreadyExists(err):
		return nil // created by another replica, or still terminating
	case kubeapi.IsRBACDenied(err):
		return r.failImport(ctx, m, device, remedy.Without("The service has no RBAC permission to create DataVolumes."))
	case errors.As(err, new(setupError)):
		return r.failImport(ctx, m, device, remedy.Without(err.Error()))
	case kubeapi.IsQuotaExceeded(err) && plan.IsMakingRoom(m, r.Now()):
		return fmt.Errorf("the previous image's volume has not been deleted yet: %w", err)
	case kubeapi.IsPermanent(err):
		return r.failImport(ctx, m, device, remedy.Without("The cluster rejected the volume for the image: "+kubeapi.StatusMessage(err)))
	default:
		return fmt.Errorf("failed to create the image's volume: %w", err)
	}
}

// failImport fails an import and the start that waits for it, so that the VM does not start without its medium.
func (r *Reconciler) failImport(ctx context.Context, m *model.Machine, device redfish.MediaID, why remedy.Failure) error {
	now := r.Now()
	why.Reason = imagesource.Scrub(why.Reason)
	if m.IsStaged() {
		step := plan.EndBootAction(m, model.ActionFailed, model.ImportFailed(why), now)
		_, err := r.Client.Execute(ctx, m, step.Calls)
		if err == nil {
			r.Log(ctx, m, step)
		}
		return err
	}
	patch, err := r.mediumPatch(ctx, m, device, m.Medium(device).AsFailed(why, now))
	if err != nil {
		return err
	}
	err = r.PatchVM(ctx, m, plan.FailStart(m, patch, why, now))
	switch {
	case err == nil:
		r.Backoff.Record(WriteOf(plan.MediaStep{Verb: plan.MediaFail, Device: device}, m))
		r.Logger.Warn("failed to import virtual media image", "system", m.EnhancedID(), "namespace", m.Namespace, "device", string(device), "reason", why.String())
		if m.PendingStart.IsWaiting() {
			r.Log(ctx, m, plan.Step{Log: plan.Log{Message: plan.StartFailedMessage, Reason: "the import of the image failed", IsWarning: true}})
		}
		return nil
	case apierrors.IsNotFound(err):
		return nil
	default:
		return fmt.Errorf("failed to mark the import as failed: %w", err)
	}
}

// movedMedium returns a new insertion of the device's image that avoids the node of its volume.
func (r *Reconciler) movedMedium(m *model.Machine, device redfish.MediaID) *model.Medium {
	next := r.reinserted(m, device)
	next.AvoidNode = r.Store.NodeOf(m.Volume(device).Key)
	return next
}

// WriteOf identifies a step for the revert backoff.
func WriteOf(step plan.MediaStep, m *model.Machine) apply.Write {
	write := apply.Write{Key: m.Key, Kind: string(step.Verb)}
	switch {
	case step.Staged:
		write.Input = m.VM.Annotations.BootAction
	case step.Volume != nil && step.Volume.Share != nil: // a VM may join and leave it repeatedly
		write.Input = step.Volume.Name + m.VM.Annotations.MediaCd + m.VM.Annotations.MediaUSB + m.VM.Annotations.BootAction
	case step.Volume != nil:
		write.Input = step.Volume.Name
	case step.Device == "":
		write.Input = m.VM.Annotations.MediaCd + m.VM.Annotations.MediaUSB
	default:
		write.Input = string(step.Device) + m.VM.Annotations.Value(model.MediaAnnotations[step.Device])
	}
	if step.Verb == plan.MediaProbe {
		write.Kind = string(plan.MediaCreate) // a probe ends by creating the volume
	}
	return write
}
