package preflight

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
)

// checkRoomForReplacement looks for a node for the new VM. The old VM's pod makes way, and the other members stay where they are.
func (f *Facts) checkRoomForReplacement() Report {
	pod := f.podOf(f.members[0])
	pod.Claims = slices.DeleteFunc(pod.Claims, f.isDeleted)
	// podOf also rules out a node without the topology key, but the scheduler does not.
	disks := f.volumes()
	pod.Excludes = func(node *corev1.Node) string { return topologyMismatch(disks, node) }

	room := f.cluster.capacity
	unread := f.reportUnread(kindAllPods, kindPriorityClass)
	if unread != nil { // it is unknown which other pods there are, or which of them the member may preempt
		room = f.roomBesideMembers()
	}
	if batch := room.Start(pod); batch.IsImpossible() {
		nodes := cmp.Or(joinTruncated(batch.Rejections(pod)), "no nodes found")
		return Report{Failed.Because("No node can take the new VM: %s.", nodes).WithFix("uncordon or " + fixRoom)}
	}
	if unread != nil {
		return unread
	}
	isOld := func(p *capacity.Pod) bool {
		return p.Member == pod.Member || p.Plane == pod.Plane && !f.cluster.created.Has(p.Plane)
	}
	off := slices.DeleteFunc(slices.Concat(f.cluster.offMembers, f.cluster.uncreatedMembers), isOld)
	if short := room.Admit([]*capacity.Pod{pod}, off); short.Exists() {
		return Report{doubtful("The new VM competes for %s with members that are off or wait for a node.", short.Lacking()).
			WithFix(fixRoom).withDetail(planesOf(off))}
	}
	return Report{Passed.Because("A node has room for the new VM.")}
}

// roomBesideMembers returns the nodes with only this control plane's pods. What does not fit there is certain not to fit.
func (f *Facts) roomBesideMembers() *capacity.Cluster {
	room := capacity.NewCluster()
	for i := range f.cluster.nodes {
		room.AddNode(&f.cluster.nodes[i])
	}
	for i := range f.pods {
		room.AddPod(&f.pods[i])
	}
	return room
}
