package capacity

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	podresource "k8s.io/component-helpers/resource"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	cpu    = corev1.ResourceCPU
	memory = corev1.ResourceMemory

	kvm corev1.ResourceName = "devices.kubevirt.io/kvm"

	launcherApp = "virt-launcher"
)

// Resources are those of a pod or a container.
type Resources struct{ Requests, Limits Amounts }

// ResourcesOf returns the resources of a pod that exists.
func ResourcesOf(p *corev1.Pod) Resources {
	var options podresource.PodResourcesOptions
	return Resources{AmountsOf(podresource.PodRequests(p, options)), AmountsOf(podresource.PodLimits(p, options))}
}

// Usage returns a pod's resources under every name that a ResourceQuota can use.
func (r Resources) Usage() Amounts {
	usage := Amounts{corev1.ResourcePods: 1, "count/pods": 1}
	for name, amount := range r.Requests {
		usage[name], usage["requests."+name] = amount, amount
	}
	for name, amount := range r.Limits {
		usage["limits."+name] = amount
	}
	return usage
}

// Launcher predicts the pod in which KubeVirt runs a member.
type Launcher struct {
	// NetworkDevices has the node resource of each network that consumes one.
	NetworkDevices []corev1.ResourceName
	// Quotas are those of the namespace. They affect only the limits.
	Quotas []corev1.ResourceQuota

	member   metav1.ObjectMeta
	spec     *kubevirtv1.VirtualMachineInstanceSpec
	kubeVirt *kubevirtv1.KubeVirtConfiguration
}

// LauncherOfVM is for the next start of a VM, which must have a template.
func LauncherOfVM(vm *kubevirtv1.VirtualMachine, config *kubevirtv1.KubeVirtConfiguration) Launcher {
	podLabels := labels.Merge(vm.Spec.Template.ObjectMeta.Labels, vmpolicy.LauncherLabels(vm.Labels[vmpolicy.ClusterLabel]))
	return Launcher{member: metav1.ObjectMeta{Namespace: vm.Namespace, Name: vm.Name, Labels: podLabels}, spec: &vm.Spec.Template.Spec, kubeVirt: config}
}

// WithSpec returns the launcher of the same member with another spec, such as that of its VMI.
func (l Launcher) WithSpec(spec *kubevirtv1.VirtualMachineInstanceSpec) Launcher {
	l.spec = spec
	return l
}

// Pod returns the pod.
func (l Launcher) Pod() *Pod {
	addedByKubeVirt := labels.Merge(l.developerConfig().NodeSelectors, labels.Set{kubevirtv1.NodeSchedulable: "true"})
	if l.spec.Architecture != "" {
		addedByKubeVirt[corev1.LabelArchStable] = l.spec.Architecture
	}
	p := newPod(&corev1.Pod{ObjectMeta: l.member, Spec: corev1.PodSpec{
		NodeSelector: labels.Merge(l.spec.NodeSelector, addedByKubeVirt), Affinity: l.spec.Affinity,
		Tolerations: l.spec.Tolerations, TopologySpreadConstraints: l.spec.TopologySpreadConstraints,
	}})
	p.VM = l.member.Name
	p.Requests = p.Requests.Plus(1, l.Resources().Requests)
	p.needsCPUManager = l.hasDedicatedCPUs()
	p.Claims = claimsOf(l.spec)
	return p
}

// NextClaims returns the claims with which a VM starts next. Only its VMI, which may be nil, names that of its persistent state.
func NextClaims(vm *kubevirtv1.VirtualMachine, vmi *kubevirtv1.VirtualMachineInstance) (claims []string) {
	if vm.Spec.Template != nil {
		claims = claimsOf(&vm.Spec.Template.Spec)
	}
	if vmi != nil && vmpolicy.StateClaim(vmi) != "" {
		claims = append(claims, vmpolicy.StateClaim(vmi))
	}
	return claims
}

func claimsOf(spec *kubevirtv1.VirtualMachineInstanceSpec) (claims []string) {
	for _, volume := range spec.Volumes {
		if claim := vmpolicy.ClaimName(volume); claim != "" {
			claims = append(claims, claim)
		}
	}
	return claims
}

// Resources returns those of the whole pod, without sidecars.
func (l Launcher) Resources() Resources {
	compute, log := l.Compute(), l.consoleLog()
	return Resources{compute.Requests.Plus(1, log.Requests), compute.Limits.Plus(1, log.Limits)}
}

