package vmpolicy_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/util/intstr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// found are the findings as "rule kind namespace/name".
func found(report vmpolicy.Report) []string {
	all := []string{}
	for _, f := range report.Findings {
		all = append(all, strings.Join([]string{string(f.Rule), string(f.Kind), f.Namespace + "/" + f.Name}, " "))
	}
	return all
}

// each is the same finding of all three members.
func each(rule, member string) (all []string) {
	for _, i := range []string{"0", "1", "2"} {
		all = append(all, rule+" VirtualMachine "+member+i)
	}
	return all
}

// edit changes the inventory of a correct control plane.
type edit func(*vmpolicy.Inventory)

// spec changes the template of each named member, all without a name, and with it what runs.
func spec(change func(*kubevirtv1.VirtualMachineInstanceSpec), members ...string) edit {
	return func(in *vmpolicy.Inventory) {
		template(change, members...)(in)
		for i := range in.Instances {
			if len(members) == 0 || slices.Contains(members, in.Instances[i].Name) {
				change(&in.Instances[i].Spec)
			}
		}
	}
}

// template changes what the next start uses alone.
func template(change func(*kubevirtv1.VirtualMachineInstanceSpec), members ...string) edit {
	return func(in *vmpolicy.Inventory) {
		for i := range in.Machines {
			if len(members) == 0 || slices.Contains(members, in.Machines[i].Name) {
				change(&in.Machines[i].Spec.Template.Spec)
			}
		}
	}
}

// vm changes member control-plane-1.
func vm(change func(*kubevirtv1.VirtualMachine)) edit {
	return func(in *vmpolicy.Inventory) { change(&in.Machines[1]) }
}

// pdb changes the budget.
func pdb(change func(*policyv1.PodDisruptionBudgetSpec)) edit {
	return func(in *vmpolicy.Inventory) { change(&in.Budgets[0].Spec) }
}

// kubeVirt changes the cluster's configuration.
func kubeVirt(change func(*kubevirtv1.KubeVirtSpec)) edit {
	return func(in *vmpolicy.Inventory) { change(&in.KubeVirts[0].Spec) }
}

func selecting(pairs map[string]string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: pairs}
}

// required changes the one term of the anti-affinity.
func required(change func(*corev1.PodAffinityTerm)) func(*kubevirtv1.VirtualMachineInstanceSpec) {
	return func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		change(&s.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution[0])
	}
}

// spread replaces the anti-affinity by a topology spread.
func spread(change func(*corev1.TopologySpreadConstraint)) func(*kubevirtv1.VirtualMachineInstanceSpec) {
	return func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Affinity = nil
		c := corev1.TopologySpreadConstraint{MaxSkew: 1, TopologyKey: corev1.LabelHostname, WhenUnsatisfiable: corev1.DoNotSchedule,
			LabelSelector: selecting(map[string]string{"vcp-cluster": "prod"}), MinDomains: new(int32(3))}
		change(&c)
		s.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{c}
	}
}

// pin lets a volume be used on one host alone.
func pin(volume int, host string) edit {
	return func(in *vmpolicy.Inventory) {
		in.Volumes[volume].Spec.NodeAffinity.Required.NodeSelectorTerms[0].MatchExpressions[0].Values = []string{host}
	}
}

// worker adds a VM that is no member: it has none of the cluster's labels.
func worker(change func(*kubevirtv1.VirtualMachine)) edit {
	return func(in *vmpolicy.Inventory) {
		w := in.Machines[0].DeepCopy()
		w.Name, w.Labels = "worker-0", map[string]string{"role": "worker"}
		w.Spec.Template.ObjectMeta.Labels = map[string]string{"role": "worker"}
		w.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = "02:00:00:bb:00:00"
		change(w)
		in.Machines = append(in.Machines, *w)
	}
}

// relabel gives the members and what runs them labels of another name.
func relabel(set map[string]string) edit {
	return func(in *vmpolicy.Inventory) {
		for i := range in.Machines {
			in.Machines[i].Labels, in.Machines[i].Spec.Template.ObjectMeta.Labels, in.Instances[i].Labels = set, set, set
		}
	}
}

func both(edits ...edit) edit {
	return func(in *vmpolicy.Inventory) {
		for _, e := range edits {
			e(in)
		}
	}
}

func leave(*kubevirtv1.VirtualMachine) {}

var members = labels.SelectorFromSet(labels.Set{"vcp-cluster": "prod"})

