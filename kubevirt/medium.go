package kubevirt

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// medium is the value of the annotations [markers.MediaCd] and [markers.MediaUSB]: what a virtual media device is to
// hold, or how the last insertion ended. Everybody who may change the VM can write it, so that its image is judged
// anew before each import and the name of its volume is never read from it. It is immutable.
type medium struct {
	// Version is the format's; a value of a newer one is left alone.
	Version int        `json:"v"`
	VM      string     `json:"vm,omitempty"` // UID of the VM that it is for
	ID      string     `json:"id"`           // random, names the task
	Insert  int64      `json:"insert"`       // counts the insertions into the device
	State   mediaState `json:"state"`
	Image   string     `json:"image,omitempty"` // the URL as it was given
	// UserName for the image's server; the password is in a Secret, which the DataVolume owns.
	UserName   string `json:"user,omitempty"`
	Unverified bool   `json:"unverified,omitempty"` // the server's certificate
	// Verify is what a client has told the device for insertions that do not say it; nil leaves that to the configuration.
	Verify *bool `json:"verify,omitempty"`
	// Size in bytes and Source, a fingerprint, are what the image's server said at once; zero when it did not.
	Size   int64  `json:"size,omitempty"`
	Source string `json:"source,omitempty"`
	// Shared says that the image is, or may be, in a volume that other machines use too: which of the names for it, from 1
	// on. At 0 the volume is the machine's own.
	Shared int `json:"shared,omitempty"`
	// Hot says that the volume can be taken out while the machine runs.
	Hot   bool      `json:"hot,omitempty"`
	Since time.Time `json:"since"`
	// Ended is when the import ended, or the volume was attached.
	Ended time.Time `json:"ended,omitzero"`
	// Deferred is when the volume was attached, if its import was still waiting for a consumer then.
	Deferred time.Time `json:"deferred,omitzero"`
	// AvoidNode had an earlier import of the image, and the VM could not run there.
	AvoidNode string `json:"avoidNode,omitempty"`
	// Ejected is when the device was emptied.
	Ejected time.Time `json:"ejected,omitzero"`
	// Message says why an import failed.
	Message string `json:"message,omitempty"`
	// Earlier is the claim of the earlier product that holds the image, while the medium is ready; else it is removed.
	Earlier string `json:"earlier,omitempty"`
	// Cancelled says that the device was emptied before the import had ended.
	Cancelled bool `json:"cancelled,omitempty"`
}

const (
	// mediumVersion is the format that this code writes.
	mediumVersion = 1
	// sharedMediumVersion is that of a medium with Shared, of which code without that would think that its volume is gone.
	sharedMediumVersion = 2
)

// mediaState is where a medium stands.
type mediaState string

const (
	mediaImporting mediaState = "importing"
	mediaReady     mediaState = "ready"
	mediaFailed    mediaState = "failed"
	mediaEmpty     mediaState = "empty" // ejected
)

// mediaMarkers are the annotations of the devices.
var mediaMarkers = map[redfish.MediaID]string{redfish.MediaCd: markers.MediaCd, redfish.MediaUSB: markers.MediaUSB}

// largestInsert bounds the count of insertions, which annotations tell.
const largestInsert = 1 << 52

// parseMedium reads the annotation; nil when there is none or it is not ours.
func parseMedium(text string) *medium {
	if text == "" {
		return nil
	}
	var i medium
	if json.Unmarshal([]byte(text), &i) != nil || i.Version < 1 || !powerOnID.MatchString(i.ID) || i.Insert < 0 || i.Insert > largestInsert || i.Size < 0 {
		return nil
	}
	if i.Earlier != "" && !isObjectName(i.Earlier) {
		return nil
	}
	if i.Shared < 0 || i.Shared > sharedNames || !i.shareable() {
		i.Shared = 0
	}
	return &i
}

// String is the annotation's value.
func (i *medium) String() string {
	text, err := json.Marshal(i)
	if err != nil {
		panic(err) // strings, numbers and times only
	}
	return string(text)
}

// is reports the state; a device without a medium is empty.
func (i *medium) is(state mediaState) bool {
	if i == nil {
		return state == mediaEmpty
	}
	return i.State == state
}

// newer reports whether a later version of this code has written the medium.
func (i *medium) newer() bool { return i != nil && i.Version > sharedMediumVersion }

// told is what a client has said of certificates for insertions to come; nil when none has.
func (i *medium) told() *bool {
	if i == nil {
		return nil
	}
	return i.Verify
}

