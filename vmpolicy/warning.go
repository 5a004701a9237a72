package vmpolicy

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Warnings applies the advisory rules, which [Audit] leaves out: a control plane that breaks them works, but is less
// well protected. It returns at most one finding per rule and control plane.
func Warnings(inventory *Inventory, options Options) (warnings []Finding) {
	a := &audit{Inventory: inventory, options: options, planes: indexPlanes(inventory.Planes)}
	for _, p := range controlPlanesOf(inventory, options) {
		if len(p.members) > MaxMembers {
			continue
		}
		for _, problem := range slices.Concat(p.checkOpenedPDB(), p.checkEtcdHealth(), p.checkPriority(), p.checkCPURequests(), p.checkDescheduler()) {
			if !a.accepts(p, problem.rule) {
				warnings = append(warnings, problem.finding(KindControlPlane, p.namespace, p.name))
			}
		}
	}
	return warnings
}

// namesWhere returns the members whose template or running VMI matches.
func (p *controlPlane) namesWhere(match func(*kubevirtv1.VirtualMachineInstanceSpec) bool) (all []string) {
	for _, m := range p.members {
		if match(&m.template.Spec) || m.vmi != nil && match(&m.vmi.Spec) {
			all = append(all, m.vm.Name)
		}
	}
	return all
}

// checkPriority wants a PriorityClass, because the scheduler preempts pods without asking the eviction guard, and
// breaks a PDB if it has to.
func (p *controlPlane) checkPriority() []problem {
	exposed := p.namesWhere(func(s *kubevirtv1.VirtualMachineInstanceSpec) bool { return s.PriorityClassName == "" })
	if exposed == nil {
		return nil
	}
	fix := "set " + specPath + "priorityClassName to " + markers.MemberPriorityClass + ", then restart the members one at a time"
	if isManaged(p.members[0].vm) {
		fix = "check that the PriorityClass " + markers.MemberPriorityClass + " exists, then run: kubevirt-redfish rolling-restart " + p.name + " -n " + p.namespace
	}
	return []problem{{RulePriorityClass,
		fmt.Sprintf("No priority class protects %s: pods with a higher priority can preempt several members at once, despite the PDB.", joinNames(exposed)),
		fix}}
}

// checkDescheduler reads only the templates, because the annotation reaches a running pod without a restart.
func (p *controlPlane) checkDescheduler() []problem {
	exposed := slices.DeleteFunc(slices.Clone(p.members), func(m *member) bool { return optsOutOfDescheduler(&m.template.ObjectMeta) })
	if len(exposed) == 0 {
		return nil
	}
	return []problem{{RuleDescheduler,
		fmt.Sprintf("A descheduler may evict %s to balance load, which restarts a member.", joinNames(names(exposed))),
		"add " + preferNoEviction + `: "true" to spec.template.metadata.annotations of each VM; it needs no restart`}}
}

// checkCPURequests wants a full CPU per vCPU. By default KubeVirt requests a tenth.
func (p *controlPlane) checkCPURequests() []problem {
	starved := p.namesWhere(overcommitsCPU)
	if starved == nil {
		return nil
	}
	return []problem{{RuleCPUOvercommit,
		fmt.Sprintf("Less than one CPU per vCPU is requested for %s: on a busy node etcd can miss heartbeats and lose its leader.", joinNames(starved)),
		"use dedicated CPUs, or set " + specPath + "domain.resources.requests.cpu to the number of vCPUs"}}
}

func overcommitsCPU(spec *kubevirtv1.VirtualMachineInstanceSpec) bool {
	cpu := spec.Domain.CPU
	if cpu == nil || cpu.DedicatedCPUPlacement { // without a topology, the vCPUs follow from the request or an instance type
		return false
	}
	request := spec.Domain.Resources.Requests.Cpu()
	if request.IsZero() {
		request = spec.Domain.Resources.Limits.Cpu()
	}
	vCPUs := int64(max(cpu.Sockets, 1)) * int64(max(cpu.Cores, 1)) * int64(max(cpu.Threads, 1))
	return request.Cmp(*resource.NewQuantity(vCPUs, resource.DecimalSI)) < 0
}