// What differs from the example and is as good finds nothing.
func TestACorrectControlPlaneIsSilent(t *testing.T) {
	tests := map[string]edit{
		"as it is": func(*vmpolicy.Inventory) {},
		"not yet installed": func(in *vmpolicy.Inventory) {
			in.Instances = nil
			in.Machines[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
		},
		"the old running":     vm(func(m *kubevirtv1.VirtualMachine) { m.Spec.RunStrategy, m.Spec.Running = nil, new(true) }),
		"the cluster unknown": func(in *vmpolicy.Inventory) { in.Nodes, in.Volumes, in.KubeVirts = nil, nil, nil },
		"its only member": func(in *vmpolicy.Inventory) {
			in.Machines, in.Instances = in.Machines[:1], in.Instances[:1]
			in.Machines[0].Spec.Template.Spec.Affinity = nil
			in.Instances[0].Spec.Affinity = nil
			in.Budgets[0].Spec.MinAvailable = new(intstr.FromInt(1))
		},
		"five members": func(in *vmpolicy.Inventory) {
			for i, name := range []string{"control-plane-3", "control-plane-4"} {
				m := in.Machines[0].DeepCopy()
				m.Name = name
				m.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = []string{"02:00:00:aa:00:03", "02:00:00:aa:00:04"}[i]
				in.Machines = append(in.Machines, *m)
			}
			in.Budgets[0].Spec.MinAvailable = new(intstr.FromInt(4))
		},
		"a probe in the guest": spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			s.ReadinessProbe.Handler = kubevirtv1.Handler{Exec: &corev1.ExecAction{Command: []string{"etcdctl", "endpoint", "health"}}}
		}),
		"a probe over the pod network": spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			s.ReadinessProbe.Handler = kubevirtv1.Handler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt(6443)}}
			s.Networks = []kubevirtv1.Network{*kubevirtv1.DefaultPodNetwork()}
		}),
		"BIOS by name": spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			s.Domain.Firmware.Bootloader = &kubevirtv1.Bootloader{BIOS: &kubevirtv1.BIOS{}}
		}),
		"the firmware of its architecture": spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Architecture, s.Domain.Firmware = "arm64", nil }),
		"firmware and grace period of a preference": both(template(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			s.Domain.Firmware, s.TerminationGracePeriodSeconds = nil, nil
		}, "control-plane-1"), vm(func(m *kubevirtv1.VirtualMachine) { m.Spec.Preference = &kubevirtv1.PreferenceMatcher{Name: "p"} })),
		"a topology spread": spec(spread(func(*corev1.TopologySpreadConstraint) {})),
		"anti-affinity by another topology": both(spec(required(func(term *corev1.PodAffinityTerm) { term.TopologyKey = "rack" })), func(in *vmpolicy.Inventory) {
			for i := range in.Nodes {
				in.Nodes[i].Labels["rack"] = in.Nodes[i].Name
			}
		}),
		"anti-affinity in its namespace by name": spec(required(func(term *corev1.PodAffinityTerm) { term.Namespaces = []string{"prod"} })),
		"anti-affinity in all namespaces":        spec(required(func(term *corev1.PodAffinityTerm) { term.NamespaceSelector = &metav1.LabelSelector{} })),
		"labels of another name":                 both(relabel(map[string]string{"c": "1"}), pdb(func(s *policyv1.PodDisruptionBudgetSpec) { s.Selector = selecting(map[string]string{"c": "1"}) }), spec(required(func(term *corev1.PodAffinityTerm) { term.LabelSelector = selecting(map[string]string{"c": "1"}) }))),
		"a budget of all launchers": pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
			s.Selector = selecting(map[string]string{"kubevirt.io": "virt-launcher"})
		}),
		"workers beside": worker(leave),
		"a budget of workers": both(worker(leave), func(in *vmpolicy.Inventory) {
			b := in.Budgets[0].DeepCopy()
			b.Name, b.Spec.Selector = "workers", selecting(map[string]string{"role": "worker"})
			in.Budgets = append(in.Budgets, *b)
		}),
		"a budget of a namesake": func(in *vmpolicy.Inventory) {
			b := in.Budgets[0].DeepCopy()
			b.Namespace = "other"
			in.Budgets = append(in.Budgets, *b)
		},
		"unhealthy pods wait": pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
			s.UnhealthyPodEvictionPolicy = new(policyv1.IfHealthyBudget)
		}),
		"MAC addresses behind NATs of their own": spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			nic := &s.Domain.Devices.Interfaces[0]
			nic.MacAddress = "02:00:00:aa:00:00"
			nic.Bridge, nic.Masquerade = nil, &kubevirtv1.InterfaceMasquerade{}
		}),
		"a MAC address that a NAT hides": worker(func(m *kubevirtv1.VirtualMachine) {
			nic := &m.Spec.Template.Spec.Domain.Devices.Interfaces[0]
			nic.MacAddress, nic.Bridge, nic.Masquerade = "02:00:00:aa:00:00", nil, &kubevirtv1.InterfaceMasquerade{}
		}),
		"an instance that has ended": func(in *vmpolicy.Inventory) {
			in.Instances[1].Status.NodeName, in.Instances[1].Status.Phase = "host-0", kubevirtv1.Succeeded
		},
		"migratable, and updates do not migrate":  func(in *vmpolicy.Inventory) { migratable(&in.Instances[0]) },
		"updates migrate, and it cannot":          kubeVirt(func(k *kubevirtv1.KubeVirtSpec) { k.WorkloadUpdateStrategy.WorkloadUpdateMethods = migrating }),
		"one host alone, and all disks are on it": both(func(in *vmpolicy.Inventory) { in.Nodes = in.Nodes[:1] }, pin(0, "host-0"), pin(1, "host-0")),
		"a redfish client asked for its firmware": vm(func(m *kubevirtv1.VirtualMachine) {
			m.Annotations = map[string]string{"redfish.boot.source.override.mode": "UEFI"}
		}),
	}
	for name, change := range tests {
		t.Run(name, func(t *testing.T) {
			in := correct(t)
			change(in)
			report := vmpolicy.Audit(in, vmpolicy.Options{})
			require.Empty(t, report.Findings)
			require.Equal(t, 1, report.ControlPlanes)
		})
	}
}

