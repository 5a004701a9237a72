package vmpolicy

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// Inventory is what a cluster, or some namespaces of it, holds. It is only read.
type Inventory struct {
	Machines  []kubevirtv1.VirtualMachine
	Instances []kubevirtv1.VirtualMachineInstance
	Budgets   []policyv1.PodDisruptionBudget
	Claims    []corev1.PersistentVolumeClaim
	// Volumes, Nodes and KubeVirts belong to the whole cluster. Without them the rules that need them find nothing.
	Volumes   []corev1.PersistentVolume
	Nodes     []corev1.Node
	KubeVirts []kubevirtv1.KubeVirt
}

// Options of an audit.
type Options struct {
	// Selector selects the VMs that are members of control planes, by their own labels; nil and an empty one mean what
	// [ClusterLabel] says.
	Selector labels.Selector
	// Firmware is what installers are told that the machines have. Empty accepts each that a VM names.
	Firmware Firmware
	// Accepted rules find nothing.
	Accepted []Rule
}

// Report is the outcome of an audit.
type Report struct {
	ControlPlanes int       `json:"controlPlanes"`
	Machines      int       `json:"machines"`
	Findings      []Finding `json:"findings"`
}

// audit is one audit while it is done.
type audit struct {
	*Inventory
	options Options
	hosts   []*corev1.Node
	macs    macIndex
	disks   diskIndex
}

// Audit applies all rules to all control planes of the inventory (see [ClusterLabel]). The findings are in the order of
// control planes, and in each those about it come before those about its members.
func Audit(inventory *Inventory, options Options) Report {
	a := &audit{Inventory: inventory, options: options, hosts: hostsOf(inventory.Nodes), macs: indexMACs(inventory.Machines), disks: indexDisks(inventory)}
	planes := controlPlanesOf(inventory, options.Selector)
	report := Report{ControlPlanes: len(planes), Findings: []Finding{}}
	for _, p := range planes {
		report.Machines += len(p.members)
		for _, f := range a.plane(p) {
			if !slices.Contains(options.Accepted, f.Rule) {
				report.Findings = append(report.Findings, f)
			}
		}
	}
	return report
}

func (a *audit) plane(p *controlPlane) []Finding {
	if len(p.members) > MostMembers {
		return []Finding{p.tooMany().of(KindControlPlane, p.namespace, p.name)}
	}
	findings := a.budgets(p)
	for _, rule := range []func(*controlPlane) []problem{(*controlPlane).evenCount, (*controlPlane).sharedHosts, a.sharedDiskHosts, a.liveMigration} {
		for _, problem := range rule(p) {
			findings = append(findings, problem.of(KindControlPlane, p.namespace, p.name))
		}
	}
	for _, m := range p.members {
		for _, problem := range a.member(p, m) {
			findings = append(findings, problem.of(KindMachine, m.vm.Namespace, m.vm.Name))
		}
	}
	return findings
}

func (a *audit) member(p *controlPlane, m *member) []problem {
	problems := m.runStrategy()
	problems = append(problems, a.templateLabels(p, m)...)
	problems = append(problems, a.specs(p, m)...)
	problems = append(problems, a.firmware(m)...)
	problems = append(problems, a.macAddresses(m)...)
	problems = append(problems, a.pinnedDisks(m)...)
	return append(problems, m.terminationPeriod()...)
}

// specs applies the rules that hold for what the next start uses, and for what runs now: an instance keeps the spec that
// it was started with.
func (a *audit) specs(p *controlPlane, m *member) (problems []problem) {
	for _, rule := range []func(*controlPlane, *member, *kubevirtv1.VirtualMachineInstanceSpec) *problem{
		a.evictionStrategy, readinessProbe, a.antiAffinity,
	} {
		if found := rule(p, m, &m.template.Spec); found != nil {
			problems = append(problems, *found)
			continue
		}
		if m.instance == nil {
			continue
		}
		if found := rule(p, m, &m.instance.Spec); found != nil {
			problems = append(problems, problem{found.rule, "The instance that runs was started before its template was right. " + found.reason, restartFirst})
		}
	}
	return problems
}
