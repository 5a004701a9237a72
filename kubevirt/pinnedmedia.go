package kubevirt

import (
	"regexp"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// nodeOf returns the node for which a ReadWriteOnce PVC was provisioned, or "". Its volume may be local to that node.
func (s *store) nodeOf(k key) string {
	if _, claim := s.volumeAt(k); !claim.many {
		return claim.node
	}
	return ""
}

// volumeAffinityConflict matches the scheduler's message for nodes that cannot reach a volume, in both its wordings.
var volumeAffinityConflict = regexp.MustCompile(`volume node affinity conflict|PersistentVolume's node affinity`)

// unpinStep keeps an imported volume that is local to a node from blocking a start.
func unpinStep(m *machine, device redfish.MediaID, v *volumeRecord, at mediaMoment) mediaAction {
	i, node := m.medium(device), at.nodeOf(v.name)
	switch {
	case node != "" && i.Hot && !m.live() && !m.wanted():
		return mediaAction{do: mediaAttach} // as a plain volume: the scheduler does not see hotplugged ones
	case node == "", !m.waitsFor(v.name):
		return mediaAction{do: mediaWait}
	case !stalled(m.vmi.created, at.now):
		return mediaAction{do: mediaWait, again: m.vmi.created.Add(stallAfter)}
	case i.Hot && m.vmi.node != "" && m.vmi.node != node && !m.inGuest(device):
		return mediaAction{do: mediaAttach} // the VMI is then stranded and replaced
	case i.Hot:
		return mediaAction{do: mediaWait}
	default:
		return unschedulableStep(m, device, node, at)
	}
}

// unschedulableStep gives up a volume that alone ties an unschedulable VMI to a node. A boot medium is imported again, once.
func unschedulableStep(m *machine, device redfish.MediaID, node string, at mediaMoment) mediaAction {
	_, reason := m.unschedulable()
	pinnedAnyway := slices.ContainsFunc(m.vm.template.userClaims(), func(claim string) bool { return at.nodeOf(claim) == node })
	switch i := m.medium(device); {
	case pinnedAnyway, !volumeAffinityConflict.MatchString(reason):
		return mediaAction{do: mediaWait}
	case device == redfish.MediaCd && m.bootsOurCD() && i.UserName == "" && i.AvoidNode == "":
		return mediaAction{do: mediaMove}
	default:
		return mediaAction{do: mediaGiveUp, why: "The image is on storage local to node " + node + ", where the VM cannot run. Insert it again."}
	}
}

// movedMedium returns a new insertion of the device's image.
func (b *Backend) movedMedium(m *machine, device redfish.MediaID) *medium {
	next := *m.medium(device).alone()
	next.ID, next.Insert, next.State = b.NewID(), m.nextInsert(device), mediaImporting
	next.Since, next.Ended, next.Deferred = b.Now().UTC(), time.Time{}, time.Time{}
	next.AvoidNode = b.store.nodeOf(m.volume(device).key)
	return &next
}
