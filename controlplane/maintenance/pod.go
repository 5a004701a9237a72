package maintenance

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// rank orders evictions. Members go first because they take longest to shut down. The controller goes last.
type rank int

const (
	rankSkip rank = iota
	rankMember
	rankWorkload
	rankController
)

func rankOf(pod *corev1.Pod) rank {
	_, mirror := pod.Annotations[corev1.MirrorPodAnnotationKey]
	_, labelled := pod.Labels[markers.Cluster]
	switch owner := cmp.Or(metav1.GetControllerOfNoCopy(pod), &metav1.OwnerReference{}); {
	case mirror, owner.Kind == "DaemonSet", quorum.Finished(pod):
		return rankSkip
	case labelled && owner.Kind == "VirtualMachineInstance":
		return rankMember
	case pod.Labels["app.kubernetes.io/name"] == markers.Product && pod.Labels[markers.Component] == markers.Controller:
		return rankController
	default:
		return rankWorkload
	}
}

// evictNextPod returns the next eviction, a wait, or the zero decision once the node is empty. It never force-deletes:
// on an unreachable node that could leave a member running twice.
func (s hostState) evictNextPod() decision {
	if wait := s.waitForBarePods(); wait != (decision{}) {
		return wait
	}
	var waiting []string
	for _, next := range []rank{rankMember, rankWorkload, rankController} {
		if next == rankController && len(waiting) > 0 {
			break
		}
		for i := range s.pods {
			if rankOf(&s.pods[i]) != next || s.isRescheduled(&s.pods[i]) {
				continue
			}
			d := s.removePod(&s.pods[i])
			if d.verb != "" {
				return d
			}
			waiting = append(waiting, d.reason)
		}
	}
	if len(waiting) > 0 {
		return decision{reason: s.host.Name + " is being drained: " + joinTruncated(waiting, "; ")}
	}
	if g := s.groupOnHost(); g != nil { // wait for the cache, or the evicted member would count as recovered
		return decision{reason: s.host.Name + " is being drained: a member of " + g.String() + " is still reported on it"}
	}
	return decision{}
}

// groupOnHost returns a control plane with a member running on the node, or nil.
func (s hostState) groupOnHost() *quorum.Group {
	for _, g := range s.Groups {
		if slices.ContainsFunc(g.On(s.host.Name), (*quorum.Member).MayVote) {
			return g
		}
	}
	return nil
}

// isRescheduled reports whether a non-member pod arrived despite the cordon. Evicting it would loop.
func (s hostState) isRescheduled(pod *corev1.Pod) bool {
	if rankOf(pod) == rankMember || !hostnode.ToleratesCordon(pod) || s.host.Since == nil || pod.CreationTimestamp.Unix() < s.host.Since.Unix() {
		return false
	}
	_, m := s.memberOf(pod)
	return m == nil
}

func (s *state) removePod(pod *corev1.Pod) decision {
	name := pod.Namespace + "/" + pod.Name
	switch {
	case pod.DeletionTimestamp != nil:
		return decision{reason: name + " is terminating"}
	case pod.Labels[kubevirtv1.AppLabel] == "hotplug-disk" && s.blocked[pod.UID] != "": // KubeVirt always denies these
		return decision{reason: name + " terminates with its VM"}
	case s.blocked[pod.UID] != "":
		return decision{reason: name + " is waiting: " + s.blocked[pod.UID]}
	}
	if g, m := s.memberOf(pod); m != nil {
		return s.takeDown(g, m, pod)
	}
	if rankOf(pod) == rankMember && s.now.Sub(pod.CreationTimestamp.Time) < time.Minute {
		return decision{reason: name + " belongs to no known VMI yet"}
	}
	return decision{verb: evict, pod: pod, reason: name + " is evicted"} // its VMI has ended or is not a member
}

// memberOf returns the member that runs in the pod, or nil. The pod need not have its control plane's label.
func (s *state) memberOf(pod *corev1.Pod) (*quorum.Group, *quorum.Member) {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil || owner.Kind != "VirtualMachineInstance" {
		return nil, nil
	}
	for _, g := range s.Groups {
		if m := g.First(func(m *quorum.Member) bool { return m.VMIUID == owner.UID }); m != nil {
			return g, m
		}
	}
	return nil, nil
}

func (s *state) takeDown(g *quorum.Group, m *quorum.Member, pod *corev1.Pod) decision {
	name := g.Namespace + "/" + m.Name
	if blocker := s.checkMember(g, m, s.Spec.AllowDowntime); blocker.Exists() {
		return decision{reason: name + " is waiting: " + blocker.String()}
	}
	if denial := s.blocked[pod.UID]; denial != "" {
		return decision{reason: name + " is waiting: " + denial}
	}
	if needsShutDown(g, m) {
		return decision{verb: shutDown, member: m, reason: name + " is shut down, taking its control plane offline"}
	}
	return decision{verb: evict, pod: pod, group: g, member: m, reason: name + " is evicted"}
}
