package preflight

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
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
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	found, _ := r.findObjects(ctx, objects{r.plane.UID: r.plane})
	result.Detail = text.Join(r.warningsAbout(ctx, found), "; ", maxWarnings)
	if quota.IsExceeded(result.Reason + result.Detail) {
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

// warningsAbout returns the messages of the objects' warning Events.
func (r *rehearsal) warningsAbout(ctx context.Context, found objects) (warnings []string) {
	var events corev1.EventList
	_ = r.Client.List(ctx, &events, client.InNamespace(r.plane.Namespace), client.MatchingFields{"type": corev1.EventTypeWarning})
	for i := range events.Items {
		e := &events.Items[i]
		// The control plane's own warnings repeat its conditions, or are about what a rehearsal leaves out.
		if about := e.InvolvedObject; found[about.UID] != nil && about.UID != r.plane.UID {
			warnings = append(warnings, fmt.Sprintf("%s %s: %s", about.Kind, about.Name, e.Message))
		}
	}
	slices.Sort(warnings)
	return slices.Compact(warnings)
}
