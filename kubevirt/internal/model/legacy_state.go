package model

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// LegacyState is the meaning of a VM's legacy markers in this service's types. A field is nil if no marker sets it.
type LegacyState struct {
	Boot         *BootState
	CD           *Medium
	PendingStart *record.PendingStart
	// Dropped names the markers that are invalid or superseded. This service's annotations are newer, because it adopts
	// a VM before any other change.
	Dropped []string
}

// FailImport fails the import and the start that waits for it.
func (l *LegacyState) FailImport(reason string, now time.Time) {
	l.CD = l.CD.AsFailed(remedy.Without(reason), now)
	if l.PendingStart != nil {
		l.PendingStart = l.PendingStart.WithOutcome(record.StartFailed, ImportFailed(remedy.Without(reason)), now)
	}
}

// ApplyLegacyState overlays the legacy state on m, in memory only. It skips VMs that are not exposed, which a running
// legacy deployment may still manage.
func (m *Machine) ApplyLegacyState(old *Machine, now func() time.Time) {
	if m.VM == nil || len(m.VM.LegacyMarkers) == 0 || len(m.Chassis) == 0 {
		if m.VM != nil && !m.LegacySince.IsZero() {
			m.PendingStart, m.Boot, m.Media = m.nativeState()
		}
		m.LegacySince = time.Time{}
		return
	}
	if m.LegacySince.IsZero() || !old.hasLegacyMarkersOf(m.VM) {
		m.LegacySince = now()
	}
	legacy := m.LegacyState()
	m.PendingStart, m.Boot, m.Media = m.nativeState()
	if legacy.Boot != nil {
		m.Boot = legacy.Boot
	}
	if legacy.CD != nil {
		m.Media = m.WithMedium(redfish.MediaCd, legacy.CD).Media
	}
	if legacy.PendingStart != nil {
		m.PendingStart = legacy.PendingStart
	}
}

// hasLegacyMarkersOf reports whether m holds the same VM as vm, with the same legacy markers.
func (m *Machine) hasLegacyMarkersOf(vm *VM) bool {
	return m.IsVM(vm.UID) && slices.Equal(m.VM.LegacyMarkers, vm.LegacyMarkers)
}

// LegacyState converts the markers. It depends only on the cached objects and LegacySince.
func (m *Machine) LegacyState() LegacyState {
	var legacy LegacyState
	native := *m
	native.PendingStart, native.Boot, native.Media = m.nativeState()
	legacy.convertMedium(&native)
	if legacy.CD != nil {
		native.Media = native.WithMedium(redfish.MediaCd, legacy.CD).Media
	}
	legacy.convertOverride(&native)
	legacy.convertPendingStart(&native)
	return legacy
}

// nativeState parses this service's own annotations.
func (m *Machine) nativeState() (*record.PendingStart, *BootState, *MediaSet) {
	return record.ParsePendingStart(m.VM.Annotations.PowerOn, m.VM.UID), m.VM.bootState(), ParseMedia(m.VM).WithVolumes(m.MediaVolumes())
}

// maxLegacyURLLength limits an annotation that anyone who can edit the VM can write.
const maxLegacyURLLength = 4096

// convertMedium sets the CD's image. An unfinished import is repeated, because nothing would report how the legacy
// import ends.
func (l *LegacyState) convertMedium(m *Machine) {
	image, inserted := m.VM.LegacyMarkers.value(markers.LegacyImage)
	_, importing := m.VM.LegacyMarkers.value(markers.LegacyImport)
	medium := m.Medium(redfish.MediaCd)
	var pvc string
	if cd := m.VM.Template.LegacyCD; cd != nil && mayBeLegacyPVCName(m.Name, cd.PVC) {
		pvc = cd.PVC
	}
	hasImage := inserted && isImageURL(image)
	hasVolume := importing || pvc != ""
	isDriveFree := (medium.Is(MediaEmpty) || medium.Is(MediaFailed)) && !medium.IsNewerFormat()
	switch {
	case hasImage && hasVolume && isDriveFree:
	case inserted:
		l.Dropped = append(l.Dropped, markers.LegacyImage)
		return
	case importing:
		l.Dropped = append(l.Dropped, markers.LegacyImport)
		return
	default:
		return
	}
	l.CD = &Medium{
		Version: MediumVersion, VM: m.VM.UID, ID: m.legacyTaskID(markers.LegacyImage), Insertion: m.NextInsertion(redfish.MediaCd),
		State: MediaReady, Image: image, Since: m.LegacySince.UTC(), Verify: medium.VerifySetting(), LegacyPVC: pvc,
	}
	failedPod, _ := m.VM.LegacyMarkers.value(markers.LegacyImportFailed)
	if importing { // that may be the next attempt after a failure
		l.CD.State = MediaImporting
		l.CD.BootPermit = record.BootPermit{Phase: record.ImageUnselected, FromInsertMedia: true}
	} else if failedPod != "" {
		l.CD = l.CD.AsFailed(remedy.Without("the legacy implementation could not download it"), m.LegacySince)
	}
}

func isImageURL(image string) bool {
	u, err := url.Parse(image)
	if err != nil || len(image) > maxLegacyURLLength {
		return false
	}
	hasHTTPScheme := strings.EqualFold(u.Scheme, "http") || strings.EqualFold(u.Scheme, "https")
	return hasHTTPScheme && u.Host != ""
}

