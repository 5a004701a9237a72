package maintain

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// describeUnfinishedChanges names the rollouts that wait for their owner, what has failed or has no effect, the
// replacements in progress, and failover room that is used up.
func (c runner) describeUnfinishedChanges(ctx context.Context, scope Scope) (warnings []string, err error) {
	var planes v1alpha1.VirtualizedControlPlaneList
	if err := c.Client.List(ctx, &planes, client.InNamespace(scope.Namespace)); err != nil && !meta.IsNoMatchError(err) {
		return nil, err
	}
	for _, p := range planes.Items {
		all := []string{describeHold(&p), describeProvisioning(&p), describeDisks(&p), describeFailedPreflight(&p), describeReplacement(&p), describeFailover(&p)}
		for i, warning := range all {
			isRepeated := slices.Contains(all[:i], warning) // two conditions can have the same message
			if warning != "" && !isRepeated && scope.matches(p.Namespace, p.Name) {
				warnings = append(warnings, p.Namespace+"/"+p.Name+": "+warning)
			}
		}
	}
	return warnings, nil
}

// describeHold returns "" unless the rollout is held, or a change is stalled for another reason.
func describeHold(p *v1alpha1.VirtualizedControlPlane) string {
	held := []string{
		v1alpha1.ReasonConfirmationRequired, v1alpha1.ReasonAddressesLost, v1alpha1.ReasonPaused,
		v1alpha1.ReasonRestartRequired, v1alpha1.ReasonAwaitingEtcdRemoval, v1alpha1.ReasonInvalidSpec, v1alpha1.ReasonInsufficientCapacity,
	}
	cause := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.Progressing)
	if cause == nil || !slices.Contains(held, cause.Reason) {
		if !meta.IsStatusConditionTrue(p.Status.Conditions, v1alpha1.Stalled) {
			return ""
		}
		cause = meta.FindStatusCondition(p.Status.Conditions, v1alpha1.Stalled)
	}
	return fmt.Sprintf("changes are on hold (%s); see `kubectl describe vcp -n %s %s`", cause.Reason, p.Namespace, p.Name)
}

// describeDisks returns what only Progressing says about disks: that one has yet to grow, or where the EFI and TPM state is.
func describeDisks(p *v1alpha1.VirtualizedControlPlane) string {
	progressing := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.Progressing)
	if progressing == nil || !slices.Contains([]string{v1alpha1.ReasonExpandingDisks, v1alpha1.ReasonUpToDate}, progressing.Reason) {
		return ""
	}
	return text.Printable(progressing.Message)
}

// describeProvisioning returns the message of the Provisioned condition, such as the cause of a failed import, or a part of
// the spec that has no effect. A tenant chooses parts of it.
func describeProvisioning(p *v1alpha1.VirtualizedControlPlane) string {
	provisioned := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.Provisioned)
	if provisioned == nil || provisioned.Reason == v1alpha1.ReasonCreating {
		return ""
	}
	return text.Printable(provisioned.Message)
}

// describeFailedPreflight returns the worst result of a failed preflight while the disks are not ready. That is often the
// only word of the cause: CDI reports a quota that refuses its temporary claims in Events alone.
func describeFailedPreflight(p *v1alpha1.VirtualizedControlPlane) string {
	provisioned := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.Provisioned)
	awaitsDisks := provisioned != nil && provisioned.Reason == v1alpha1.ReasonAwaitingDisks
	if !awaitsDisks || !meta.IsStatusConditionFalse(p.Status.Conditions, v1alpha1.PreflightPassed) {
		return ""
	}
	worst, _, _ := strings.Cut(meta.FindStatusCondition(p.Status.Conditions, v1alpha1.PreflightPassed).Message, "\n")
	return "preflight has failed: " + text.Printable(worst)
}

// describeReplacement returns "" unless a replacement is in progress. It shortens the record's texts, which a tenant wrote.
func describeReplacement(p *v1alpha1.VirtualizedControlPlane) string {
	switch record, err := member.ReplacementOf(p); {
	case err != nil:
		return err.Error()
	case record == nil:
		return ""
	default:
		return fmt.Sprintf("member %s is being replaced since %s (stage %s); if `kubevirt-redfish replace` is not running, run it again to resume",
			text.Excerpt(record.Member), record.Since.Format(time.RFC3339), text.Excerpt(string(record.Stage)))
	}
}
