package vcp

import (
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// failedMoves returns the errors of the attempts to move members for a drain.
func (s *scope) failedMoves() (err error) {
	for _, m := range s.group.Members {
		if message := s.failedMove(m); message != "" {
			err = errors.Join(err, provisionError{v1alpha1.ReasonRequestFailed, message})
		}
	}
	return err
}

// isFailedMove reports whether a single failure comes from [scope.failedMoves]. Other failed requests are no [provisionError].
func isFailedMove(failure error) bool {
	known, _ := errors.AsType[provisionError](failure)
	return known.reason == v1alpha1.ReasonRequestFailed
}

// failedMove returns "" once the member no longer needs to be moved.
func (s *scope) failedMove(m *quorum.Member) string {
	if m.VM == nil || m.Pod == nil {
		return ""
	}
	mustLeave := m.MayVote() && s.Nodes.Draining(m.Node) && (hostnode.IsLatecomer(m.Pod) || hostnode.MustEvacuate(s.Nodes[m.Node], m.Pod))
	if !mustLeave && !s.Nodes.Awaited(s.group, m) {
		return ""
	}
	return hosting.FailedMoveOf(m.VM, m.Pod)
}
