package preflight

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
)

// Hosts returns the nodes that can run a member, and the members' tolerations.
func (f *Facts) Hosts() ([]string, []corev1.Toleration) {
	if f.invalid != nil {
		return nil, nil
	}
	var names []string
	batch, pod := f.startAlone()
	for _, offer := range batch.Offers(pod) {
		if offer.IsUsable() {
			names = append(names, offer.Node.Name)
		}
	}
	return names, f.member().Tolerations
}

const fixRoom = "add a node, free up resources, or change spec.cpu, spec.memory or spec.placement"

// checkNodes passes only if the members' pods can be predicted. A failure stands anyway, since unknown settings only add to a pod.
func (f *Facts) checkNodes() Report {
	room, unknown := f.checkRoom(), f.checkUnknownSettings()
	if unknown != nil {
		room = room.With(Failed, Warning, NotChecked)
	}
	return append(room, unknown...)
}

// checkRoom asks about other control planes only if this one fits by itself. Their problem then takes the place of its result.
func (f *Facts) checkRoom() Report {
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
	batch, pod := f.startAlone()
	offers, key := batch.Offers(pod), f.plane.Spec.Placement.TopologyKey
	domains := sets.New[string]()
	for _, offer := range offers {
		if offer.IsUsable() {
			domains.Insert(offer.Node.Labels[key])
		}
	}
	have, want := domains.Len(), len(f.members)
	summary = fmt.Sprintf("Including overhead, a member requests %s CPU and %s of memory: %s.",
		pod.Requests.Format(cpu), pod.Requests.Format(memory), describeOffers(offers, pod))
	isImpossible := batch.IsImpossible()
	switch {
	case isImpossible && have < want:
		return Failed.Because("Only %d of %d members fit in separate domains of %s.", have, want, key).WithFix(fixRoom), summary
	case isImpossible:
		return Failed.Because("The members do not fit on the nodes that spec.placement allows.").WithFix(fixRoom), summary
	case have > want:
		return Passed.Because("%d domains of %s have room for a member.", have, key), summary
	case have == want:
		return Warning.Because("There is no spare node for a member to move to during a drain or an outage.").WithFix(fixRoom), summary
	default:
		return Warning.Because("%d members share %d domains of %s, so one failure can take down several.", want, have, key).
			WithFix(fixRoom), summary
	}
}

// startAlone returns a batch of all members, and the pod of a representative one. The pods that they have make way, and their
// existing disks tie them to no node.
func (f *Facts) startAlone() (*capacity.Batch, *capacity.Pod) {
	pods := make([]*capacity.Pod, len(f.members))
	for i, vm := range f.members {
		pods[i] = f.podOf(vm)
		pods[i].Claims = nil
	}
	return f.cluster.capacity.Start(pods...), pods[0]
}

// describeOffers lists the usable nodes first.
func describeOffers(offers []capacity.Offer, pod *capacity.Pod) string {
	var usable, others []string
	for _, o := range offers {
		if o.IsUsable() {
			usable = append(usable, fmt.Sprintf("%s has %s CPU and %s free", o.Node.Name, o.Free.Format(cpu), o.Free.Format(memory)))
		} else {
			others = append(others, o.Node.Name+" "+cmp.Or(o.Rejection, "lacks "+strings.Join(pod.Requests.Shortfalls(o.Free), ", ")))
		}
	}
	return cmp.Or(joinTruncated(append(usable, others...)), "no nodes found")
}

// podOf returns the pod of a member, with what the spec's topology key and storage classes require of its node.
func (f *Facts) podOf(vm *kubevirtv1.VirtualMachine) *capacity.Pod {
	pod := f.predictPod(vm)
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