var migrating = []kubevirtv1.WorkloadUpdateMethod{kubevirtv1.WorkloadUpdateMethodLiveMigrate, kubevirtv1.WorkloadUpdateMethodEvict}

func migratable(vmi *kubevirtv1.VirtualMachineInstance) {
	vmi.Status.Conditions = append(vmi.Status.Conditions, kubevirtv1.VirtualMachineInstanceCondition{Type: kubevirtv1.VirtualMachineInstanceIsMigratable, Status: corev1.ConditionTrue})
}

// fault is one thing done wrong, where it has to be found, and what the reason has to say.
type fault struct {
	edit edit
	want []string
	says string
}

const (
	plane  = " ControlPlane prod/prod"
	budget = "disruption-budget PodDisruptionBudget prod/prod"
	second = " VirtualMachine prod/control-plane-1"
)

var faults = map[string]fault{
	"no eviction strategy": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.EvictionStrategy = nil }), each("eviction-strategy", "prod/control-plane-"), "names no eviction strategy"},
	"eviction strategy by default": {both(spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.EvictionStrategy = nil }, "control-plane-1"), kubeVirt(func(k *kubevirtv1.KubeVirtSpec) {
		k.Configuration.EvictionStrategy = new(kubevirtv1.EvictionStrategyLiveMigrate)
	})), []string{"eviction-strategy" + second}, "which is LiveMigrate here"},
	"LiveMigrate":           {spec(evicted(kubevirtv1.EvictionStrategyLiveMigrate), "control-plane-1"), []string{"eviction-strategy" + second}, "LiveMigrate refuses each eviction"},
	"LiveMigrateIfPossible": {spec(evicted(kubevirtv1.EvictionStrategyLiveMigrateIfPossible), "control-plane-1"), []string{"eviction-strategy" + second}, "moves the member while it runs"},
	"External":              {spec(evicted(kubevirtv1.EvictionStrategyExternal), "control-plane-1"), []string{"eviction-strategy" + second}, "until somebody else stops the VM"},
	"LiveMigrate still running": {func(in *vmpolicy.Inventory) { evicted(kubevirtv1.EvictionStrategyLiveMigrate)(&in.Instances[1].Spec) },
		[]string{"eviction-strategy" + second}, "started before its template was right"},

	"RerunOnFailure": {vm(strategy(kubevirtv1.RunStrategyRerunOnFailure)), []string{"run-strategy" + second}, "RerunOnFailure"},
	"Manual":         {vm(strategy(kubevirtv1.RunStrategyManual)), []string{"run-strategy" + second}, "stays off"},
	"Once":           {vm(strategy(kubevirtv1.RunStrategyOnce)), []string{"run-strategy" + second}, "stays off"},
	"started as something": {vm(func(m *kubevirtv1.VirtualMachine) {
		strategy(kubevirtv1.RunStrategyHalted)(m)
		m.Annotations = map[string]string{"kubevirt-redfish.io/run-strategy": "Manual"}
	}), []string{"run-strategy" + second}, "The annotation kubevirt-redfish.io/run-strategy is Manual"},

	"no budget":                 {func(in *vmpolicy.Inventory) { in.Budgets = nil }, []string{"disruption-budget" + plane}, "all of them at once"},
	"a budget elsewhere":        {func(in *vmpolicy.Inventory) { in.Budgets[0].Namespace = "other" }, []string{"disruption-budget" + plane}, "No PodDisruptionBudget"},
	"a budget without selector": {pdb(func(s *policyv1.PodDisruptionBudgetSpec) { s.Selector = nil }), []string{"disruption-budget" + plane}, "No PodDisruptionBudget"},
	"maxUnavailable": {pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
		s.MinAvailable, s.MaxUnavailable = nil, new(intstr.FromInt(1))
	}), []string{budget}, "spec.maxUnavailable cannot be worked out"},
	"a percentage":   {pdb(least(intstr.FromString("67%"))), []string{budget}, "percentage"},
	"neither":        {pdb(func(s *policyv1.PodDisruptionBudgetSpec) { s.MinAvailable = nil }), []string{budget}, "protects nothing"},
	"minAvailable 1": {pdb(least(intstr.FromInt(1))), []string{budget}, "more than etcd's quorum of 2 can spare"},
	"minAvailable 3": {pdb(least(intstr.FromInt(3))), []string{budget}, "none may ever be evicted"},
	"minAvailable 3 of 5": {func(in *vmpolicy.Inventory) {
		for i, name := range []string{"control-plane-3", "control-plane-4"} {
			m := in.Machines[0].DeepCopy()
			m.Name = name
			m.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = []string{"02:00:00:aa:00:03", "02:00:00:aa:00:04"}[i]
			in.Machines = append(in.Machines, *m)
		}
		in.Budgets[0].Spec.MinAvailable = new(intstr.FromInt(3))
	}, []string{budget}, "leave no spare"},
	"unhealthy pods go": {pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
		s.UnhealthyPodEvictionPolicy = new(policyv1.AlwaysAllow)
	}), []string{budget}, "AlwaysAllow"},
	"the budget misses one": {pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
		s.Selector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "vm.kubevirt.io/name", Operator: metav1.LabelSelectorOpNotIn, Values: []string{"control-plane-2"}}}
	}), []string{budget}, "selects control-plane-0 and control-plane-1 and not control-plane-2"},
	"a budget of everything":  {pdb(func(s *policyv1.PodDisruptionBudgetSpec) { s.Selector = &metav1.LabelSelector{} }), []string{budget}, "all pods of the namespace"},
	"the budget has a worker": {worker(func(m *kubevirtv1.VirtualMachine) { m.Spec.Template.ObjectMeta.Labels["vcp-cluster"] = "prod" }), []string{budget}, "selects worker-0 too"},
	"a budget that counts a worker": {both(worker(leave), pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
		s.MinAvailable, s.Selector = new(intstr.FromInt(3)), selecting(map[string]string{"kubevirt.io": "virt-launcher"})
	})), []string{budget}, "selects worker-0 too, which counts"},
	"two budgets": {func(in *vmpolicy.Inventory) {
		b := in.Budgets[0].DeepCopy()
		b.Name = "again"
		in.Budgets = append(in.Budgets, *b)
	}, []string{budget}, "as PodDisruptionBudget again does"},
	"two budgets for one": {func(in *vmpolicy.Inventory) {
		b := in.Budgets[0].DeepCopy()
		b.Name, b.Spec.Selector = "z", selecting(map[string]string{"vm.kubevirt.io/name": "control-plane-1"})
		in.Budgets = append(in.Budgets, *b)
	}, []string{"disruption-budget PodDisruptionBudget prod/z", "disruption-budget PodDisruptionBudget prod/z"}, "with two budgets each eviction fails"},
	"the label on the VM only":  {both(vm(func(m *kubevirtv1.VirtualMachine) { delete(m.Spec.Template.ObjectMeta.Labels, "vcp-cluster") }), func(in *vmpolicy.Inventory) { delete(in.Instances[1].Labels, "vcp-cluster") }), []string{"template-labels" + second}, "stand on the VM and not on its template"},
	"the label since the start": {func(in *vmpolicy.Inventory) { delete(in.Instances[1].Labels, "vcp-cluster") }, []string{"template-labels" + second}, "started before its template had the labels"},

	"no probe":       {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.ReadinessProbe = nil }), each("readiness-probe", "prod/control-plane-"), "ready before the guest has booted"},
	"no probe still": {func(in *vmpolicy.Inventory) { in.Instances[1].Spec.ReadinessProbe = nil }, []string{"readiness-probe" + second}, "started before its template was right"},
	"an empty probe": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.ReadinessProbe = &kubevirtv1.Probe{} }, "control-plane-1"), []string{"readiness-probe" + second}, "asks nobody"},
	"a probe on the wrong network": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.ReadinessProbe.Handler = kubevirtv1.Handler{HTTPGet: &corev1.HTTPGetAction{}}
	}, "control-plane-1"), []string{"readiness-probe" + second}, "over the pod network"},

	"no anti-affinity":               {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Affinity = nil }), each("anti-affinity", "prod/control-plane-"), "neither anti-affinity nor"},
	"no anti-affinity of one":        {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Affinity = nil }, "control-plane-1"), []string{"anti-affinity" + second}, "off the hosts of control-plane-0 and control-plane-2"},
	"no anti-affinity still":         {func(in *vmpolicy.Inventory) { in.Instances[1].Spec.Affinity = nil }, []string{"anti-affinity" + second}, "started before its template was right"},
	"anti-affinity preferred":        {spec(preferred, "control-plane-1"), []string{"anti-affinity" + second}, "preferred, not required"},
	"anti-affinity to others":        {spec(required(func(term *corev1.PodAffinityTerm) { term.LabelSelector.MatchLabels["vcp-cluster"] = "stage" }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels or another namespace"},
	"anti-affinity to nobody":        {spec(required(func(term *corev1.PodAffinityTerm) { term.LabelSelector = nil }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels or another namespace"},
	"anti-affinity in another place": {spec(required(func(term *corev1.PodAffinityTerm) { term.Namespaces = []string{"stage"} }), "control-plane-1"), []string{"anti-affinity" + second}, "another namespace"},
	"anti-affinity to namesakes":     {spec(required(func(term *corev1.PodAffinityTerm) { term.MatchLabelKeys = []string{"vm.kubevirt.io/name"} }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels"},
	"anti-affinity to strangers":     {spec(required(func(term *corev1.PodAffinityTerm) { term.MismatchLabelKeys = []string{"vcp-cluster"} }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels"},
	"anti-affinity by no topology":   {spec(required(func(term *corev1.PodAffinityTerm) { term.TopologyKey = "kubernetes.io/host" }), "control-plane-1"), []string{"anti-affinity" + second}, `"kubernetes.io/host", which hosts lack`},
	"anti-affinity by some hosts' topology": {both(spec(required(func(term *corev1.PodAffinityTerm) { term.TopologyKey = "rack" }), "control-plane-1"), func(in *vmpolicy.Inventory) { in.Nodes[0].Labels["rack"] = "a" }),
		[]string{"anti-affinity" + second}, "which hosts lack"},
	"a spread that is a wish":    {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.WhenUnsatisfiable = corev1.ScheduleAnyway }), "control-plane-1"), []string{"anti-affinity" + second}, "lets two members share a host"},
	"a spread with skew":         {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.MaxSkew = 2 }), "control-plane-1"), []string{"anti-affinity" + second}, "maxSkew 1"},
	"a spread over too few":      {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.MinDomains = nil }), "control-plane-1"), []string{"anti-affinity" + second}, "minDomains 3"},
	"a spread by no topology":    {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.TopologyKey = "zone" }), "control-plane-1"), []string{"anti-affinity" + second}, `"zone", which hosts lack`},
	"a spread of others":         {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.LabelSelector = selecting(map[string]string{"a": "b"}) }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels"},
	"a spread of each by itself": {spec(spread(func(c *corev1.TopologySpreadConstraint) { c.MatchLabelKeys = []string{"vm.kubevirt.io/name"} }), "control-plane-1"), []string{"anti-affinity" + second}, "other labels"},
	"a spread that does not count itself": {spec(spread(func(c *corev1.TopologySpreadConstraint) {
		c.LabelSelector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "vm.kubevirt.io/name", Operator: metav1.LabelSelectorOpNotIn, Values: []string{"control-plane-1"}}}
	}), "control-plane-1"), []string{"anti-affinity" + second}, "other labels"},
	"no firmware": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Firmware = nil }), each("firmware", "prod/control-plane-"), "KubeVirt's default, BIOS"},
	"a firmware without bootloader": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Firmware.Bootloader = &kubevirtv1.Bootloader{}
	}, "control-plane-1"), []string{"firmware" + second}, "names no firmware"},
	"a preference without firmware": {both(spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Firmware = nil }, "control-plane-1"), vm(func(m *kubevirtv1.VirtualMachine) { m.Spec.Preference = &kubevirtv1.PreferenceMatcher{Name: "p"} })),
		[]string{"firmware" + second}, "names no firmware"},
	"a client asked for UEFI": {both(vm(func(m *kubevirtv1.VirtualMachine) {
		m.Annotations = map[string]string{"redfish.boot.source.override.mode": "UEFI"}
	}), spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Firmware.Bootloader = &kubevirtv1.Bootloader{BIOS: &kubevirtv1.BIOS{}}
	})), []string{"firmware" + second}, "asked for the boot mode UEFI"},
	"a client asked for BIOS": {vm(func(m *kubevirtv1.VirtualMachine) {
		m.Annotations = map[string]string{"redfish.boot.source.override.mode": "Legacy"}
	}), []string{"firmware" + second}, "asked for the boot mode Legacy"},

	"no MAC address": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Devices.Interfaces[0].MacAddress = "" }), each("mac-address", "prod/control-plane-"), "no fixed MAC address"},
	"no interface":   {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Devices.Interfaces = nil }, "control-plane-1"), []string{"mac-address" + second}, "lists no network interface"},
	"one MAC address twice": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Devices.Interfaces[0].MacAddress = "02-00-00-AA-00-00"
	}, "control-plane-1"), []string{"mac-address VirtualMachine prod/control-plane-0", "mac-address" + second}, "prod/control-plane-0 and prod/control-plane-1"},
	"the MAC address of a worker": {worker(func(m *kubevirtv1.VirtualMachine) {
		m.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = "02:00:00:AA:00:01"
	}), []string{"mac-address" + second}, "prod/worker-0"},

	"a disk of one host": {pin(1, "host-1"), []string{"pinned-disk" + second}, "Disk root can be used on host-1 alone"},
	"a disk of one host, and of none": {both(pin(1, "host-1"), func(in *vmpolicy.Inventory) {
		required := in.Volumes[1].Spec.NodeAffinity.Required
		required.NodeSelectorTerms = append(required.NodeSelectorTerms, corev1.NodeSelectorTerm{})
	}), []string{"pinned-disk" + second}, "on host-1 alone"},
	"two disks of one host": {both(pin(0, "host-0"), pin(1, "host-0")), []string{"shared-disk-host" + plane, "pinned-disk VirtualMachine prod/control-plane-0", "pinned-disk" + second}, "control-plane-0 and control-plane-1 can be used on host-0 alone"},
	"two on one host":       {func(in *vmpolicy.Inventory) { in.Instances[1].Status.NodeName = "host-0" }, []string{"shared-host" + plane}, "control-plane-0 and control-plane-1 are on host-0 now"},
	"updates migrate":       {both(kubeVirt(func(k *kubevirtv1.KubeVirtSpec) { k.WorkloadUpdateStrategy.WorkloadUpdateMethods = migrating }), func(in *vmpolicy.Inventory) { migratable(&in.Instances[1]) }), []string{"live-migration" + plane}, "Updates of KubeVirt migrate control-plane-1"},
	"no grace period":       {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.TerminationGracePeriodSeconds = nil }, "control-plane-1"), []string{"termination-grace-period" + second}, "30 s after"},
	"a short grace period":  {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.TerminationGracePeriodSeconds = new(int64(60)) }, "control-plane-1"), []string{"termination-grace-period" + second}, "60 s after"},
	"two members": {func(in *vmpolicy.Inventory) {
		in.Machines = in.Machines[:2]
		least(intstr.FromInt32(2))(&in.Budgets[0].Spec)
	}, []string{"members" + plane}, "no more of them than with 1"},
	"running and a runStrategy": {vm(func(m *kubevirtv1.VirtualMachine) { m.Spec.Running = new(true) }), []string{"run-strategy" + second}, "both"},
}

