package maintenance

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// rank is when a pod is evicted. Members come late, to be down for the shortest time; our own pod comes when all others are gone.
type rank int

const (
	stays rank = iota
	workload
	launcher
	ourselves
)

func rankOf(pod *corev1.Pod) rank {
	_, mirror := pod.Annotations[corev1.MirrorPodAnnotationKey]
	_, labelled := pod.Labels[markers.Cluster]
	switch owner := cmp.Or(metav1.GetControllerOfNoCopy(pod), &metav1.OwnerReference{}); {
	case mirror, owner.Kind == "DaemonSet", quorum.Finished(pod):
		return stays
	case labelled && owner.Kind == "VirtualMachineInstance":
		return launcher
	case pod.Labels["app.kubernetes.io/name"] == markers.Product && pod.Labels[markers.Component] == markers.Controller:
		return ourselves
	default:
		return workload
	}
}

// empty evicts the next pod of the host, or says what is waited for; it is zero when nothing is left. Nothing is ever deleted
// by force: on a host that is lost, that could make two of one member.
func (s hostState) empty() decision {
	var waiting []string
	for _, turn := range []rank{workload, launcher, ourselves} {
		if turn == ourselves && len(waiting) > 0 {
			break
		}
		for i := range s.pods {
			if rankOf(&s.pods[i]) != turn {
				continue
			}
			d := s.remove(&s.pods[i])
			if d.verb != "" {
				return d
			}
			waiting = append(waiting, d.reason)
		}
	}
	if len(waiting) > 0 {
		slices.Reverse(waiting) // members first
		return decision{reason: s.host.Name + " is being drained: " + some(waiting, "; ")}
	}
	for _, g := range s.Groups { // the watches have to show it too, or a member that is gone would count as back
		if slices.ContainsFunc(g.On(s.host.Name), (*quorum.Member).MayVote) {
			return decision{reason: s.host.Name + " is being drained: a member of " + g.String() + " is still seen on it"}
		}
	}
	return decision{}
}

func (s *state) remove(pod *corev1.Pod) decision {
	name := pod.Namespace + "/" + pod.Name
	switch {
	case pod.DeletionTimestamp != nil:
		return decision{reason: name + " is ending"}
	case s.refused[pod.UID] != "":
		return decision{reason: name + " stays: " + s.refused[pod.UID]}
	case rankOf(pod) != launcher:
		return decision{verb: evict, pod: pod, reason: name + " is evicted"}
	}
	instance := metav1.GetControllerOfNoCopy(pod).UID
	for _, g := range s.Groups {
		if m := g.First(func(m *quorum.Member) bool { return m.Instance == instance }); m != nil {
			return s.takeDown(g, m, pod)
		}
	}
	return decision{reason: name + " runs no instance that is known"}
}

func (s *state) takeDown(g *quorum.Group, m *quorum.Member, pod *corev1.Pod) decision {
	name := g.Namespace + "/" + m.Name
	if why := cmp.Or(objection(g, m, s.Spec.AllowDowntime), s.refused[pod.UID]); why != "" {
		return decision{reason: name + " stays: " + why}
	}
	if alone(g, m) {
		return decision{verb: shutDown, member: m, reason: name + ", the only member, is shut down"}
	}
	return decision{verb: evict, pod: pod, member: m, reason: name + " is evicted"}
}
