package adopt

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

type vmiSpec = kubevirtv1.VirtualMachineInstanceSpec

// exposed is the label that spec.bmc.labels sets by default.
const exposed = "redfish-enabled"

// describe returns a control plane that builds the VMs as they are, with the policy fields added.
func (s *state) describe() (*v1alpha1.VirtualizedControlPlane, error) {
	plane := &v1alpha1.VirtualizedControlPlane{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "VirtualizedControlPlane"},
		ObjectMeta: metav1.ObjectMeta{Namespace: s.Plane.Namespace, Name: s.Plane.Name},
	}
	spec := &plane.Spec
	if err := s.describeHardware(spec); err != nil {
		return nil, err
	}
	s.describePlacement(spec)
	s.describeReadiness(spec)
	s.describeAnnotations(spec)
	common, err := vmpolicy.Machine(plane, 0, vmpolicy.Capabilities{})
	if err != nil {
		return nil, err
	}
	for _, m := range s.members {
		template, err := remainder(m.pinned, common)
		if err != nil {
			return nil, err
		}
		spec.Members = append(spec.Members, v1alpha1.Member{Name: m.vm.Name, Volumes: s.describeVolumes(m), Template: template})
	}
	spec.RootDisk = spec.Members[0].Volumes[0].Disk
	return plane, nil
}

// shared returns a value that all members have in common. Otherwise it returns the zero value and the name of one that
// differs from the first.
func shared[T any](s *state, of func(*vmiSpec) T) (value T, differs string) {
	first := of(&s.members[0].vm.Spec.Template.Spec)
	for _, m := range s.members {
		if !reflect.DeepEqual(first, of(&m.vm.Spec.Template.Spec)) {
			return value, m.vm.Name
		}
	}
	return first, ""
}

func (s *state) describeHardware(spec *v1alpha1.VirtualizedControlPlaneSpec) error {
	hardware, differs := shared(s, hardwareOf)
	if differs != "" {
		first, other := s.members[0].vm, s.member(differs).vm
		return fmt.Errorf("all members need the same hardware, but %s has %s, and %s has %s",
			first.Name, summary(hardwareOf(&first.Spec.Template.Spec)), other.Name, summary(hardwareOf(&other.Spec.Template.Spec)))
	}
	if i := slices.IndexFunc(hardware.Networks, func(n v1alpha1.Network) bool { return n.Binding == "" }); i >= 0 {
		return fmt.Errorf("interface %s needs the binding bridge, masquerade or sriov, or a binding plugin", hardware.Networks[i].Name)
	}
	*spec = hardware
	spec.Replicas = int32(len(s.members)) //nolint:gosec // at most 5
	for _, m := range s.members {
		spec.TerminationGracePeriodSeconds = max(spec.TerminationGracePeriodSeconds, ptr.Deref(m.vm.Spec.Template.Spec.TerminationGracePeriodSeconds, 0))
	}
	return nil
}

func summary(h v1alpha1.VirtualizedControlPlaneSpec) string {
	return fmt.Sprintf("cpu %d (dedicated: %t), memory %s (hugepages: %s), %s, firmware %s and networks %v",
		h.CPU, h.DedicatedCPUs, h.Memory, cmp.Or(h.Hugepages, "none"), h.Architecture, h.Firmware, h.Networks)
}

func hardwareOf(vm *vmiSpec) v1alpha1.VirtualizedControlPlaneSpec {
	cpu, memory := ptr.Deref(vm.Domain.CPU, kubevirtv1.CPU{}), ptr.Deref(vm.Domain.Memory, kubevirtv1.Memory{})
	spec := v1alpha1.VirtualizedControlPlaneSpec{
		CPU: vmpolicy.GuestCPUs(&vm.Domain), DedicatedCPUs: cpu.DedicatedCPUPlacement,
		Hugepages: ptr.Deref(memory.Hugepages, kubevirtv1.Hugepages{}).PageSize, Architecture: cmp.Or(vm.Architecture, "amd64"),
		Firmware: v1alpha1.FirmwareBIOS, Networks: networksOf(vm),
	}
	spec.Memory = sizeOf(vmpolicy.GuestMemory(&vm.Domain), mebibyte)
	if mode := vmpolicy.BootMode(vm); mode == vmpolicy.FirmwareUEFI || mode == vmpolicy.FirmwareSecureBoot {
		spec.Firmware = v1alpha1.Firmware(mode)
	}
	return spec
}

