package maintain

import (
	"context"
	"fmt"
	"slices"
	"strings"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// evictionTrial requests dry-run evictions. They find what the command cannot compute: a guard that fails or judges
// differently, and other webhooks.
type evictionTrial struct {
	client client.Client
	// guardReachable is true if the guard is known to see evictions.
	guardReachable bool

	blockers []problem.Problem
	// forbidden names the members that the user may not evict.
	forbidden []string
}

// attempt is the dry-run eviction of one member.
type attempt struct {
	group  *quorum.Group
	member *quorum.Member

	isForbidden bool
	// denial is the API server's answer, or nil.
	denial error
}

// run tries the members on the nodes that could go first.
func (t *evictionTrial) run(ctx context.Context, groups []*quorum.Group, nodes []string) error {
	var attempts []*attempt
	for _, g := range groups {
		for _, m := range g.Members {
			canGo := !quorum.Drains{}.Check(g, m).Exists()
			if canGo && m.MayVote() && m.Pod != nil && slices.Contains(nodes, m.Node) {
				attempts = append(attempts, &attempt{group: g, member: m})
			}
		}
	}
	if err := parallel.Each(attempts, func(_ int, a *attempt) error { return t.try(ctx, a) }); err != nil {
		return err
	}
	for _, a := range attempts {
		name := a.group.Namespace + "/" + a.member.Name
		if a.isForbidden {
			t.forbidden = append(t.forbidden, name)
		}
		if a.denial != nil && t.stopsDrain(a.denial.Error(), a.group, a.member) {
			t.blockers = append(t.blockers, problem.New(problem.DryRunDenied, fmt.Sprintf("a dry-run eviction of %s failed: %v", name, a.denial), ""))
		}
	}
	return nil
}

func (t *evictionTrial) try(ctx context.Context, a *attempt) error {
	pod := a.member.Pod
	// An access review comes first, because a webhook's denial can have the same status code as a denied permission.
	allowed, err := permission.IsAllowed(ctx, t.client, permission.Permission{Verb: "create", Resource: "pods/eviction", Name: pod.Name}, a.group.Namespace)
	if err != nil {
		return err
	}
	if a.isForbidden = !allowed; a.isForbidden {
		return nil
	}
	// Webhooks look for the dry run in either the query or the body, so both have it.
	eviction := &policyv1.Eviction{
		ObjectMeta:    metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name},
		DeleteOptions: &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}},
	}
	a.denial = client.IgnoreNotFound(t.client.SubResource("eviction").Create(ctx, pod, eviction, client.DryRunAll))
	return ctx.Err()
}

// stopsDrain reports whether a real drain would get the same denial, and keep getting it.
func (t *evictionTrial) stopsDrain(denial string, g *quorum.Group, m *quorum.Member) bool {
	guardDeletesPod := t.guardReachable && g.NeedsDeletion(m)
	if guardDeletesPod && strings.Contains(denial, "is not live-migratable") { // KubeVirt is not asked about a deletion
		return false
	}
	if strings.Contains(denial, "admission webhook") {
		return !strings.Contains(denial, "Eviction triggered evacuation") // KubeVirt migrates the VM instead
	}
	return !guardDeletesPod
}

func (t *evictionTrial) warnings() []string {
	if len(t.forbidden) == 0 {
		return nil
	}
	return []string{"no dry-run eviction was requested for " + text.Join(t.forbidden, ", ", 3) + ": permission denied"}
}
