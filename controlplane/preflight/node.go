package preflight

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// hostList describes the nodes that can run members.
type hostList struct {
	names []string
	// domains holds their topology values. slots is how many members fit in total.
	domains map[string]bool
	slots   int64
	// headroom describes each usable node, rejections each other node.
	headroom, rejections []string
}

// Hosts returns the nodes that can run a member, and the members' tolerations.
func (f *Facts) Hosts() ([]string, []corev1.Toleration) {
	if f.invalid != nil {
		return nil, nil
	}
	return f.hosts().names, f.member().Tolerations
}

const fixRoom = "add a node, free up resources, or change spec.cpu, spec.memory or spec.placement"

// checkNodes asks about other control planes only if this one fits by itself. Their problem then takes the place of its result.
func (f *Facts) checkNodes() Report {
	if f.replacement != nil {
		return f.checkRoomForReplacement()
	}
	if unread := f.reportUnread(kindAllPods); unread != nil {
		return unread
	}
	alone, summary := f.checkNodesAlone()
	result := alone
	if alone.Status != Failed {
		result = cmp.Or(f.checkSharedRoom(), alone)
	}
	result.Reason += " " + summary
	return Report{result}
}

func (f *Facts) checkNodesAlone() (_ Result, summary string) {
	hosts, need, placement := f.hosts(), f.launcher().Resources().Requests, f.plane.Spec.Placement
	have, want := len(hosts.domains), len(f.members)
	summary = fmt.Sprintf("Including overhead, a member requests %s CPU and %s of memory: %s.",
		need.Format(cpu), need.Format(memory), cmp.Or(joinTruncated(append(hosts.headroom, hosts.rejections...)), "no nodes found"))
	switch {
	case have > want:
		return Passed.Because("%d domains of %s have room for a member.", have, placement.TopologyKey), summary
	case have == want:
		return Warning.Because("There is no spare node for a member to move to during a drain or an outage.").WithFix(fixRoom), summary
	case placement.AntiAffinity == v1alpha1.AntiAffinityPreferred && hosts.slots >= int64(want):
		return Warning.Because("%d members share %d domains of %s, so one failure can take down several.", want, have, placement.TopologyKey).WithFix(fixRoom), summary
	default:
		return Failed.Because("Only %d of %d members fit in separate domains of %s.", have, want, placement.TopologyKey).WithFix(fixRoom), summary
	}
}

// hosts counts the resources of existing members as free.
func (f *Facts) hosts() hostList {
	hosts := hostList{domains: map[string]bool{}}
	pod := f.podOf(f.members[0])
	for i := range f.cluster.nodes {
		node := &f.cluster.nodes[i]
		free := f.cluster.capacity.Free(node.Name, pod)
		reason := pod.Rejection(node)
		if short := pod.Requests.Shortfalls(free); reason == "" && short != nil {
			reason = "lacks " + strings.Join(short, ", ")
		}
		if reason != "" {
			hosts.rejections = append(hosts.rejections, node.Name+" "+reason)
			continue
		}
		hosts.slots += pod.Copies(free)
		hosts.domains[node.Labels[f.plane.Spec.Placement.TopologyKey]] = true
		hosts.names = append(hosts.names, node.Name)
		hosts.headroom = append(hosts.headroom, fmt.Sprintf("%s has %s CPU and %s free", node.Name, free.Format(cpu), free.Format(memory)))
	}
	return hosts
}

// podOf returns the pod of a member, with what the spec's topology key and storage classes require of its node.
func (f *Facts) podOf(vm *kubevirtv1.VirtualMachine) *capacity.Pod {
	pod := f.launcherOf(vm).Pod()
	if f.priorityClass != nil {
		pod.SetPriorityClass(f.priorityClass)
	}
	key, disks := f.plane.Spec.Placement.TopologyKey, f.volumes()
	pod.Excludes = func(node *corev1.Node) string {
		if !metav1.HasLabel(node.ObjectMeta, key) {
			return "has no label " + key
		}
		return topologyMismatch(disks, node)
	}
	return pod
}
