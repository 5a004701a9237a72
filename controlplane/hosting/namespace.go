package hosting

import (
	"cmp"
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// GroupsIn is [Groups] for a reader with access to one namespace only. For what depends on nodes and on the age of
// verdicts it relies on the controller's last status. The result is for display, never for a decision to evict.
func GroupsIn(ctx context.Context, r client.Reader, namespace string, now time.Time) (groups []*quorum.Group, err error) {
	byKey, err := readEachPlane(ctx, r, namespace)
	if err != nil {
		return nil, err
	}
	ready := &corev1.Node{Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}}}
	hosts := quorum.Nodes{}
	for _, o := range byKey {
		o.Nodes = hosts
		for i := range o.VMIs {
			hosts[o.VMIs[i].Status.NodeName] = ready // Observe would report members without a node as lost
		}
	}
	for _, o := range byKey {
		if g := quorum.Observe(o, now); len(g.Members) > 0 {
			LimitToRecorded(g, o.Plane)
			groups = append(groups, g)
		}
	}
	return sortGroups(groups), nil
}

// LimitToRecorded makes no member healthier than the control plane's status says. It is for a reader that may see less
// than the controller. plane may be nil.
func LimitToRecorded(g *quorum.Group, plane *v1alpha1.VirtualizedControlPlane) {
	for _, m := range g.Members {
		limitToRecorded(g, m, recordedStatus(plane, m))
	}
}

// recordedStatus returns what the controller last recorded about the member's current VMI, or nil.
func recordedStatus(plane *v1alpha1.VirtualizedControlPlane, m *quorum.Member) *v1alpha1.MemberStatus {
	if plane == nil || m.VMIUID == "" {
		return nil
	}
	if i := slices.IndexFunc(plane.Status.Members, func(s v1alpha1.MemberStatus) bool { return s.Instance == m.VMIUID }); i >= 0 {
		return &plane.Status.Members[i]
	}
	return nil
}

// limitToRecorded makes m no healthier than the controller, which sees more, last found it.
func limitToRecorded(g *quorum.Group, m *quorum.Member, recorded *v1alpha1.MemberStatus) {
	// Only the nodes show why it has none.
	if m.Unschedulable {
		m.HealthProblem = cmp.Or(recordedProblem(recorded), problem.FromText("no node is available"))
		return
	}
	if recorded == nil {
		isConnected := g.Target != nil && !quorum.VerdictOf(m.VM).NotConnected
		if m.Healthy() && isConnected {
			setPhase(m, v1alpha1.MemberUnknown, problem.FromText("the age of the last target cluster health check is unknown"))
		}
		return
	}
	mayBeWorse := m.Healthy() || recorded.Phase == v1alpha1.MemberLost
	if recorded.Phase != m.Phase && mayBeWorse {
		setPhase(m, recorded.Phase, recordedProblem(recorded))
	}
}

// recordedProblem has the whole message as its detail. recorded may be nil.
func recordedProblem(recorded *v1alpha1.MemberStatus) problem.Problem {
	if recorded == nil {
		return problem.None
	}
	p := problem.FromText(recorded.Message)
	p.Cause = cmp.Or(problem.Cause(recorded.Cause), p.Cause)
	return p
}

func setPhase(m *quorum.Member, phase v1alpha1.MemberPhase, p problem.Problem) {
	m.Phase = phase
	m.Since = time.Time{}
	m.HealthProblem = p
}