func evicted(s kubevirtv1.EvictionStrategy) func(*kubevirtv1.VirtualMachineInstanceSpec) {
	return func(spec *kubevirtv1.VirtualMachineInstanceSpec) { spec.EvictionStrategy = &s }
}

func strategy(s kubevirtv1.VirtualMachineRunStrategy) func(*kubevirtv1.VirtualMachine) {
	return func(m *kubevirtv1.VirtualMachine) { m.Spec.RunStrategy = &s }
}

func least(n intstr.IntOrString) func(*policyv1.PodDisruptionBudgetSpec) {
	return func(s *policyv1.PodDisruptionBudgetSpec) { s.MinAvailable = &n }
}

func preferred(s *kubevirtv1.VirtualMachineInstanceSpec) {
	anti := s.Affinity.PodAntiAffinity
	anti.PreferredDuringSchedulingIgnoredDuringExecution = []corev1.WeightedPodAffinityTerm{{Weight: 100, PodAffinityTerm: anti.RequiredDuringSchedulingIgnoredDuringExecution[0]}}
	anti.RequiredDuringSchedulingIgnoredDuringExecution = nil
}

// Each fault is found where it is and said in one line, with what to do; nothing else is found because of it.
func TestEachFaultIsFound(t *testing.T) {
	for name, fault := range faults {
		t.Run(name, func(t *testing.T) {
			in := correct(t)
			fault.edit(in)
			report := vmpolicy.Audit(in, vmpolicy.Options{Selector: members})
			require.Equal(t, fault.want, found(report))
			var says bool
			for _, f := range report.Findings {
				says = says || strings.Contains(f.Reason, fault.says)
				for _, text := range []string{f.Reason, f.Fix} {
					require.NotEmpty(t, text)
					require.NotContains(t, text, "\n")
				}
			}
			require.True(t, says, "%v", report.Findings)
		})
	}
}

