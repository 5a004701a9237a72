package kubevirt

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// inheritance is what the marks of the earlier product on a VM mean in our own terms; nil for what they say nothing of.
type inheritance struct {
	boot *bootIntent
	cd   *medium
	hold *powerOn
	// dropped are the names of marks that mean nothing, or no longer: what we hold ourselves is newer, since we take
	// marks over before anything else.
	dropped []string
}

// fail ends an import that cannot be had, and with it a power-on that waits for it.
func (l *inheritance) fail(why string, now time.Time) {
	l.cd = l.cd.failed(why, now)
	if l.hold != nil {
		l.hold = l.hold.ended(holdFailed, "The import of the image failed: "+why, now)
	}
}

// inherit makes what the earlier product has left on the VM the machine's. Nothing is written before it is taken over.
// Machines that are not served here may be those of another earlier product, which is still there.
func (m *machine) inherit(was *machine, now func() time.Time) {
	if m.vm == nil || len(m.vm.earlier) == 0 || len(m.chassis) == 0 {
		if m.vm != nil && !m.inherits.IsZero() {
			m.hold, m.boot, m.media = m.itself()
		}
		m.inherits = time.Time{}
		return
	}
	if m.inherits.IsZero() || was.vm == nil || was.vm.uid != m.vm.uid || !slices.Equal(was.vm.earlier, m.vm.earlier) {
		m.inherits = now()
	}
	left := m.inheritance()
	m.hold, m.boot, m.media = m.itself()
	if left.boot != nil {
		m.boot = left.boot
	}
	if left.cd != nil {
		m.media = m.withMedium(redfish.MediaCd, left.cd).media
	}
	if left.hold != nil {
		m.hold = left.hold
	}
}

// inheritance reads the marks. It is a pure function of the objects and of when the marks were first seen.
func (m *machine) inheritance() inheritance {
	var left inheritance
	own := *m
	own.hold, own.boot, own.media = m.itself()
	left.medium(&own)
	if left.cd != nil {
		own.media = own.withMedium(redfish.MediaCd, left.cd).media
	}
	left.override(&own)
	left.power(&own)
	return left
}

// itself is what we have noted of the machine ourselves.
func (m *machine) itself() (*powerOn, *bootIntent, *media) {
	return m.vm.held(), parseBootIntent(m.vm.annotations.Boot), mediaOf(m.vm).with(m.dataVolumes())
}

// longestInherited bounds what is taken over of an annotation that everybody may have written.
const longestInherited = 4096

// medium is the image in the CD. One that was still being imported is imported anew, by us: nobody would tell when
// the earlier product's own import has ended, or that it never will.
func (l *inheritance) medium(m *machine) {
	image, inserted := m.vm.earlier.value(markers.EarlierImage)
	_, importing := m.vm.earlier.value(markers.EarlierImport)
	i := m.medium(redfish.MediaCd)
	var claim string
	if cd := m.vm.template.earlier; cd != nil && maybeEarlierClaim(m.name, cd.claim) {
		claim = cd.claim
	}
	usable := inserted && isImage(image) && (importing || claim != "") && (i.is(mediaEmpty) || i.is(mediaFailed)) && !i.newer()
	switch {
	case usable:
	case inserted:
		l.dropped = append(l.dropped, markers.EarlierImage)
		return
	case importing:
		l.dropped = append(l.dropped, markers.EarlierImport)
		return
	default:
		return
	}
	l.cd = &medium{
		Version: mediumVersion, VM: m.vm.uid, ID: m.inheritedID(markers.EarlierImage), Insert: m.nextInsert(redfish.MediaCd),
		State: mediaReady, Image: image, Since: m.inherits.UTC(), Verify: i.told(), Earlier: claim,
	}
	if importing {
		l.cd.State = mediaImporting
	}
}

func isImage(image string) bool {
	u, err := url.Parse(image)
	return err == nil && len(image) <= longestInherited && u.Host != "" && (strings.EqualFold(u.Scheme, "http") || strings.EqualFold(u.Scheme, "https"))
}

// inheritedID is the same for every replica, so that a task keeps its name.
func (m *machine) inheritedID(mark string) string {
	value, _ := m.vm.earlier.value(mark)
	sum := sha256.Sum256([]byte(m.vm.uid + "/" + mark + "/" + value))
	return hex.EncodeToString(sum[:6])
}

