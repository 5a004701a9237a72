package kubevirt

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// mediaDevices are the virtual media devices of every machine.
var mediaDevices = []redfish.MediaID{redfish.MediaCd, redfish.MediaUSB}

// diskNames are the names of our disks and volumes in a VM's template. They never change, since KubeVirt finds the
// tray of a running machine by them.
var diskNames = map[redfish.MediaID]string{
	redfish.MediaCd:  markers.CdDisk,
	redfish.MediaUSB: "kubevirt-redfish-usb",
}

// drive is a virtual media device as a VM's template is to have it.
type drive struct {
	device redfish.MediaID
	// volume is the DataVolume with the medium; empty for an empty tray, which only a CD can be.
	volume string
	// hotpluggable volumes can be put in and out while the machine runs. It needs a CD.
	hotpluggable bool
	// earlier is the CD of the earlier product, which stays as it is.
	earlier bool
}

// abilities are what the cluster's KubeVirt can do and others cannot.
type abilities struct {
	// rebootPolicy: an instance can be made to end when its guest reboots.
	rebootPolicy bool
	// emptyTray: a CD-ROM drive may be empty, and its medium changed while the machine runs.
	emptyTray bool
}

// ours reports whether a disk is one of our virtual media devices, and not one of the user's that has its name.
func (h *hardware) ours(name string) bool {
	return slices.ContainsFunc(h.slots, func(s slot) bool { return diskNames[s.device] == name })
}

// mayHave reports whether there is a reason for the drive: it has had a medium, or our controller has made the machine with it.
func (m *machine) mayHave(device redfish.MediaID) bool {
	return m.medium(device) != nil || device == redfish.MediaCd && m.vm.labels[markers.ManagedBy] == markers.Product
}
