package model

import (
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Sharing is the value of the annotation [markers.Shared]: the users of a shared DataVolume.
//
// A user is an insertion, not a VM. Insertions never recur, so removing a finished one cannot remove a later one. Each
// VM with a user also owns the volume, so that Kubernetes deletes it with the last VM. Updates and the deletion have
// preconditions, so a volume that has just gained a user is never deleted.
type Sharing struct {
	// Version is the format version. A value with another one is never modified.
	Version int `json:"v"`
	// Storage is a fingerprint of the volume's storage options. Only insertions with the same options may use it.
	Storage string       `json:"storage"`
	Users   []VolumeUser `json:"users"`
}

const SharingVersion = 1

// VolumeUser is an insertion that uses a shared volume.
type VolumeUser struct {
	VM        string          `json:"vm"` // UID
	Device    redfish.MediaID `json:"device"`
	Insertion int64           `json:"insert"`
	ID        string          `json:"id"`
	Since     time.Time       `json:"since"` // of the insertion
}

// String returns the annotation's value.
func (s Sharing) String() string { return record.Encode(s) }

// Share holds the users and owners of a shared volume. It is immutable.
type Share struct {
	Sharing
	Annotation string // as it was read
	// Owners has the order of ownerReferences.
	Owners []VolumeOwner
}

// VolumeOwner is an owner reference. The key is empty unless the owner is a VM.
type VolumeOwner struct {
	Key
	UID string
}

// share returns nil for an exclusive volume.
func (w *wireVolumeMeta) share(namespace string) *Share {
	if w.VolumeAnnotations[markers.Shared] == "" || !w.isOurs() {
		return nil
	}
	s := &Share{Annotation: w.VolumeAnnotations[markers.Shared]}
	if record.Decode(s.Annotation, &s.Sharing) != nil {
		s.Sharing = Sharing{}
	}
	for _, o := range w.Owners {
		owner := VolumeOwner{UID: o.UID}
		if o.Kind == "VirtualMachine" {
			owner.Key = Key{namespace, o.Name}
		}
		s.Owners = append(s.Owners, owner)
	}
	return s
}

func (s *Share) IsKnownFormat() bool { return s.Version == SharingVersion }

func (s *Share) ownerVMs() []Key {
	var list []Key
	for _, o := range s.Owners {
		if o.Name != "" {
			list = append(list, o.Key)
		}
	}
	return SortedKeys(list)
}

func (s *Share) OwnerIndex(vmUID string) int {
	return slices.IndexFunc(s.Owners, func(o VolumeOwner) bool { return o.UID == vmUID })
}

// OtherOwnerIndex returns the index of an owner other than the VM, or -1.
func (s *Share) OtherOwnerIndex(vmUID string) int {
	return slices.IndexFunc(s.Owners, func(o VolumeOwner) bool { return o.UID != vmUID })
}

func (s *Share) HasOtherOwners(vmUID string) bool { return s.OtherOwnerIndex(vmUID) >= 0 }

func (s *Share) HasUser(u VolumeUser) bool {
	if s == nil || !s.IsKnownFormat() {
		return false
	}
	return s.OwnerIndex(u.VM) >= 0 && slices.ContainsFunc(s.Users, u.equal)
}

func (u VolumeUser) equal(other VolumeUser) bool {
	u.Since, other.Since = time.Time{}, time.Time{}
	return u == other
}

// lastInsertion returns the highest sequence number among the device's users.
func (s *Share) lastInsertion(vmUID string, device redfish.MediaID) int64 {
	var last int64
	if s == nil {
		return last
	}
	for _, u := range s.Users {
		if u.VM == vmUID && u.Device == device {
			last = max(last, u.Insertion)
		}
	}
	return last
}

// SharedNames is the number of names for an image's shared volume. The first may belong to a terminating volume.
const SharedNames = 3

// SharedName returns the name of the image's shared volume. It includes the size and fingerprint, so a new image at the
// same URL gets a new volume.
func (m *Medium) SharedName() string {
	sum := sha256.Sum256([]byte("shared/" + strconv.Itoa(m.Shared) + "/" + strconv.FormatInt(m.Size, 10) + "/" + m.Fingerprint + "/" + m.Image))
	return "kubevirt-redfish-" + strings.ToLower(base32.StdEncoding.EncodeToString(sum[:15]))
}

// IsShareable reports whether any client would get the same image: it needs no credentials, TLS verification is not
// skipped, and its size and fingerprint are known.
func (m *Medium) IsShareable() bool {
	if m.UserName != "" {
		return false
	}
	skipsVerification := m.Unverified && IsHTTPS(m.Image)
	isIdentified := m.Size > 0 && m.Fingerprint != ""
	return !skipsVerification && isIdentified
}

// AsExclusive returns a copy that uses an exclusive volume.
func (m *Medium) AsExclusive() *Medium {
	if m.Shared == 0 {
		return m
	}
	next := *m
	next.Version, next.Shared = MediumVersion, 0
	return &next
}

// AttachedVolumeName returns the name of the volume of a ready medium.
func (m *Machine) AttachedVolumeName(device redfish.MediaID, medium *Medium) string {
	switch {
	case medium.IsCopied():
		return medium.copiedVolume
	case medium.Shared > 0:
		return medium.SharedName()
	default:
		return VolumeName(m.VM.UID, device, medium)
	}
}

func (m *Machine) VolumeUser(device redfish.MediaID, medium *Medium) VolumeUser {
	return VolumeUser{VM: m.VM.UID, Device: device, Insertion: medium.Insertion, ID: medium.ID, Since: medium.Since}
}

// sharedVolume returns the medium's shared volume, or nil. Its creation time is raised to that of the insertion, so
// that timeouts count from there.
func (m *Machine) sharedVolume(device redfish.MediaID, medium *Medium) *Volume {
	if medium.Shared == 0 {
		return nil
	}
	name := medium.SharedName()
	for _, v := range m.MediaVolumes() {
		if v.Name != name || !v.Share.HasUser(m.VolumeUser(device, medium)) {
			continue
		}
		view := *v
		if view.Created.Before(medium.Since) {
			view.Created = medium.Since
		}
		return &view
	}
	return nil
}

// OwnerReference returns a reference to the VM.
func (m *Machine) OwnerReference() metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: "kubevirt.io/v1", Kind: "VirtualMachine", Name: m.Name, UID: types.UID(m.VM.UID)}
}
