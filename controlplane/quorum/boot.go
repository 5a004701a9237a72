package quorum

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// checkBoot sets Installer and Disc of a running member. A connected target cluster tells an installer from a member by
// itself, and is the way out if the log has missed the disk's boot.
func (m *Member) checkBoot(isConnected bool) {
	sequence := member.BootSequence(&m.VMI.Spec)
	guest := sequence.Guest(string(m.VMIUID), member.InstallationOf(m.VM))
	targetDecides := isConnected && !sequence.BootsInstallerFirst()
	m.Installer = guest == bootorder.GuestInstaller && !targetDecides
	isInDoubt := guest == bootorder.GuestUnknown && !targetDecides
	m.Disc = isInDoubt && (m.keepsDisc() || m.triesNetworkOnce())
}

// keepsDisc is false after an eject, which is the user's word that the installation is over. The disc may remain in the
// VMI until the next start.
func (m *Member) keepsDisc() bool {
	next := nextSpec(m)
	if next == nil || !member.BootSequence(&m.VMI.Spec).HasDisc() {
		return false
	}
	// The server can take its image out of the boot order, and its volume out of the drive. Neither is anybody's word.
	hasImage := member.MediumOf(next, markers.CdDisk) == bootorder.AnyContent || record.HoldsImage(m.VM.Annotations[markers.MediaCd])
	return member.BootSequence(next).HasDisc() || hasImage
}

func (m *Member) triesNetworkOnce() bool {
	isOneTimeBoot := m.VMI != nil && m.installerBoot().VMI != "" && !m.installerBoot().Continued
	return isOneTimeBoot && member.BootSequence(&m.VMI.Spec).OneTimeTarget().Kind == bootorder.Network
}

// bootDoubt explains Disc.
func (m *Member) bootDoubt() problem.Problem {
	detail := "may be running from the inserted ISO"
	remedy := "after the installation, eject the ISO"
	if m.triesNetworkOnce() {
		detail = "may have booted from the network"
		remedy = "after the installation, connect the target cluster"
	}
	return problem.New(problem.InstallerMayBeRunning, detail, remedy)
}