// consoleLog returns the resources of the container that logs the serial console, if there is one.
func (l Launcher) consoleLog() Resources {
	options := ptr.Deref(l.kubeVirt.VirtualMachineOptions, kubevirtv1.VirtualMachineOptions{})
	if !ptr.Deref(l.spec.Domain.Devices.LogSerialConsole, options.DisableSerialConsoleLog == nil) {
		return Resources{}
	}
	log := Resources{Amounts{cpu: 5, memory: 35e6}, Amounts{cpu: 15, memory: 60e6}}
	if l.hasDedicatedCPUs() {
		log.Requests = log.Limits
	}
	return log
}

// Compute returns the resources of the compute container in KubeVirt 1.9 (pkg/virt-controller/services/renderresources.go).
func (l Launcher) Compute() Resources {
	domain, config := &l.spec.Domain, l.developerConfig()
	guest := ptr.Deref(domain.Memory, kubevirtv1.Memory{})
	size := cmp.Or(guest.Guest, domain.Resources.Requests.Memory()).Value()
	r := Resources{AmountsOf(domain.Resources.Requests), AmountsOf(domain.Resources.Limits)}
	r.Requests[cpu] = cmp.Or(r.Requests[cpu], r.Limits[cpu], 1000*l.Cores()/int64(cmp.Or(config.CPUAllocationRatio, 10)))
	r.Requests[memory] = cmp.Or(r.Requests[memory], size*100/int64(cmp.Or(config.MemoryOvercommit, 100)))
	if guest.Hugepages != nil {
		r.Requests[corev1.ResourceName(corev1.ResourceHugePagesPrefix+guest.Hugepages.PageSize)] = size
		r.Requests[memory] = 0
	}
	r.Requests[memory] += l.overhead()
	if r.Limits[memory] > 0 {
		r.Limits[memory] += l.overhead()
	}
	if l.hasDedicatedCPUs() {
		r.Requests[cpu] = 1000 * l.Cores()
		r.Limits = maps.Clone(r.Requests)
	}
	// KubeVirt adds the limits that a quota requires.
	for name, limit := range (Amounts{cpu: 1000 * l.Cores(), memory: 2 * r.Requests[memory]}) {
		if slices.ContainsFunc(l.Quotas, func(q corev1.ResourceQuota) bool { _, has := q.Spec.Hard["limits."+name]; return has }) {
			r.Limits[name] = cmp.Or(r.Limits[name], limit)
		}
	}
	for _, device := range l.devices() {
		r.Requests[device]++
	}
	return r
}

func (l Launcher) devices() []corev1.ResourceName {
	all := slices.Clone(l.NetworkDevices)
	if !l.developerConfig().UseEmulation {
		all = append(all, kvm)
	}
	for _, gpu := range l.spec.Domain.Devices.GPUs {
		all = append(all, corev1.ResourceName(gpu.DeviceName))
	}
	for _, device := range l.spec.Domain.Devices.HostDevices {
		all = append(all, corev1.ResourceName(device.DeviceName))
	}
	return slices.DeleteFunc(all, func(name corev1.ResourceName) bool { return name == "" }) // it comes from a ResourceClaim
}

// overhead returns a launcher's memory overhead in bytes (KubeVirt's pkg/hypervisor/kvm).
func (l Launcher) overhead() int64 {
	mebibytes := 260 + 8*l.Cores() // launcher processes, an I/O thread, video memory
	if l.spec.Architecture == "arm64" {
		mebibytes += 128
	}
	if slices.ContainsFunc(l.spec.Domain.Devices.Interfaces, func(i kubevirtv1.Interface) bool { return i.SRIOV != nil }) {
		mebibytes += 1024
	}
	if l.spec.ReadinessProbe != nil && l.spec.ReadinessProbe.Exec != nil {
		mebibytes += 110
	}
	if l.hasDedicatedCPUs() {
		mebibytes += 100
	}
	ratio, _ := strconv.ParseFloat(ptr.Deref(l.kubeVirt.AdditionalGuestMemoryOverheadRatio, ""), 64)
	pageTables := l.spec.Domain.Resources.Requests.Memory().Value() / 512 // zero if only memory.guest is set
	return int64(float64(mebibytes*mebibyte+pageTables) * max(ratio, 1))
}

// Cores returns the number of vCPUs.
func (l Launcher) Cores() int64 {
	c := ptr.Deref(l.spec.Domain.CPU, kubevirtv1.CPU{})
	return int64(max(c.Sockets, 1)) * int64(max(c.Cores, 1)) * int64(max(c.Threads, 1))
}

func (l Launcher) hasDedicatedCPUs() bool {
	return l.spec.Domain.CPU != nil && l.spec.Domain.CPU.DedicatedCPUPlacement
}

func (l Launcher) developerConfig() kubevirtv1.DeveloperConfiguration {
	return ptr.Deref(l.kubeVirt.DeveloperConfiguration, kubevirtv1.DeveloperConfiguration{})
}
