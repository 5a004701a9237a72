package room

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// maxRefusals is how often a round finds a member contested before it stops comparing. Each comparison takes time for every
// competitor, and a thousand stopped control planes that all grow are each other's competitors. The rest wait for their turn.
const maxRefusals = 32

// round answers the tickets from one view of the cluster. It reads each thing once, and only if a request needs it.
type round struct {
	env *managed.Env
	// groups are read before the pods, so that no restart during the list is missing from both.
	groups    []*quorum.Group
	groupsErr error
	// admitted has the reservations of earlier rounds and of this one.
	admitted map[capacity.Member]admission

	cluster     func() (*capacity.Cluster, error)
	quotas      func() (map[string][]corev1.ResourceQuota, error)
	classes     map[string]*schedulingv1.PriorityClass
	attachments map[client.ObjectKey]hosting.Attachment
	// competitors is nil until a comparison needs it.
	competitors *competitors
}

// answer is the result for one ticket.
type answer struct {
	ticket
	verdicts  map[question]Verdict
	admission *admission
	// contenders are the requests that would pass if no other member looked for a node.
	contenders []contender
}

// contender has no pod if it needs no more room on a node.
type contender struct {
	*Request
	pod *capacity.Pod
}

// isInconclusive reports whether the next round should come early.
func (a *answer) isInconclusive() bool {
	return slices.ContainsFunc(a.requests, func(r *Request) bool {
		verdict := a.verdicts[r.question]
		return verdict.Err != nil || verdict.AwaitsTurn
	})
}

func newRound(ctx context.Context, env *managed.Env, reserved map[capacity.Member]admission) *round {
	r := &round{
		env: env, admitted: reserved,
		cluster:     sync.OnceValues(func() (*capacity.Cluster, error) { return hosting.ReadCapacity(ctx, env.Live, env.Client) }),
		quotas:      sync.OnceValues(func() (map[string][]corev1.ResourceQuota, error) { return readQuotas(ctx, env.Live) }),
		classes:     map[string]*schedulingv1.PriorityClass{},
		attachments: map[client.ObjectKey]hosting.Attachment{},
	}
	r.groups, _, r.groupsErr = hosting.Groups(ctx, env.Client, env.Now())
	return r
}

// judge first checks each request alone, which costs the same however many wait. Only those that pass compete.
func (r *round) judge(ctx context.Context, tickets []ticket) []*answer {
	var answers, competing []*answer
	for _, t := range tickets {
		a := &answer{ticket: t, verdicts: map[question]Verdict{}}
		for _, request := range t.requests {
			if pod, verdict := r.checkAlone(ctx, request); verdict.Lack != "" || verdict.Err != nil {
				a.verdicts[request.question] = verdict
			} else {
				a.contenders = append(a.contenders, contender{Request: request, pod: pod})
			}
		}
		answers = append(answers, a)
		if len(a.contenders) > 0 {
			competing = append(competing, a)
		}
	}
	if !r.admitAll(competing) {
		r.admitInTurn(competing)
	}
	return answers
}

// admitAll takes the first contender of each ticket, if there is room for all of them at once.
func (r *round) admitAll(competing []*answer) bool {
	var firsts []contender
	for _, a := range competing {
		firsts = append(firsts, a.contenders[0])
	}
	if len(firsts) < 2 || r.compare(firsts...).Exists() {
		return false
	}
	for _, a := range competing {
		r.admit(a, a.contenders[0])
	}
	return true
}

// admitInTurn begins with the tickets that have waited longest for a comparison.
func (r *round) admitInTurn(competing []*answer) {
	slices.SortFunc(competing, func(a, b *answer) int { return a.comparedAt.Compare(b.comparedAt) })
	refusals := 0
	for _, a := range competing {
		isItsTurn := refusals < maxRefusals
		if isItsTurn {
			a.comparedAt = r.env.Now()
		}
		for _, c := range a.contenders {
			if !isItsTurn && c.pod != nil {
				a.verdicts[c.question] = a.standingRefusal(c)
				continue
			}
			short := r.compare(c)
			if !short.Exists() {
				r.admit(a, c)
				break
			}
			a.verdicts[c.question] = Verdict{Lack: c.lack(short), isContested: true}
			refusals++
		}
	}
}

// standingRefusal is for a contender whose turn it is not. The result of its last comparison stands.
func (a *answer) standingRefusal(c contender) Verdict {
	if last := a.refusals[c.question]; last.isContested {
		return last
	}
	return Verdict{AwaitsTurn: true}
}

func (r *round) admit(a *answer, c contender) {
	a.admission = &admission{question: c.question, pod: c.pod}
	r.admitted[c.Member] = *a.admission
	if r.competitors != nil && c.pod != nil {
		r.competitors.starting[c.Member] = c.pod
	}
}

// compare returns what is short if the contenders start beside all other members that look for a node.
func (r *round) compare(contenders ...contender) capacity.Shortage {
	contenders = slices.DeleteFunc(slices.Clone(contenders), func(c contender) bool { return c.pod == nil })
	if len(contenders) == 0 {
		return capacity.Shortage{}
	}
	cluster, _ := r.cluster() // their pods come from it
	if r.competitors == nil {
		r.competitors = findCompetitors(r.groups, r.admitted, cluster, contenders[0].kubeVirt)
	}
	pods := make([]*capacity.Pod, len(contenders))
	for i, c := range contenders {
		pods[i] = c.pod
	}
	return cluster.Admit(pods, r.competitors.of(contenders))
}

// competitors holds the next pods of the members that have no place yet.
type competitors struct {
	// starting are about to look for a node, and stopped are installed and have no VMI.
	starting, stopped map[capacity.Member]*capacity.Pod
}

func findCompetitors(
	groups []*quorum.Group, admitted map[capacity.Member]admission, cluster *capacity.Cluster, kubeVirt *kubevirtv1.KubeVirt,
) *competitors {
	all := &competitors{starting: map[capacity.Member]*capacity.Pod{}, stopped: map[capacity.Member]*capacity.Pod{}}
	for _, g := range groups {
		for _, m := range g.Members {
			key := capacity.Member{Plane: g.Key(), VM: m.Name}
			a := admitted[key]
			hasRestarted := m.Node != "" && m.VMI.Annotations[markers.Revision] == a.revision
			switch {
			case a.pod != nil && !hasRestarted:
				all.starting[key] = a.pod
			case willLookForNode(m):
				all.starting[key] = newRestart(m, m.VM, kubeVirt).podIn(cluster)
			case isStopped(m):
				all.stopped[key] = newRestart(m, m.VM, kubeVirt).podIn(cluster)
			}
		}
	}
	return all
}

// of returns the pods of all members but the contenders. The stopped ones count only against a member that is stopped itself.
// The nodes are empty during a shutdown, but no change may use that to take what the others need for their start.
func (c *competitors) of(contenders []contender) []*capacity.Pod {
	pods := map[capacity.Member]*capacity.Pod{}
	if slices.ContainsFunc(contenders, func(c contender) bool { return c.restart.isStopped }) {
		maps.Copy(pods, c.stopped)
	}
	maps.Copy(pods, c.starting)
	for _, own := range contenders {
		delete(pods, own.Member)
	}
	// A search has a limited number of steps, so its result can depend on the order.
	return slices.SortedFunc(maps.Values(pods), func(a, b *capacity.Pod) int {
		return cmp.Or(cmp.Compare(a.Plane.Namespace, b.Plane.Namespace), cmp.Compare(a.VM, b.VM))
	})
}
