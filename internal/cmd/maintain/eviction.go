package maintain

import (
	"context"
	"fmt"
	"slices"
	"strings"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/permission"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/problem"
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

// run tries the members on the nodes that could go first.
func (t *evictionTrial) run(ctx context.Context, groups []*quorum.Group, nodes []string) error {
	for _, g := range groups {
		for _, m := range g.Members {
			canGo := !quorum.Drains{}.Check(g, m).Exists()
			if !canGo || !m.MayVote() || m.Pod == nil || !slices.Contains(nodes, m.Host) {
				continue
			}
			if err := t.try(ctx, g, m); err != nil {
				return err
			}
		}
	}
	return nil
}

func (t *evictionTrial) try(ctx context.Context, g *quorum.Group, m *quorum.Member) error {
	// An access review comes first, because a webhook's denial can have the same status code as a denied permission.
	allowed, err := permission.IsAllowed(ctx, t.client, permission.Permission{Verb: "create", Resource: "pods/eviction", Name: m.Pod.Name}, g.Namespace)
	if err != nil {
		return err
	}
	name := g.Namespace + "/" + m.Name
	if !allowed {
		t.forbidden = append(t.forbidden, name)
		return nil
	}
	// Webhooks look for the dry run in either the query or the body, so both have it.
	eviction := &policyv1.Eviction{
		ObjectMeta:    metav1.ObjectMeta{Namespace: m.Pod.Namespace, Name: m.Pod.Name},
		DeleteOptions: &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}},
	}
	err = client.IgnoreNotFound(t.client.SubResource("eviction").Create(ctx, m.Pod, eviction, client.DryRunAll))
	if err != nil && t.stopsDrain(err.Error(), g, m) {
		t.blockers = append(t.blockers, problem.New(problem.DryRunDenied, fmt.Sprintf("a dry-run eviction of %s failed: %v", name, err), ""))
	}
	return ctx.Err()
}

// stopsDrain reports whether a real drain would get the same denial, and keep getting it.
func (t *evictionTrial) stopsDrain(denial string, g *quorum.Group, m *quorum.Member) bool {
	guardDeletesPod := t.guardReachable && (m.Override != nil || g.BudgetBlocks(m))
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
