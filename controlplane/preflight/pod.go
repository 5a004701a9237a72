package preflight

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	podresource "k8s.io/component-helpers/resource"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	cpu    = corev1.ResourceCPU
	memory = corev1.ResourceMemory

	kvm corev1.ResourceName = "devices.kubevirt.io/kvm"
)

type resources struct{ requests, limits quota.Amounts }

func podResources(p *corev1.Pod) resources {
	var options podresource.PodResourcesOptions
	return resources{quota.Of(podresource.PodRequests(p, options)), quota.Of(podresource.PodLimits(p, options))}
}

// launcher estimates a member's pod: the compute and console log containers.
func (f *Facts) launcher() resources {
	n := f.compute()
	options := ptr.Deref(f.cluster.kubeVirt.Spec.Configuration.VirtualMachineOptions, kubevirtv1.VirtualMachineOptions{})
	if !ptr.Deref(f.member().Domain.Devices.LogSerialConsole, options.DisableSerialConsoleLog == nil) {
		return n
	}
	log := resources{quota.Amounts{cpu: 5, memory: 35e6}, quota.Amounts{cpu: 15, memory: 60e6}}
	if f.hasDedicatedCPUs() {
		log.requests = log.limits
	}
	return resources{n.requests.Plus(1, log.requests), n.limits.Plus(1, log.limits)}
}

// compute estimates the compute container of KubeVirt 1.9 (pkg/virt-controller/services/renderresources.go).
func (f *Facts) compute() resources {
	domain := f.member().Domain
	devConfig := ptr.Deref(f.cluster.kubeVirt.Spec.Configuration.DeveloperConfiguration, kubevirtv1.DeveloperConfiguration{})
	guest := ptr.Deref(domain.Memory, kubevirtv1.Memory{})
	size := cmp.Or(guest.Guest, domain.Resources.Requests.Memory()).Value()
	n := resources{quota.Of(domain.Resources.Requests), quota.Of(domain.Resources.Limits)}
	n.requests[cpu] = cmp.Or(n.requests[cpu], n.limits[cpu], 1000*f.cores()/int64(cmp.Or(devConfig.CPUAllocationRatio, 10)))
	n.requests[memory] = cmp.Or(n.requests[memory], size*100/int64(cmp.Or(devConfig.MemoryOvercommit, 100)))
	overhead := f.overhead()
	if guest.Hugepages != nil {
		n.requests[corev1.ResourceName(corev1.ResourceHugePagesPrefix+guest.Hugepages.PageSize)], n.requests[memory] = size, 0
	}
	n.requests[memory] += overhead
	if n.limits[memory] > 0 {
		n.limits[memory] += overhead
	}
	if f.hasDedicatedCPUs() {
		n.requests[cpu] = 1000 * f.cores()
		n.limits = maps.Clone(n.requests)
	}
	// KubeVirt adds the limits that a quota requires.
	for name, limit := range (quota.Amounts{cpu: 1000 * f.cores(), memory: 2 * n.requests[memory]}) {
		if slices.ContainsFunc(f.quotas, func(q corev1.ResourceQuota) bool { _, has := q.Spec.Hard["limits."+name]; return has }) {
			n.limits[name] = cmp.Or(n.limits[name], limit)
		}
	}
	if !devConfig.UseEmulation {
		n.requests[kvm] = 1
	}
	for _, a := range f.attachments {
		if a.device != "" {
			n.requests[a.device]++
		}
	}
	return n
}

// overhead returns a launcher's memory overhead in bytes (KubeVirt's pkg/hypervisor/kvm).
func (f *Facts) overhead() int64 {
	mebibytes := 260 + 8*f.cores() // launcher processes, an I/O thread, video memory
	if f.member().Architecture == "arm64" {
		mebibytes += 128
	}
	if slices.ContainsFunc(f.member().Domain.Devices.Interfaces, func(i kubevirtv1.Interface) bool { return i.SRIOV != nil }) {
		mebibytes += 1024
	}
	if f.hasExecProbe() {
		mebibytes += 110
	}
	if f.hasDedicatedCPUs() {
		mebibytes += 100
	}
	ratio, _ := strconv.ParseFloat(ptr.Deref(f.cluster.kubeVirt.Spec.Configuration.AdditionalGuestMemoryOverheadRatio, ""), 64)
	pageTables := f.member().Domain.Resources.Requests.Memory().Value() / 512 // zero if only memory.guest is set
	return int64(float64(mebibytes*mebibyte+pageTables) * max(ratio, 1))
}

func (f *Facts) cores() int64 {
	c := ptr.Deref(f.member().Domain.CPU, kubevirtv1.CPU{})
	return int64(max(c.Sockets, 1)) * int64(max(c.Cores, 1)) * int64(max(c.Threads, 1))
}

func (f *Facts) hasDedicatedCPUs() bool {
	return ptr.Deref(f.member().Domain.CPU, kubevirtv1.CPU{}).DedicatedCPUPlacement
}

func (f *Facts) checkCPURequest() Report {
	switch requests := f.compute().requests; {
	case f.accepts(vmpolicy.RuleCPUOvercommit):
		return nil
	case requests[cpu] >= 1000*f.cores():
		return Report{Passed.Because("A member requests a full CPU for each vCPU.")}
	default:
		return Report{Warning.Because("A member requests %s CPU for %d vCPUs: on a busy node etcd can miss heartbeats and lose its leader.", requests.Format(cpu), f.cores()).
			WithFix("set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules")}
	}
}

// importer returns the resources of a CDI importer pod.
func (f *Facts) importer() resources {
	if r := f.cluster.cdiConfig.Status.DefaultPodResourceRequirements; r != nil {
		return resources{quota.Of(r.Requests), quota.Of(r.Limits)}
	}
	return resources{quota.Amounts{cpu: 100, memory: 60e6}, quota.Amounts{cpu: 750, memory: 600e6}}
}