// verifiesNext reports whether the next insertion verifies the certificate of its source where that does not say it.
func (i *medium) verifiesNext(configured bool) bool {
	if told := i.told(); told != nil {
		return *told
	}
	return configured
}

// longestMessage bounds the reason of a failure that is kept.
const longestMessage = 512

// attached is i with its volume in the VM's template.
func (i *medium) attached(hot bool, now time.Time) *medium {
	next := *i
	next.State, next.Hot, next.Ended, next.Message = mediaReady, hot, now.UTC(), ""
	return &next
}

// failed is i after an import that came to nothing.
func (i *medium) failed(why string, now time.Time) *medium {
	next := *i
	next.State, next.Message, next.Ended, next.Hot = mediaFailed, shortened(why), now.UTC(), false
	return &next
}

func shortened(why string) string {
	if len(why) > longestMessage {
		return strings.ToValidUTF8(why[:longestMessage], "") + "…"
	}
	return why
}

// ejected is what remains of i: the outcome, for its task, and the count.
func (i *medium) ejected(now time.Time) *medium {
	next := &medium{Version: mediumVersion, VM: i.VM, ID: i.ID, Insert: i.Insert, State: mediaEmpty, Verify: i.Verify, Since: i.Since, Ended: i.Ended, Ejected: now.UTC(), Message: i.Message}
	next.Earlier, next.Deferred = i.Earlier, i.Deferred
	if i.State == mediaImporting {
		next.Cancelled, next.Ended = true, now.UTC()
	}
	return next
}

// volumeName is the name of the DataVolume, its claim and its Secret for an insertion into a device. No two insertions
// share one, also of two clients at the same time, so that none gets the volume of another, or one that is still
// being deleted.
func volumeName(vmUID string, device redfish.MediaID, i *medium) string {
	sum := sha256.Sum256([]byte(vmUID + "/" + mediumLabel(device, i.Insert) + "/" + i.ID))
	return "kubevirt-redfish-" + strings.ToLower(base32.StdEncoding.EncodeToString(sum[:15]))
}

// volumeNames are those that volumeName gives.
var volumeNames = regexp.MustCompile(`^kubevirt-redfish-[a-z2-7]{24}$`)

// mediumLabel is the value of [markers.Medium].
func mediumLabel(device redfish.MediaID, n int64) string {
	return string(device) + "/" + strconv.FormatInt(n, 10)
}

// media are the virtual media of a machine. It is immutable.
type media struct {
	cd, usb *medium
	// volumes are the DataVolumes of ours that name the VM as their owner, of any VM that had its name.
	volumes []*volumeRecord
}

// mediaOf are the media of a VM without their volumes; nil without any. Those of another VM, of which it is a copy, are
// not its.
func mediaOf(vm *vmRecord) *media {
	of := func(text string) *medium {
		if i := parseMedium(text); i != nil && vm.is(i.VM) {
			return i
		}
		return nil
	}
	all := media{cd: of(vm.annotations.MediaCd), usb: of(vm.annotations.MediaUSB)}
	if all.cd == nil && all.usb == nil {
		return nil
	}
	return &all
}

// with is a with these volumes.
func (a *media) with(volumes []*volumeRecord) *media {
	next := media{volumes: volumes}
	if a != nil {
		next.cd, next.usb = a.cd, a.usb
	}
	if next.cd == nil && next.usb == nil && len(volumes) == 0 {
		return nil
	}
	return &next
}

// hasMedia reports whether there is anything of virtual media, or a drive for them.
func (m *machine) hasMedia() bool { return m.media != nil || len(m.vm.template.slots) > 0 }

// dataVolumes are the volumes of the media.
func (m *machine) dataVolumes() []*volumeRecord {
	if m.media == nil {
		return nil
	}
	return m.media.volumes
}

// medium is what the device holds; nil when nothing is known of it.
func (m *machine) medium(device redfish.MediaID) *medium {
	switch {
	case m.media == nil:
		return nil
	case device == redfish.MediaCd:
		return m.media.cd
	default:
		return m.media.usb
	}
}

// volume is the DataVolume of the device's present medium; nil without. While it is being imported that may be one of
// the machine's own although it was to be shared; attaching it settles which.
func (m *machine) volume(device redfish.MediaID) *volumeRecord {
	i := m.medium(device)
	if i == nil || m.vm == nil {
		return nil
	}
	if v := m.ownVolume(device, i); v != nil && (i.Shared == 0 || i.is(mediaImporting)) {
		return v
	}
	return m.sharedVolume(device, i)
}

