package model

import (
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// LegacyMarker is a label or annotation of the legacy implementation.
type LegacyMarker struct {
	IsLabel     bool
	Name, Value string
}

type LegacyMarkers []LegacyMarker

// legacyMarkers returns the VM's markers in a fixed order.
func (w *wireMeta) legacyMarkers() LegacyMarkers {
	var list LegacyMarkers
	for _, name := range []string{markers.LegacyOnce, markers.LegacyImport, markers.LegacyPower} {
		if value, present := w.Labels[name]; present {
			list = append(list, LegacyMarker{true, name, value})
		}
	}
	if w.Annotations == nil {
		return list
	}
	for _, a := range []struct {
		name  string
		value *string
	}{
		{markers.LegacyEnabled, w.Annotations.Enabled}, {markers.LegacyTarget, w.Annotations.Target}, {markers.LegacyMode, w.Annotations.Mode},
		{markers.LegacyOrders, w.Annotations.Orders}, {markers.LegacyVMI, w.Annotations.VMI},
		{markers.LegacyPolicy, w.Annotations.Policy}, {markers.LegacyImage, w.Annotations.Image},
		{markers.LegacyImportFailed, w.Annotations.Failed},
	} {
		if a.value != nil {
			list = append(list, LegacyMarker{false, a.name, *a.value})
		}
	}
	return list
}

func (l LegacyMarkers) value(name string) (value string, present bool) {
	for _, marker := range l {
		if marker.Name == name {
			return marker.Value, true
		}
	}
	return "", false
}

func (w *wireSpec) legacyCD() *Drive {
	s := &Drive{DiskIndex: -1, VolumeIndex: -1}
	for i := range w.Domain.Devices.Disks {
		if d := &w.Domain.Devices.Disks[i]; d.Name == markers.LegacyDisk && d.CDROM != nil {
			s.DiskIndex = int16(i)
		}
	}
	for i := range w.Volumes {
		if v := &w.Volumes[i]; v.Name == markers.LegacyDisk && v.PersistentVolumeClaim != nil {
			s.VolumeIndex, s.PVC = int16(i), v.PersistentVolumeClaim.ClaimName
		}
	}
	if s.DiskIndex < 0 || s.VolumeIndex < 0 {
		return nil
	}
	return s
}

// HasLegacyCD reports whether the legacy implementation's drive exists and has the medium's PVC.
func (h *Hardware) HasLegacyCD(medium *Medium) bool {
	return medium.LegacyPVCName() != "" && h.LegacyCD != nil && h.LegacyCD.PVC == medium.LegacyPVCName()
}

// LegacyPVCName returns LegacyPVC, or "" for a nil medium.
func (m *Medium) LegacyPVCName() string {
	if m == nil {
		return ""
	}
	return m.LegacyPVC
}

// IsAdopted reports whether the image is in the legacy implementation's drive. An image that this service has
// attached has Ended, and names a legacy PVC only until that is deleted.
func (m *Medium) IsAdopted() bool {
	return m.LegacyPVCName() != "" && m.State == MediaReady && m.Ended.IsZero()
}

// legacyPVCSuffix follows the VM's name in a legacy PVC's name: the Unix time and six digits.
var legacyPVCSuffix = regexp.MustCompile(`^-bootiso-[0-9]{10}-[0-9]{6}$`)

// IsLegacyPVCName reports whether the PVC is named as the legacy implementation names those of the VM.
func IsLegacyPVCName(vm, pvc string) bool {
	suffix, found := strings.CutPrefix(pvc, vm)
	return found && legacyPVCSuffix.MatchString(suffix)
}

// mayBeLegacyPVCName also accepts names that were truncated to 63 bytes and end in a hash.
func mayBeLegacyPVCName(vm, pvc string) bool {
	const maxLength, prefixLength, suffixLength = 63, 20, len("-bootiso-1700000000-123456")
	truncated := len(vm)+suffixLength > maxLength && len(pvc) <= maxLength && isObjectName(pvc)
	return IsLegacyPVCName(vm, pvc) || truncated && strings.HasPrefix(pvc, vm[:prefixLength])
}

func isObjectName(name string) bool { return len(validation.IsDNS1123Subdomain(name)) == 0 }
