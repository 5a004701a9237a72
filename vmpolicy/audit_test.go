package vmpolicy_test

import (
	"encoding/json"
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

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// findingKeys formats findings as "rule kind namespace/name".
func findingKeys(report vmpolicy.Report) []string {
	all := []string{}
	for _, f := range report.Findings {
		all = append(all, strings.Join([]string{string(f.Rule), string(f.Kind), f.Namespace + "/" + f.Name}, " "))
	}
	return all
}

// perMember returns the same finding key for all three members.
func perMember(rule, member string) (all []string) {
	for _, i := range []string{"0", "1", "2"} {
		all = append(all, rule+" VirtualMachine "+member+i)
	}
	return all
}

// edit changes the inventory of a correct control plane.
type edit func(*vmpolicy.Inventory)

// spec edits the template and VMI of the named members, or of all if none is named.
func spec(change func(*kubevirtv1.VirtualMachineInstanceSpec), members ...string) edit {
	return func(in *vmpolicy.Inventory) {
		template(change, members...)(in)
		for i := range in.VMIs {
			if len(members) == 0 || slices.Contains(members, in.VMIs[i].Name) {
				change(&in.VMIs[i].Spec)
			}
		}
	}
}

// template is like spec but leaves the VMIs unchanged.
func template(change func(*kubevirtv1.VirtualMachineInstanceSpec), members ...string) edit {
	return func(in *vmpolicy.Inventory) {
		for i := range in.VMs {
			if len(members) == 0 || slices.Contains(members, in.VMs[i].Name) {
				change(&in.VMs[i].Spec.Template.Spec)
			}
		}
	}
}

// vm changes member control-plane-1.
func vm(change func(*kubevirtv1.VirtualMachine)) edit {
	return func(in *vmpolicy.Inventory) { change(&in.VMs[1]) }
}

func pdb(change func(*policyv1.PodDisruptionBudgetSpec)) edit {
	return func(in *vmpolicy.Inventory) { change(&in.PDBs[0].Spec) }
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

// pin restricts a PV to one node.
func pin(volume int, node string) edit {
	return func(in *vmpolicy.Inventory) {
		in.Volumes[volume].Spec.NodeAffinity.Required.NodeSelectorTerms[0].MatchExpressions[0].Values = []string{node}
	}
}

// worker adds a non-member VM.
func worker(change func(*kubevirtv1.VirtualMachine)) edit {
	return func(in *vmpolicy.Inventory) {
		w := in.VMs[0].DeepCopy()
		w.Name, w.Labels = "worker-0", map[string]string{"role": "worker"}
		w.Spec.Template.ObjectMeta.Labels = map[string]string{"role": "worker"}
		w.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = "02:00:00:bb:00:00"
		change(w)
		in.VMs = append(in.VMs, *w)
	}
}

// relabel replaces the labels of all VMs, templates and VMIs.
func relabel(set map[string]string) edit {
	return func(in *vmpolicy.Inventory) {
		for i := range in.VMs {
			in.VMs[i].Labels, in.VMs[i].Spec.Template.ObjectMeta.Labels, in.VMIs[i].Labels = set, set, set
		}
	}
}

// stateClaim gives control-plane-1 a PVC for EFI variables on host-1, as the VMI and the PVC's label report it.
func stateClaim(in *vmpolicy.Inventory) {
	claim, volume := in.Claims[1].DeepCopy(), in.Volumes[1].DeepCopy()
	claim.Name, claim.Labels = "persistent-state-for-control-plane-1-x7k2p", map[string]string{"persistent-state-for": "control-plane-1"}
	claim.Spec.VolumeName, volume.Name = "state", "state"
	in.Claims, in.Volumes = append(in.Claims, *claim), append(in.Volumes, *volume)
	pin(len(in.Volumes)-1, "host-1")(in)
	in.VMs[1].Spec.Template.Spec.Domain.Firmware.Bootloader.EFI.Persistent = new(true)
	in.VMIs[1].Status.VolumeStatus = []kubevirtv1.VolumeStatus{
		{Name: "persistent-state-for-this-vm", PersistentVolumeClaimInfo: &kubevirtv1.PersistentVolumeClaimInfo{ClaimName: claim.Name}},
	}
}

func stopped(in *vmpolicy.Inventory) { in.VMIs = nil }

// managed makes a VirtualizedControlPlane the controller of the VMs and the PDB.
func managed(in *vmpolicy.Inventory) {
	owners := []metav1.OwnerReference{vmpolicy.Owner(&v1alpha1.VirtualizedControlPlane{})}
	in.PDBs[0].OwnerReferences = owners
	for i := range in.VMs {
		in.VMs[i].OwnerReferences = owners
	}
}

func single(in *vmpolicy.Inventory) { in.VMs, in.VMIs = in.VMs[:1], in.VMIs[:1] }

func annotated(key, value string) edit {
	return vm(func(m *kubevirtv1.VirtualMachine) { metav1.SetMetaDataAnnotation(&m.ObjectMeta, key, value) })
}

func verdict(v quorum.Verdict) edit {
	text, _ := json.Marshal(v)
	return annotated(markers.TargetHealth, string(text))
}

var (
	noProbe = spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.ReadinessProbe = nil })
	openPDB = pdb(withMinAvailable(intstr.FromInt(0)))
)