// Every rule has a fault that it finds, and is found by its name.
func TestRulesAreAllTried(t *testing.T) {
	var tried []vmpolicy.Rule
	for _, fault := range faults {
		for _, want := range fault.want {
			rule, _, _ := strings.Cut(want, " ")
			tried = append(tried, vmpolicy.Rule(rule))
		}
	}
	slices.Sort(tried)
	require.ElementsMatch(t, vmpolicy.Rules(), slices.Compact(tried))
}

// The machines of the documentation have just the gaps that it has.
func TestDocumentedRecipes(t *testing.T) {
	old := []string{"disruption-budget ControlPlane ocp422/ocp422"}
	for _, name := range []string{"0", "1", "2"} {
		for _, rule := range []string{"eviction-strategy", "readiness-probe", "anti-affinity", "firmware", "mac-address", "termination-grace-period"} {
			old = append(old, rule+" VirtualMachine ocp422/master-"+name)
		}
	}
	require.Equal(t, old, found(vmpolicy.Audit(fixture(t, "recipe-4.22.yaml"), vmpolicy.Options{})))
	var newer []string
	for _, name := range []string{"0", "1", "2"} {
		for _, rule := range []string{"firmware", "mac-address", "termination-grace-period"} {
			newer = append(newer, rule+" VirtualMachine ocp50/control-plane-"+name)
		}
	}
	report := vmpolicy.Audit(fixture(t, "recipe-5.0.yaml"), vmpolicy.Options{})
	require.Equal(t, newer, found(report))
	require.Equal(t, 3, report.Machines)
}

