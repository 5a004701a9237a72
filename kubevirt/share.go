package kubevirt

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// sharing is the value of the annotation [markers.Shared]: who uses a DataVolume that several machines may use. Users
// are insertions, not machines: an insertion that is over never comes back, so that who takes it off the list cannot take
// off a later one. Each machine with a user on the list is an owner of the volume as well, with the last of which
// Kubernetes deletes it. The list is written only over what was read, and the volume is deleted only as it was read, so
// that none goes that somebody has begun to use.
type sharing struct {
	// Version is the format's; a value of another one is left alone.
	Version int `json:"v"`
	// Storage is a fingerprint of the options that the volume was made with. Only insertions with the same may use it.
	Storage string      `json:"storage"`
	Users   []mediumUse `json:"users"`
}

// sharingVersion is the format that this code knows.
const sharingVersion = 1

// mediumUse is one insertion that uses a volume.
type mediumUse struct {
	VM     string          `json:"vm"` // its UID
	Device redfish.MediaID `json:"device"`
	Insert int64           `json:"insert"`
	ID     string          `json:"id"`
	Since  time.Time       `json:"since"` // of the insertion
}

// String is the annotation's value.
func (s sharing) String() string {
	text, err := json.Marshal(s)
	if err != nil {
		panic(err) // strings, numbers and times only
	}
	return string(text)
}

// share is what is known of the users of a volume. It is immutable.
type share struct {
	sharing
	text string // the annotation as it was read
	// owners are those of the volume, in their order.
	owners []volumeOwner
}

// volumeOwner is an owner of a volume; one that is no VM has no key.
type volumeOwner struct {
	key
	uid string
}

// share is how the volume is shared; nil when it is not.
func (w *wireVolumeMeta) share(namespace string) *share {
	if w.Notes.Shared == "" {
		return nil
	}
	s := &share{text: w.Notes.Shared}
	if json.Unmarshal([]byte(s.text), &s.sharing) != nil {
		s.sharing = sharing{}
	}
	for _, o := range w.Owners {
		owner := volumeOwner{uid: o.UID}
		if o.Kind == "VirtualMachine" {
			owner.key = key{namespace, o.Name}
		}
		s.owners = append(s.owners, owner)
	}
	return s
}

// known reports whether the format of the list of users is.
func (s *share) known() bool { return s.Version == sharingVersion }

// machines are the VMs among the owners, each once.
func (s *share) machines() []key {
	var list []key
	for _, o := range s.owners {
		if o.name != "" {
			list = append(list, o.key)
		}
	}
	return compacted(list)
}

func (s *share) owner(vmUID string) int {
	return slices.IndexFunc(s.owners, func(o volumeOwner) bool { return o.uid == vmUID })
}

// other is the place of an owner that is not the VM; -1 without.
func (s *share) other(vmUID string) int {
	return slices.IndexFunc(s.owners, func(o volumeOwner) bool { return o.uid != vmUID })
}

func (s *share) hasOthers(vmUID string) bool { return s.other(vmUID) >= 0 }

// has reports whether the insertion is one of the users.
func (s *share) has(u mediumUse) bool {
	return s != nil && s.known() && s.owner(u.VM) >= 0 && slices.ContainsFunc(s.Users, u.same)
}

func (u mediumUse) same(other mediumUse) bool {
	u.Since, other.Since = time.Time{}, time.Time{}
	return u == other
}

// lastInsert is the highest number of the insertions into the device that are users.
func (s *share) lastInsert(vmUID string, device redfish.MediaID) int64 {
	var last int64
	if s == nil {
		return last
	}
	for _, u := range s.Users {
		if u.VM == vmUID && u.Device == device {
			last = max(last, u.Insert)
		}
	}
	return last
}

// sharedNames is how many names there are for the volume of one image: the first may be that of one that is being deleted.
const sharedNames = 3

// sharedName is the name of the volume that all insertions of the same image would use. It depends on what the source says
// of the image, so that a new image at the same URL gets another one.
func (i *medium) sharedName() string {
	sum := sha256.Sum256([]byte("shared/" + strconv.Itoa(i.Shared) + "/" + strconv.FormatInt(i.Size, 10) + "/" + i.Source + "/" + i.Image))
	return "kubevirt-redfish-" + strings.ToLower(base32.StdEncoding.EncodeToString(sum[:15]))
}

