package vmpolicy

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net"

	"github.com/google/uuid"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// Labels returns the labels of every object created for a control plane.
func Labels(plane string) map[string]string {
	return map[string]string{ClusterLabel: plane, markers.ManagedBy: markers.Product}
}

// LauncherLabels returns labels that select the members' pods but not their importer pods.
func LauncherLabels(plane string) map[string]string {
	return map[string]string{ClusterLabel: plane, kubevirtv1.AppLabel: "virt-launcher"}
}

// Owner returns a controller reference to plane.
func Owner(plane *v1alpha1.VirtualizedControlPlane) metav1.OwnerReference {
	return *metav1.NewControllerRef(plane, v1alpha1.GroupVersion.WithKind("VirtualizedControlPlane"))
}

// Machine builds a member's VM from a defaulted control plane, sharing no memory with it. The UUID, serial number and
// MAC addresses derive from names or come from spec.members, so installers and DHCP recognize a recreated member. It
// fails only on an invalid template.
func Machine(plane *v1alpha1.VirtualizedControlPlane, index int, caps Capabilities) (*kubevirtv1.VirtualMachine, error) {
	b := builder{plane: plane, spec: plane.Spec.DeepCopy(), index: index, name: NameOf(plane, index), member: memberAt(plane, index), caps: caps}
	template, err := b.addMemberTemplate(b.template())
	if err != nil {
		return nil, fmt.Errorf("spec.members[%d].template: %w", index, err)
	}
	if template, err = applyOverlay(template, plane.Spec.Template); err != nil {
		return nil, fmt.Errorf("spec.template: %w", err)
	}
	delete(template.ObjectMeta.Annotations, record.BootRecordAnnotation) // an overlay may have been copied from a VM
	if err := checkMemoryLimit(&template.Spec.Domain); err != nil {
		return nil, fmt.Errorf("%s: %w", b.name, err)
	}
	strategy := kubevirtv1.RunStrategyHalted
	if plane.Spec.Start {
		strategy = kubevirtv1.RunStrategyAlways
	}
	vm := &kubevirtv1.VirtualMachine{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: plane.Namespace, Name: b.name, Labels: labels.Merge(plane.Spec.BMC.Labels, Labels(plane.Name)),
			Annotations:     map[string]string{kube.HarvesterRunStrategyAnnotation: string(kubevirtv1.RunStrategyAlways)},
			OwnerReferences: []metav1.OwnerReference{Owner(plane)},
		},
		Spec: kubevirtv1.VirtualMachineSpec{RunStrategy: &strategy, Template: template},
	}
	recordApplied(vm)
	if caps.Harvester { // outside the revision, because the VM means the same there
		qualifyNetworks(vm)
		stripRequirements(&template.Spec, isCPUManagerRequirement)
	}
	if !optsOutOfDescheduler(&template.ObjectMeta) { // one of the Defaults, so it must stay out of the revision
		metav1.SetMetaDataAnnotation(&template.ObjectMeta, preferNoEviction, "true")
	}
	return vm, nil
}

// checkMemoryLimit rejects a limit at which the guest would be killed once it uses its memory. KubeVirt accepts one
// under its LiveUpdate strategy. Less than a mebibyte may be missing, because adoption rounds spec.memory up.
func checkMemoryLimit(domain *kubevirtv1.DomainSpec) error {
	const mebibyte = 1 << 20
	limit := domain.Resources.Limits.Memory()
	if limit.IsZero() || domain.Memory == nil || domain.Memory.Guest == nil || domain.Memory.Guest.Value()-limit.Value() < mebibyte {
		return nil
	}
	return fmt.Errorf("its memory limit of %s is below the guest's %s; raise spec.template.spec.domain.resources.limits.memory, or lower spec.memory", limit, domain.Memory.Guest)
}

// builder builds one member's template.
type builder struct {
	plane *v1alpha1.VirtualizedControlPlane
	// spec is a copy, so the result may alias it.
	spec   *v1alpha1.VirtualizedControlPlaneSpec
	index  int
	name   string
	member v1alpha1.Member
	caps   Capabilities
}

func (b builder) template() *kubevirtv1.VirtualMachineInstanceTemplateSpec {
	spec := kubevirtv1.VirtualMachineInstanceSpec{
		Architecture:                  b.spec.Architecture,
		EvictionStrategy:              new(EvictionStrategy),
		PriorityClassName:             b.spec.PriorityClassName,
		TerminationGracePeriodSeconds: &b.spec.TerminationGracePeriodSeconds,
		ReadinessProbe:                b.probe(),
		Domain: kubevirtv1.DomainSpec{
			CPU:    &kubevirtv1.CPU{Sockets: 1, Cores: b.spec.CPU, Threads: 1, DedicatedCPUPlacement: b.spec.DedicatedCPUs},
			Memory: &kubevirtv1.Memory{Guest: new(b.spec.Memory.Quantity())},
		},
	}
	if b.spec.Hugepages != "" {
		spec.Domain.Memory.Hugepages = &kubevirtv1.Hugepages{PageSize: b.spec.Hugepages}
	}
	b.setFirmware(&spec.Domain)
	b.addDisks(&spec)
	b.addUserData(&spec)
	b.addNetworks(&spec)
	b.setPlacement(&spec)
	return &kubevirtv1.VirtualMachineInstanceTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{ClusterLabel: b.plane.Name}}, Spec: spec}
}

