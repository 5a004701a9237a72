package vmpolicy_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func noTarget(in *vmpolicy.Inventory) {
	for i := range in.VMs {
		in.VMs[i].Annotations = nil
	}
}

func execProbe(s *kubevirtv1.VirtualMachineInstanceSpec) {
	s.ReadinessProbe.Handler = kubevirtv1.Handler{Exec: &corev1.ExecAction{Command: []string{"etcdctl"}}}
}

func noRequests(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.Resources.Requests = nil }

var (
	etcdHealth    = []vmpolicy.Rule{vmpolicy.RuleEtcdHealth}
	priorityClass = []vmpolicy.Rule{vmpolicy.RulePriorityClass}
	cpuOvercommit = []vmpolicy.Rule{vmpolicy.RuleCPUOvercommit}
)

var advice = map[string]struct {
	edit edit
	want []vmpolicy.Rule
}{
	"unchanged": {combine(), nil},

	"no target":                   {noTarget, etcdHealth},
	"exec probes":                 {combine(noTarget, spec(execProbe)), nil},
	"one exec probe":              {combine(noTarget, spec(execProbe, "control-plane-1")), etcdHealth},
	"exec probes of a managed VM": {combine(noTarget, managed, spec(execProbe)), etcdHealth},
	"health.target":               {combine(noTarget, managed, verdict(quorum.Verdict{})), nil},
	"target Secret is absent":     {verdict(quorum.Verdict{NotConnected: true}), etcdHealth},
	"target shows only nodes":     {verdict(quorum.Verdict{NodesOnly: true}), etcdHealth},
	"only nodes, and exec probes": {combine(managed, spec(execProbe), verdict(quorum.Verdict{NodesOnly: true})), etcdHealth},
	"permissions are missing":     {combine(managed, verdict(quorum.Verdict{Limited: true})), etcdHealth},
	"annotation on a managed VM":  {managed, etcdHealth},

	"no priority class":            {template(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.PriorityClassName = "" }), priorityClass},
	"no priority class on the VMI": {func(in *vmpolicy.Inventory) { in.VMIs[1].Spec.PriorityClassName = "" }, priorityClass},

	"no descheduler opt-out": {func(in *vmpolicy.Inventory) { in.VMs[1].Spec.Template.ObjectMeta.Annotations = nil }, []vmpolicy.Rule{vmpolicy.RuleDescheduler}},

	"no CPU request": {spec(noRequests), cpuOvercommit},
	"more vCPUs":     {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.CPU.Threads = 2 }), cpuOvercommit},
	"dedicated CPUs": {combine(spec(noRequests), spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.Domain.CPU.DedicatedCPUPlacement = true })), nil},
	"only a CPU limit": {spec(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Resources = kubevirtv1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("8")}}
	}), nil},

	"PDB opened for an override":     {combine(managed, verdict(quorum.Verdict{}), openPDB), []vmpolicy.Rule{vmpolicy.RuleDisruptionBudget}},
	"single member that may be down": {combine(spec(execProbe), single, managed, openPDB), nil},
}

func TestAdviceIsAWarningAndNoFinding(t *testing.T) {
	for name, c := range advice {
		t.Run(name, func(t *testing.T) {
			in := compliantInventory(t)
			c.edit(in)
			var got []vmpolicy.Rule
			for _, w := range vmpolicy.Warnings(in, vmpolicy.Options{}) {
				got = append(got, w.Rule)
			}
			require.Equal(t, c.want, got)
			require.Empty(t, vmpolicy.Warnings(in, vmpolicy.Options{Accepted: c.want}))
			require.Empty(t, vmpolicy.Audit(in, vmpolicy.Options{}).Findings)
		})
	}
}