// shareable reports whether others could have been given the same image: it needs no credentials, and its server was
// verified if that can be. What the source says of it is known.
func (i *medium) shareable() bool {
	return i.UserName == "" && (!i.Unverified || !isHTTPS(i.Image)) && i.Size > 0 && i.Source != ""
}

// alone is i with a volume of its own.
func (i *medium) alone() *medium {
	if i.Shared == 0 {
		return i
	}
	next := *i
	next.Version, next.Shared = mediumVersion, 0
	return &next
}

// volumeInTemplate is the name of the volume of a medium that is ready.
func (m *machine) volumeInTemplate(device redfish.MediaID, i *medium) string {
	if i.Shared > 0 {
		return i.sharedName()
	}
	return volumeName(m.vm.uid, device, i)
}

// use is the insertion of a medium as a user of its volume.
func (m *machine) use(device redfish.MediaID, i *medium) mediumUse {
	return mediumUse{VM: m.vm.uid, Device: device, Insert: i.Insert, ID: i.ID, Since: i.Since}
}

// sharedVolume is the shared volume that the medium uses, as if it had been made for it: what was before is none of this
// machine's business. It is nil without.
func (m *machine) sharedVolume(device redfish.MediaID, i *medium) *volumeRecord {
	if i.Shared == 0 {
		return nil
	}
	name := i.sharedName()
	for _, v := range m.dataVolumes() {
		if v.name != name || !v.share.has(m.use(device, i)) {
			continue
		}
		view := *v
		if view.created.Before(i.Since) {
			view.created = i.Since
		}
		return &view
	}
	return nil
}

// leaves reports whether the machine uses a shared volume no more, nor has it in its template. What is known of the VM
// may be older than the volume, as for [machine.orphaned].
func (m *machine) leaves(v *volumeRecord, now time.Time) (leaves bool, again time.Time) {
	if !v.share.known() || v.share.owner(m.vm.uid) < 0 || !v.deleted.IsZero() || m.vm.template.holds(v.name) || m.vmiUses(v.name) || m.awaits(v.name) {
		return false, time.Time{}
	}
	for _, u := range v.share.Users {
		if u.VM != m.vm.uid || !slices.Contains(mediaDevices, u.Device) {
			continue
		}
		needed, until := m.needs(u)
		if needed {
			return false, time.Time{}
		}
		if now.Before(until) {
			return false, until
		}
	}
	return true, time.Time{}
}

// awaits reports whether an image is being imported that is to be in the shared volume of that name.
func (m *machine) awaits(name string) bool {
	return slices.ContainsFunc(mediaDevices, func(device redfish.MediaID) bool {
		i := m.medium(device)
		return i.is(mediaImporting) && i.Shared > 0 && i.sharedName() == name
	})
}

// needs reports whether an insertion needs its volume, or may until a time.
func (m *machine) needs(u mediumUse) (needed bool, until time.Time) {
	i := m.medium(u.Device)
	switch {
	case i.newer():
		return true, time.Time{}
	case i == nil, u.Insert > i.Insert:
		return false, u.Since.Add(orphanAge)
	case u.Insert < i.Insert, u.ID != i.ID:
		return false, time.Time{}
	default:
		return i.is(mediaImporting) || i.is(mediaReady) && i.Shared > 0, time.Time{}
	}
}

// shareState is how it stands with a volume for several machines.
type shareState string

const (
	shareAbsent  shareState = "absent"
	shareForming shareState = "forming" // whether its storage can be used by several is not known yet
	shareOpen    shareState = "open"    // another machine can use it
	shareClosed  shareState = "closed"  // it fails, is being deleted, or was made in another way
	shareSingle  shareState = "single"  // its storage is for one machine, as that of another volume would be
)

// shareAgain is how soon a machine looks again at a volume that it does not use yet, of which no watch tells it.
const shareAgain = time.Second

// shares reports whether volumes are shared at all.
func (s *mediaSettings) shares() bool {
	return s.Share && (s.AccessMode == "" || s.AccessMode == "ReadWriteMany")
}

// storage is a fingerprint of the options that a volume for several machines is made with.
func (s *mediaSettings) storage() string {
	sum := sha256.Sum256([]byte(strings.Join([]string{s.StorageClass, s.AccessMode, s.VolumeMode, s.CertConfigMap}, "/") + s.Network))
	return strings.ToLower(base32.StdEncoding.EncodeToString(sum[:10]))
}

