package vmpolicy_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// fault is a misconfiguration with its expected findings.
type fault struct {
	edit       edit
	want       []string
	wantReason string
}

const (
	plane  = " ControlPlane prod/prod"
	budget = "disruption-budget PodDisruptionBudget prod/prod"
	second = " VirtualMachine prod/control-plane-1"
)

var faults = map[string]fault{
	"no eviction strategy": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.EvictionStrategy = nil }), perMember("eviction-strategy", "prod/control-plane-"), "sets no eviction strategy"},
	"eviction strategy by default": {combine(spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.EvictionStrategy = nil }, "control-plane-1"), kubeVirt(func(k *kubevirtv1.KubeVirtSpec) {
		k.Configuration.EvictionStrategy = new(kubevirtv1.EvictionStrategyLiveMigrate)
	})), []string{"eviction-strategy" + second}, "which is LiveMigrate here"},
	"LiveMigrate":           {spec(withEviction(kubevirtv1.EvictionStrategyLiveMigrate), "control-plane-1"), []string{"eviction-strategy" + second}, "LiveMigrate rejects every eviction"},
	"LiveMigrateIfPossible": {spec(withEviction(kubevirtv1.EvictionStrategyLiveMigrateIfPossible), "control-plane-1"), []string{"eviction-strategy" + second}, "can live-migrate the member"},
	"External":              {spec(withEviction(kubevirtv1.EvictionStrategyExternal), "control-plane-1"), []string{"eviction-strategy" + second}, "unless another controller stops the VM"},
	"LiveMigrate still running": {func(in *vmpolicy.Inventory) {
		withEviction(kubevirtv1.EvictionStrategyLiveMigrate)(&in.VMIs[1].Spec)
	},
		[]string{"eviction-strategy" + second}, "predates the template fix"},

	"RerunOnFailure": {vm(withRunStrategy(kubevirtv1.RunStrategyRerunOnFailure)), []string{"run-strategy" + second}, "RerunOnFailure"},
	"Manual":         {vm(withRunStrategy(kubevirtv1.RunStrategyManual)), []string{"run-strategy" + second}, "stays off"},
	"Once":           {vm(withRunStrategy(kubevirtv1.RunStrategyOnce)), []string{"run-strategy" + second}, "stays off"},
	"saved run strategy": {vm(func(m *kubevirtv1.VirtualMachine) {
		withRunStrategy(kubevirtv1.RunStrategyHalted)(m)
		m.Annotations = map[string]string{"kubevirt-redfish.io/run-strategy": "Manual"}
	}), []string{"run-strategy" + second}, "The annotation kubevirt-redfish.io/run-strategy is Manual"},

	"no PDB":               {func(in *vmpolicy.Inventory) { in.PDBs = nil }, []string{"disruption-budget" + plane}, "all of them at once"},
	"PDB elsewhere":        {func(in *vmpolicy.Inventory) { in.PDBs[0].Namespace = "other" }, []string{"disruption-budget" + plane}, "No PodDisruptionBudget"},
	"PDB without selector": {pdb(func(s *policyv1.PodDisruptionBudgetSpec) { s.Selector = nil }), []string{"disruption-budget" + plane}, "No PodDisruptionBudget"},
	"maxUnavailable": {pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
		s.MinAvailable, s.MaxUnavailable = nil, new(intstr.FromInt(1))
	}), []string{budget}, "spec.maxUnavailable does not work for VM pods"},
	"a percentage":   {pdb(withMinAvailable(intstr.FromString("67%"))), []string{budget}, "percentage"},
	"neither":        {pdb(func(s *policyv1.PodDisruptionBudgetSpec) { s.MinAvailable = nil }), []string{budget}, "protects nothing"},
	"minAvailable 0": {openPDB, []string{budget}, "break etcd's quorum of 2"},
	"minAvailable 1": {pdb(withMinAvailable(intstr.FromInt(1))), []string{budget}, "break etcd's quorum of 2"},
	"minAvailable 3": {pdb(withMinAvailable(intstr.FromInt(3))), []string{budget}, "none can be evicted"},
	"minAvailable 3 of 5": {func(in *vmpolicy.Inventory) {
		for i, name := range []string{"control-plane-3", "control-plane-4"} {
			m := in.VMs[0].DeepCopy()
			m.Name = name
			m.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = []string{"02:00:00:aa:00:03", "02:00:00:aa:00:04"}[i]
			in.VMs = append(in.VMs, *m)
		}
		in.PDBs[0].Spec.MinAvailable = new(intstr.FromInt(3))
	}, []string{budget}, "leave no spare"},
	"AlwaysAllow": {pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
		s.UnhealthyPodEvictionPolicy = new(policyv1.AlwaysAllow)
	}), []string{budget}, "AlwaysAllow"},
	"PDB misses one": {pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
		s.Selector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "vm.kubevirt.io/name", Operator: metav1.LabelSelectorOpNotIn, Values: []string{"control-plane-2"}}}
	}), []string{budget}, "selects control-plane-0 and control-plane-1 but not control-plane-2"},
	"PDB for everything": {pdb(func(s *policyv1.PodDisruptionBudgetSpec) { s.Selector = &metav1.LabelSelector{} }), []string{budget}, "all pods in the namespace"},
	"PDB has a worker":   {worker(func(m *kubevirtv1.VirtualMachine) { m.Spec.Template.ObjectMeta.Labels["vcp-cluster"] = "prod" }), []string{budget}, "also selects worker-0"},
	"PDB that counts a worker": {combine(worker(unchanged), pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
		s.MinAvailable, s.Selector = new(intstr.FromInt(3)), selecting(map[string]string{"kubevirt.io": "virt-launcher"})
	})), []string{budget}, "also selects worker-0 and counts"},
	"two PDBs": {func(in *vmpolicy.Inventory) {
		b := in.PDBs[0].DeepCopy()
		b.Name = "again"
		in.PDBs = append(in.PDBs, *b)
	}, []string{budget}, "as does PodDisruptionBudget again"},
	"two PDBs for one": {func(in *vmpolicy.Inventory) {
		b := in.PDBs[0].DeepCopy()
		b.Name, b.Spec.Selector = "z", selecting(map[string]string{"vm.kubevirt.io/name": "control-plane-1"})
		in.PDBs = append(in.PDBs, *b)
	}, []string{"disruption-budget PodDisruptionBudget prod/z", "disruption-budget PodDisruptionBudget prod/z"}, "with two PDBs every eviction fails"},
	"the label on the VM only": {combine(vm(func(m *kubevirtv1.VirtualMachine) { delete(m.Spec.Template.ObjectMeta.Labels, "vcp-cluster") }), func(in *vmpolicy.Inventory) { delete(in.VMIs[1].Labels, "vcp-cluster") }), []string{"template-labels" + second}, "are on the VM but not on its template"},
	"label missing on the VMI": {func(in *vmpolicy.Inventory) { delete(in.VMIs[1].Labels, "vcp-cluster") }, []string{"template-labels" + second}, "predates the template labels"},

	"no probe":                       {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.ReadinessProbe = nil }), perMember("readiness-probe", "prod/control-plane-"), "ready before the guest has booted"},
	"no probe, target not connected": {combine(noProbe, managed, verdict(quorum.Verdict{NotConnected: true})), perMember("readiness-probe", "prod/control-plane-"), "no readiness probe"},
	"no probe on the VMI":            {func(in *vmpolicy.Inventory) { in.VMIs[1].Spec.ReadinessProbe = nil }, []string{"readiness-probe" + second}, "predates the template fix"},
	"an empty probe":                 {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.ReadinessProbe = &kubevirtv1.Probe{} }, "control-plane-1"), []string{"readiness-probe" + second}, "has no handler"},
	"a probe on the wrong network": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.ReadinessProbe.Handler = kubevirtv1.Handler{HTTPGet: &corev1.HTTPGetAction{}}
	}, "control-plane-1"), []string{"readiness-probe" + second}, "uses the pod network"},

	"no anti-affinity":                     {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Affinity = nil }), perMember("anti-affinity", "prod/control-plane-"), "neither anti-affinity nor"},
	"no anti-affinity of one":              {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Affinity = nil }, "control-plane-1"), []string{"anti-affinity" + second}, "off the nodes of control-plane-0 and control-plane-2"},
	"no anti-affinity on the VMI":          {func(in *vmpolicy.Inventory) { in.VMIs[1].Spec.Affinity = nil }, []string{"anti-affinity" + second}, "predates the template fix"},
	"anti-affinity preferred":              {spec(preferred, "control-plane-1"), []string{"anti-affinity" + second}, "preferred, not required"},
	"anti-affinity to others":              {spec(required(func(term *corev1.PodAffinityTerm) { term.LabelSelector.MatchLabels["vcp-cluster"] = "stage" }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels or another namespace"},
	"anti-affinity without selector":       {spec(required(func(term *corev1.PodAffinityTerm) { term.LabelSelector = nil }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels or another namespace"},
	"anti-affinity in another namespace":   {spec(required(func(term *corev1.PodAffinityTerm) { term.Namespaces = []string{"stage"} }), "control-plane-1"), []string{"anti-affinity" + second}, "another namespace"},
	"anti-affinity with matchLabelKeys":    {spec(required(func(term *corev1.PodAffinityTerm) { term.MatchLabelKeys = []string{"vm.kubevirt.io/name"} }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels"},
	"anti-affinity with mismatchLabelKeys": {spec(required(func(term *corev1.PodAffinityTerm) { term.MismatchLabelKeys = []string{"vcp-cluster"} }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels"},
	"topology key on no node":              {spec(required(func(term *corev1.PodAffinityTerm) { term.TopologyKey = "kubernetes.io/host" }), "control-plane-1"), []string{"anti-affinity" + second}, `"kubernetes.io/host", which some nodes lack`},
	"topology key on some nodes": {combine(spec(required(func(term *corev1.PodAffinityTerm) { term.TopologyKey = "rack" }), "control-plane-1"), func(in *vmpolicy.Inventory) { in.Nodes[0].Labels["rack"] = "a" }),
		[]string{"anti-affinity" + second}, "which some nodes lack"},
	"spread with ScheduleAnyway": {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.WhenUnsatisfiable = corev1.ScheduleAnyway }), "control-plane-1"), []string{"anti-affinity" + second}, "lets two members share a node"},
	"a spread with skew":         {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.MaxSkew = 2 }), "control-plane-1"), []string{"anti-affinity" + second}, "maxSkew 1"},
	"spread without minDomains":  {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.MinDomains = nil }), "control-plane-1"), []string{"anti-affinity" + second}, "minDomains 3"},
	"spread with unknown key":    {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.TopologyKey = "zone" }), "control-plane-1"), []string{"anti-affinity" + second}, `"zone", which some nodes lack`},
	"a spread of others":         {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.LabelSelector = selecting(map[string]string{"a": "b"}) }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels"},
	"spread with matchLabelKeys": {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.MatchLabelKeys = []string{"vm.kubevirt.io/name"} }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels"},
	"a spread that does not count itself": {spec(spread(func(c *corev1.TopologySpreadConstraint) {
		c.LabelSelector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "vm.kubevirt.io/name", Operator: metav1.LabelSelectorOpNotIn, Values: []string{"control-plane-1"}}}
	}), "control-plane-1"), []string{"anti-affinity" + second}, "other labels"},
	"no firmware": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Firmware = nil }), perMember("firmware", "prod/control-plane-"), "KubeVirt's default, BIOS"},
	"a firmware without bootloader": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Firmware.Bootloader = &kubevirtv1.Bootloader{}
	}, "control-plane-1"), []string{"firmware" + second}, "sets no firmware"},
	"a preference without firmware": {combine(spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Firmware = nil }, "control-plane-1"), vm(func(m *kubevirtv1.VirtualMachine) { m.Spec.Preference = &kubevirtv1.PreferenceMatcher{Name: "p"} })),
		[]string{"firmware" + second}, "sets no firmware"},
	"a client asked for UEFI": {combine(vm(func(m *kubevirtv1.VirtualMachine) {
		m.Annotations = map[string]string{"redfish.boot.source.override.mode": "UEFI"}
	}), spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Firmware.Bootloader = &kubevirtv1.Bootloader{BIOS: &kubevirtv1.BIOS{}}
	})), []string{"firmware" + second}, "requested boot mode UEFI"},
	"a client asked for BIOS": {vm(func(m *kubevirtv1.VirtualMachine) {
		m.Annotations = map[string]string{"redfish.boot.source.override.mode": "Legacy"}
	}), []string{"firmware" + second}, "requested boot mode Legacy"},

	"no MAC address": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Devices.Interfaces[0].MacAddress = "" }), perMember("mac-address", "prod/control-plane-"), "no fixed MAC address"},
	"no interface":   {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Devices.Interfaces = nil }, "control-plane-1"), []string{"mac-address" + second}, "lists no network interface"},
	"one MAC address twice": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Devices.Interfaces[0].MacAddress = "02-00-00-AA-00-00"
	}, "control-plane-1"), []string{"mac-address VirtualMachine prod/control-plane-0", "mac-address" + second}, "prod/control-plane-0 and prod/control-plane-1"},
	"the MAC address of a worker": {worker(func(m *kubevirtv1.VirtualMachine) {
		m.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = "02:00:00:AA:00:01"
	}), []string{"mac-address" + second}, "prod/worker-0"},

	"pinned EFI state":                        {combine(stateClaim, func(in *vmpolicy.Inventory) { in.Claims[3].Labels = nil }), []string{"pinned-disk" + second}, "PVC persistent-state-for-control-plane-1-x7k2p"},
	"pinned EFI state of a stopped member":    {combine(stateClaim, stopped), []string{"pinned-disk" + second}, "pinned to host-1"},
	"EFI state on the node of another's disk": {combine(stateClaim, pin(0, "host-1")), []string{"shared-disk-host" + plane, "pinned-disk VirtualMachine prod/control-plane-0", "pinned-disk" + second}, "cannot be separated"},
	"pinned disk":                             {pin(1, "host-1"), []string{"pinned-disk" + second}, "Disk root is pinned to host-1"},
	"pinned disk with an empty term": {combine(pin(1, "host-1"), func(in *vmpolicy.Inventory) {
		required := in.Volumes[1].Spec.NodeAffinity.Required
		required.NodeSelectorTerms = append(required.NodeSelectorTerms, corev1.NodeSelectorTerm{})
	}), []string{"pinned-disk" + second}, "pinned to host-1"},
	"pinned disk with an invalid term": {combine(pin(1, "host-1"), func(in *vmpolicy.Inventory) {
		invalid := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "rack", Operator: corev1.NodeSelectorOpNotIn}}}
		required := in.Volumes[1].Spec.NodeAffinity.Required
		required.NodeSelectorTerms = append([]corev1.NodeSelectorTerm{invalid}, required.NodeSelectorTerms...)
	}), []string{"pinned-disk" + second}, "pinned to host-1"},
	"disk pinned by a node name that is too long for a label": {combine(pin(1, "host-1"), func(in *vmpolicy.Inventory) {
		node := in.Nodes[1].DeepCopy()
		node.Name = strings.Repeat("long.", 13) + "example"
		in.Nodes = append(in.Nodes, *node)
		byName := corev1.NodeSelectorRequirement{Key: "metadata.name", Operator: corev1.NodeSelectorOpIn, Values: []string{node.Name}}
		in.Volumes[1].Spec.NodeAffinity.Required.NodeSelectorTerms = []corev1.NodeSelectorTerm{{MatchFields: []corev1.NodeSelectorRequirement{byName}}}
	}), []string{"pinned-disk" + second}, "pinned to long."},
	"disks pinned to one node": {combine(pin(0, "host-0"), pin(1, "host-0")), []string{"shared-disk-host" + plane, "pinned-disk VirtualMachine prod/control-plane-0", "pinned-disk" + second}, "control-plane-0 and control-plane-1 are pinned to host-0"},
	"shared node":              {func(in *vmpolicy.Inventory) { in.VMIs[1].Status.NodeName = "host-0" }, []string{"shared-host" + plane}, "control-plane-0 and control-plane-1 run on host-0"},
	"updates migrate":          {combine(kubeVirt(func(k *kubevirtv1.KubeVirtSpec) { k.WorkloadUpdateStrategy.WorkloadUpdateMethods = migrating }), func(in *vmpolicy.Inventory) { migratable(&in.VMIs[1]) }), []string{"live-migration" + plane}, "KubeVirt updates live-migrate control-plane-1"},
	"no grace period":          {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.TerminationGracePeriodSeconds = nil }, "control-plane-1"), []string{"termination-grace-period" + second}, "30 s after"},
	"a short grace period":     {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.TerminationGracePeriodSeconds = new(int64(60)) }, "control-plane-1"), []string{"termination-grace-period" + second}, "60 s after"},
	"two members": {func(in *vmpolicy.Inventory) {
		in.VMs = in.VMs[:2]
		withMinAvailable(intstr.FromInt32(2))(&in.PDBs[0].Spec)
	}, []string{"members" + plane}, "no more failures than 1"},
	"running and a runStrategy": {vm(func(m *kubevirtv1.VirtualMachine) { m.Spec.Running = new(true) }), []string{"run-strategy" + second}, "both"},
}

