package preflight

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const (
	fixEFIState = "set KubeVirt's vmStateStorageClass to a class that provides Filesystem volumes"
	maxWarnings = 6
)

// explain adds what Kubernetes says about the rehearsal's objects to a step's error, because the user cannot look at them
// once they are deleted. It does without whatever it cannot read.
func (r *rehearsal) explain(ctx context.Context, s step, err error) preflight.Result {
	result := preflight.Failed.Because("Failed to %s: %s.", s.activity, strings.TrimSuffix(err.Error(), ".")).WithFix(s.fix)
	if r.plane.UID == "" {
		return result
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), requestTimeout)
	defer cancel()
	if current, err := r.readPlane(ctx); err == nil && r.isDeleted(current) && s.check != cleanupCheck {
		return preflight.Failed.Because("Failed to %s: %v.", s.activity, errDeleted).WithFix("run one rehearsal at a time in a namespace")
	}
	found, _ := r.findObjects(ctx, objects{r.plane.UID: r.plane})
	result.Detail = text.Join(r.warningsAbout(ctx, found), "; ", maxWarnings)
	if kube.IsQuotaExceeded(result.Reason + result.Detail) {
		return result.WithFix("raise that ResourceQuota")
	}
	if claim := unboundEFIState(found); claim != nil {
		result.Reason += fmt.Sprintf(" The PVC for the VM's EFI state has no volume of the class %q.", ptr.Deref(claim.Spec.StorageClassName, ""))
		return result.WithFix(fixEFIState)
	}
	return result
}

// unboundEFIState returns nil unless that PVC is the only one without a volume. Under WaitForFirstConsumer, all of them
// wait while the VM cannot be scheduled.
func unboundEFIState(found objects) (state *corev1.PersistentVolumeClaim) {
	for _, o := range found {
		claim, isClaim := o.(*corev1.PersistentVolumeClaim)
		switch {
		case !isClaim || claim.Status.Phase != corev1.ClaimPending:
		case claim.Labels[record.PersistentStateLabel] != "":
			state = claim
		default:
			return nil
		}
	}
	return state
}

// warningsAbout returns the last warning Event of each object that is not ready. Those that are have overcome theirs.
func (r *rehearsal) warningsAbout(ctx context.Context, found objects) []string {
	var events corev1.EventList
	_ = r.Client.List(ctx, &events, client.InNamespace(r.plane.Namespace), client.MatchingFields{"type": corev1.EventTypeWarning})
	slices.SortStableFunc(events.Items, func(a, b corev1.Event) int { return lastSeen(&a).Compare(lastSeen(&b)) })
	last := map[types.UID]string{}
	for i := range events.Items {
		if about := events.Items[i].InvolvedObject; isWaiting(found[about.UID]) {
			last[about.UID] = fmt.Sprintf("%s %s: %s", about.Kind, about.Name, events.Items[i].Message)
		}
	}
	return slices.Sorted(maps.Values(last))
}

// lastSeen covers both Event APIs.
func lastSeen(e *corev1.Event) time.Time { return cmp.Or(e.LastTimestamp.Time, e.EventTime.Time) }

// isWaiting is false for nil. It is false for the control plane too, whose warnings are about what a rehearsal leaves out.
func isWaiting(o client.Object) bool {
	switch o := o.(type) {
	case *corev1.PersistentVolumeClaim:
		return o.Status.Phase == corev1.ClaimPending
	case *corev1.Pod:
		return o.Status.Phase == corev1.PodPending || o.Status.Phase == corev1.PodFailed
	case *kubevirtv1.VirtualMachineInstance:
		return !o.IsRunning()
	case *kubevirtv1.VirtualMachine:
		return !o.Status.Created
	default:
		return false
	}
}
