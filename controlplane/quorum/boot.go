package quorum

import (
	"slices"

	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkBoot sets Installer and Disc of a running member. A connected target cluster tells an installer from a member by
// itself, and is the way out if the log has missed the disk's boot.
func (m *Member) checkBoot(isConnected bool) {
	sequence := bootSequence(&m.VMI.Spec)
	guest := sequence.Guest(string(m.Instance), member.InstallationOf(m.VM))
	targetDecides := isConnected && !sequence.BootsInstallerFirst()
	m.Installer = guest == bootorder.GuestInstaller && !targetDecides
	isInDoubt := guest == bootorder.GuestUnknown && !targetDecides
	m.Disc = isInDoubt && (m.keepsDisc() || m.triesNetworkOnce())
}

// keepsDisc is false after an eject, which is the user's word that the installation is over. The disc may remain in the
// VMI until the next start.
func (m *Member) keepsDisc() bool {
	next := nextSpec(m)
	if next == nil || !bootSequence(&m.VMI.Spec).HasDisc() {
		return false
	}
	// The server can take its image out of the boot order, which is nobody's word.
	return bootSequence(next).HasDisc() || mediumOf(next, markers.CdDisk) == bootorder.AnyContent
}

func (m *Member) triesNetworkOnce() bool {
	isOneTimeBoot := m.VMI != nil && m.installerBoot().VMI != "" && !m.installerBoot().Continued
	return isOneTimeBoot && bootSequence(&m.VMI.Spec).OneTimeTarget().Kind == bootorder.Network
}

// bootDoubt explains Disc.
func (m *Member) bootDoubt() problem.Problem {
	detail := "may be running from the inserted ISO"
	remedy := "after the installation, eject the ISO"
	if m.triesNetworkOnce() {
		detail = "may have booted from the network"
		remedy = "after the installation, run `kubevirt-redfish connect`"
	}
	return problem.New(problem.InstallerMayBeRunning, detail, remedy)
}

// bootSequence returns what the firmware tries with a spec, which may be nil.
//
//nolint:gosec // no bootOrder is large enough to overflow
func bootSequence(spec *kubevirtv1.VirtualMachineInstanceSpec) bootorder.Sequence {
	if spec == nil {
		return nil
	}
	var devices []bootorder.Device
	for _, d := range spec.Domain.Devices.Disks {
		kind := bootorder.Disk
		if d.CDRom != nil {
			kind = bootorder.CD
		}
		order := int64(ptr.Deref(d.BootOrder, 0))
		devices = append(devices, bootorder.Device{Name: d.Name, Kind: kind, Medium: mediumOf(spec, d.Name), Order: order})
	}
	for _, n := range spec.Domain.Devices.Interfaces {
		medium := bootorder.NetworkMedium(string(n.State), n.PasstBinding != nil)
		order := int64(ptr.Deref(n.BootOrder, 0))
		devices = append(devices, bootorder.Device{Name: n.Name, Kind: bootorder.Network, Medium: medium, Order: order})
	}
	return bootorder.Of(devices)
}

func mediumOf(spec *kubevirtv1.VirtualMachineInstanceSpec, disk string) bootorder.Medium {
	i := slices.IndexFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return v.Name == disk })
	if i < 0 {
		return bootorder.NoSystem
	}
	v := spec.Volumes[i]
	switch {
	case vmpolicy.ClaimName(v) != "", v.Ephemeral != nil, v.HostDisk != nil, v.ContainerDisk != nil:
		return bootorder.AnyContent
	case v.EmptyDisk != nil:
		return bootorder.Scratch
	default:
		return bootorder.NoSystem
	}
}
