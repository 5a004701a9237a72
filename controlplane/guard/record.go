package guard

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
)

func (g *guard) recordFailure(r removal, err error) {
	g.failures.Inc()
	g.logger.Error("failed to evaluate eviction", "namespace", r.pod.Namespace, "pod", r.pod.Name, "err", err)
}

// record counts and logs a decision about a member.
func (g *guard) record(ctx context.Context, d eviction.Decision, user string) {
	outcome := "allowed"
	reason := d.Blocker
	switch {
	case d.Problem.Exists():
		outcome = "refused"
		g.recordRefusal(ctx, d)
	case d.Group.Overridden(d.Member):
		outcome = "overridden"
		reason = d.Member.Override.String() + "; evicted by " + user + " although " + d.Group.CheckRestart(d.Member).Detail
		hosting.RecordEvent(g.recorder, d.Member.VMI, corev1.Event{Type: corev1.EventTypeWarning, Reason: "EvictionOverridden", Message: reason})
	}
	g.evictions.WithLabelValues(outcome).Inc()
	g.logger.Info("eviction", "namespace", d.Group.Namespace, "member", d.Member.Name, "user", user, "outcome", outcome,
		"cause", d.Problem.Cause, "reason", reason)
}

// recordRefusal leaves an Event, because during an upgrade nobody sees the drain's output. A drain retries every few seconds.
// The recorder merges those Events only if they are equal, so they have no duration, user or resourceVersion.
func (g *guard) recordRefusal(ctx context.Context, d eviction.Decision) {
	subject := hosting.EventSubject(ctx, g.gate.Client, d.Group, d.Member)
	p := d.Problem
	// The Event is in a tenant's namespace, and must not describe another tenant's control plane.
	if p.Cause == problem.AwaitingTurn || p.Cause == problem.StartedDuringDrain {
		p.Detail = "the drain waits for another member on that node"
		p.Remedy = "see `kubevirt-redfish check-drain " + d.Member.Node + "`"
	}
	message := fmt.Sprintf("refused to evict %s from %s (%s): %s", d.Member.Name, d.Member.Node, p.Cause, p)
	hosting.RecordEvent(g.recorder, subject, corev1.Event{Type: corev1.EventTypeWarning, Reason: "EvictionRefused", Message: message})
}
