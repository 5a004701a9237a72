package vcp

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// report is a condition before it is written. The zero value leaves the stored condition as it is.
type report struct {
	status          metav1.ConditionStatus
	reason, message string
	// isWarning makes a change of the status or the reason an Event. With hasToken, so does a change of the message.
	isWarning, hasToken bool
}

func isTrue(reason, message string) report {
	return report{status: metav1.ConditionTrue, reason: reason, message: message}
}

func isFalse(reason, message string) report {
	return report{status: metav1.ConditionFalse, reason: reason, message: message}
}

func isUnknown(reason, message string) report {
	return report{status: metav1.ConditionUnknown, reason: reason, message: message}
}

func (r report) warning() report { return r.warningIf(true) }

func (r report) warningIf(needsAttention bool) report {
	r.isWarning = needsAttention
	return r
}

// messageIf returns "" for another status.
func (r report) messageIf(status metav1.ConditionStatus) string {
	if r.status != status {
		return ""
	}
	return r.message
}

// findings is all that the status is made from.
type findings struct {
	placed, installing, available, degraded, drainable, compliant, etcdVerified, failover report
	// lostQuorum and failedMember are messages, or "".
	lostQuorum, failedMember string
	// waits holds the drains and maintenances that the control plane holds up.
	waits []maintenance.Wait
	// spec is zero while the work is incomplete.
	spec specFindings
}

// conditionTable has every condition but PreflightPassed, which has a controller of its own.
var conditionTable = []struct {
	kind string
	of   func(*findings) report
}{
	{v1alpha1.Ready, func(f *findings) report { return f.spec.readiness.ready() }},
	{v1alpha1.Reconciling, func(f *findings) report { return f.spec.readiness.reconciling() }},
	{v1alpha1.Stalled, func(f *findings) report { return f.spec.readiness.stalled() }},
	{v1alpha1.Provisioned, func(f *findings) report { return f.spec.provisioned }},
	{v1alpha1.Placed, func(f *findings) report { return f.placed }},
	{v1alpha1.Installing, func(f *findings) report { return f.installing }},
	{v1alpha1.Available, func(f *findings) report { return f.available }},
	{v1alpha1.Degraded, func(f *findings) report { return f.degraded }},
	{v1alpha1.Drainable, func(f *findings) report { return f.drainable }},
	{v1alpha1.Progressing, func(f *findings) report { return f.spec.progress.report() }},
	{v1alpha1.Compliant, func(f *findings) report { return f.compliant }},
	{v1alpha1.EtcdVerified, func(f *findings) report { return f.etcdVerified }},
	{v1alpha1.FailoverReady, func(f *findings) report { return f.failover }},
}

func (s *scope) find(ctx context.Context, w work) (*findings, error) {
	h := health{s}
	f := &findings{
		placed: h.placed(), installing: h.installing(), available: h.available(), degraded: h.degraded(), drainable: h.drainable(),
		lostQuorum: h.describeLostQuorum(), failedMember: h.describeFailedMember(),
		etcdVerified: h.etcdVerified(), failover: s.reconciler.failover.reportOf(s.Key()),
	}
	var compliantErr, waitsErr, specErr error
	f.compliant, compliantErr = h.compliant(ctx)
	f.waits, waitsErr = h.readWaits(ctx)
	if !w.isIncomplete {
		f.spec, specErr = specProgress{s, w}.find(ctx, f.placed)
	}
	return f, errors.Join(compliantErr, waitsErr, specErr)
}

// setConditions returns the conditions with the findings applied, and the Events for their transitions.
func (s *scope) setConditions(f *findings) (conditions []metav1.Condition, transitions []corev1.Event) {
	conditions = slices.Clone(s.Plane.Status.Conditions)
	for _, row := range conditionTable {
		r := row.of(f)
		if r == (report{}) {
			continue
		}
		c := metav1.Condition{
			Type: row.kind, Status: r.status, Reason: r.reason, Message: conditionMessage(r.message),
			ObservedGeneration: s.Plane.Generation, LastTransitionTime: *managed.APITime(s.At),
		}
		if r.isTransition(meta.FindStatusCondition(conditions, row.kind), c) {
			transitions = append(transitions, r.event(row.kind))
		}
		meta.SetStatusCondition(&conditions, c)
	}
	return conditions, transitions
}

// conditionMessage needs no backquotes for a command that has a line of its own.
func conditionMessage(message string) string {
	const maxBytes = 4000
	message = text.Shorten(message, maxBytes)
	if before, _ := text.CutCommand(message); strings.HasSuffix(before, "\n") {
		return text.Unquoted(message)
	}
	return message
}

// isTransition takes a previous condition that may be nil.
func (r report) isTransition(previous *metav1.Condition, next metav1.Condition) bool {
	if previous == nil {
		return r.isWarning
	}
	hasNewToken := r.hasToken && previous.Message != next.Message
	return previous.Status != next.Status || previous.Reason != next.Reason || hasNewToken
}

func (r report) event(kind string) corev1.Event {
	e := corev1.Event{Type: corev1.EventTypeNormal, Reason: r.reason}
	e.Message = strings.TrimSuffix(fmt.Sprintf("%s is %s: %s", kind, r.status, r.message), ": ")
	if r.isWarning {
		e.Type = corev1.EventTypeWarning
	}
	return e
}
