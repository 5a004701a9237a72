package vmpolicy

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// GuestCPUs returns the number of vCPUs that KubeVirt gives a guest whose VM has no instance type.
func GuestCPUs(domain *kubevirtv1.DomainSpec) uint32 {
	cpu := ptr.Deref(domain.CPU, kubevirtv1.CPU{})
	if cpu.Sockets+cpu.Cores+cpu.Threads > 0 {
		return max(cpu.Sockets, 1) * max(cpu.Cores, 1) * max(cpu.Threads, 1)
	}
	// Without a topology, KubeVirt counts the resources.
	count := cmp.Or(domain.Resources.Limits.Cpu().Value(), domain.Resources.Requests.Cpu().Value(), 1)
	return uint32(min(count, 1<<16)) //nolint:gosec // bounded
}

// GuestMemory returns the bytes of such a guest, or 0 if the domain states no size.
func GuestMemory(domain *kubevirtv1.DomainSpec) int64 {
	guest := ptr.Deref(ptr.Deref(domain.Memory, kubevirtv1.Memory{}).Guest, resource.Quantity{})
	return cmp.Or(guest.Value(), domain.Resources.Requests.Memory().Value(), domain.Resources.Limits.Memory().Value())
}