// What the fixes of the old recipe ask for makes it right.
func TestFixesFix(t *testing.T) {
	in := fixture(t, "recipe-4.22.yaml")
	pods := map[string]string{vmpolicy.ClusterLabel: "ocp422"}
	require.Contains(t, vmpolicy.Audit(in, vmpolicy.Options{}).Findings[0].Fix, `"minAvailable":2`)
	for i := range in.Machines {
		m := &in.Machines[i]
		m.Labels[vmpolicy.ClusterLabel], m.Spec.Template.ObjectMeta.Labels[vmpolicy.ClusterLabel] = "ocp422", "ocp422"
		s := &m.Spec.Template.Spec
		s.EvictionStrategy = new(vmpolicy.EvictionStrategy)
		s.ReadinessProbe = vmpolicy.ReadinessProbe()
		s.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{vmpolicy.AntiAffinity(pods)}}}
		s.TerminationGracePeriodSeconds = new(int64(vmpolicy.TerminationGracePeriod))
		s.Domain.Firmware = &kubevirtv1.Firmware{Bootloader: &kubevirtv1.Bootloader{EFI: &kubevirtv1.EFI{SecureBoot: new(false)}}}
		s.Domain.Devices.Interfaces[0].MacAddress = "02:00:00:00:00:0" + m.Name[len(m.Name)-1:]
	}
	in.Budgets = []policyv1.PodDisruptionBudget{{ObjectMeta: metav1.ObjectMeta{Name: "b", Namespace: "ocp422"}, Spec: vmpolicy.BudgetSpec(3, pods)}}
	require.Empty(t, vmpolicy.Audit(in, vmpolicy.Options{}).Findings)
}

