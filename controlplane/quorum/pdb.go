package quorum

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// maxNamedPDBs keeps a message short if many PDBs select everything.
const maxNamedPDBs = 5

// checkPDBs finds the PDBs that select the members, and what they allow.
func (o *Objects) checkPDBs(g *Group) {
	want := vmpolicy.MinAvailable(len(g.Members))
	for i := range o.PDBs {
		pdb := &o.PDBs[i]
		selector, err := metav1.LabelSelectorAsSelector(pdb.Spec.Selector)
		if err != nil || g.First(func(m *Member) bool { return selector.Matches(launcherLabels(g, m)) }) == nil {
			continue
		}
		g.PDBs = append(g.PDBs, pdb.Name)

		// A percentage or maxUnavailable needs the scale of the pods' owner, and a VMI has none.
		have := pdb.Spec.MinAvailable
		isInteger := have != nil && have.Type == intstr.Int
		// The controller raises and lowers its own PDB, and gets a member past it. Elsewhere it can do neither.
		isMaintained := g.Managed && !g.OutOfScope && metav1.IsControlledBy(pdb, o.Plane)
		if isMaintained && isInteger {
			// Evictions go by the status, which follows the spec a moment later.
			g.enforcedMinAvailable = max(have.IntValue(), int(pdb.Status.DesiredHealthy))
		} else if !isInteger || have.IntValue() > want {
			g.PDBProblem = problem.New(problem.PDBUnsatisfiable,
				"PodDisruptionBudget "+pdb.Name+" can never be met", fmt.Sprintf("set minAvailable to the integer %d", want))
		}
		keepsAllButOne := have != nil && have.IntValue() >= want
		if keepsAllButOne && g.isProtectedBy(selector) {
			g.HasProtectingPDB = true
		}
	}
	slices.Sort(g.PDBs)
	if len(g.PDBs) > 1 {
		names := strings.Join(g.PDBs[:min(len(g.PDBs), maxNamedPDBs)], " and ")
		detail := fmt.Sprintf("PodDisruptionBudgets %s select members of %s, so every eviction fails", names, g.Name)
		g.PDBProblem = problem.New(problem.SeveralPDBs, detail, "keep only one")
	}
}

// isProtectedBy reports whether a PDB with this selector sees the readiness of every guest, and its refusal keeps them running.
// Without a probe, a pod is ready long before its etcd.
func (g *Group) isProtectedBy(selector labels.Selector) bool {
	isMissed := func(m *Member) bool {
		if m.Pod == nil {
			return false
		}
		return !selector.Matches(labels.Set(m.Pod.Labels)) || m.VMI.Spec.ReadinessProbe == nil
	}
	return g.First(isMissed) == nil && g.StoppedByRefusedEviction() == nil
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

// MinAvailable returns how many ready pods the PDB of a managed control plane must require now.
//
// The guard fails open, so the PDB carries its refusal: it requires every member while the guard refuses one for a reason
// that the PDB cannot see. That cannot be narrowed to one member, because a pod may have only one PDB.
func (g *Group) MinAvailable() int {
	if !g.hasHiddenBlocker() {
		return g.OrdinaryMinAvailable()
	}
	// A migrating member has two pods, and both can be ready.
	return len(g.Members) + g.countLabeled(func(m *Member) bool { return m.Phase == v1alpha1.MemberMigrating })
}

// OrdinaryMinAvailable keeps all but one member, unless a single member may go down. An override does not lower it, because
// the PDB covers the members on other nodes too.
func (g *Group) OrdinaryMinAvailable() int {
	if g.AllowDowntime && len(g.Members) == 1 {
		return 0
	}
	return vmpolicy.MinAvailable(len(g.Members))
}

// hasHiddenBlocker reports whether a running member is blocked, and still would be if all members without a running guest
// were back. The PDB notices those by itself, but they may return while the controller is down.
func (g *Group) hasHiddenBlocker() bool {
	return slices.ContainsFunc(g.Members, func(m *Member) bool {
		return g.drainBlocker(m) != nil && g.withAllGuestsBack().drainBlocker(m) != nil
	})
}

// withAllGuestsBack returns a copy in which the members without a running guest are healthy.
func (g *Group) withAllGuestsBack() *Group {
	back := *g
	back.Members = slices.Clone(g.Members)
	for i, m := range g.Members {
		if !m.MayVote() && m.Phase != v1alpha1.MemberLeaving {
			back.Members[i] = &Member{Name: m.Name, Phase: v1alpha1.MemberHealthy, isStranger: m.isStranger}
		}
	}
	return &back
}

// PDBBlocks reports whether the PDB of a managed control plane would deny the member's eviction. It does so while it
// requires every member, and for guests without an agent, whose pods are never ready. It is not relaxed for one eviction,
// because it must hold while the controller is down. Instead the pod is deleted when [Group.CheckRestart] allows it.
func (g *Group) PDBBlocks(m *Member) bool {
	required := max(vmpolicy.MinAvailable(len(g.Members)), g.enforcedMinAvailable)
	if !g.OutOfScope {
		required = max(required, g.MinAvailable()) // the controller may have raised it since it was read
	}
	return g.Managed && g.readyPodsBesides(m) < required
}

// NeedsDeletion reports whether the controller answers a drain by deleting the member's pod, once the member may go. An override
// must work whatever refuses an eviction. Outside its namespaces, the controller may not delete pods.
func (g *Group) NeedsDeletion(m *Member) bool {
	return !g.OutOfScope && (m.Override != nil || g.PDBBlocks(m))
}

// IsPDBRaised reports whether the controller's PDB requires more members than it ordinarily does.
func (g *Group) IsPDBRaised() bool { return g.enforcedMinAvailable > g.OrdinaryMinAvailable() }

// IsPDBAboutToBeLowered reports whether the controller's PDB still requires more members than it should by now.
func (g *Group) IsPDBAboutToBeLowered() bool { return g.enforcedMinAvailable > g.MinAvailable() }

// PDBDenial returns why the controller's PDB keeps a running member while nobody deletes its pod.
func (g *Group) PDBDenial(m *Member) problem.Problem {
	ready := g.readyPodsBesides(m)
	if !m.MayVote() || ready >= g.enforcedMinAvailable {
		return problem.None
	}
	detail := fmt.Sprintf("PodDisruptionBudget %s requires %d ready pods and would have %d without %s, and the eviction guard is unreachable",
		g.Name, g.enforcedMinAvailable, ready, m.Name)
	return problem.New(problem.PDBDenies, detail, "bring the controller back, or check the other members and delete this one's pod")
}

func (g *Group) readyPodsBesides(m *Member) int {
	return g.countLabeled(func(other *Member) bool { // the PDB does not see a pod that has lost its label
		return other != m && readiness(other.Pod).Status == corev1.ConditionTrue && other.Pod.Labels[markers.Cluster] == g.Name
	})
}