func combine(edits ...edit) edit {
	return func(in *vmpolicy.Inventory) {
		for _, e := range edits {
			e(in)
		}
	}
}

func unchanged(*kubevirtv1.VirtualMachine) {}

var members = labels.SelectorFromSet(labels.Set{"vcp-cluster": "prod"})

func TestCompliantVariantsHaveNoFindings(t *testing.T) {
	tests := map[string]edit{
		"unchanged": func(*vmpolicy.Inventory) {},
		"not yet installed": func(in *vmpolicy.Inventory) {
			in.VMIs = nil
			in.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
		},
		"spec.running":              vm(func(m *kubevirtv1.VirtualMachine) { m.Spec.RunStrategy, m.Spec.Running = nil, new(true) }),
		"no cluster-scoped objects": func(in *vmpolicy.Inventory) { in.Nodes, in.Volumes, in.KubeVirts = nil, nil, nil },
		"single member": func(in *vmpolicy.Inventory) {
			in.VMs, in.VMIs = in.VMs[:1], in.VMIs[:1]
			in.VMs[0].Spec.Template.Spec.Affinity = nil
			in.VMIs[0].Spec.Affinity = nil
			in.PDBs[0].Spec.MinAvailable = new(intstr.FromInt(1))
		},
		"five members": func(in *vmpolicy.Inventory) {
			for i, name := range []string{"control-plane-3", "control-plane-4"} {
				m := in.VMs[0].DeepCopy()
				m.Name = name
				m.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = []string{"02:00:00:aa:00:03", "02:00:00:aa:00:04"}[i]
				in.VMs = append(in.VMs, *m)
			}
			in.PDBs[0].Spec.MinAvailable = new(intstr.FromInt(4))
		},
		"exec probe": spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			s.ReadinessProbe.Handler = kubevirtv1.Handler{Exec: &corev1.ExecAction{Command: []string{"etcdctl", "endpoint", "health"}}}
		}),
		"a probe over the pod network": spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			s.ReadinessProbe.Handler = kubevirtv1.Handler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt(6443)}}
			s.Networks = []kubevirtv1.Network{*kubevirtv1.DefaultPodNetwork()}
		}),
		"explicit BIOS": spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			s.Domain.Firmware.Bootloader = &kubevirtv1.Bootloader{BIOS: &kubevirtv1.BIOS{}}
		}),
		"the firmware of its architecture": spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Architecture, s.Domain.Firmware = "arm64", nil }),
		"firmware and grace period of a preference": combine(template(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			s.Domain.Firmware, s.TerminationGracePeriodSeconds = nil, nil
		}, "control-plane-1"), vm(func(m *kubevirtv1.VirtualMachine) { m.Spec.Preference = &kubevirtv1.PreferenceMatcher{Name: "p"} })),
		"a topology spread": spec(spread(func(*corev1.TopologySpreadConstraint) {})),
		"anti-affinity by another topology": combine(spec(required(func(term *corev1.PodAffinityTerm) { term.TopologyKey = "rack" })), func(in *vmpolicy.Inventory) {
			for i := range in.Nodes {
				in.Nodes[i].Labels["rack"] = in.Nodes[i].Name
			}
		}),
		"anti-affinity in its namespace by name": spec(required(func(term *corev1.PodAffinityTerm) { term.Namespaces = []string{"prod"} })),
		"anti-affinity in all namespaces":        spec(required(func(term *corev1.PodAffinityTerm) { term.NamespaceSelector = &metav1.LabelSelector{} })),
		"custom labels":                          combine(relabel(map[string]string{"c": "1"}), pdb(func(s *policyv1.PodDisruptionBudgetSpec) { s.Selector = selecting(map[string]string{"c": "1"}) }), spec(required(func(term *corev1.PodAffinityTerm) { term.LabelSelector = selecting(map[string]string{"c": "1"}) }))),
		"PDB for all launchers": pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
			s.Selector = selecting(map[string]string{"kubevirt.io": "virt-launcher"})
		}),
		"with workers": worker(unchanged),
		"PDB for workers": combine(worker(unchanged), func(in *vmpolicy.Inventory) {
			b := in.PDBs[0].DeepCopy()
			b.Name, b.Spec.Selector = "workers", selecting(map[string]string{"role": "worker"})
			in.PDBs = append(in.PDBs, *b)
		}),
		"PDB in another namespace": func(in *vmpolicy.Inventory) {
			b := in.PDBs[0].DeepCopy()
			b.Namespace = "other"
			in.PDBs = append(in.PDBs, *b)
		},
		"IfHealthyBudget": pdb(func(s *policyv1.PodDisruptionBudgetSpec) {
			s.UnhealthyPodEvictionPolicy = new(policyv1.IfHealthyBudget)
		}),
		"duplicate MACs behind masquerade": spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
			nic := &s.Domain.Devices.Interfaces[0]
			nic.MacAddress = "02:00:00:aa:00:00"
			nic.Bridge, nic.Masquerade = nil, &kubevirtv1.InterfaceMasquerade{}
		}),
		"worker's MAC behind masquerade": worker(func(m *kubevirtv1.VirtualMachine) {
			nic := &m.Spec.Template.Spec.Domain.Devices.Interfaces[0]
			nic.MacAddress, nic.Bridge, nic.Masquerade = "02:00:00:aa:00:00", nil, &kubevirtv1.InterfaceMasquerade{}
		}),
		"no probe, connected target":          combine(noProbe, managed, verdict(quorum.Verdict{})),
		"no probe, guarded with a target":     combine(noProbe, annotated(markers.Guard, "true")),
		"single member that may be down":      combine(single, managed, openPDB),
		"PDB opened for an override":          combine(managed, openPDB, pdb(func(s *policyv1.PodDisruptionBudgetSpec) { s.UnhealthyPodEvictionPolicy = new(policyv1.AlwaysAllow) })),
		"PDB raised by the controller":        combine(managed, pdb(withMinAvailable(intstr.FromInt(3)))),
		"state PVC that is no longer mounted": combine(stateClaim, stopped, template(efi(nil))),
		"finished VMI": func(in *vmpolicy.Inventory) {
			in.VMIs[1].Status.NodeName, in.VMIs[1].Status.Phase = "host-0", kubevirtv1.Succeeded
		},
		"migratable, and updates do not migrate": func(in *vmpolicy.Inventory) { migratable(&in.VMIs[0]) },
		"updates migrate, not migratable":        kubeVirt(func(k *kubevirtv1.KubeVirtSpec) { k.WorkloadUpdateStrategy.WorkloadUpdateMethods = migrating }),
		"single node with local disks":           combine(func(in *vmpolicy.Inventory) { in.Nodes = in.Nodes[:1] }, pin(0, "host-0"), pin(1, "host-0")),
		"a redfish client asked for its firmware": vm(func(m *kubevirtv1.VirtualMachine) {
			m.Annotations = map[string]string{"redfish.boot.source.override.mode": "UEFI"}
		}),
	}
	for name, change := range tests {
		t.Run(name, func(t *testing.T) {
			in := compliantInventory(t)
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

// The VMs from the OpenShift documentation have exactly these known gaps.
func TestDocumentedRecipes(t *testing.T) {
	old := []string{"disruption-budget ControlPlane ocp422/ocp422"}
	for _, name := range []string{"0", "1", "2"} {
		for _, rule := range []string{"eviction-strategy", "readiness-probe", "anti-affinity", "firmware", "mac-address", "termination-grace-period"} {
			old = append(old, rule+" VirtualMachine ocp422/master-"+name)
		}
	}
	require.Equal(t, old, findingKeys(vmpolicy.Audit(fixture(t, "recipe-4.22.yaml"), vmpolicy.Options{})))
	var newer []string
	for _, name := range []string{"0", "1", "2"} {
		for _, rule := range []string{"firmware", "mac-address", "termination-grace-period"} {
			newer = append(newer, rule+" VirtualMachine ocp50/control-plane-"+name)
		}
	}
	report := vmpolicy.Audit(fixture(t, "recipe-5.0.yaml"), vmpolicy.Options{})
	require.Equal(t, newer, findingKeys(report))
	require.Equal(t, 3, report.Machines)
}

func TestSuggestedFixesClearFindings(t *testing.T) {
	in := fixture(t, "recipe-4.22.yaml")
	pods := map[string]string{vmpolicy.ClusterLabel: "ocp422"}
	require.Contains(t, vmpolicy.Audit(in, vmpolicy.Options{}).Findings[0].Fix, `"minAvailable":2`)
	for i := range in.VMs {
		m := &in.VMs[i]
		m.Labels[vmpolicy.ClusterLabel], m.Spec.Template.ObjectMeta.Labels[vmpolicy.ClusterLabel] = "ocp422", "ocp422"
		s := &m.Spec.Template.Spec
		s.EvictionStrategy = new(vmpolicy.EvictionStrategy)
		s.ReadinessProbe = vmpolicy.ReadinessProbe()
		s.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{vmpolicy.AntiAffinity(pods)}}}
		s.TerminationGracePeriodSeconds = new(int64(vmpolicy.TerminationGracePeriod))
		s.Domain.Firmware = &kubevirtv1.Firmware{Bootloader: &kubevirtv1.Bootloader{EFI: &kubevirtv1.EFI{SecureBoot: new(false)}}}
		s.Domain.Devices.Interfaces[0].MacAddress = "02:00:00:00:00:0" + m.Name[len(m.Name)-1:]
	}
	in.PDBs = []policyv1.PodDisruptionBudget{{ObjectMeta: metav1.ObjectMeta{Name: "b", Namespace: "ocp422"}, Spec: vmpolicy.PDBSpec(3, pods)}}
	require.Empty(t, vmpolicy.Audit(in, vmpolicy.Options{}).Findings)
}

func TestFirmwareMustMatchBootMode(t *testing.T) {
	tests := map[string]struct {
		firmware vmpolicy.Firmware
		change   func(*kubevirtv1.VirtualMachineInstanceSpec)
		want     string
	}{
		"secure boot as expected":      {vmpolicy.FirmwareSecureBoot, func(*kubevirtv1.VirtualMachineInstanceSpec) {}, ""},
		"secure boot by default":       {vmpolicy.FirmwareSecureBoot, efi(nil), ""},
		"UEFI as expected":             {vmpolicy.FirmwareUEFI, efi(new(false)), ""},
		"BIOS by default, as expected": {vmpolicy.FirmwareBIOS, func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Firmware = nil }, ""},
		"UEFI for secure boot":         {vmpolicy.FirmwareSecureBoot, efi(new(false)), `"secureBoot":true`},
		"secure boot for UEFI":         {vmpolicy.FirmwareUEFI, efi(nil), `"secureBoot":false`},
		"BIOS by default, for UEFI":    {vmpolicy.FirmwareUEFI, func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Firmware = nil }, `{"efi"`},
		"UEFI for BIOS":                {vmpolicy.FirmwareBIOS, efi(new(false)), `{"bios":{}}`},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			in := compliantInventory(t)
			spec(test.change)(in)
			report := vmpolicy.Audit(in, vmpolicy.Options{Firmware: test.firmware})
			if test.want == "" {
				require.Empty(t, report.Findings)
				return
			}
			require.Equal(t, perMember("firmware", "prod/control-plane-"), findingKeys(report))
			require.Contains(t, report.Findings[0].Fix, test.want)
		})
	}
}

