package capacity

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	podresource "k8s.io/component-helpers/resource"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	cpu    = corev1.ResourceCPU
	memory = corev1.ResourceMemory

	devicePrefix = "devices.kubevirt.io/"

	// millicores is the amount of one CPU.
	millicores = 1000
	// launcherStorage is the ephemeral storage that KubeVirt adds for itself.
	launcherStorage = 50e6
)

// Resources are those of a pod or a container.
type Resources struct{ Requests, Limits Amounts }

// ResourcesOf returns the resources of a pod that exists. As for the scheduler, a resize that its node has refused does not count.
func ResourcesOf(p *corev1.Pod) Resources {
	options := podresource.PodResourcesOptions{UseStatusResources: true}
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

// Resources returns those of the whole pod.
func (l Launcher) Resources() Resources {
	compute, log := l.Compute(), l.consoleLog()
	return Resources{compute.Requests.Plus(1, log.Requests), compute.Limits.Plus(1, log.Limits)}
}

// consoleLog returns the resources of the container that logs the serial console, if there is one.
func (l Launcher) consoleLog() Resources {
	devices := &l.spec.Domain.Devices
	isLoggedByDefault := ptr.Deref(l.config().VirtualMachineOptions, kubevirtv1.VirtualMachineOptions{}).DisableSerialConsoleLog == nil
	if !ptr.Deref(devices.AutoattachSerialConsole, true) || !ptr.Deref(devices.LogSerialConsole, isLoggedByDefault) {
		return Resources{}
	}
	log := Resources{Amounts{cpu: 5, memory: 35e6}, Amounts{cpu: 15, memory: 60e6}}
	for _, configured := range l.config().SupportContainerResources {
		if configured.Type == kubevirtv1.GuestConsoleLog {
			maps.Copy(log.Requests, AmountsOf(configured.Resources.Requests))
			maps.Copy(log.Limits, AmountsOf(configured.Resources.Limits))
		}
	}
	if l.isGuaranteed() {
		log.Requests = log.Limits
	}
	return log
}

// Compute returns the resources of the compute container.
func (l Launcher) Compute() Resources {
	r := l.stated()
	r.Requests[corev1.ResourceEphemeralStorage] += launcherStorage
	if r.Limits[corev1.ResourceEphemeralStorage] > 0 {
		r.Limits[corev1.ResourceEphemeralStorage] += launcherStorage
	}
	l.setCPU(r)
	l.setMemory(r)
	for name, limit := range r.Limits { // as the API server does
		r.Requests[name] = cmp.Or(r.Requests[name], limit)
	}
	// KubeVirt adds the limits that a quota requires.
	for name, limit := range (Amounts{cpu: millicores * l.Cores(), memory: 2 * r.Requests[memory]}) {
		if slices.ContainsFunc(l.Quotas, func(q corev1.ResourceQuota) bool { _, has := q.Spec.Hard["limits."+name]; return has }) {
			r.Limits[name] = cmp.Or(r.Limits[name], limit)
		}
	}
	for _, device := range l.devices() {
		r.Requests[device]++
	}
	return r
}

// stated returns the resources in the spec. A request for CPU or memory defaults to its limit.
func (l Launcher) stated() Resources {
	r := Resources{AmountsOf(l.spec.Domain.Resources.Requests), AmountsOf(l.spec.Domain.Resources.Limits)}
	for _, name := range []corev1.ResourceName{cpu, memory} {
		r.Requests[name] = cmp.Or(r.Requests[name], r.Limits[name])
	}
	return r
}

// isGuaranteed reports whether the pod gets the QoS class Guaranteed.
func (l Launcher) isGuaranteed() bool {
	r := l.stated()
	isAtLimit := func(name corev1.ResourceName) bool { return r.Limits[name] > 0 && r.Requests[name] == r.Limits[name] }
	return l.cpu().DedicatedCPUPlacement || isAtLimit(cpu) && isAtLimit(memory)
}

func (l Launcher) setCPU(r Resources) {
	if l.cpu().DedicatedCPUPlacement {
		r.Requests[cpu] = millicores * (l.Cores() + l.emulatorCPUs())
		r.Limits[cpu] = r.Requests[cpu]
		return
	}
	const ignoredRequest = 100 // KubeVirt's default, which stands for none
	if configured := l.config().CPURequest; configured != nil && configured.MilliValue() != ignoredRequest {
		r.Requests[cpu] = cmp.Or(r.Requests[cpu], configured.MilliValue())
	}
	ratio := int64(cmp.Or(l.developerConfig().CPUAllocationRatio, 10))
	r.Requests[cpu] = cmp.Or(r.Requests[cpu], divideUp(millicores*l.Cores(), ratio))
}

// emulatorCPUs returns the CPUs that are reserved for QEMU itself. An annotation makes the total even, for hosts with SMT.
func (l Launcher) emulatorCPUs() int64 {
	const annotation = kubevirtv1.EmulatorThreadCompleteToEvenParity
	isClusterWide := metav1.HasAnnotation(l.kubeVirt.ObjectMeta, annotation) && l.listsGate("AlignCPUs")
	wantsEvenTotal := isClusterWide || metav1.HasAnnotation(l.member, annotation)
	switch {
	case !l.cpu().IsolateEmulatorThread:
		return 0
	case wantsEvenTotal && l.Cores()%2 == 0:
		return 2
	default:
		return 1
	}
}

func (l Launcher) hugepages() *kubevirtv1.Hugepages {
	return ptr.Deref(l.spec.Domain.Memory, kubevirtv1.Memory{}).Hugepages
}

const noOvercommit = 100

// overcommit returns the guest's memory as a percentage of the request that KubeVirt derives from it.
func (l Launcher) overcommit() int64 {
	isReserved := l.cpu().DedicatedCPUPlacement || l.hugepages() != nil
	if l.stated().Requests[memory] > 0 || isReserved && vmpolicy.IsKubeVirtAtLeast(l.kubeVirt, 10) {
		return noOvercommit
	}
	return int64(cmp.Or(l.developerConfig().MemoryOvercommit, noOvercommit))
}

func (l Launcher) setMemory(r Resources) {
	guest := vmpolicy.GuestMemory(&l.spec.Domain)
	hugepages := l.hugepages()
	request, limit := cmp.Or(r.Requests[memory], guest*noOvercommit/l.overcommit()), r.Limits[memory]
	if l.cpu().DedicatedCPUPlacement {
		limit = request
	}
	var inHugepages int64
	if hugepages != nil {
		inHugepages = guest
		r.Requests[corev1.ResourceName(corev1.ResourceHugePagesPrefix+hugepages.PageSize)] = min(request, guest)
	}
	r.Requests[memory] = max(request-inHugepages, 0)
	if hugepages != nil || !l.spec.Domain.Resources.OvercommitGuestOverhead {
		r.Requests[memory] += l.overhead()
	}
	if limit > 0 {
		r.Limits[memory] = max(limit-inHugepages, 0) + l.overhead()
	}
}

// overhead returns the memory that a launcher needs beside its guest's, in bytes (pkg/hypervisor/kvm/hypervisorbackend.go).
func (l Launcher) overhead() int64 {
	const kilobyte = 1000
	pageTables := divideUp(l.spec.Domain.Resources.Requests.Memory().Value(), kilobyte) * kilobyte / 512 // zero without a request
	bytes := l.overheadMebibytes()*mebibyte + pageTables
	if ratio, err := strconv.ParseFloat(ptr.Deref(l.config().AdditionalGuestMemoryOverheadRatio, ""), 64); err == nil {
		bytes += int64(float64(divideUp(bytes, kilobyte))*(ratio-1)) * kilobyte
	}
	return bytes
}

func (l Launcher) overheadMebibytes() int64 {
	devices := &l.spec.Domain.Devices
	hasSRIOV := slices.ContainsFunc(devices.Interfaces, func(i kubevirtv1.Interface) bool { return i.SRIOV != nil })
	var execProbes int64
	for _, probe := range []*kubevirtv1.Probe{l.spec.LivenessProbe, l.spec.ReadinessProbe} {
		if probe != nil && probe.Exec != nil {
			execProbes++
		}
	}
	processes := int64(220)
	if vmpolicy.IsKubeVirtAtLeast(l.kubeVirt, 10) {
		processes = 217
	}
	const perThread = 8
	total := processes + perThread*(l.Cores()+1) // one thread is for I/O
	for _, extra := range []struct {
		applies   bool
		mebibytes int64
	}{
		{ptr.Deref(devices.AutoattachGraphicsDevice, true), 32},
		{l.architecture() == "arm64", 128},
		{hasSRIOV || len(devices.GPUs)+len(devices.HostDevices) > 0, 1024},
		{execProbes > 0, 100 + 10*execProbes},
		{devices.TPM != nil && ptr.Deref(devices.TPM.Enabled, true), 53},
		{l.isGuaranteed(), 100},
	} {
		if extra.applies {
			total += extra.mebibytes
		}
	}
	return total
}

// devices returns the resources of device plugins, once for each device.
func (l Launcher) devices() []corev1.ResourceName {
	all, devices := slices.Clone(l.NetworkDevices), &l.spec.Domain.Devices
	mayGetPodInterface := ptr.Deref(devices.AutoattachPodInterface, true)
	if len(devices.Interfaces) > 0 || mayGetPodInterface {
		all = append(all, devicePrefix+"tun")
	}
	if !l.developerConfig().UseEmulation {
		all = append(all, devicePrefix+"kvm")
		isVirtio := func(i kubevirtv1.Interface) bool { return cmp.Or(i.Model, kubevirtv1.VirtIO) == kubevirtv1.VirtIO }
		if slices.ContainsFunc(devices.Interfaces, isVirtio) || len(devices.Interfaces) == 0 && mayGetPodInterface {
			all = append(all, devicePrefix+"vhost-net")
		}
	}
	for _, gpu := range devices.GPUs {
		all = append(all, corev1.ResourceName(gpu.DeviceName))
	}
	for _, device := range devices.HostDevices {
		all = append(all, corev1.ResourceName(device.DeviceName))
	}
	return slices.DeleteFunc(all, func(name corev1.ResourceName) bool { return name == "" }) // it comes from a ResourceClaim
}

func divideUp(dividend, divisor int64) int64 { return (dividend + divisor - 1) / divisor }
