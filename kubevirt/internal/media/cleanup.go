package media

import (
	"context"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// cleanupTimeout outlasts an admission webhook that does not respond, so that the API server can name it.
const cleanupTimeout = 35 * time.Second

// maxWatchLag is about how long a conflict is blamed on the cache. One that no change follows is a refusal.
const maxWatchLag = 3 * time.Second

// CleanUp takes all [plan.CleanupSteps] that are not backing off, and stores their failures for clients to see.
func (r *Reconciler) CleanUp(ctx context.Context, m *model.Machine) {
	steps, _ := plan.CleanupSteps(m, r.Now())
	failures := map[string]model.CleanupFailure{}
	for _, step := range steps {
		volume := m.Medium(step.Device).LegacyPVCName()
		if step.Volume != nil {
			volume = step.Volume.Name
		}
		failure := m.CleanupFailures[volume]
		if delay := max(r.Backoff.Delay(WriteOf(step, m)), r.Backoff.Delay(attemptOf(step, m))); delay > 0 {
			r.RequeueAfter(m.Key, delay)
		} else {
			failure = r.attemptCleanup(ctx, m, step, volume)
		}
		if failure.Reason != "" {
			failures[volume] = failure
		}
	}
	r.Store.SetCleanupFailures(m.Key, failures)
}

// attemptOf identifies a step on one version of its object, so that a conflict is retried as soon as the change is cached.
func attemptOf(step plan.MediaStep, m *model.Machine) apply.Write {
	version := m.VM.ResourceVersion
	if step.Volume != nil {
		version = step.Volume.ResourceVersion
	}
	write := WriteOf(step, m)
	write.Input += strconv.FormatUint(version, 10)
	return write
}

// attemptCleanup returns the zero value unless the step keeps failing. It logs each cause once.
func (r *Reconciler) attemptCleanup(ctx context.Context, m *model.Machine, step plan.MediaStep, volume string) model.CleanupFailure {
	err := r.executeCleanup(ctx, m, step)
	if err == nil {
		r.recordStep(m, step)
	}
	if err == nil || apierrors.IsNotFound(err) {
		return model.CleanupFailure{}
	}
	attempt := attemptOf(step, m)
	r.Backoff.RecordFailure(attempt)
	delay := r.Backoff.Delay(attempt)
	r.RequeueAfter(m.Key, delay)

	reason := failureReason(err)
	if kubeapi.IsRBACDenied(err) {
		reason = kubeapi.DeniedReason(err)
	}
	previous := m.CleanupFailures[volume]
	mayBeStale := kubeapi.IsConflict(err) && delay < maxWatchLag
	if reason == previous.Reason || mayBeStale || ctx.Err() != nil {
		return previous
	}
	r.Logger.Warn("failed to clean up virtual media; retrying", "system", m.EnhancedID(), "namespace", m.Namespace, "step", string(step.Verb), "claim", volume, "reason", reason)
	return model.CleanupFailure{Device: step.Device, Reason: reason, Since: r.Now()}
}

func (r *Reconciler) executeCleanup(ctx context.Context, m *model.Machine, step plan.MediaStep) error {
	ctx, cancel := context.WithTimeout(ctx, cleanupTimeout)
	defer cancel()
	switch step.Verb {
	case plan.MediaStopImporter:
		return r.observe(kubeapi.DeletePods, step.Volume, r.deleteImporter(ctx, step.Volume.Pod))
	case plan.MediaDeleteLegacy:
		return r.cleanUpLegacyMedium(ctx, m, step.Device)
	default:
		return r.releaseVolume(ctx, m, step.Volume)
	}
}

// observe records whether a request for the volume had its permission, and returns err. Those of the built-in importer
// are not missing while that is turned off.
func (r *Reconciler) observe(permission kubeapi.Permission, v *model.Volume, err error) error {
	if !v.BuiltIn || !r.Settings().Importer.Disabled {
		r.Permissions.Observe(permission, v.Namespace, err)
	}
	return err
}

// releaseVolume deletes a volume and what it owns. If other VMs share the volume, it only removes this VM as a user.
func (r *Reconciler) releaseVolume(ctx context.Context, m *model.Machine, v *model.Volume) error {
	remove := r.deleteDataVolume
	switch {
	case v.BuiltIn:
		remove = r.deletePVC
	case v.Share != nil && v.Share.HasOtherOwners(m.VM.UID):
		return r.observe(kubeapi.PatchDataVolumes, v, r.patchDataVolume(ctx, v, plan.LeaveOps(v, m.VM.UID)))
	}
	err := remove(ctx, v)
	switch {
	case err == nil:
		r.Store.MarkVolumeDeleted(v, r.Now())
	case apierrors.IsNotFound(err):
		r.Store.MarkVolumeDeleted(v, time.Time{})
	}
	return err
}

func (r *Reconciler) deleteDataVolume(ctx context.Context, v *model.Volume) error {
	preconditions := metav1.NewUIDPreconditions(v.UID)
	if v.Share != nil { // fail if another VM has joined
		preconditions.ResourceVersion = new(strconv.FormatUint(v.ResourceVersion, 10))
	}
	request := r.Raw.Delete().AbsPath(kubeapi.DataVolumePath(v.Namespace), v.Name).SetHeader("Content-Type", "application/json")
	options := metav1.DeleteOptions{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "DeleteOptions"}, Preconditions: preconditions}
	return r.observe(kubeapi.DeleteDataVolumes, v, kubeapi.Send(ctx, request, options, nil))
}

// deletePVC deletes the importer pod first, since that would block the deletion.
func (r *Reconciler) deletePVC(ctx context.Context, v *model.Volume) error {
	if v.Pod != nil && v.Pod.Deleted.IsZero() {
		if err := r.deleteImporter(ctx, v.Pod); err != nil && !apierrors.IsNotFound(err) {
			return r.observe(kubeapi.DeletePVCs, v, err)
		}
	}
	err := r.Kube.CoreV1().PersistentVolumeClaims(v.Namespace).Delete(ctx, v.Name, metav1.DeleteOptions{Preconditions: metav1.NewUIDPreconditions(v.UID)})
	if !kube.IsLeftToGarbageCollector(err) {
		return r.observe(kubeapi.DeletePVCs, v, err)
	}
	r.Permissions.RecordAllowed(kubeapi.DeletePVCs, v.Namespace)
	request := r.Raw.Patch(types.JSONPatchType).AbsPath(kubeapi.PVCPath(v.Namespace), v.Name)
	return r.observe(kubeapi.PatchPVCs, v, kubeapi.Send(ctx, request, plan.GarbageCollectOps(v), nil))
}
