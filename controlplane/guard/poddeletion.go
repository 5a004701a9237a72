package guard

import (
	"context"
	"sync"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// podDeletions hands admitted members from the webhook to [guard.deletePods]. The webhook must answer within seconds, but
// other webhooks can make a deletion take much longer. Nothing is lost with the process, because the drain tries again.
type podDeletions struct {
	admitted chan eviction.Decision
	// active has the UID of each pod that is being deleted.
	active sync.Map
}

// start returns false if an earlier try of the drain has started the deletion, or the request has ended.
func (p *podDeletions) start(ctx context.Context, d eviction.Decision) bool {
	if _, isActive := p.active.LoadOrStore(d.Pod.UID, nil); isActive {
		return false
	}
	select {
	case p.admitted <- d:
		return true
	case <-ctx.Done():
		p.active.Delete(d.Pod.UID)
		return false
	}
}

// deletePods runs on every replica until ctx ends.
func (g *guard) deletePods(ctx context.Context) {
	var wg sync.WaitGroup
	defer wg.Wait()
	for {
		select {
		case <-ctx.Done():
			return
		case d := <-g.deletions.admitted:
			wg.Go(func() { g.deletePod(ctx, d) })
		}
	}
}

// deletePod leaves an Event if it fails, because the drain has had its answer.
func (g *guard) deletePod(ctx context.Context, d eviction.Decision) {
	defer g.deletions.active.Delete(d.Pod.UID)
	err := g.gate.DeletePod(ctx, d)
	if err == nil || ctx.Err() != nil {
		return
	}
	g.failures.Inc()
	g.logger.Error("failed to take a member past its PDB", "namespace", d.Group.Namespace, "member", d.Member.Name, "err", err)
	subject := hosting.EventSubject(ctx, g.gate.Client, d.Group, d.Member)
	hosting.RecordEvent(g.recorder, subject, corev1.Event{Type: corev1.EventTypeWarning, Reason: "PodDeletionFailed", Message: err.Error()})
}
