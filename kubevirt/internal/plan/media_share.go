package plan

import (
	"slices"
	"strconv"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// canLeaveShare reports whether the VM no longer needs a shared volume. As in isOrphaned, the cached VM may be older
// than the volume.
func canLeaveShare(m *model.Machine, v *model.Volume, now time.Time) (ok bool, requeueAt time.Time) {
	isOwner := v.Share.IsKnownFormat() && v.Share.OwnerIndex(m.VM.UID) >= 0
	if !isOwner || !v.Deleted.IsZero() {
		return false, time.Time{}
	}
	if m.VM.Template.UsesVolume(v.Name) || m.VMIUses(v.Name) || awaitsShare(m, v.Name) {
		return false, time.Time{}
	}
	for _, u := range v.Share.Users {
		if u.VM != m.VM.UID || !slices.Contains(model.MediaDevices, u.Device) {
			continue
		}
		needed, until := isUserActive(m, u)
		if needed {
			return false, time.Time{}
		}
		if now.Before(until) {
			return false, until
		}
	}
	return true, time.Time{}
}

// awaitsShare reports whether an unfinished import of the VM is to use the named shared volume.
func awaitsShare(m *model.Machine, name string) bool {
	return slices.ContainsFunc(model.MediaDevices, func(device redfish.MediaID) bool {
		medium := m.Medium(device)
		return medium.Is(model.MediaImporting) && medium.Shared > 0 && medium.SharedName() == name
	})
}

// isUserActive reports whether an insertion needs its volume. If that is unknown, it returns until when to wait.
func isUserActive(m *model.Machine, u model.VolumeUser) (needed bool, until time.Time) {
	medium := m.Medium(u.Device)
	switch {
	case medium.IsNewerFormat():
		return true, time.Time{}
	case u.Insertion > m.LastInsertion(u.Device):
		return false, u.Since.Add(model.OrphanAge)
	case medium == nil, u.Insertion != medium.Insertion, u.ID != medium.ID:
		return false, time.Time{}
	default:
		return medium.Is(model.MediaImporting) || medium.Is(model.MediaReady) && medium.Shared > 0, time.Time{}
	}
}

// ShareState says whether a VM can join a shared volume.
type ShareState string

const (
	ShareAbsent      ShareState = "absent"
	SharePending     ShareState = "forming" // its access mode is not known yet
	ShareOpen        ShareState = "open"    // another VM can join
	ShareClosed      ShareState = "closed"  // failing, terminating, or created with other options
	ShareUnsupported ShareState = "single"  // the storage is not ReadWriteMany
)

// sharePollInterval applies until a VM has joined a volume, since only owners are queued when a volume changes.
const sharePollInterval = time.Second

// ChooseSharedName returns the value for Medium.Shared, which is 0 if no shared volume can be used.
func ChooseSharedName(medium model.Medium, stateOf func(name string) ShareState) int {
	for medium.Shared = 1; medium.Shared <= model.SharedNames; medium.Shared++ {
		switch stateOf(medium.SharedName()) {
		case ShareAbsent, SharePending, ShareOpen:
			return medium.Shared
		case ShareUnsupported:
			return 0
		}
	}
	return 0
}

func JoinOps(v *model.Volume, m *model.Machine, u model.VolumeUser) []Operation {
	next := v.Share.Sharing
	next.Users = append(slices.Clone(next.Users), u)
	ops := append([]Operation{testAbsent("/metadata/deletionTimestamp")}, replaceUsersOps(v, next)...)
	if v.Share.OwnerIndex(u.VM) < 0 {
		ops = append(ops, Operation{Op: "add", Path: OwnersPath + "/-", Value: m.OwnerReference()})
	}
	return ops
}

// LeaveOps removes the VM from the users and owners. It tests that another owner remains, since a volume without owners
// is never deleted.
func LeaveOps(v *model.Volume, vmUID string) []Operation {
	next := v.Share.Sharing
	next.Users = slices.DeleteFunc(slices.Clone(next.Users), func(u model.VolumeUser) bool { return u.VM == vmUID })
	owner, other := OwnersPath+"/"+strconv.Itoa(v.Share.OwnerIndex(vmUID)), v.Share.OtherOwnerIndex(vmUID)
	ops := append([]Operation{
		{Op: "test", Path: owner + "/uid", Value: vmUID},
		{Op: "test", Path: OwnersPath + "/" + strconv.Itoa(other) + "/uid", Value: v.Share.Owners[other].UID},
	}, replaceUsersOps(v, next)...)
	return append(ops, Operation{Op: "remove", Path: owner})
}

const OwnersPath = "/metadata/ownerReferences"

// replaceUsersOps replaces the users if they are unchanged.
func replaceUsersOps(v *model.Volume, next model.Sharing) []Operation {
	path := annotationPath(markers.Shared)
	return []Operation{
		TestUID(v.UID),
		{Op: "test", Path: path, Value: v.Share.Annotation},
		{Op: "replace", Path: path, Value: next.String()},
	}
}
