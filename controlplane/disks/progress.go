package disks

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Progress says what keeps the declared members from starting on their disks. The zero value is nothing.
type Progress struct {
	// Reason and Message are about the first DataVolume that would block a start, preferably one whose import fails.
	Reason, Message string
	// IsStuck is true if CDI has not begun to populate one of them, or fails to.
	IsStuck bool
	// AwaitedClaim names a claim that has yet to be created. A disk that a member has lost does not count.
	AwaitedClaim string
}

// ImportErrors holds the last error of each DataVolume's importer, which CDI clears whenever it tries again.
type ImportErrors map[types.UID]string

// Progress also brings importErrors up to date.
func (s Provisioner) Progress(importErrors ImportErrors) Progress {
	var failed, waiting string
	progress := Progress{AwaitedClaim: s.awaitedClaim()}
	for i := range s.volumes {
		v := &s.volumes[i]
		if s.Desired[v.Labels[markers.Member]] == nil || isUsable(v) {
			continue
		}
		progress.IsStuck = progress.IsStuck || isStuck(v, s.At)
		importer := failedCondition(v, cdiv1.DataVolumeRunning).Message
		cause := imagesource.Scrub(cmp.Or(importer, failedCondition(v, cdiv1.DataVolumeBound).Message))
		if isSealed(v) && s.Claims[v.Name] == nil {
			cause = "its PersistentVolumeClaim is gone; restore that, or delete the DataVolume to start from the image"
		} else if hasFailed(v) {
			importErrors[v.UID] = cmp.Or(imagesource.Scrub(importer), importErrors[v.UID], "see its Events")
			failed = cmp.Or(failed, "failed to populate DataVolume "+v.Name+": "+importErrors[v.UID])
		}
		waiting = cmp.Or(waiting, strings.TrimSuffix("DataVolume "+v.Name+" is not ready: "+cause, ": "))
	}
	switch {
	case failed != "":
		progress.Reason, progress.Message = v1alpha1.ReasonImportFailed, failed
	case waiting != "":
		progress.Reason, progress.Message = v1alpha1.ReasonAwaitingDisks, waiting
	}
	return progress
}

// awaitedClaim covers two moments in which no DataVolume shows the wait. The cache may have a new VM before its DataVolumes,
// and an outdated DataVolume is discarded only in the next reconcile.
func (s Provisioner) awaitedClaim() string {
	for _, m := range s.Group.Members {
		for i := range m.Evidence.Disks {
			d := &m.Evidence.Disks[i]
			isAwaited := d.Claim == nil || s.IsDiscarded(m, d.Name)
			if isAwaited && d.Fault == "" && s.Desired[m.Name] != nil {
				return d.ClaimName
			}
		}
	}
	return ""
}

// isUsable reports whether the DataVolume is populated, or only waits for its VM to start.
func isUsable(v *cdiv1.DataVolume) bool {
	return slices.Contains([]cdiv1.DataVolumePhase{cdiv1.Succeeded, cdiv1.WaitForFirstConsumer, cdiv1.PendingPopulation}, v.Status.Phase)
}

// hasFailed reports whether an attempt to populate the DataVolume has failed. Another may be running.
func hasFailed(v *cdiv1.DataVolume) bool {
	return v.Status.Phase == cdiv1.Failed || v.Status.RestartCount > 0 || failedCondition(v, cdiv1.DataVolumeRunning).Reason == "Error"
}

// failedCondition returns the zero value if the condition is missing or true, or says that the importer has finished.
func failedCondition(v *cdiv1.DataVolume, kind cdiv1.DataVolumeConditionType) cdiv1.DataVolumeCondition {
	for _, c := range v.Status.Conditions {
		if c.Type == kind && c.Status != corev1.ConditionTrue && c.Reason != "Completed" {
			return c
		}
	}
	return cdiv1.DataVolumeCondition{}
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
