package preflight

import (
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const cpu, memory = corev1.ResourceCPU, corev1.ResourceMemory

func (f *Facts) launcherOf(vm *kubevirtv1.VirtualMachine) capacity.Launcher {
	l := capacity.LauncherOfVM(vm, &f.cluster.kubeVirt)
	l.Quotas = f.quotas
	if f.cluster.capacity.RequestsNetworkDevices(&f.cluster.kubeVirt) {
		for _, a := range f.attachments {
			l.NetworkDevices = append(l.NetworkDevices, a.Device)
		}
	}
	return l
}

// predictPod returns a member's next pod, corrected by the one that it has.
func (f *Facts) predictPod(vm *kubevirtv1.VirtualMachine) *capacity.Pod {
	launcher := f.launcherOf(vm)
	pod := launcher.Pod()
	if vmi := f.cluster.memberVMIs[client.ObjectKeyFromObject(vm)]; vmi != nil {
		return f.cluster.capacity.Correct(pod, launcher.OfVMI(vmi).Pod())
	}
	return pod
}

// checkUnknownSettings returns nothing if the pods of the starting members can be predicted. For a replacement it leaves out what
// the old VM has too, because that has been seen to run.
func (f *Facts) checkUnknownSettings() Report {
	unknown := capacity.Unknown{}
	for _, vm := range f.starting() {
		maps.Copy(unknown, f.launcherOf(vm).Unknown())
	}
	if f.replacement != nil && member.TemplateOf(f.replacement.oldVM) != nil {
		unknown = unknown.Since(f.launcherOf(f.replacement.oldVM).Unknown())
	}
	if len(unknown) == 0 {
		return nil
	}
	result := doubtful("It is unknown what a member's pod needs for %s, so it may not fit where it otherwise would.", unknown).
		WithFix("check that a VM with these settings starts on the members' nodes")
	result.isUnpredictable = true
	return Report{result}
}

// launcher is that of a representative member.
func (f *Facts) launcher() capacity.Launcher { return f.launcherOf(f.members[0]) }

func (f *Facts) checkCPURequest() Report {
	requests, cores := f.launcher().Compute().Requests, f.launcher().Cores()
	switch {
	case f.accepts(vmpolicy.RuleCPUOvercommit):
		return nil
	case requests[cpu] >= 1000*cores:
		return Report{Passed.Because("A member requests a full CPU for each vCPU.")}
	default:
		const reason = "A member requests %s CPU for %d vCPUs: on a busy node etcd can miss heartbeats and lose its leader."
		fix := fmt.Sprintf("set spec.template.spec.domain.resources.requests.cpu to %d or turn on spec.dedicatedCPUs, "+
			"either of which restarts running members, or add cpu-overcommit to spec.acceptedRules", cores)
		return Report{Warning.Because(reason, requests.Format(cpu), cores).WithFix(fix)}
	}
}

// importer returns the resources of a CDI importer pod.
func (f *Facts) importer() capacity.Resources {
	if r := f.cluster.cdiConfig.Status.DefaultPodResourceRequirements; r != nil {
		return capacity.Resources{Requests: capacity.AmountsOf(r.Requests), Limits: capacity.AmountsOf(r.Limits)}
	}
	return capacity.Resources{Requests: capacity.Amounts{cpu: 100, memory: 60e6}, Limits: capacity.Amounts{cpu: 750, memory: 600e6}}
}