// legacyTaskID returns an ID that is the same on every replica.
func (m *Machine) legacyTaskID(marker string) string {
	value, _ := m.VM.LegacyMarkers.value(marker)
	sum := sha256.Sum256([]byte(m.VM.UID + "/" + marker + "/" + value))
	return hex.EncodeToString(sum[:6])
}

// convertOverride sets a pending one-time override, or a continuous one that the template still reflects.
func (l *LegacyState) convertOverride(m *Machine) {
	pending, _ := m.VM.LegacyMarkers.value(markers.LegacyOnce)
	enabled, _ := m.VM.LegacyMarkers.value(markers.LegacyEnabled)
	wanted, _ := m.VM.LegacyMarkers.value(markers.LegacyTarget)
	target, first := redfish.BootSource(wanted), m.VM.Template.BootSequence()
	switch {
	case m.Boot.IsArmed(), m.Boot.IsNewerFormat():
		if pending != "" {
			l.Dropped = append(l.Dropped, markers.LegacyOnce)
		}
	case pending == "enabled":
		l.convertOnce(m, target)
	case pending != "":
		l.Dropped = append(l.Dropped, markers.LegacyOnce)
	case enabled == string(redfish.BootContinuous) && len(first) > 0 && first[0].Source == target:
		next := *m.Override()
		next.Enabled, next.Target = redfish.BootContinuous, target
		l.Boot = &next
	}
}

// convertOnce sets a one-time override and the values to restore. Without a bootable target, it sets only those values.
func (l *LegacyState) convertOnce(m *Machine, target redfish.BootSource) {
	next := *m.Override()
	next.Disks = m.legacyOrderChanges(l)
	next.OriginalPolicy = m.legacyOriginalPolicy()
	if slices.Contains(m.BootTargets(), target) && target != redfish.BootNone && target != redfish.BootNext {
		next.Enabled, next.Target = redfish.BootOnce, target
		if uid, _ := m.VM.LegacyMarkers.value(markers.LegacyVMI); len(uid) <= maxUIDLength {
			next.VMI = uid
		}
	} else {
		l.Dropped = append(l.Dropped, markers.LegacyTarget)
	}
	l.Boot = &next
}

const maxUIDLength = 64

// legacyOrderChanges returns the boot orders that the legacy implementation changed. A disk that it did not record had
// none.
func (m *Machine) legacyOrderChanges(l *LegacyState) map[string]OrderChange {
	text, present := m.VM.LegacyMarkers.value(markers.LegacyOrders)
	before, ok := parseLegacyOrders(text)
	if present && !ok {
		l.Dropped = append(l.Dropped, markers.LegacyOrders)
	}
	native, changed := m.Override().Disks, map[string]OrderChange{}
	for i := range m.VM.Template.Disks {
		d := &m.VM.Template.Disks[i]
		if old := native[d.Name].userOrder(before[d.Name]); !m.VM.Template.isMediaDrive(d.Name) && old != d.BootOrder {
			changed[d.Name] = OrderChange{Original: old, Applied: d.BootOrder, Added: native[d.Name].Added}
		}
	}
	return changed
}

func parseLegacyOrders(text string) (orders map[string]int64, ok bool) {
	var stored []struct {
		Disk  string `json:"diskName"`
		Order int64  `json:"bootOrder"`
	}
	if json.Unmarshal([]byte(text), &stored) != nil {
		return nil, false
	}
	orders = make(map[string]int64, len(stored))
	for _, d := range stored {
		if d.Order < 0 {
			return nil, false
		}
		orders[d.Disk] = d.Order
	}
	return orders, true
}

// legacyOriginalPolicy returns the rebootPolicy that the legacy implementation replaced, or nil.
func (m *Machine) legacyOriginalPolicy() *string {
	old, present := m.VM.LegacyMarkers.value(markers.LegacyPolicy)
	wasDefault := old == "" || old == rebootPolicyReboot
	if !present || !wasDefault || m.VM.Template.RebootPolicy != RebootPolicyTerminate {
		return nil
	}
	return &old
}

// powerOnResets are the reset types that start a stopped VM.
var powerOnResets = []redfish.ResetType{
	redfish.ResetOn, redfish.ResetForceOn, redfish.ResetGracefulRestart, redfish.ResetForceRestart, redfish.ResetPowerCycle, redfish.ResetPushPowerButton,
}

// convertPendingStart sets a start that waits for an import. It drops the request if the VM is running, because the
// request's age is unknown, or if the VM would start without its image.
func (l *LegacyState) convertPendingStart(m *Machine) {
	resetType, present := m.VM.LegacyMarkers.value(markers.LegacyPower)
	_, importing := m.VM.LegacyMarkers.value(markers.LegacyImport)
	lacksImage := importing && l.CD == nil || l.CD != nil && l.CD.State == MediaFailed
	switch {
	case !present:
	case m.PendingStart.IsWaiting(), m.IsActive() && !m.IsStopping(), lacksImage, !slices.Contains(powerOnResets, redfish.ResetType(resetType)):
		l.Dropped = append(l.Dropped, markers.LegacyPower)
	default:
		l.PendingStart = &record.PendingStart{
			Version: record.PendingStartVersion, VM: m.VM.UID, ID: m.legacyTaskID(markers.LegacyPower),
			Reset: resetType, State: record.StartWaiting, Since: m.LegacySince.UTC().Truncate(time.Second),
		}
	}
}