func (b builder) probe() *kubevirtv1.Probe {
	p, r := ReadinessProbe(), b.spec.Readiness
	if r.Disabled {
		return nil
	}
	if len(r.Exec) > 0 {
		p.Handler = kubevirtv1.Handler{Exec: &corev1.ExecAction{Command: r.Exec}}
	}
	p.InitialDelaySeconds = cmp.Or(r.InitialDelaySeconds, p.InitialDelaySeconds)
	p.PeriodSeconds = cmp.Or(r.PeriodSeconds, p.PeriodSeconds)
	p.TimeoutSeconds = cmp.Or(r.TimeoutSeconds, p.TimeoutSeconds)
	p.FailureThreshold = cmp.Or(r.FailureThreshold, p.FailureThreshold)
	p.SuccessThreshold = cmp.Or(r.SuccessThreshold, p.SuccessThreshold)
	return p
}

// identity seeds the UUID and MAC addresses. Changing it would re-identify every existing member.
func (b builder) identity() string {
	return markers.Prefix + IdentityNamespace(b.plane) + "/" + b.name
}

func (b builder) setFirmware(domain *kubevirtv1.DomainSpec) {
	firmware := Firmware(b.spec.Firmware)
	if b.spec.Firmware == v1alpha1.FirmwareBIOS {
		firmware = FirmwareBIOS
	}
	id := uuid.NewSHA1(uuid.NameSpaceURL, []byte(b.identity())).String()
	domain.Firmware = &kubevirtv1.Firmware{UUID: types.UID(id), Serial: id, Bootloader: firmware.bootloader()}
	if b.isAdopted() {
		domain.Firmware.Serial = ""
	}
	if efi := domain.Firmware.Bootloader.EFI; efi != nil && b.caps.PersistentEFI {
		efi.Persistent = new(true)
	}
	if firmware == FirmwareSecureBoot {
		domain.Features = &kubevirtv1.Features{SMM: &kubevirtv1.FeatureState{Enabled: new(true)}}
	}
}

// addDisks boots from the root disk, then the CD. Interfaces get a boot order when a Redfish client requests Pxe.
func (b builder) addDisks(spec *kubevirtv1.VirtualMachineInstanceSpec) {
	devices := &spec.Domain.Devices
	disks := disksOf(b.spec)
	if b.isAdopted() {
		disks = b.spec.DataDisks
	}
	for _, d := range disks {
		devices.Disks = append(devices.Disks, kubevirtv1.Disk{
			Name: d.Name, Serial: d.Name, DiskDevice: kubevirtv1.DiskDevice{Disk: &kubevirtv1.DiskTarget{Bus: kubevirtv1.DiskBusVirtio}},
		})
		spec.Volumes = append(spec.Volumes, kubevirtv1.Volume{
			Name: d.Name, VolumeSource: kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: VolumeName(b.name, d.Name)}},
		})
	}
	if !b.isAdopted() {
		devices.Disks[0].BootOrder = new(uint(1))
	}
	if b.caps.EmptyTray {
		bus := kubevirtv1.DiskBusSCSI
		if b.spec.Architecture == "amd64" {
			bus = kubevirtv1.DiskBusSATA
		}
		devices.Disks = append(devices.Disks, kubevirtv1.Disk{
			Name: markers.CdDisk, DiskDevice: kubevirtv1.DiskDevice{CDRom: &kubevirtv1.CDRomTarget{Bus: bus}},
		})
	}
}

func (b builder) addNetworks(spec *kubevirtv1.VirtualMachineInstanceSpec) {
	for _, n := range b.spec.Networks {
		source, binding := kubevirtv1.NetworkSource{Pod: &kubevirtv1.PodNetwork{}}, "masquerade"
		if n.NetworkAttachmentDefinition != "" {
			source, binding = kubevirtv1.NetworkSource{Multus: &kubevirtv1.MultusNetwork{NetworkName: n.NetworkAttachmentDefinition}}, "bridge"
		}
		nic := kubevirtv1.Interface{Name: n.Name, MacAddress: b.mac(n)}
		switch binding = cmp.Or(n.Binding, binding); binding {
		case "bridge":
			nic.Bridge = &kubevirtv1.InterfaceBridge{}
		case "masquerade":
			nic.Masquerade = &kubevirtv1.InterfaceMasquerade{}
		case "sriov":
			nic.SRIOV = &kubevirtv1.InterfaceSRIOV{}
		default:
			nic.Binding = &kubevirtv1.PluginBinding{Name: binding}
		}
		spec.Networks = append(spec.Networks, kubevirtv1.Network{Name: n.Name, NetworkSource: source})
		spec.Domain.Devices.Interfaces = append(spec.Domain.Devices.Interfaces, nic)
	}
}

// mac returns the configured address, or a locally administered one with 40 hashed bits.
func (b builder) mac(n v1alpha1.Network) string {
	if b.index < len(n.MACAddresses) {
		return canonicalMAC(n.MACAddresses[b.index])
	}
	sum := sha256.Sum256([]byte(b.identity() + "/" + n.Name))
	return append(net.HardwareAddr{0x02}, sum[:5]...).String()
}

func (b builder) setPlacement(spec *kubevirtv1.VirtualMachineInstanceSpec) {
	p := b.spec.Placement
	spec.NodeSelector, spec.Tolerations, spec.TopologySpreadConstraints = p.NodeSelector, p.Tolerations, p.TopologySpreadConstraints
	term := AntiAffinity(LauncherLabels(b.plane.Name))
	term.TopologyKey = p.TopologyKey
	anti := &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{term}}
	if p.AntiAffinity == v1alpha1.AntiAffinityPreferred {
		anti = &corev1.PodAntiAffinity{PreferredDuringSchedulingIgnoredDuringExecution: []corev1.WeightedPodAffinityTerm{{Weight: 100, PodAffinityTerm: term}}}
	}
	spec.Affinity = &corev1.Affinity{PodAntiAffinity: anti}
	for i := range spec.TopologySpreadConstraints {
		c := &spec.TopologySpreadConstraints[i]
		c.LabelSelector = cmp.Or(c.LabelSelector, term.LabelSelector)
	}
}
