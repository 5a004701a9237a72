package maintenance

import (
	"context"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Request is a node that a running HostMaintenance has yet to drain.
type Request struct {
	Node string
	// IsNext is true if the maintenance would drain the node now, and false if it is queued.
	IsNext        bool
	AllowDowntime bool
}

// Requests returns those of all the maintenances.
func Requests(maintenances ...v1alpha1.HostMaintenance) (all []Request) {
	for i := range maintenances {
		m := &maintenances[i]
		isEnding := m.Spec.Abort || m.DeletionTimestamp != nil
		if m.Status.Phase != v1alpha1.MaintenanceRunning || isEnding {
			continue
		}
		for _, h := range m.Status.Hosts {
			if h.Step == v1alpha1.HostQueued || h.Step == v1alpha1.HostChecking {
				all = append(all, Request{Node: h.Name, IsNext: h.Step == v1alpha1.HostChecking, AllowDowntime: m.Spec.AllowDowntime})
			}
		}
	}
	return all
}

// blocker returns why the control plane keeps the maintenance from draining the node.
func (r Request) blocker(g *quorum.Group) problem.Problem {
	p := checkPlane(g, []string{r.Node}, r.AllowDowntime)
	if !p.Exists() || isExternal(p) {
		return problem.None
	}
	// A member that is on its way back is usually down for this very maintenance, and returns before a queued node's turn.
	if reason, _ := withDowntime(g, r.AllowDowntime).CheckNodes(); reason == v1alpha1.ReasonMemberRestarting && !r.IsNext {
		return problem.None
	}
	return p
}

// Wait is a drain or a maintenance that a control plane holds up.
type Wait struct {
	// Member is on the node that waits.
	Member *quorum.Member
	// Problem describes only the member's own control plane, so its owner may see it.
	Problem problem.Problem

	isMaintenance bool
}

// String says which node waits, and why.
func (w Wait) String() string {
	if w.isMaintenance {
		return "the maintenance of " + w.Member.Node + " waits: " + w.Problem.String()
	}
	return "the drain of " + w.Member.Node + " waits: " + w.Problem.String()
}

// Waits has an entry for each member that g keeps on a node that is being drained, or is requested. The drains come first.
func Waits(g *quorum.Group, hosts quorum.Nodes, requests []Request) []Wait {
	var drains, maintenances []Wait
	for _, m := range g.Members {
		if hosts.Draining(m.Node) {
			if p := g.CheckNode(m.Node); p.Exists() {
				drains = append(drains, Wait{Member: m, Problem: p})
				continue
			}
		}
		if w, found := maintenanceWait(g, m, requests); found {
			maintenances = append(maintenances, w)
		}
	}
	return append(drains, maintenances...)
}

func maintenanceWait(g *quorum.Group, m *quorum.Member, requests []Request) (Wait, bool) {
	for _, r := range requests {
		if r.Node != m.Node {
			continue
		}
		if p := r.blocker(g); p.Exists() {
			return Wait{Member: m, Problem: p, isMaintenance: true}, true
		}
	}
	return Wait{}, false
}

// reminderInterval is less than the hour for which the API server keeps an Event by default.
const reminderInterval = 30 * time.Minute

// notice identifies an Event about a control plane that holds up a maintenance.
type notice struct {
	maintenance types.UID
	plane       string
	cause       problem.Cause
}

// notifyBlockers leaves an Event with each control plane that is in the way. Its owner may not read HostMaintenances, and
// gets no refused eviction either, because none is requested before the check has passed.
func (r *Reconciler) notifyBlockers(ctx context.Context, s *state) {
	maps.DeleteFunc(r.notified, func(_ notice, at time.Time) bool { return s.isPast(at.Add(reminderInterval)) })
	requests := Requests(*s.HostMaintenance)
	for _, g := range s.Groups {
		waits := Waits(g, nil, requests) // the guard reports the drains
		if len(waits) == 0 {
			continue
		}
		first := waits[0]
		key := notice{maintenance: s.UID, plane: g.String(), cause: first.Problem.Cause}
		if _, found := r.notified[key]; found {
			continue
		}
		if r.notified == nil {
			r.notified = map[notice]time.Time{}
		}
		r.notified[key] = s.now
		hosting.RecordEvent(r.Recorder, hosting.EventSubject(ctx, r.Client, g, first.Member),
			corev1.Event{Type: corev1.EventTypeWarning, Reason: "MaintenanceBlocked", Message: first.String()})
	}
}
