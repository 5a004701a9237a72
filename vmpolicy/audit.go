package vmpolicy

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Inventory holds the objects to audit. It is read-only.
type Inventory struct {
	VMs    []kubevirtv1.VirtualMachine
	VMIs   []kubevirtv1.VirtualMachineInstance
	PDBs   []policyv1.PodDisruptionBudget
	Claims []corev1.PersistentVolumeClaim
	// Volumes, Nodes and KubeVirts are optional. Rules that need them are skipped without them.
	Volumes   []corev1.PersistentVolume
	Nodes     []corev1.Node
	KubeVirts []kubevirtv1.KubeVirt
	// Planes is optional. The rules that one of them accepts are not reported for its members.
	Planes []v1alpha1.VirtualizedControlPlane
}

// Options of an audit.
type Options struct {
	// Selector selects members by VM label. If it is nil or empty, see [ClusterLabel].
	Selector labels.Selector
	// Firmware is the installer's bootMode. Empty accepts any explicit firmware.
	Firmware Firmware
	// Accepted rules are not reported.
	Accepted []Rule
	// SkipWorkers never takes a VM for a member if it has the label role=worker and no [ClusterLabel].
	SkipWorkers bool
}

// Report is the outcome of an audit.
type Report struct {
	ControlPlanes int       `json:"controlPlanes"`
	Machines      int       `json:"machines"`
	Findings      []Finding `json:"findings"`
}

type audit struct {
	*Inventory
	options Options
	nodes   []*corev1.Node
	macs    macIndex
	disks   diskIndex
	// planes has the inventory's Planes by namespace and name.
	planes map[types.NamespacedName]*v1alpha1.VirtualizedControlPlane
	// topologyKeys remembers the results of allNodesHave.
	topologyKeys map[string]bool
}

func indexPlanes(planes []v1alpha1.VirtualizedControlPlane) map[types.NamespacedName]*v1alpha1.VirtualizedControlPlane {
	index := map[types.NamespacedName]*v1alpha1.VirtualizedControlPlane{}
	for i := range planes {
		index[types.NamespacedName{Namespace: planes[i].Namespace, Name: planes[i].Name}] = &planes[i]
	}
	return index
}

// Audit applies all but the advisory rules to every control plane in the inventory. Findings are grouped by control plane, with those
// about individual members last.
func Audit(inventory *Inventory, options Options) Report {
	a := &audit{
		Inventory: inventory, options: options, nodes: vmNodes(inventory.Nodes), macs: indexMACs(inventory.VMs), disks: indexDisks(inventory),
		planes: indexPlanes(inventory.Planes), topologyKeys: map[string]bool{},
	}
	planes := controlPlanesOf(inventory, options)
	report := Report{ControlPlanes: len(planes), Findings: []Finding{}}
	for _, p := range planes {
		report.Machines += len(p.members)
		for _, f := range a.checkPlane(p) {
			if !a.accepts(p, f.Rule) {
				report.Findings = append(report.Findings, f)
			}
		}
	}
	return report
}

// accepts reports whether the rule is accepted for all control planes, or by the VirtualizedControlPlane of p.
func (a *audit) accepts(p *controlPlane, rule Rule) bool {
	own := a.planes[types.NamespacedName{Namespace: p.namespace, Name: p.members[0].cluster()}]
	if own != nil && IsAccepted(own, rule) {
		return true
	}
	return slices.Contains(a.options.Accepted, rule)
}

func (a *audit) checkPlane(p *controlPlane) []Finding {
	if len(p.members) > MaxMembers {
		return []Finding{p.tooManyMembers().finding(KindControlPlane, p.namespace, p.name)}
	}
	findings := p.checkPDBs()
	for _, rule := range []func(*controlPlane) []problem{(*controlPlane).checkOddCount, (*controlPlane).checkSharedNodes, a.checkSharedDiskNodes, a.checkLiveMigration} {
		for _, problem := range rule(p) {
			findings = append(findings, problem.finding(KindControlPlane, p.namespace, p.name))
		}
	}
	for _, m := range p.members {
		for _, problem := range a.checkMember(p, m) {
			findings = append(findings, problem.finding(KindMachine, m.vm.Namespace, m.vm.Name))
		}
	}
	return findings
}

func (a *audit) checkMember(p *controlPlane, m *member) []problem {
	problems := m.checkRunStrategy()
	problems = append(problems, p.checkLabels(m)...)
	problems = append(problems, a.checkSpecs(p, m)...)
	problems = append(problems, a.checkFirmware(m)...)
	problems = append(problems, a.checkMACs(m)...)
	problems = append(problems, a.checkPinnedDisks(m)...)
	return append(problems, m.checkGracePeriod()...)
}

// checkSpecs checks both the template and the running VMI, which keeps the spec it started with.
func (a *audit) checkSpecs(p *controlPlane, m *member) (problems []problem) {
	for _, rule := range []func(*controlPlane, *member, *kubevirtv1.VirtualMachineInstanceSpec) *problem{
		a.checkEvictionStrategy, checkProbe, a.checkAntiAffinity,
	} {
		if found := rule(p, m, &m.template.Spec); found != nil {
			problems = append(problems, *found)
			continue
		}
		if m.vmi == nil {
			continue
		}
		if found := rule(p, m, &m.vmi.Spec); found != nil {
			problems = append(problems, problem{found.rule, "The running VMI predates the template fix. " + found.reason, restartFix})
		}
	}
	return problems
}
