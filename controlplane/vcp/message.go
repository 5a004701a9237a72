package vcp

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// maxMessageBytes has room for a blocker and its remedy. The conditions have the whole of a longer text.
const maxMessageBytes = 500

// message returns the line for `kubectl get vcp`: what the control plane waits for, the most urgent first.
func (s *scope) message(conditions []metav1.Condition) string {
	find := func(kind string) metav1.Condition {
		return ptr.Deref(meta.FindStatusCondition(conditions, kind), metav1.Condition{})
	}
	messageIf := func(kind string, status metav1.ConditionStatus) string {
		if c := find(kind); c.Status == status {
			return c.Message
		}
		return ""
	}
	// A single member always blocks drains, which must not hide its own state.
	blocker := find(v1alpha1.Drainable).Message
	if find(v1alpha1.Drainable).Reason == v1alpha1.ReasonDowntimeNotAllowed {
		blocker = ""
	}
	installation := find(v1alpha1.Installing).Message
	if find(v1alpha1.Installing).Reason == v1alpha1.ReasonAwaitingInstaller && !member.HasImage(s.Plane) {
		installation = "waiting for an installer"
	}
	var preflight string
	if find(v1alpha1.PreflightPassed).Status == metav1.ConditionFalse {
		preflight = "a preflight check has failed; see the PreflightPassed condition"
	}
	message := cmp.Or(
		s.describeWaitingDrain(),
		messageIf(v1alpha1.Provisioned, metav1.ConditionFalse),
		messageIf(v1alpha1.Progressing, metav1.ConditionTrue),
		blocker,
		messageIf(v1alpha1.Degraded, metav1.ConditionTrue),
		preflight,
		installation,
		messageIf(v1alpha1.Available, metav1.ConditionFalse),
		// This says why etcd is not verified, or warns of a Node that does not vote.
		find(v1alpha1.EtcdVerified).Message,
		find(v1alpha1.Available).Message,
	)
	return text.Printable(text.Truncate(message, maxMessageBytes))
}

// describeWaitingDrain returns "" unless the control plane holds up a drain or a maintenance.
func (s *scope) describeWaitingDrain() string {
	if len(s.waits) == 0 {
		return ""
	}
	return s.waits[0].String()
}
