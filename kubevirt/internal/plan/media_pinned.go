package plan

import (
	"regexp"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// volumeAffinityConflict matches the scheduler's message for nodes that cannot reach a volume, in both its wordings.
var volumeAffinityConflict = regexp.MustCompile(`volume node affinity conflict|PersistentVolume's node affinity`)

// unpinStep keeps an imported volume that is local to a node from blocking a start.
func unpinStep(m *model.Machine, device redfish.MediaID, v *model.Volume, in MediaInput) MediaStep {
	medium := m.Medium(device)
	node := in.NodeOf(v.Name)
	if node == "" {
		return MediaStep{Verb: MediaWait}
	}
	isOnOtherNode := m.VMI != nil && m.VMI.Node != "" && m.VMI.Node != node
	switch {
	case medium.Hotpluggable && !m.IsActive() && !m.WillStart():
		return MediaStep{Verb: MediaAttach} // as a plain volume: the scheduler does not see hotplugged ones
	case !m.WaitsFor(v.Name):
		return MediaStep{Verb: MediaWait}
	case !model.IsStalled(m.VMI.Created, in.Now):
		return MediaStep{Verb: MediaWait, RequeueAt: m.VMI.Created.Add(model.StallAfter)}
	case medium.Hotpluggable && isOnOtherNode && !m.IsInGuest(device):
		return MediaStep{Verb: MediaAttach} // the VMI is then stuck on the volume and is replaced
	case medium.Hotpluggable:
		return MediaStep{Verb: MediaWait}
	default:
		return unschedulableStep(m, device, node, in)
	}
}

// unschedulableStep gives up a volume that alone ties an unschedulable VMI to a node. A boot medium is imported again, once.
func unschedulableStep(m *model.Machine, device redfish.MediaID, node string, in MediaInput) MediaStep {
	_, reason := m.UnschedulableSince()
	pinnedAnyway := slices.ContainsFunc(m.VM.Template.UserPVCs(), func(pvc string) bool { return in.NodeOf(pvc) == node })
	switch medium := m.Medium(device); {
	case pinnedAnyway, !volumeAffinityConflict.MatchString(reason):
		return MediaStep{Verb: MediaWait}
	case ShouldImportAgain(m, device) && medium.AvoidNode == "":
		return MediaStep{Verb: MediaMove}
	default:
		return MediaStep{Verb: MediaFail, Failure: remedy.Without("The image is on storage local to node " + node + ", where the VM cannot run. Insert it again.")}
	}
}
