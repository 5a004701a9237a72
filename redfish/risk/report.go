package risk

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
)

// Report holds the properties of Oem.KubeVirt that a client reads before and after an action.
type Report struct {
	// The server publishes Risks and Activities even if they are empty.
	Risks      []Risk     `json:",omitzero"`
	Activities []Activity `json:",omitzero"`
	// NextFirmware is what an image must be bootable with. It is empty if that is unknown.
	NextFirmware iso.Firmware `json:",omitempty"`
	// NextBoot names the devices that the next start can boot, in the order in which the firmware tries them.
	NextBoot []string `json:",omitempty"`
	// NextBootDisk is the name, in the VM's spec, of the first device of NextBoot. It is empty unless that is a disk.
	NextBootDisk string `json:",omitempty"`
	// BootsAfterImage names the device that the VM boots once a one-time boot of an image is over, such as "disk root".
	BootsAfterImage string `json:",omitempty"`
	// ImageBoot is zero unless the VM runs with a one-time boot of the virtual CD, and its serial console log can be read.
	ImageBoot ImageBoot `json:",omitzero"`
	// InstallationEnded is true while the virtual CD holds an image whose installation has ended, with or without success.
	InstallationEnded bool `json:",omitempty"`
}

// Activity is a change that is under way, and that PowerState does not show. The values are part of the API and must not
// change.
type Activity string

const (
	// ShuttingDown tells a guest that is stopping from one that stays on.
	ShuttingDown Activity = "ShuttingDown"
	// BootPending means that KubeVirt.BootImage has yet to start or restart the system.
	BootPending Activity = "BootPending"
)

// Has reports whether the activity is under way.
func (r Report) Has(activity Activity) bool { return slices.Contains(r.Activities, activity) }

// ImageBoot is what the firmware has done with the image in the virtual CD.
type ImageBoot struct {
	State ImageBootState
	// Message has the firmware's reason and a remedy if the state is PassedOver.
	Message string `json:",omitempty"`
}

// ImageBootState is the state of an [ImageBoot].
type ImageBootState string

// The states of an [ImageBoot].
const (
	ImagePending    ImageBootState = "Pending"
	ImageStarted    ImageBootState = "Started"
	ImagePassedOver ImageBootState = "PassedOver"
)

// Work holds the properties of a task's Oem.KubeVirt that say what it does.
type Work struct {
	// Action is Start, Restart, Insert or BootImage.
	Action Action `json:",omitempty"`
	// Drive is the ID of the VirtualMedia into which an Insert imports.
	Drive string `json:",omitempty"`
}