func efi(secure *bool) func(*kubevirtv1.VirtualMachineInstanceSpec) {
	return func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Firmware.Bootloader = &kubevirtv1.Bootloader{EFI: &kubevirtv1.EFI{SecureBoot: secure}}
	}
}

func TestClusterLabelSeparatesControlPlanes(t *testing.T) {
	in := fixture(t, "recipe-5.0.yaml", "recipe-4.22.yaml")
	for i := range in.VMs {
		in.VMs[i].Namespace = "ocp50"
		if in.VMs[i].Labels["vcp-cluster"] == "" {
			in.VMs[i].Labels["vcp-cluster"] = "ocp422"
		}
	}
	report := vmpolicy.Audit(in, vmpolicy.Options{})
	require.Equal(t, 2, report.ControlPlanes)
	require.Equal(t, 6, report.Machines)
	require.Equal(t, 1, vmpolicy.Audit(in, vmpolicy.Options{Selector: labels.SelectorFromSet(labels.Set{"vcp-cluster": "ocp50"})}).ControlPlanes)
	for i := range in.VMs {
		delete(in.VMs[i].Labels, "vcp-cluster")
		delete(in.VMs[i].Spec.Template.ObjectMeta.Labels, "vcp-cluster")
	}
	require.Equal(t, []string{"members ControlPlane ocp50/ocp50"}, findingKeys(vmpolicy.Audit(in, vmpolicy.Options{})))
}

