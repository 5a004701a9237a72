package maintenance

import (
	"cmp"
	"slices"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// rank is when a pod is evicted. Members come first, since their shutdown takes longest; our own pod comes when all others are gone.
type rank int

const (
	stays rank = iota
	launcher
	workload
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
	for _, turn := range []rank{launcher, workload, ourselves} {
		if turn == ourselves && len(waiting) > 0 {
			break
		}
		for i := range s.pods {
			if rankOf(&s.pods[i]) != turn || s.cameBack(&s.pods[i]) {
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
		return decision{reason: s.host.Name + " is being drained: " + some(waiting, "; ")}
	}
	if g := s.occupant(); g != nil { // the watches have to show it too, or a member that is gone would count as back
		return decision{reason: s.host.Name + " is being drained: a member of " + g.String() + " is still seen on it"}
	}
	return decision{}
}

// occupant is a control plane of which a member runs on the host; nil without.
func (s hostState) occupant() *quorum.Group {
	for _, g := range s.Groups {
		if slices.ContainsFunc(g.On(s.host.Name), (*quorum.Member).MayVote) {
			return g
		}
	}
	return nil
}

// cameBack reports whether a pod that is no member's has come in spite of the cordon. So would the next one.
func (s hostState) cameBack(pod *corev1.Pod) bool {
	return rankOf(pod) != launcher && toleratesCordon(pod) && s.host.Since != nil && pod.CreationTimestamp.Unix() >= s.host.Since.Unix()
}

func toleratesCordon(pod *corev1.Pod) bool {
	return scheduling.TolerationsTolerateTaint(logr.Discard(), pod.Spec.Tolerations, &corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}, true)
}

func (s *state) remove(pod *corev1.Pod) decision {
	name := pod.Namespace + "/" + pod.Name
	switch {
	case pod.DeletionTimestamp != nil:
		return decision{reason: name + " is ending"}
	case pod.Labels[kubevirtv1.AppLabel] == "hotplug-disk" && s.refused[pod.UID] != "": // by KubeVirt, as always
		return decision{reason: name + " goes with its VM"}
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
	if s.now.Sub(pod.CreationTimestamp.Time) < time.Minute {
		return decision{reason: name + " runs no instance that is known yet"}
	}
	return decision{verb: evict, pod: pod, reason: name + " is evicted"} // its instance has ended, or is no member
}

func (s *state) takeDown(g *quorum.Group, m *quorum.Member, pod *corev1.Pod) decision {
	name := g.Namespace + "/" + m.Name
	if why := cmp.Or(objection(g, m, s.Spec.AllowDowntime), s.refused[pod.UID]); why != "" {
		return decision{reason: name + " stays: " + why}
	}
	if g.Refusal(m) != nil { // and downtime is allowed
		return decision{verb: shutDown, member: m, reason: name + " is shut down, and its control plane with it"}
	}
	return decision{verb: evict, pod: pod, member: m, reason: name + " is evicted"}
}