func TestWhatTheInstallerIsToldCounts(t *testing.T) {
	tests := map[string]struct {
		firmware vmpolicy.Firmware
		change   func(*kubevirtv1.VirtualMachineInstanceSpec)
		want     string
	}{
		"secure boot as told":       {vmpolicy.FirmwareSecureBoot, func(*kubevirtv1.VirtualMachineInstanceSpec) {}, ""},
		"secure boot by default":    {vmpolicy.FirmwareSecureBoot, efi(nil), ""},
		"UEFI as told":              {vmpolicy.FirmwareUEFI, efi(new(false)), ""},
		"BIOS by default, as told":  {vmpolicy.FirmwareBIOS, func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Firmware = nil }, ""},
		"UEFI for secure boot":      {vmpolicy.FirmwareSecureBoot, efi(new(false)), `"secureBoot":true`},
		"secure boot for UEFI":      {vmpolicy.FirmwareUEFI, efi(nil), `"secureBoot":false`},
		"BIOS by default, for UEFI": {vmpolicy.FirmwareUEFI, func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Firmware = nil }, `{"efi"`},
		"UEFI for BIOS":             {vmpolicy.FirmwareBIOS, efi(new(false)), `{"bios":{}}`},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			in := correct(t)
			spec(test.change)(in)
			report := vmpolicy.Audit(in, vmpolicy.Options{Firmware: test.firmware})
			if test.want == "" {
				require.Empty(t, report.Findings)
				return
			}
			require.Equal(t, each("firmware", "prod/control-plane-"), found(report))
			require.Contains(t, report.Findings[0].Fix, test.want)
		})
	}
}

