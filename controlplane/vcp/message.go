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

// message returns the line for `kubectl get vcp`. This is the one ranking of all that the control plane has to say.
func (s *scope) message(f *findings) string {
	return oneLine(cmp.Or(
		f.lostQuorum,
		f.waitingDrain(),
		f.failedMember,
		s.waitingChange(f),
		f.blocker(),
		f.degraded.messageIf(metav1.ConditionTrue),
		s.failedPreflight(),
		s.installation(f),
		f.available.messageIf(metav1.ConditionFalse),
		f.differingDisks(),
		// This says why etcd is not verified, or warns of a Node that does not vote.
		f.etcdVerified.message,
		f.available.message,
	))
}

func oneLine(message string) string {
	return text.Printable(text.Unquoted(text.Shorten(message, maxMessageBytes)))
}

func (f *findings) waitingDrain() string {
	if len(f.waits) == 0 {
		return ""
	}
	return f.waits[0].String()
}

func (s *scope) waitingChange(f *findings) string {
	if f.spec == (specFindings{}) {
		// A new leader has yet to read the Secrets or the pods. It must not rewrite every status twice for that.
		if s.Plane.Status.ObservedGeneration == s.Plane.Generation {
			return s.Plane.Status.Message
		}
		return "checking what the spec asks for"
	}
	return cmp.Or(f.spec.provisioned.messageIf(metav1.ConditionFalse), f.spec.progress.report().messageIf(metav1.ConditionTrue))
}

// blocker leaves out that a single member always blocks drains, which must not hide its own state.
func (f *findings) blocker() string {
	if f.drainable.reason == v1alpha1.ReasonDowntimeNotAllowed {
		return ""
	}
	return f.drainable.message
}

// failedPreflight passes on the result of another controller.
func (s *scope) failedPreflight() string {
	if !meta.IsStatusConditionFalse(s.Plane.Status.Conditions, v1alpha1.PreflightPassed) {
		return ""
	}
	return "a preflight check has failed; see the PreflightPassed condition"
}

func (s *scope) installation(f *findings) string {
	if f.installing.reason == v1alpha1.ReasonAwaitingInstaller && !member.HasImage(s.Plane) {
		return "waiting for an installer"
	}
	return f.installing.message
}

func (f *findings) differingDisks() string {
	if f.spec.progress.stage != disksDiffer {
		return ""
	}
	return f.spec.progress.message
}
