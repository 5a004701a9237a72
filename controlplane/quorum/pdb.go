package quorum

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkPDBs finds the PDBs that select the members, and what they allow.
func (o *Objects) checkPDBs(g *Group) {
	want := vmpolicy.MinAvailable(len(g.Members))
	for i := range o.Budgets {
		pdb := &o.Budgets[i]
		selector, err := metav1.LabelSelectorAsSelector(pdb.Spec.Selector)
		if err != nil || g.First(func(m *Member) bool { return selector.Matches(launcherLabels(g, m)) }) == nil {
			continue
		}
		g.Budgets = append(g.Budgets, pdb.Name)

		// A percentage or maxUnavailable needs the scale of the pods' owner, and a VMI has none.
		have := pdb.Spec.MinAvailable
		isInteger := have != nil && have.Type == intstr.Int
		if !isInteger || have.IntValue() > want {
			g.PDBProblem = problem.New(problem.PDBUnsatisfiable,
				"PodDisruptionBudget "+pdb.Name+" can never be met", fmt.Sprintf("set minAvailable to the integer %d", want))
		}
		keepsAllButOne := have != nil && have.IntValue() >= want
		if keepsAllButOne && g.isProbedBy(selector) {
			g.Budgeted = true
		}
	}
	slices.Sort(g.Budgets)
	if len(g.Budgets) > 1 {
		detail := fmt.Sprintf("PodDisruptionBudgets %s select members of %s, so every eviction fails", strings.Join(g.Budgets, " and "), g.Name)
		g.PDBProblem = problem.New(problem.SeveralPDBs, detail, "keep only one")
	}
}

// isProbedBy reports whether a PDB with this selector sees the readiness of every guest. Without a probe, a pod is ready
// long before its etcd.
func (g *Group) isProbedBy(selector labels.Selector) bool {
	isMissed := func(m *Member) bool {
		if m.Pod == nil {
			return false
		}
		return !selector.Matches(labels.Set(m.Pod.Labels)) || m.VMI.Spec.ReadinessProbe == nil
	}
	return g.First(isMissed) == nil
}

func launcherLabels(g *Group, m *Member) labels.Set {
	if m.Pod != nil {
		return m.Pod.Labels
	}
	return vmpolicy.LauncherLabels(g.Name)
}

func (g *Group) pdbBlocker() *blocker {
	return g.blockedBy(v1alpha1.ReasonDisruptionBudget, g.PDBProblem)
}

// BudgetBlocks reports whether the PDB of a managed control plane would deny the member's eviction. The PDB counts only
// ready pods, so it never lets guests without an agent go. It is not relaxed for them, because it must hold while the
// controller is down. Instead the pod is deleted when [Group.CheckRestart] allows it.
func (g *Group) BudgetBlocks(m *Member) bool {
	ready := g.countLabeled(func(other *Member) bool { // the PDB does not see a pod that has lost its label
		return other != m && readiness(other.Pod).Status == corev1.ConditionTrue && other.Pod.Labels[markers.Cluster] == g.Name
	})
	return g.Managed && ready < vmpolicy.MinAvailable(len(g.Members))
}