// sizeOf rounds bytes up to a multiple of unit.
func sizeOf(bytes, unit int64) v1alpha1.Size {
	return v1alpha1.Size(resource.NewQuantity((bytes+unit-1)/unit*unit, resource.BinarySI).String())
}

func networksOf(vm *vmiSpec) (all []v1alpha1.Network) {
	for _, nic := range vm.Domain.Devices.Interfaces {
		network := v1alpha1.Network{Name: nic.Name}
		switch {
		case nic.Bridge != nil:
			network.Binding = "bridge"
		case nic.Masquerade != nil:
			network.Binding = "masquerade"
		case nic.SRIOV != nil:
			network.Binding = "sriov"
		case nic.Binding != nil:
			network.Binding = nic.Binding.Name
		}
		for _, n := range vm.Networks {
			if n.Name == nic.Name && n.Multus != nil {
				network.NetworkAttachmentDefinition = n.Multus.NetworkName
			}
		}
		all = append(all, network)
	}
	return all
}

// describePlacement leaves settings that differ between the members to their templates. Members that share a node may
// have nowhere else to go, so they get preferred anti-affinity.
func (s *state) describePlacement(spec *v1alpha1.VirtualizedControlPlaneSpec) {
	p := &spec.Placement
	p.NodeSelector, _ = shared(s, func(vm *vmiSpec) map[string]string { return vm.NodeSelector })
	p.Tolerations, _ = shared(s, func(vm *vmiSpec) []corev1.Toleration { return vm.Tolerations })
	spec.PriorityClassName, _ = shared(s, func(vm *vmiSpec) string { return vm.PriorityClassName })
	p.AntiAffinity = v1alpha1.AntiAffinityRequired
	occupied := map[string]bool{}
	for _, m := range s.members {
		if m.vmi == nil || m.vmi.Status.NodeName == "" {
			continue
		}
		if occupied[m.vmi.Status.NodeName] {
			p.AntiAffinity = v1alpha1.AntiAffinityPreferred
		}
		occupied[m.vmi.Status.NodeName] = true
	}
}

// describeReadiness keeps a guest agent probe. Without one, it disables the default probe if a guest would fail it.
func (s *state) describeReadiness(spec *v1alpha1.VirtualizedControlPlaneSpec) {
	for _, m := range s.members {
		if p := m.vm.Spec.Template.Spec.ReadinessProbe; p != nil && (p.GuestAgentPing != nil || p.Exec != nil) {
			spec.Readiness = v1alpha1.Readiness{
				Exec: ptr.Deref(p.Exec, corev1.ExecAction{}).Command, InitialDelaySeconds: p.InitialDelaySeconds, PeriodSeconds: p.PeriodSeconds,
				TimeoutSeconds: p.TimeoutSeconds, FailureThreshold: p.FailureThreshold, SuccessThreshold: p.SuccessThreshold,
			}
			return
		}
	}
	started := slices.ContainsFunc(s.members, func(m *member) bool { return m.vmi != nil })
	spec.Readiness.Disabled = started && !slices.ContainsFunc(s.members, hasAgent)
}

func hasAgent(m *member) bool {
	return m.vmi != nil && slices.ContainsFunc(m.vmi.Status.Conditions, func(c kubevirtv1.VirtualMachineInstanceCondition) bool {
		return c.Type == kubevirtv1.VirtualMachineInstanceAgentConnected && c.Status == corev1.ConditionTrue
	})
}