func withEviction(s kubevirtv1.EvictionStrategy) func(*kubevirtv1.VirtualMachineInstanceSpec) {
	return func(spec *kubevirtv1.VirtualMachineInstanceSpec) { spec.EvictionStrategy = &s }
}

func withRunStrategy(s kubevirtv1.VirtualMachineRunStrategy) func(*kubevirtv1.VirtualMachine) {
	return func(m *kubevirtv1.VirtualMachine) { m.Spec.RunStrategy = &s }
}

func withMinAvailable(n intstr.IntOrString) func(*policyv1.PodDisruptionBudgetSpec) {
	return func(s *policyv1.PodDisruptionBudgetSpec) { s.MinAvailable = &n }
}

func preferred(s *kubevirtv1.VirtualMachineInstanceSpec) {
	anti := s.Affinity.PodAntiAffinity
	anti.PreferredDuringSchedulingIgnoredDuringExecution = []corev1.WeightedPodAffinityTerm{{Weight: 100, PodAffinityTerm: anti.RequiredDuringSchedulingIgnoredDuringExecution[0]}}
	anti.RequiredDuringSchedulingIgnoredDuringExecution = nil
}

// Each fault yields exactly its expected findings, with a one-line reason and fix.
func TestEachFaultIsFound(t *testing.T) {
	for name, fault := range faults {
		t.Run(name, func(t *testing.T) {
			in := compliantInventory(t)
			fault.edit(in)
			report := vmpolicy.Audit(in, vmpolicy.Options{Selector: members})
			require.Equal(t, fault.want, findingKeys(report))
			var matched bool
			for _, f := range report.Findings {
				matched = matched || strings.Contains(f.Reason, fault.wantReason)
				for _, text := range []string{f.Reason, f.Fix} {
					require.NotEmpty(t, text)
					require.NotContains(t, text, "\n")
				}
			}
			require.True(t, matched, "%v", report.Findings)
		})
	}
}

func TestEveryRuleHasAFaultCase(t *testing.T) {
	var covered []vmpolicy.Rule
	for _, fault := range faults {
		for _, want := range fault.want {
			rule, _, _ := strings.Cut(want, " ")
			covered = append(covered, vmpolicy.Rule(rule))
		}
	}
	for _, c := range advice {
		covered = append(covered, c.want...)
	}
	slices.Sort(covered)
	require.ElementsMatch(t, vmpolicy.Rules(), slices.Compact(covered))
}
