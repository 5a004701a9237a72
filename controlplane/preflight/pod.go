package preflight

import (
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const cpu, memory = corev1.ResourceCPU, corev1.ResourceMemory

func (f *Facts) launcherOf(vm *kubevirtv1.VirtualMachine) capacity.Launcher {
	l := capacity.LauncherOfVM(vm, &f.cluster.kubeVirt.Spec.Configuration)
	l.Quotas = f.quotas
	for _, a := range f.attachments {
		l.NetworkDevices = append(l.NetworkDevices, a.Device)
	}
	return l
}

// launcher is that of a representative member.
func (f *Facts) launcher() capacity.Launcher { return f.launcherOf(f.members[0]) }

func (f *Facts) checkCPURequest() Report {
	switch requests := f.launcher().Compute().Requests; {
	case f.accepts(vmpolicy.RuleCPUOvercommit):
		return nil
	case requests[cpu] >= 1000*f.launcher().Cores():
		return Report{Passed.Because("A member requests a full CPU for each vCPU.")}
	default:
		return Report{Warning.Because("A member requests %s CPU for %d vCPUs: on a busy node etcd can miss heartbeats and lose its leader.", requests.Format(cpu), f.launcher().Cores()).
			WithFix("set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules")}
	}
}

// importer returns the resources of a CDI importer pod.
func (f *Facts) importer() capacity.Resources {
	if r := f.cluster.cdiConfig.Status.DefaultPodResourceRequirements; r != nil {
		return capacity.Resources{Requests: capacity.AmountsOf(r.Requests), Limits: capacity.AmountsOf(r.Limits)}
	}
	return capacity.Resources{Requests: capacity.Amounts{cpu: 100, memory: 60e6}, Limits: capacity.Amounts{cpu: 750, memory: 600e6}}
}