// describeAnnotations carries over the settings of an unmanaged control plane, and exposes no VM that was hidden.
func (s *state) describeAnnotations(spec *v1alpha1.VirtualizedControlPlaneSpec) {
	for _, m := range s.members {
		if d := v1alpha1.Duration(m.vm.Annotations[markers.Stabilization]); d.Value() > spec.Health.Stabilization.Value() {
			spec.Health.Stabilization = d
		}
		if name := m.vm.Annotations[markers.TargetSecret]; name != "" {
			spec.Health.Target = &v1alpha1.Target{SecretName: name}
		}
		if m.vm.Annotations[markers.ResetProtection] == "Refuse" {
			spec.BMC.ResetProtection = "Refuse"
		}
		if value := m.vm.Labels[exposed]; value != "true" {
			spec.BMC.Labels = map[string]string{exposed: cmp.Or(value, "false")}
		}
	}
}

func (s *state) describeVolumes(m *member) (all []v1alpha1.MemberVolume) {
	for _, name := range vmpolicy.DiskClaims(m.vm) {
		claim := find(s.claims.Items, name).Spec
		disk := v1alpha1.Disk{
			Size: diskSize(&claim, find(s.dataVolumes.Items, name)), StorageClassName: ptr.Deref(claim.StorageClassName, ""), VolumeMode: ptr.Deref(claim.VolumeMode, ""),
		}
		if len(claim.AccessModes) == 1 {
			disk.AccessMode = claim.AccessModes[0]
		}
		all = append(all, v1alpha1.MemberVolume{ClaimName: name, Disk: disk})
	}
	return all
}

// checkSpec fails unless the control plane builds each VM with the identity and disks that it has.
func (s *state) checkSpec() error {
	for _, m := range s.members {
		if !s.isUnadopted(m) {
			continue
		}
		want, err := s.desired(m)
		if err == nil {
			_, err = vmpolicy.Adopt(want, m.pinned)
		}
		if err != nil {
			return fmt.Errorf("cannot adopt VM %s: %w", m.vm.Name, err)
		}
	}
	return nil
}

func (s *state) desired(m *member) (*kubevirtv1.VirtualMachine, error) {
	return vmpolicy.Machine(s.plane, vmpolicy.IndexOf(s.plane, m.vm.Name), vmpolicy.Capabilities{})
}

// warn names what the spec does not protect.
func (s *state) warn() {
	if s.plane.Spec.Readiness.Disabled && s.plane.Spec.Health.Target == nil {
		s.Warn("no guest runs a guest agent, so no member is healthy until you run: kubevirt-redfish connect " + s.Plane.Name)
	}
	if p := quorum.PredictConnectionProblem(&quorum.Objects{Namespace: s.Plane.Namespace, Name: s.Plane.Name, Plane: s.plane}); p.Exists() {
		s.Warn("drains and rollouts will wait: " + p.String())
	}
	for _, m := range s.members {
		s.warnOfRunStrategy(m.vm)
		kept := vmpolicy.AdoptedTemplate(m.vm).Spec.Volumes
		for _, v := range m.vm.Spec.Template.Spec.Volumes {
			if !slices.ContainsFunc(kept, func(k kubevirtv1.Volume) bool { return k.Name == v.Name }) {
				s.Warn(fmt.Sprintf("volume %s of %s is a medium or hotplugged: it stays attached, but a recreated VM will not have it", v.Name, m.vm.Name))
			}
		}
	}
}

// warnOfRunStrategy reports the lint finding that blocks drains, because adoption never changes the run strategy.
func (s *state) warnOfRunStrategy(vm *kubevirtv1.VirtualMachine) {
	for _, f := range vmpolicy.Audit(&vmpolicy.Inventory{VMs: []kubevirtv1.VirtualMachine{*vm}}, vmpolicy.Options{}).Findings {
		if f.Rule == vmpolicy.RuleRunStrategy {
			s.Warn(fmt.Sprintf("evictions and restarts of %s will be refused. %s Fix: %s", vm.Name, f.Reason, f.Fix))
		}
	}
}
