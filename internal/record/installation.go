package record

import (
	"cmp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// InstallationAnnotation holds an [Installation]. The server writes it, and removes it when its VMI has ended. On a VM
// with a [MemberReport] it sets End instead, and the controller removes the record when it has no more use for it.
const InstallationAnnotation = markers.Prefix + "installer-boot"

// InstallationVersion is the format that this code writes.
const InstallationVersion = 1

// Installation says how far the VMI has come that has consumed a one-time boot from a CD or the network. Earlier releases
// write only VMI, Disk and Repeated, and drop the other fields.
type Installation struct {
	// Version is the format version. A value with a newer one is never modified.
	Version int `json:"v"`
	// VM is a UID, because clones and restores copy annotations.
	VM  string `json:"vm,omitempty"`
	VMI string `json:"vmi"` // UID
	// Since is when the VMI began to run. It is zero if the VMI was gone before it was recorded.
	Since time.Time `json:"since,omitzero"`
	// Again is true if this record has replaced that of an earlier installer of the VM.
	Again bool `json:"again,omitempty"`
	// Continued is true if the VMI has no one-time boot of its own, but the image of an earlier one behind its disk.
	Continued bool `json:"continued,omitempty"`
	// Rebooted is true if the serial console log shows that the installer has run and then rebooted.
	Rebooted bool `json:"rebooted,omitempty"`
	// Disk is true if the serial console log shows that the guest now runs from a disk.
	Disk bool `json:"disk,omitempty"`
	// DiskTried is true if another VMI of a member, before or after this one, may have booted the disk. It is set only
	// during a first installation, for a controller that is down.
	DiskTried bool `json:"diskTried,omitempty"`
	// Booted is when the log first showed that the firmware had started the CD or the network, on the node's clock.
	Booted time.Time `json:"booted,omitzero"`
	// Repeated is when the firmware last started the CD or the network again, on the node's clock. The replica that
	// writes it decides about the restart, so that no two do.
	Repeated time.Time `json:"repeated,omitzero"`
	// End is empty while the VMI is active, and until it is known whether another follows.
	End InstallerEnd `json:"end,omitempty"`
	// Image is what the log shows of the image in the virtual CD, if anything. Reason is the firmware's for passing it over.
	Image  ImageBoot `json:"image,omitempty"`
	Reason string    `json:"reason,omitempty"`
	// BlankAt is set if the disks were blank, and the firmware has booted nothing. It is the VM's observed generation, and the
	// record is kept for as long as that stays the same.
	BlankAt int64 `json:"blankAt,omitempty"`
}

// ImageBoot is what the firmware has done with an image.
type ImageBoot string

const (
	// ImageStarted is final.
	ImageStarted ImageBoot = "Started"
	// ImagePassedOver lasts until the firmware starts the image after all.
	ImagePassedOver ImageBoot = "PassedOver"
)

// maxReasonBytes limits what a VM's owner can make the server show.
const maxReasonBytes = 100

// InstallerEnd is what has followed an installer's VMI.
type InstallerEnd string

const (
	// InstallerRestarted means that the next VMI ran without the VM having been off, as after the installer's reboot.
	InstallerRestarted InstallerEnd = "Restarted"
	// InstallerStopped means that the VM was off afterwards, or that the VMI was seen to crash.
	InstallerStopped InstallerEnd = "Stopped"
)

// ParseInstallation returns the zero value if the annotation is absent or invalid. Of a newer format it returns only the version.
func ParseInstallation(value string) Installation {
	if value == "" {
		return Installation{}
	}
	var r Installation
	err := Decode(value, &r)
	switch {
	case r.Version > InstallationVersion:
		return Installation{Version: r.Version}
	case err != nil, r.Version < 1:
		return Installation{}
	default:
		r.Reason = text.Printable(text.Truncate(r.Reason, maxReasonBytes))
		return r
	}
}

// String returns the annotation's value.
func (r Installation) String() string { return Encode(r) }

// LastBoot returns the latest stored boot from the CD or the network, or the zero time.
func (r Installation) LastBoot() time.Time { return cmp.Or(r.Repeated, r.Booted) }

// HasShownBoot reports whether the serial console log has shown any boot. Some firmware announces none.
func (r Installation) HasShownBoot() bool { return r.Disk || !r.LastBoot().IsZero() }

// HasStartedInstaller reports whether the log has shown a boot from the CD or the network. Earlier releases record only
// Image for most VMIs.
func (r Installation) HasStartedInstaller() bool {
	return r.Image == ImageStarted || !r.LastBoot().IsZero()
}

// HasBootedNothing reports whether the VM's only start since its disks were blank has ended in the firmware. vm and vmi are
// UIDs, and the latter may be empty. A later VMI changes the observed generation, because the end of the override has
// changed the template.
func (r Installation) HasBootedNothing(vm, vmi string, observedGeneration int64) bool {
	isLastVMI := r.BlankAt == observedGeneration && (vmi == "" || r.Describes(vmi))
	return r.BlankAt > 0 && r.BelongsTo(vm) && isLastVMI
}

// MaxInstallerRun ends the doubt about a guest whose boot from disk nobody has seen. It is long because an agent can
// wait for weeks between an inspection and a deployment, and taking it for an installed system does the greater harm.
const MaxInstallerRun = 30 * 24 * time.Hour

// MayRunInstaller reports whether the active VMI with that UID may still be running its installer. False does not prove
// that anything was installed.
func (r Installation) MayRunInstaller(uid string, now time.Time) bool {
	expired := !r.Since.IsZero() && now.Sub(r.Since) >= MaxInstallerRun
	hasBootedInstaller := !r.Continued || r.HasStartedInstaller()
	return r.Describes(uid) && hasBootedInstaller && !r.Disk && !expired
}

// HasFinished reports whether the VM has gone on from the installer to its disk.
func (r Installation) HasFinished() bool { return r.Disk || r.End == InstallerRestarted }

// MayHaveBootedDisk is false only if the log has shown that the firmware has started the installer or nothing, and no guest
// is known to have followed.
func (r Installation) MayHaveBootedDisk() bool {
	isExplained := r.HasStartedInstaller() || r.Image == ImagePassedOver
	return r.HasFinished() || r.DiskTried || !isExplained
}

// BelongsTo reports whether the record is known to be about the VM with that UID.
func (r Installation) BelongsTo(uid string) bool { return r.VM != "" && r.VM == uid }

// Describes reports whether the record is about the VMI with that UID.
func (r Installation) Describes(uid string) bool { return r.VMI != "" && r.VMI == uid }
