package capacity

import (
	"cmp"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	launcherApp = "virt-launcher"
	// olderCPUManagerLabel is what KubeVirt selects before 1.8.
	olderCPUManagerLabel = "cpumanager"
)

// Launcher predicts the pod in which KubeVirt runs a member. It follows pkg/virt-controller/services and pkg/defaults of
// KubeVirt 1.8 to 1.10, and a test on the lab compares it with the pods of each. [Launcher.Unknown] says what it leaves out.
type Launcher struct {
	// NetworkDevices has the node resource of each network that consumes one.
	NetworkDevices []corev1.ResourceName
	// Quotas are those of the namespace. They affect only the limits.
	Quotas []corev1.ResourceQuota

	// member has the labels of the pod and the annotations of the VMI.
	member   metav1.ObjectMeta
	spec     *kubevirtv1.VirtualMachineInstanceSpec
	kubeVirt *kubevirtv1.KubeVirt
}

// LauncherOfVM is for the next start of a VM, which must have a template.
func LauncherOfVM(vm *kubevirtv1.VirtualMachine, kubeVirt *kubevirtv1.KubeVirt) Launcher {
	template := vm.Spec.Template
	member := metav1.ObjectMeta{
		Namespace: vm.Namespace, Name: vm.Name, Annotations: template.ObjectMeta.Annotations,
		Labels: labels.Merge(template.ObjectMeta.Labels, vmpolicy.LauncherLabels(vm.Labels[vmpolicy.ClusterLabel])),
	}
	return Launcher{member: member, spec: &template.Spec, kubeVirt: kubeVirt}
}

// OfVMI returns the launcher of the same member's VMI, which may be from an earlier template.
func (l Launcher) OfVMI(vmi *kubevirtv1.VirtualMachineInstance) Launcher {
	l.spec, l.member.Annotations = &vmi.Spec, vmi.Annotations
	return l
}

// Pod returns the pod.
func (l Launcher) Pod() *Pod {
	p := newPod(&corev1.Pod{ObjectMeta: l.member, Spec: corev1.PodSpec{
		NodeSelector: l.NodeSelector(), Affinity: l.Affinity(),
		Tolerations: l.spec.Tolerations, TopologySpreadConstraints: l.spec.TopologySpreadConstraints,
	}})
	p.VM = l.member.Name
	p.Requests = p.Requests.Plus(1, l.Resources().Requests)
	p.Claims = claimsOf(l.spec)
	return p
}

// NodeSelector returns that of the pod.
func (l Launcher) NodeSelector() map[string]string {
	selector := map[string]string{kubevirtv1.NodeSchedulable: "true"}
	if architecture := l.architecture(); architecture != "" {
		selector[corev1.LabelArchStable] = architecture
	}
	maps.Copy(selector, l.developerConfig().NodeSelectors)
	maps.Copy(selector, l.spec.NodeSelector)
	selector[kubevirtv1.SupportedMachineTypeLabel+l.machineType()] = "true"
	if model := l.cpuModel(); model != kubevirtv1.CPUModeHostModel && model != kubevirtv1.CPUModeHostPassthrough {
		selector[kubevirtv1.CPUModelLabel+model] = "true"
	}
	if l.cpu().DedicatedCPUPlacement {
		selector[l.cpuManagerLabel()] = "true"
	}
	return selector
}

// Affinity returns that of the pod. With the CPU model of its host, a guest must stay off nodes whose model is obsolete.
func (l Launcher) Affinity() *corev1.Affinity {
	if l.cpuModel() != kubevirtv1.CPUModeHostModel {
		return l.spec.Affinity
	}
	affinity := cmp.Or(l.spec.Affinity.DeepCopy(), &corev1.Affinity{})
	nodes := cmp.Or(affinity.NodeAffinity, &corev1.NodeAffinity{})
	anyNode := &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{}}}
	required := cmp.Or(nodes.RequiredDuringSchedulingIgnoredDuringExecution, anyNode)
	notObsolete := corev1.NodeSelectorRequirement{Key: kubevirtv1.NodeHostModelIsObsoleteLabel, Operator: corev1.NodeSelectorOpDoesNotExist}
	for i := range required.NodeSelectorTerms {
		term := &required.NodeSelectorTerms[i]
		term.MatchExpressions = append(term.MatchExpressions, notObsolete)
	}
	affinity.NodeAffinity, nodes.RequiredDuringSchedulingIgnoredDuringExecution = nodes, required
	return affinity
}

// cpuManagerLabel is the older one if the version is unknown, because nodes have that up to 1.9.
func (l Launcher) cpuManagerLabel() string {
	if vmpolicy.IsKubeVirtAtLeast(l.kubeVirt, 8) {
		return kubevirtv1.CPUManager
	}
	return olderCPUManagerLabel
}

func (l Launcher) architecture() string {
	return cmp.Or(l.spec.Architecture, l.kubeVirt.Status.DefaultArchitecture)
}

func (l Launcher) machineType() string {
	perArchitecture := ptr.Deref(l.config().ArchitectureConfiguration, kubevirtv1.ArchConfiguration{})
	configured, builtIn := perArchitecture.Amd64, "q35"
	switch l.architecture() {
	case "arm64":
		configured, builtIn = perArchitecture.Arm64, "virt"
	case "s390x":
		configured, builtIn = perArchitecture.S390x, "s390-ccw-virtio"
	}
	return cmp.Or(
		ptr.Deref(l.spec.Domain.Machine, kubevirtv1.Machine{}).Type,
		l.config().MachineType, // deprecated, but KubeVirt still prefers it
		ptr.Deref(configured, kubevirtv1.ArchSpecificConfiguration{}).MachineType,
		builtIn)
}

func (l Launcher) cpuModel() string {
	if l.architecture() == "arm64" {
		return cmp.Or(l.cpu().Model, kubevirtv1.CPUModeHostPassthrough)
	}
	return cmp.Or(l.cpu().Model, l.config().CPUModel, kubevirtv1.CPUModeHostModel)
}

// Cores returns the number of vCPUs.
func (l Launcher) Cores() int64 { return int64(vmpolicy.GuestCPUs(&l.spec.Domain)) }

func (l Launcher) cpu() kubevirtv1.CPU { return ptr.Deref(l.spec.Domain.CPU, kubevirtv1.CPU{}) }

func (l Launcher) config() *kubevirtv1.KubeVirtConfiguration { return &l.kubeVirt.Spec.Configuration }

func (l Launcher) developerConfig() kubevirtv1.DeveloperConfiguration {
	return ptr.Deref(l.config().DeveloperConfiguration, kubevirtv1.DeveloperConfiguration{})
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
