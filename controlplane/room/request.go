package room

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Request asks whether one member would start with a new template.
type Request struct {
	question
	member *quorum.Member
	// next is its VM with that template.
	next     *kubevirtv1.VirtualMachine
	kubeVirt *kubevirtv1.KubeVirt
	// stopped are the members of its control plane that the quotas do not count at the moment.
	stopped []*quorum.Member
	restart restart
	// rejection is why its own node would not take it back, or "".
	rejection string
	// asksMore is true if its pod may not fit into the room that it leaves, for another reason than its networks.
	asksMore bool
}

// question is what a verdict is about. It stays the same from the update of a VM to its restart, so one admission covers both.
type question struct {
	capacity.Member
	vmi      types.UID
	revision string
}

// NewRequest takes the member's VM with the new template. It makes no API call.
func NewRequest(s *managed.Scope, m *quorum.Member, next *kubevirtv1.VirtualMachine, kubeVirt *kubevirtv1.KubeVirt) *Request {
	r := &Request{
		question: question{Member: capacity.Member{Plane: s.Key(), VM: m.Name}, vmi: m.VMIUID, revision: vmpolicy.Revision(next)},
		member:   m, next: next, kubeVirt: kubeVirt, restart: newRestart(m, next, kubeVirt),
		stopped: slices.DeleteFunc(slices.Clone(s.Group.Members), func(other *quorum.Member) bool { return !isStopped(other) }),
	}
	own := s.Nodes[m.Node]
	if own != nil {
		r.rejection = r.restart.next.Rejection(own)
	}
	nodes := []*corev1.Node{own}
	if own == nil || !m.MayVote() {
		nodes = slices.Collect(maps.Values(s.Nodes))
	}
	r.asksMore = r.restart.next.AsksMoreThan(r.restart.present, nodes)
	return r
}

// IsNeeded is false for a member that fits into the room and the quota that it leaves.
func (r *Request) IsNeeded() bool {
	return r.asksMore || r.changesNetworks() || r.growth(nil).Shortfalls(nil) != nil
}

func (r *Request) changesNetworks() bool {
	return !reflect.DeepEqual(presentSpec(r.member).Networks, r.next.Spec.Template.Spec.Networks)
}

// growth returns how much more of a quota the member uses with the new template.
func (r *Request) growth(quotas []corev1.ResourceQuota) capacity.Amounts {
	launcher := capacity.LauncherOfVM(r.next, r.kubeVirt)
	launcher.Quotas = quotas
	return launcher.Resources().Usage().Plus(-1, presentLauncher(r.member, r.kubeVirt, quotas).Resources().Usage())
}

// quotaLack takes the quotas of the namespace. It leaves out those with scopes, which may not count the member.
func (r *Request) quotaLack(quotas []corev1.ResourceQuota) string {
	if len(quotas) == 0 {
		return ""
	}
	needed := r.growth(quotas)
	for _, other := range r.stopped {
		needed = needed.Plus(1, presentLauncher(other, r.kubeVirt, quotas).Resources().Usage())
	}
	for i := range quotas {
		q := &quotas[i]
		if lacks := capacity.QuotaLacks(q, needed, nil); lacks != nil && !capacity.IsScopedQuota(q) {
			return "ResourceQuota " + q.Name + " lacks " + strings.Join(lacks, ", ") + "; raise the quota or correct the spec"
		}
	}
	return ""
}

// lack describes a shortage that exists, with its remedy.
func (r *Request) lack(short capacity.Shortage) string {
	switch short.Cause {
	case capacity.NoNode:
		description := short.String() + "; add a suitable node or correct the spec"
		if r.rejection != "" {
			return "its node " + r.rejection + ", and " + description
		}
		return description
	case capacity.NoInjector:
		return short.String() + "; install it or correct the spec"
	default:
		return short.String() + "; free up " + short.Lacking() + ", add a node or correct the spec"
	}
}
