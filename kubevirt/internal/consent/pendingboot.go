package consent

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// PendingBoot returns an error unless the machine's KubeVirt.BootImage, which has imported its image, may change the VM.
// Accepted must be the action's list. The action fails after ErrConflict, and waits after ErrUnavailable.
func (c Check) PendingBoot(m *model.Machine) error {
	if risks := c.BootImage(c.withUnknownMembersVoting(m)); len(risks) > 0 {
		return refusal("The image was not booted, because the request", c.BootImage(m))
	}
	if reason := plan.BootActionDiskChange(m); reason != "" {
		return plan.Conflict(reason)
	}
	if len(c.BootImage(m)) > 0 {
		return &redfish.Refusal{Kind: redfish.ErrUnavailable, Reason: "The state of another member of the control plane is not known yet."}
	}
	return nil
}

// withUnknownMembersVoting returns the best that the machine's quorum can turn out to be.
func (c Check) withUnknownMembersVoting(m *model.Machine) *model.Machine {
	quorum := m.Quorum
	quorum.Voting += c.UnknownMembers
	return m.WithQuorum(quorum)
}
