package vcp

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// readinessInput collects what [assessReadiness] needs, apart from the conditions Progressing and Placed.
func (s *scope) readinessInput(next step, failure error) readinessInput {
	in := readinessInput{
		disks:           s.diskObstacle(),
		hasChange:       len(s.growingDisks) > 0 || slices.ContainsFunc(s.rollout.members, s.isChanging),
		hasImage:        member.HasImage(s.Plane),
		wasReady:        s.wasReady(),
		isNewGeneration: s.Plane.Status.ObservedGeneration != s.Plane.Generation,
		now:             s.now,
		timeout:         s.Plane.Spec.Health.StartTimeout.Value(),
	}
	in.isUnderMaintenance = s.Nodes.UnderMaintenance(s.now)
	if since := s.Plane.Status.BlockedSince; since != nil {
		in.blockedSince = since.Time
	}
	if failure != nil && !isFailedMove(failure) {
		in.failure = failedProvisioning(failure)
	}
	// A restore may bring a VM or disk back, and the target cluster may vouch for a restored one.
	awaitsRestore := next == s.rollout.diskHold
	isStopping := next.member != nil && next.member.Phase == v1alpha1.MemberStopping
	in.holdMayEnd = awaitsRestore || isStopping
	for _, m := range s.group.Members {
		if s.desired[m.Name] != nil {
			in.members = append(in.members, m)
		}
	}
	return in
}

func (s *scope) isChanging(c candidate) bool {
	comesOrGoes := !s.Controls(c.Member) || c.surplus || c.deleting
	return comesOrGoes || c.oldTemplate || c.oldVMI || c.restart
}

// wasReady goes by Available for the status of a release that had no Ready.
func (s *scope) wasReady() bool {
	if ready := s.previousCondition(v1alpha1.Ready); ready.Type != "" {
		return ready.Status == metav1.ConditionTrue
	}
	return s.previousCondition(v1alpha1.Available).Status == metav1.ConditionTrue && !s.isUnderWay()
}

// diskObstacle leaves out the disks that members have lost. That is a failure, or Progressing asks for a confirmation.
func (s *scope) diskObstacle() obstacle {
	if reason, message := s.unusableVolume(); message != "" {
		for i := range s.volumes {
			if v := &s.volumes[i]; s.desired[v.Labels[markers.Member]] != nil && isStuck(v, s.now) {
				return obstacle{blockedByCluster, reason, message}
			}
		}
		return obstacle{inProgress, reason, message}
	}
	// The cache may have a new VM before its DataVolumes, and an outdated DataVolume is discarded only in the next reconcile.
	for _, m := range s.group.Members {
		for i := range m.Evidence.Disks {
			d := &m.Evidence.Disks[i]
			isAwaited := d.Claim == nil || s.isDiscarded(m, d.Name)
			if isAwaited && d.Fault == "" && s.desired[m.Name] != nil {
				return obstacle{inProgress, v1alpha1.ReasonAwaitingDisks, "PersistentVolumeClaim " + d.ClaimName + " has yet to be created"}
			}
		}
	}
	return obstacle{}
}

// steadyImport is how long an importer must run before its earlier failures no longer count. CDI restarts one that fails.
const steadyImport = time.Minute

// isStuck reports whether CDI has not begun to populate the DataVolume, or fails to.
func isStuck(v *cdiv1.DataVolume, now time.Time) bool {
	if v.Status.Phase == cdiv1.PhaseUnset || v.Status.Phase == cdiv1.Pending {
		return true
	}
	runsSteadily := slices.ContainsFunc(v.Status.Conditions, func(c cdiv1.DataVolumeCondition) bool {
		return c.Type == cdiv1.DataVolumeRunning && c.Status == corev1.ConditionTrue && now.Sub(c.LastTransitionTime.Time) >= steadyImport
	})
	return !isUsable(v) && hasFailed(v) && !runsSteadily
}
