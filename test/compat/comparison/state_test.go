package comparison

import (
	"maps"
	"slices"
	"testing"

	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// state is what must be equal on both sides: what a client reads, and what the guest gets.
type state struct {
	Power   string
	Boot    bootSettings
	CD, USB medium

	RunStrategy virtv1.VirtualMachineRunStrategy
	// NextBoot has the devices that have a bootOrder in the VM's template, in that order.
	NextBoot []string
	// Starts counts the guests so far, so that a missing or an additional restart shows.
	Starts int
	// BootedFrom and GuestVolumes are empty unless a guest runs.
	BootedFrom   string
	GuestVolumes []string
	// HasCDVolume is true if the VM's template has the volume of the virtual CD.
	HasCDVolume bool
}

// hasLostCDOf reports whether this build has removed the empty drive or a finished installer's volume, both of which the release keeps.
func (s state) hasLostCDOf(released state) bool {
	if s.Power != released.Power || s.CD != released.CD {
		return false
	}
	if !s.CD.Inserted {
		return len(s.Boot.Order) == len(released.Boot.Order)-1
	}
	isSpent := s.Boot.Mode == "UEFI" && !slices.Contains(released.NextBoot, markers.CdDisk)
	return isSpent && released.HasCDVolume && !s.HasCDVolume
}

type bootSettings struct {
	Enabled string   `json:"BootSourceOverrideEnabled"`
	Target  string   `json:"BootSourceOverrideTarget"`
	Mode    string   `json:"BootSourceOverrideMode"`
	Next    string   `json:"BootNext"`
	URI     string   `json:"HttpBootUri"`
	Order   []string `json:"BootOrder"`
}

func (b bootSettings) selectsCD() bool {
	return b.Enabled != "Disabled" && (b.Target == "Cd" || b.Target == "UefiHttp")
}

type medium struct {
	Image, ConnectedVia string
	Inserted            bool
	Status              struct{ State string }
}

// stateAtRest waits until the VM is at rest.
func (s *side) stateAtRest(t *testing.T) state {
	t.Helper()
	var o observation
	harness.Eventually(t, func() bool {
		o = *s.observe(t)
		return o.isAtRest()
	}, "the VM does not come to rest: %+v", &o.system)

	current := state{
		Power: o.system.PowerState, Boot: o.system.Boot, CD: o.cd, USB: o.usb,
		RunStrategy: lastingRunStrategy(o.vm), NextBoot: bootOrder(o.vm.Spec.Template.Spec.Domain.Devices),
	}
	current.HasCDVolume = slices.ContainsFunc(o.vm.Spec.Template.Spec.Volumes, func(v virtv1.Volume) bool { return v.Name == markers.CdDisk })
	if o.vmi != nil {
		s.guests[o.vmi.UID] = true
		current.BootedFrom = o.vmi.Annotations[guest.KeyBootedFrom]
		for _, volume := range o.vmi.Spec.Volumes {
			current.GuestVolumes = append(current.GuestVolumes, volume.Name)
		}
		slices.Sort(current.GuestVolumes)
	}
	current.Starts = len(s.guests)
	return current
}

// lastingRunStrategy looks through a hold, which suspends Always only while an installer may power itself off.
func lastingRunStrategy(vm *virtv1.VirtualMachine) virtv1.VirtualMachineRunStrategy {
	if vm.Annotations[markers.Prefix+"hold-off"] != "" {
		return virtv1.RunStrategyAlways
	}
	return *vm.Spec.RunStrategy
}

func bootOrder(devices virtv1.Devices) (names []string) {
	byOrder := map[uint]string{}
	for _, disk := range devices.Disks {
		if disk.BootOrder != nil {
			byOrder[*disk.BootOrder] = disk.Name
		}
	}
	for _, nic := range devices.Interfaces {
		if nic.BootOrder != nil {
			byOrder[*nic.BootOrder] = nic.Name
		}
	}
	for _, order := range slices.Sorted(maps.Keys(byOrder)) {
		names = append(names, byOrder[order])
	}
	return names
}
