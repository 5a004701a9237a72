package render

import (
	"cmp"
	"crypto/sha1" //nolint:gosec // version 5 UUIDs are defined with SHA-1
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// Input is what a system's description depends on besides the machine.
type Input struct {
	ID  redfish.SystemID
	Now time.Time
	// UnreachableSince is the start of the current API server outage, or zero.
	UnreachableSince time.Time
	// Unconfirmed is true if the cache shows the VM as off, and a read of the API server has failed to confirm that.
	Unconfirmed bool
	// ForceDenied is true if RBAC denies both ways to skip the grace period.
	ForceDenied bool
	// Unverified is the configured default for TLS verification of image servers.
	Unverified bool
	PVCSize    func(model.Key) int64
	Claims     model.Claims
	// Capabilities is nil until they have been detected.
	Capabilities *model.Capabilities
	ImageAccess  model.ImageAccess
}

// isOutOfDate reports whether the cache may be.
func (in *Input) isOutOfDate() bool { return in.Unconfirmed || !in.UnreachableSince.IsZero() }

// System describes a machine as a Redfish system.
func System(m *model.Machine, in Input) *redfish.System {
	power, status := statusOf(m, in)
	hw := m.Hardware()
	unknown := hw == nil
	if unknown {
		hw = &m.VM.Template // good for disks and interfaces, but not for CPUs and memory
	}
	s := &redfish.System{
		ID: in.ID, UUID: firmwareUUID(m, hw), SerialNumber: hw.Serial, AssetTag: m.VM.Template.Asset, Indicator: indicatorOf(m), SKU: hw.SKU,
		Manufacturer: cmp.Or(m.VM.OptionalFields().Manufacturer.Text, "KubeVirt"), Model: cmp.Or(m.VM.OptionalFields().Model.Text, "None"),
		Power: power, Status: status, Resets: model.ResetTypes,
		HostName:   cmp.Or(m.VM.OptionalFields().Hostname, m.Name),
		Firmware:   firmwareOf(m, hw),
		Boot:       Boot(m),
		VirtualCD:  virtualCDOf(m),
		Interfaces: interfacesOf(m, hw), Disks: disksOf(m, hw, in),
		KubeVirt: platformOf(m),
	}
	strategy := m.UserStrategy()
	s.StaysOffAfterPowerLoss = strategy == model.Manual || strategy == model.Once
	s.KubeVirt.RebootRepeatsInstaller = in.Capabilities != nil && m.WithDiskHistory(in.Claims).RebootRepeatsInstaller(*in.Capabilities)
	s.KubeVirt.LosesBootEntries = m.FirmwareSource().LosesBootEntries()
	s.KubeVirt.Member = Member(m, in.Claims, in.Now)
	s.KubeVirt.Report = riskReport(m, power, in)
	if in.isOutOfDate() {
		markMemberUnknown(s)
	}
	if s.SerialNumber == "" {
		s.SerialNumber = s.UUID
	}
	if !unknown || m.IsActive() {
		s.Processors, s.MemoryMiB = processorsOf(m, hw), memoryOf(m, hw)
	}
	if m.IsActive() {
		s.LastReset = m.VMI.RunningSince
	}
	for _, device := range model.MediaDevices {
		s.Media = append(s.Media, VirtualMedia(m, device, in.Unverified, in.Now))
	}
	s.Tasks = Tasks(m, in.Now)
	for i := range s.Tasks {
		s.Tasks[i].System = in.ID
	}
	return s
}

// Settings describes only what a [redfish.Change] is resolved against.
func Settings(m *model.Machine) *redfish.System {
	return &redfish.System{Boot: Boot(m), AssetTag: m.VM.Template.Asset, Indicator: indicatorOf(m)}
}

func indicatorOf(m *model.Machine) redfish.Indicator {
	if state := redfish.Indicator(m.VM.Annotations.Indicator); state == redfish.IndicatorLit || state == redfish.IndicatorBlinking {
		return state
	}
	return ""
}

// firmwareUUIDNamespace is used by KubeVirt before 1.6 to derive a default UUID
// (pkg/virt-controller/watch/vm/firmware.go).
var firmwareUUIDNamespace = uuid.MustParse("6a1a24a1-4061-4607-8bf4-a3963d0c5895")

// firmwareUUID returns the guest's SMBIOS UUID.
func firmwareUUID(m *model.Machine, hw *model.Hardware) string {
	for _, id := range []string{hw.UUID, m.VM.Template.UUID} {
		if id != "" {
			return strings.ToLower(id)
		}
	}
	return uuid.NewHash(sha1.New(), firmwareUUIDNamespace, []byte(m.Name), 5).String() //nolint:gosec // see the import
}

func firmwareOf(m *model.Machine, hw *model.Hardware) redfish.Firmware {
	f := redfish.Firmware{Version: "SeaBIOS"}
	f.UEFI, f.SecureBoot = m.Firmware()
	f.StaysSecure = m.StaysSecure()
	f.SecureBoot = f.SecureBoot && !f.StaysSecure
	if hw.EFI {
		f.Version = "edk2"
	}
	f.SecureNow = m.IsActive() && m.SecureBootOf(&m.VMI.Hardware)
	return f
}

// maxSockets is KVM's limit. It bounds memory use: a spec may ask for billions of sockets, and each is a resource.
const maxSockets = 4096

func processorsOf(m *model.Machine, hw *model.Hardware) redfish.Processors {
	t := hw.Topology
	if m.IsActive() && m.VMI.Topology.IsSet() {
		t = m.VMI.Topology
	}
	architecture := hw.Architecture
	if architecture == "" {
		architecture = model.ArchitectureAMD64
	}
	cpuModel := hw.CPUModel
	if cpuModel == "" {
		cpuModel = "host-model" // KubeVirt's default
	}
	return redfish.Processors{
		Sockets: min(int(t.Sockets), maxSockets), CoresPerSocket: int(t.Cores), ThreadsPerCore: int(t.Threads), Architecture: architecture, Model: cpuModel,
	}
}

func memoryOf(m *model.Machine, hw *model.Hardware) int64 {
	const mebi = 1 << 20
	if m.IsActive() && m.VMI.Memory > 0 {
		return m.VMI.Memory / mebi
	}
	return hw.Memory / mebi
}

func interfacesOf(m *model.Machine, hw *model.Hardware) []redfish.NetworkInterface {
	list := make([]redfish.NetworkInterface, 0, len(hw.NICs))
	for _, n := range hw.NICs {
		nic := redfish.NetworkInterface{ID: n.Name, MAC: formatMAC(n.MAC), BootOrder: int(n.BootOrder)}
		if m.IsActive() {
			nic.Connected = m.VMI.Phase == model.PhaseRunning
			for _, state := range m.VMI.NICs {
				if state.Name == n.Name {
					nic.Addresses, nic.Connected = state.Addresses, nic.Connected && !state.Down
					if nic.MAC == "" {
						nic.MAC = formatMAC(state.MAC)
					}
				}
			}
		}
		list = append(list, nic)
	}
	return list
}

func formatMAC(mac string) string { return strings.ToUpper(strings.ReplaceAll(mac, "-", ":")) }

func disksOf(m *model.Machine, hw *model.Hardware, in Input) []redfish.Disk {
	list := make([]redfish.Disk, 0, len(hw.Disks))
	for i := range hw.Disks {
		d := &hw.Disks[i]
		if d.CDROM {
			continue
		}
		source := d.VolumeKind
		if d.PVC != "" {
			source += " " + d.PVC
		}
		list = append(list, redfish.Disk{
			ID: d.Name, Bus: redfish.Bus(d.Bus), CapacityBytes: diskSize(m, d, in), SerialNumber: d.Serial, BootOrder: int(d.BootOrder), Source: source,
		})
	}
	return list
}

// diskSize returns the size in bytes from the VMI's status, the PVC or the spec, in that order. It returns 0 if
// unknown.
func diskSize(m *model.Machine, d *model.Disk, in Input) int64 {
	if m.IsActive() {
		for _, v := range m.VMI.Volumes {
			if v.Name == d.Name && v.Bytes > 0 {
				return v.Bytes
			}
		}
	}
	if size := in.PVCSize(m.Sibling(d.PVC)); d.PVC != "" && size > 0 {
		return size
	}
	return d.Bytes
}

func platformOf(m *model.Machine) oem.System {
	p := oem.System{
		Namespace:       m.Namespace,
		Name:            m.Name,
		UID:             oem.NullableString(m.VM.UID),
		RunStrategy:     oem.NullableString(m.VM.RunStrategy),
		PrintableStatus: oem.NullableString(m.VM.PrintableStatus),
		RestartRequired: m.VM.Conditions.IsTrue("RestartRequired"),
		Instancetype:    oem.NullableString(m.VM.Instancetype),
		Preference:      oem.NullableString(m.VM.Preference),
		ControlPlane:    oem.NullableString(m.VM.Labels[markers.Cluster]),
	}
	for _, packed := range m.VM.Conditions {
		c := packed.Unpack()
		p.Conditions = append(p.Conditions, oem.Condition{
			Type: c.Kind, Status: c.Status, Reason: oem.NullableString(c.Reason), Message: oem.NullableString(c.Message),
		})
	}
	if m.VMI != nil {
		p.Node = oem.NullableString(m.VMI.Node)
		p.InstanceUID = oem.NullableString(m.VMI.UID)
		p.Phase = oem.NullableString(m.VMI.Phase)
		p.GuestOS = oem.NullableString(m.VMI.GuestOS)
		p.GuestAgent = m.VMI.Conditions.IsTrue("AgentConnected")
	}
	return p
}
