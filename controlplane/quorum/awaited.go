package quorum

import (
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Awaited reports whether m is unschedulable while a node where it could run is under maintenance.
func (nodes Nodes) Awaited(g *Group, m *Member) bool { return len(nodes.AwaitedNodes(g, m)) > 0 }

// AwaitedNodes returns the sorted names of those nodes.
func (nodes Nodes) AwaitedNodes(g *Group, m *Member) []string {
	return nodes.vacantNodes(g, m, func(name string) bool { return hostnode.IsUnderMaintenance(nodes[name], g.observedAt) })
}

// maxDrainedNodes keeps a member's report small while many nodes are drained at once.
const maxDrainedNodes = 8

// DrainedNodes returns the value of [record.MemberReport.DrainedNodes]. Nothing about a member that is off shows that it has
// waited, so last, its previous report, is the memory of that.
func (nodes Nodes) DrainedNodes(g *Group, m *Member, last record.MemberReport) []string {
	if awaited := nodes.AwaitedNodes(g, m); len(awaited) > 0 {
		return awaited[:min(len(awaited), maxDrainedNodes)]
	}
	if node := m.nodeToLeave(last); hostnode.IsUnderMaintenance(nodes[node], g.observedAt) {
		return []string{node}
	}
	keepsReport := m.Node == "" || m.Phase == v1alpha1.MemberLost || m.isPoweringOff() && last.Phase == record.MemberStopping
	if !keepsReport {
		return nil
	}
	return nodes.stillAway(last.DrainedNodes)
}

// nodeToLeave returns the node whose drain would take the member down, or may have done so since its last report, or "".
func (m *Member) nodeToLeave(last record.MemberReport) string {
	wasSeenStopping := last.Phase == record.MemberStopping
	wasSeenRunning := last.VMI != "" && !wasSeenStopping && last.Phase != record.MemberLost
	isEvicted := podCondition(m.Pod, corev1.DisruptionTarget).Status == corev1.ConditionTrue
	switch {
	case m.Phase == v1alpha1.MemberLost:
		return ""
	case m.Node == "" && wasSeenRunning:
		// It has gone while the controller was down or slow, so it may have been evicted before it was powered off.
		return m.Evidence.Previous.Host
	case m.isPoweringOff() && wasSeenStopping:
		// The last report says why it began to stop.
		return ""
	case m.isPoweringOff() && m.Pod != nil && !isEvicted:
		// It was powered off while it ran, as for a reinstallation.
		return ""
	default:
		// That includes a member that still runs, because the controller may be down by the time of its eviction.
		return m.Node
	}
}

// stillAway returns those of the nodes that exist, or none once one of them is back in service. A node that has failed is
// not back.
func (nodes Nodes) stillAway(names []string) (away []string) {
	for _, name := range names {
		if nodes.Ready(name) && !nodes.Draining(name) && !nodes.OutOfService(name) {
			return nil
		}
		if nodes[name] != nil {
			away = append(away, name)
		}
	}
	return away
}

// UnderMaintenance reports whether a node for VMs is closed and has not failed.
func (nodes Nodes) UnderMaintenance(now time.Time) bool {
	for _, node := range nodes {
		if hostnode.IsForVMs(node) && hostnode.IsUnderMaintenance(node, now) {
			return true
		}
	}
	return false
}

// UnderMaintenanceFor is like UnderMaintenance, but only for the nodes on which m could run once they are back in service.
func (nodes Nodes) UnderMaintenanceFor(g *Group, m *Member) bool {
	for _, node := range nodes {
		if hostnode.IsForVMs(node) && hostnode.IsUnderMaintenance(node, g.observedAt) && m.couldRunOn(node) {
			return true
		}
	}
	return false
}

// Drained reports whether maintenance alone explains that m is down. It does not if m could run on a node that has failed,
// whatever else is cordoned.
func (nodes Nodes) Drained(g *Group, m *Member) bool {
	if m.Phase == v1alpha1.MemberStopping {
		return m.isInTransit() && nodes.Draining(m.Node) && !nodes.OutOfService(m.Node)
	}
	return len(nodes.failedNodes(g, m)) == 0 && nodes.Awaited(g, m)
}

// failedNodes returns those on which an unschedulable member could otherwise run.
func (nodes Nodes) failedNodes(g *Group, m *Member) []string {
	return nodes.vacantNodes(g, m, func(name string) bool { return hostnode.HasFailed(nodes[name], g.observedAt) })
}

// nextRebootDeadline returns when the first of the nodes that m waits for would count as failed, or the zero time.
func (nodes Nodes) nextRebootDeadline(g *Group, m *Member) (deadline time.Time) {
	for _, name := range nodes.AwaitedNodes(g, m) {
		if !nodes.Ready(name) {
			deadline = sooner(deadline, hostnode.RebootDeadline(nodes[name]))
		}
	}
	return deadline
}

// vacantNodes returns the matching nodes on which an unschedulable member could run once they are back in service.
func (nodes Nodes) vacantNodes(g *Group, m *Member, match func(name string) bool) (names []string) {
	if !m.Unschedulable {
		return nil
	}
	for name, node := range nodes {
		if match(name) && len(g.On(name)) == 0 && m.couldRunOn(node) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// couldRunOn reports whether the node would take the member once it is back in service, if it had room.
func (m *Member) couldRunOn(node *corev1.Node) bool {
	hasUnseenPod := m.Pod == nil // the watch of pods may lag
	return m.reachesDisksOn(node) && (hasUnseenPod || hostnode.Accepts(hostnode.BackInService(node), m.Pod))
}

// volumeAffinity has a selector for each disk that only some nodes can reach. [Member] points to it, to stay comparable.
type volumeAffinity []*corev1.NodeSelector

func (o *Objects) setVolumeAffinity(m *Member) {
	var claims []string
	for i := range m.Evidence.Disks {
		claims = append(claims, m.Evidence.Disks[i].ClaimName)
	}
	if m.VMI != nil {
		claims = append(claims, vmpolicy.StateClaim(m.VMI))
	}
	var selectors volumeAffinity
	for _, claim := range claims {
		if selector := o.VolumeAffinity[claim]; selector != nil {
			selectors = append(selectors, selector)
		}
	}
	if selectors != nil {
		m.volumeAffinity = &selectors
	}
}

func (m *Member) reachesDisksOn(node *corev1.Node) bool {
	return m.volumeAffinity == nil || !slices.ContainsFunc(*m.volumeAffinity, func(affinity *corev1.NodeSelector) bool {
		return !hostnode.ReachesVolume(node, affinity)
	})
}

// WithDisksOf returns the node that has the member's local disks, or "" if several nodes or none can reach them.
func (nodes Nodes) WithDisksOf(m *Member) string {
	if m.volumeAffinity == nil {
		return ""
	}
	names := slices.DeleteFunc(slices.Collect(maps.Keys(nodes)), func(name string) bool { return !m.reachesDisksOn(nodes[name]) })
	if len(names) != 1 {
		return ""
	}
	return names[0]
}