func TestUnlabelledVMsAreIgnoredUnlessSelected(t *testing.T) {
	in := compliantInventory(t)
	worker(func(m *kubevirtv1.VirtualMachine) { m.Spec.Template.Spec.EvictionStrategy = nil })(in)
	report := vmpolicy.Audit(in, vmpolicy.Options{})
	require.Equal(t, vmpolicy.Report{ControlPlanes: 1, Machines: 3, Findings: []vmpolicy.Finding{}}, report)
	selected := labels.NewSelector().Add(requirement(t, "none", selection.DoesNotExist))
	require.Equal(t, 2, vmpolicy.Audit(in, vmpolicy.Options{Selector: selected}).ControlPlanes)
	in.VMs[3].Namespace = "workers"
	require.Equal(t, 2, vmpolicy.Audit(in, vmpolicy.Options{}).ControlPlanes)
}

func TestDeclaredWorkersCanBeSkipped(t *testing.T) {
	in := compliantInventory(t)
	worker(func(m *kubevirtv1.VirtualMachine) { m.Namespace = "workers" })(in)
	in.VMs[0].Labels["role"] = "worker" // the label of its control plane counts for more
	everything := labels.NewSelector().Add(requirement(t, "none", selection.DoesNotExist))
	for _, selector := range []labels.Selector{nil, everything} {
		report := vmpolicy.Audit(in, vmpolicy.Options{Selector: selector, SkipWorkers: true})
		require.Equal(t, vmpolicy.Report{ControlPlanes: 1, Machines: 3, Findings: []vmpolicy.Finding{}}, report)
	}
}

func requirement(t *testing.T, key string, operator selection.Operator) labels.Requirement {
	t.Helper()
	r, err := labels.NewRequirement(key, operator, nil)
	require.NoError(t, err)
	return *r
}

func TestAcceptedRulesFindNothing(t *testing.T) {
	in := compliantInventory(t)
	combine(pin(0, "host-0"), pin(1, "host-0"))(in)
	require.Equal(t, []string{"shared-disk-host" + plane}, findingKeys(vmpolicy.Audit(in, vmpolicy.Options{Accepted: []vmpolicy.Rule{vmpolicy.RulePinnedDisk}})))
}

// A minimal VM must not cause a panic.
func TestAnEmptyVMIsAudited(t *testing.T) {
	in := &vmpolicy.Inventory{VMs: []kubevirtv1.VirtualMachine{{ObjectMeta: metav1.ObjectMeta{Name: "a", Namespace: "b"}}}}
	report := vmpolicy.Audit(in, vmpolicy.Options{})
	require.Equal(t, 1, report.Machines)
	require.NotEmpty(t, report.Findings)
	require.Equal(t, vmpolicy.Report{Findings: []vmpolicy.Finding{}}, vmpolicy.Audit(&vmpolicy.Inventory{}, vmpolicy.Options{}))
}