// sharesIn tells how it stands with the volumes of a namespace.
func (b *Backend) sharesIn(namespace string, s *mediaSettings) func(name string) shareState {
	return func(name string) shareState {
		if !s.shares() || !b.rights.has(rightShareVolumes, namespace) || !b.rights.has(rightClaims, namespace) {
			return shareClosed
		}
		v, claim := b.store.volumeAt(key{namespace, name})
		return v.shareState(claim, s, b.Now())
	}
}

func (r *volumeRecord) shareState(claim claimState, s *mediaSettings, now time.Time) shareState {
	if r == nil {
		return shareAbsent
	}
	why, _ := r.trouble()
	switch {
	case r.share == nil, !r.share.known(), len(r.share.owners) == 0, r.share.Storage != s.storage(), !r.deleted.IsZero(), why != "":
		return shareClosed
	case r.phase != volumeSucceeded && !r.waitsForConsumer() && !now.Before(r.created.Add(s.Timeout)):
		return shareClosed
	case claim.many:
		return shareOpen
	case claim != claimState{}:
		return shareSingle
	case now.Before(r.created.Add(noStorageFor)):
		return shareForming
	default:
		return shareClosed
	}
}

// pickShare is which of the names for its volume a medium can use; 0 for none.
func pickShare(i medium, stands func(name string) shareState) int {
	for i.Shared = 1; i.Shared <= sharedNames; i.Shared++ {
		switch stands(i.sharedName()) {
		case shareAbsent, shareForming, shareOpen:
			return i.Shared
		case shareSingle:
			return 0
		}
	}
	return 0
}

// join makes the machine one more user of the volume that has its image.
func (b *Backend) join(ctx context.Context, m *machine, device redfish.MediaID) error {
	i := m.medium(device)
	v, _ := b.store.volumeAt(key{m.namespace, i.sharedName()})
	if v == nil || v.share == nil {
		return nil // it has gone since
	}
	return b.changeVolume(ctx, v, v.joined(m, m.use(device, i)))
}

// joined are the operations of a join.
func (r *volumeRecord) joined(m *machine, u mediumUse) []operation {
	next := r.share.sharing
	next.Users = append(slices.Clone(next.Users), u)
	ops := append([]operation{absent("/metadata/deletionTimestamp")}, r.withUsers(next)...)
	if r.share.owner(u.VM) < 0 {
		ops = append(ops, operation{Op: "add", Path: ownersPath + "/-", Value: m.asOwner()})
	}
	return ops
}

// left are the operations that make the VM none of the users. One of the other owners must be there still: with none the
// volume would stay for ever.
func (r *volumeRecord) left(vmUID string) []operation {
	next := r.share.sharing
	next.Users = slices.DeleteFunc(slices.Clone(next.Users), func(u mediumUse) bool { return u.VM == vmUID })
	mine, other := ownersPath+"/"+strconv.Itoa(r.share.owner(vmUID)), r.share.other(vmUID)
	ops := append([]operation{
		{Op: "test", Path: mine + "/uid", Value: vmUID},
		{Op: "test", Path: ownersPath + "/" + strconv.Itoa(other) + "/uid", Value: r.share.owners[other].uid},
	}, r.withUsers(next)...)
	return append(ops, operation{Op: "remove", Path: mine})
}

const ownersPath = "/metadata/ownerReferences"

// withUsers are the operations that replace the list of users as it was read.
func (r *volumeRecord) withUsers(next sharing) []operation {
	path := annotationPath(markers.Shared)
	return []operation{
		{Op: "test", Path: "/metadata/uid", Value: r.uid},
		{Op: "test", Path: path, Value: r.share.text},
		{Op: "replace", Path: path, Value: next.String()},
	}
}

// asOwner is the VM as an owner of what is made for it.
func (m *machine) asOwner() metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: "kubevirt.io/v1", Kind: "VirtualMachine", Name: m.name, UID: types.UID(m.vm.uid)}
}

// changeVolume patches a DataVolume.
func (b *Backend) changeVolume(ctx context.Context, v *volumeRecord, ops []operation) error {
	body, err := json.Marshal(ops)
	if err != nil {
		return fmt.Errorf("encoding a patch: %w", err)
	}
	text, err := answer(b.actor.raw.Patch(types.JSONPatchType).AbsPath(dataVolumePath(v.namespace) + "/" + v.name).Body(body).Do(ctx))
	if err != nil {
		return err
	}
	var changed wireDataVolume
	if err := json.Unmarshal(text, &changed); err != nil {
		return fmt.Errorf("decoding a DataVolume: %w", err)
	}
	r, err := changed.record()
	if err == nil {
		b.store.volumeChanged(r)
	}
	return err
}