func efi(secure *bool) func(*kubevirtv1.VirtualMachineInstanceSpec) {
	return func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Firmware.Bootloader = &kubevirtv1.Bootloader{EFI: &kubevirtv1.EFI{SecureBoot: secure}}
	}
}

// Two target clusters in one namespace are told apart by the label, and are one heap without.
func TestControlPlanesAreToldApart(t *testing.T) {
	in := fixture(t, "recipe-5.0.yaml", "recipe-4.22.yaml")
	for i := range in.Machines {
		in.Machines[i].Namespace = "ocp50"
		if in.Machines[i].Labels["vcp-cluster"] == "" {
			in.Machines[i].Labels["vcp-cluster"] = "ocp422"
		}
	}
	report := vmpolicy.Audit(in, vmpolicy.Options{})
	require.Equal(t, 2, report.ControlPlanes)
	require.Equal(t, 6, report.Machines)
	require.Equal(t, 1, vmpolicy.Audit(in, vmpolicy.Options{Selector: labels.SelectorFromSet(labels.Set{"vcp-cluster": "ocp50"})}).ControlPlanes)
	for i := range in.Machines {
		delete(in.Machines[i].Labels, "vcp-cluster")
		delete(in.Machines[i].Spec.Template.ObjectMeta.Labels, "vcp-cluster")
	}
	require.Equal(t, []string{"members ControlPlane ocp50/ocp50"}, found(vmpolicy.Audit(in, vmpolicy.Options{})))
}

// Workers beside a labelled control plane are none of its members, and none of another one. Whoever selects VMs says
// that they are members.
func TestUnlabelledMachinesBesideAControlPlaneAreLeftAlone(t *testing.T) {
	in := correct(t)
	worker(func(m *kubevirtv1.VirtualMachine) { m.Spec.Template.Spec.EvictionStrategy = nil })(in)
	report := vmpolicy.Audit(in, vmpolicy.Options{})
	require.Equal(t, vmpolicy.Report{ControlPlanes: 1, Machines: 3, Findings: []vmpolicy.Finding{}}, report)
	selected := labels.NewSelector().Add(requirement(t, "none", selection.DoesNotExist))
	require.Equal(t, 2, vmpolicy.Audit(in, vmpolicy.Options{Selector: selected}).ControlPlanes)
	in.Machines[3].Namespace = "workers"
	require.Equal(t, 2, vmpolicy.Audit(in, vmpolicy.Options{}).ControlPlanes)
}

func requirement(t *testing.T, key string, operator selection.Operator) labels.Requirement {
	t.Helper()
	r, err := labels.NewRequirement(key, operator, nil)
	require.NoError(t, err)
	return *r
}

func TestAcceptedRulesFindNothing(t *testing.T) {
	in := correct(t)
	both(pin(0, "host-0"), pin(1, "host-0"))(in)
	require.Equal(t, []string{"shared-disk-host" + plane}, found(vmpolicy.Audit(in, vmpolicy.Options{Accepted: []vmpolicy.Rule{vmpolicy.RulePinnedDisk}})))
}

// A VM that only just parses does no harm.
func TestAnEmptyVMIsAudited(t *testing.T) {
	in := &vmpolicy.Inventory{Machines: []kubevirtv1.VirtualMachine{{ObjectMeta: metav1.ObjectMeta{Name: "a", Namespace: "b"}}}}
	report := vmpolicy.Audit(in, vmpolicy.Options{})
	require.Equal(t, 1, report.Machines)
	require.NotEmpty(t, report.Findings)
	require.Equal(t, vmpolicy.Report{Findings: []vmpolicy.Finding{}}, vmpolicy.Audit(&vmpolicy.Inventory{}, vmpolicy.Options{}))
}
