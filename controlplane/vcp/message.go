package vcp

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// maxMessageBytes has room for a blocker and its remedy. The conditions have the whole of a longer text.
const maxMessageBytes = 500

// message returns the line for `kubectl get vcp`: what the control plane waits for, the most urgent first.
func (s *scope) message(f *findings) string {
	var waitingDrain string
	if len(f.waits) > 0 {
		waitingDrain = f.waits[0].String()
	}
	// A single member always blocks drains, which must not hide its own state.
	blocker := f.drainable.message
	if f.drainable.reason == v1alpha1.ReasonDowntimeNotAllowed {
		blocker = ""
	}
	installation := f.installing.message
	if f.installing.reason == v1alpha1.ReasonAwaitingInstaller && !member.HasImage(s.Plane) {
		installation = "waiting for an installer"
	}
	var preflight string
	if meta.IsStatusConditionFalse(s.Plane.Status.Conditions, v1alpha1.PreflightPassed) {
		preflight = "a preflight check has failed; see the PreflightPassed condition"
	}
	message := cmp.Or(
		waitingDrain,
		f.spec.provisioned.messageIf(metav1.ConditionFalse),
		f.spec.progress.report().messageIf(metav1.ConditionTrue),
		blocker,
		f.degraded.messageIf(metav1.ConditionTrue),
		preflight,
		installation,
		f.available.messageIf(metav1.ConditionFalse),
		// This says why etcd is not verified, or warns of a Node that does not vote.
		f.etcdVerified.message,
		f.available.message,
	)
	return text.Printable(text.Truncate(message, maxMessageBytes))
}
