package model

import "github.com/kubevirt-redfish/kubevirt-redfish/redfish"

// KubeVirt cannot pass a URI to the firmware. The target UefiHttp is therefore stored as the target Cd, and the image of
// HttpBootUri is the medium of the virtual CD. Code that does not know the flags sees a valid override and medium.

// ReportedTarget returns the target as the client set it.
func (b *BootState) ReportedTarget() redfish.BootSource {
	if b.HTTP && b.Target == redfish.BootCd {
		return redfish.BootHTTP
	}
	return b.Target
}

// SetTarget is the inverse of ReportedTarget.
func (b *BootState) SetTarget(target redfish.BootSource) {
	b.Target, b.HTTP = target, target == redfish.BootHTTP
	if b.HTTP {
		b.Target = redfish.BootCd
	}
}

// BootsHTTP reports whether the override is armed for UefiHttp.
func (b *BootState) BootsHTTP() bool { return b.IsArmed() && b.ReportedTarget() == redfish.BootHTTP }

// BootsVirtualCD reports whether the override is armed and selects the virtual CD.
func (b *BootState) BootsVirtualCD() bool {
	return b.IsArmed() && b.Targets(VirtualCD)
}

// IsInserted reports whether the device is occupied. m may be nil.
func (m *Medium) IsInserted() bool { return m.Is(MediaImporting) || m.Is(MediaReady) }

// IsHTTPBootImage reports whether the service has put the image of HttpBootUri into the device. m may be nil.
func (m *Medium) IsHTTPBootImage() bool { return !m.Is(MediaEmpty) && m.HTTPBoot && !m.IsNewerFormat() }

// IsHTTPBootImageUnused reports whether the image of HttpBootUri can be ejected under the boot state b. A running guest
// keeps it, as it would keep an image that its firmware had loaded into memory.
func (m *Machine) IsHTTPBootImageUnused(b *BootState) bool {
	cd := m.Medium(redfish.MediaCd)
	if !cd.IsHTTPBootImage() || b.IsNewerFormat() {
		return false
	}
	mayBeInGuest := cd.Is(MediaReady) && m.IsActive()
	return !b.BootsVirtualCD() && !mayBeInGuest
}