// override is the pending override for one boot, or one for all boots that the template still follows.
func (l *inheritance) override(m *machine) {
	pending, _ := m.vm.earlier.value(markers.EarlierOnce)
	enabled, _ := m.vm.earlier.value(markers.EarlierEnabled)
	wanted, _ := m.vm.earlier.value(markers.EarlierTarget)
	target, first := redfish.BootSource(wanted), m.vm.template.tries()
	switch {
	case m.boot.armed(), m.boot.foreign():
		if pending != "" {
			l.dropped = append(l.dropped, markers.EarlierOnce)
		}
	case pending == "enabled":
		l.once(m, target)
	case pending != "":
		l.dropped = append(l.dropped, markers.EarlierOnce)
	case enabled == string(redfish.BootContinuous) && len(first) > 0 && first[0].Source == target:
		is := *m.override()
		is.Enabled, is.Target = redfish.BootContinuous, target
		l.boot = &is
	}
}

// once is an override for one boot as ours, with the definition to be given back. Without a target that can be
// booted it has ended.
func (l *inheritance) once(m *machine, target redfish.BootSource) {
	is := *m.override()
	is.Disks = m.ordersBefore(l)
	is.Policy = m.policyBefore()
	if slices.Contains(m.targets(), target) && target != redfish.BootNone && target != redfish.BootNext {
		is.Enabled, is.Target = redfish.BootOnce, target
		if uid, _ := m.vm.earlier.value(markers.EarlierInstance); len(uid) <= longestUID {
			is.Instance = uid
		}
	} else {
		l.dropped = append(l.dropped, markers.EarlierTarget)
	}
	l.boot = &is
}

const longestUID = 64

// ordersBefore are the boot orders that the earlier product has changed. What it has not noted had none.
func (m *machine) ordersBefore(l *inheritance) map[string]rewritten {
	text, there := m.vm.earlier.value(markers.EarlierOrders)
	before, ok := parseOrders(text)
	if there && !ok {
		l.dropped = append(l.dropped, markers.EarlierOrders)
	}
	own, changed := m.override().Disks, map[string]rewritten{}
	for i := range m.vm.template.disks {
		d := &m.vm.template.disks[i]
		if was := own[d.name].base(before[d.name]); !m.vm.template.ours(d.name) && was != d.bootOrder {
			changed[d.name] = rewritten{Was: was, Is: d.bootOrder, Added: own[d.name].Added}
		}
	}
	return changed
}

// parseOrders reads boot orders by disk.
func parseOrders(text string) (orders map[string]int64, ok bool) {
	var noted []struct {
		Disk  string `json:"diskName"`
		Order int64  `json:"bootOrder"`
	}
	if json.Unmarshal([]byte(text), &noted) != nil {
		return nil, false
	}
	orders = make(map[string]int64, len(noted))
	for _, d := range noted {
		if d.Order < 0 {
			return nil, false
		}
		orders[d.Disk] = d.Order
	}
	return orders, true
}

// policyBefore is the reboot policy that the earlier product has replaced; nil when what stands there is the user's.
func (m *machine) policyBefore() *string {
	was, there := m.vm.earlier.value(markers.EarlierPolicy)
	if !there || m.vm.template.rebootPolicy != rebootPolicyTerminate || was != "" && was != rebootPolicyReboot {
		return nil
	}
	return &was
}

// poweringOn are the reset types that power on a machine that is off.
var poweringOn = []redfish.ResetType{
	redfish.ResetOn, redfish.ResetForceOn, redfish.ResetGracefulRestart, redfish.ResetForceRestart, redfish.ResetPowerCycle, redfish.ResetPushPowerButton,
}

// power is the power-on that waits for an import. A machine that runs is left alone: nobody knows how long ago its
// restart or power-off was asked for. None is started without the image that was to be in it.
func (l *inheritance) power(m *machine) {
	how, there := m.vm.earlier.value(markers.EarlierPower)
	_, importing := m.vm.earlier.value(markers.EarlierImport)
	switch {
	case !there:
	case m.hold.waiting(), m.live() && !m.ending(), importing && l.cd == nil, !slices.Contains(poweringOn, redfish.ResetType(how)):
		l.dropped = append(l.dropped, markers.EarlierPower)
	default:
		l.hold = &powerOn{
			Version: powerOnVersion, VM: m.vm.uid, ID: m.inheritedID(markers.EarlierPower), Reset: how, State: holdWaiting, Since: m.inherits.UTC().Truncate(time.Second),
		}
	}
}