// ownVolume is the medium's volume that nobody else uses; nil without.
func (m *machine) ownVolume(device redfish.MediaID, i *medium) *volumeRecord {
	name := volumeName(m.vm.uid, device, i)
	for _, v := range m.dataVolumes() {
		if v.name != name || v.ownerUID != m.vm.uid {
			continue
		}
		if m.hasFilled(v) {
			full := *v
			full.phase, full.running = volumeSucceeded, nil
			return &full
		}
		return v
	}
	return nil
}

// holds reports whether the volume of the device's present medium is there.
func (m *machine) holds(device redfish.MediaID) bool {
	if i := m.medium(device); i.adopted() {
		return m.vm.template.hasEarlier(i)
	}
	return m.volume(device) != nil
}

// hasFilled reports whether the volume is one that our own importer has filled. Its pod goes when the volume is put into
// the machine, which is done only then.
func (m *machine) hasFilled(v *volumeRecord) bool {
	if m == nil || m.vm == nil || !v.ours {
		return false
	}
	i := m.medium(v.device)
	return i.is(mediaReady) && v.name == volumeName(m.vm.uid, v.device, i) || m.vmiUses(v.name)
}

// nextInsert is the number of the next insertion into the device: larger than that of any that has left a trace.
func (m *machine) nextInsert(device redfish.MediaID) int64 {
	var last int64
	if i := m.medium(device); i != nil {
		last = i.Insert
	}
	for _, v := range m.dataVolumes() {
		if v.device == device && v.ownerUID == m.vm.uid {
			last = max(last, v.insert)
		}
		last = max(last, v.share.lastInsert(m.vm.uid, device))
	}
	return min(last+1, largestInsert) // at the end its id still tells it from others
}

// stuck is why steps of the virtual media fail, as the first of them told, and since when.
type stuck struct {
	why   string
	since time.Time
}

// reason is why an import does not get on, for clients.
func (s stuck) reason() string { return "The import does not get on: " + s.why }

// importing reports whether a start has to wait for an import: for one that is not attached yet, or for a
// hotpluggable volume, with which KubeVirt gives a start some minutes only.
func (m *machine) importing() bool { return slices.ContainsFunc(mediaDevices, m.importingInto) }

func (m *machine) importingInto(device redfish.MediaID) bool {
	i, v := m.medium(device), m.volume(device)
	return i.is(mediaImporting) || i.is(mediaReady) && i.Hot && v != nil && v.deleted.IsZero() && v.phase != volumeSucceeded
}

// slot is the device as the VM's template has it; nil when it has none.
func (m *machine) slot(device redfish.MediaID) *slot { return m.vm.template.slot(device) }

func (h *hardware) slot(device redfish.MediaID) *slot {
	for i := range h.slots {
		if h.slots[i].device == device {
			return &h.slots[i]
		}
	}
	return nil
}

// takes reports whether the user has a disk or volume with the name of our device.
func (h *hardware) takes(device redfish.MediaID) bool {
	return h.slot(device) == nil && slices.ContainsFunc(h.disks, func(d disk) bool { return d.name == diskNames[device] })
}

// barred is why the device cannot be put into the template; empty when it can.
func (m *machine) barred(device redfish.MediaID) string {
	switch {
	case m.boot.foreign():
		return newerReason
	case m.vm.template.takes(device):
		return "The machine has a disk or volume of its own that is named " + diskNames[device] + "."
	default:
		return ""
	}
}

// wantedDrives are our virtual media devices as the template is to have them. A tray that is there stays for the
// next medium where it can be empty, unless nothing is known of it any more.
func (m *machine) wantedDrives(can abilities) []drive {
	var list []drive
	for _, device := range mediaDevices {
		i := m.medium(device)
		switch {
		case i.adopted():
			list = append(list, drive{device: device, earlier: true})
		case m.vm.template.takes(device):
		case i.is(mediaReady):
			list = append(list, drive{device: device, volume: m.volumeInTemplate(device, i), hotpluggable: i.Hot && can.emptyTray})
		case device == redfish.MediaCd && m.mayHave(device) && m.slot(device) != nil && can.emptyTray:
			list = append(list, drive{device: device})
		}
	}
	return list
}

// withMedium is the machine with another medium in the device.
func (m *machine) withMedium(device redfish.MediaID, i *medium) *machine {
	next, all := *m, media{}
	if m.media != nil {
		all = *m.media
	}
	if device == redfish.MediaCd {
		all.cd = i
	} else {
		all.usb = i
	}
	next.media = &all
	return &next
}
