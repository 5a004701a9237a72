package replace

import (
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// The target cluster's verdicts on the other members are evidence only while the controller runs. Its Lease shows that. A team may
// not read the Lease, so its replacement waits instead until the controller has noted the replacement on the old VM.
// So does a command that stops a voter: until then, the controller's PodDisruptionBudget lets another member go.

// needsControllerProof reports whether nothing has shown yet that the controller runs.
func (r *replacement) needsControllerProof(s *state) bool {
	if r.Target != nil { // etcd itself shows the others' health
		vm := s.oldVM(r.record)
		return vm != nil && vm.DeletionTimestamp == nil && !r.hasControllerAnswered
	}
	return r.areLeasesHidden && s.group.Target != nil && !r.hasControllerAnswered
}

// checkControllerCanAnswer fails if the proof is needed, and there is no VM on which the controller could give it.
func (r *replacement) checkControllerCanAnswer(s *state) error {
	hasVM := s.member.VM != nil && s.member.VM.DeletionTimestamp == nil
	if r.needsControllerProof(s) && !hasVM {
		return errors.New("its VM is gone, so only the permission to list Leases can show that the other members' health is current; " +
			"ask an administrator to run the command")
	}
	return nil
}

// awaitsController must be called after the replacement has been recorded.
func (r *replacement) awaitsController(s *state) bool {
	if vm := s.oldVM(r.record); vm != nil {
		report := record.ParseMemberReport(vm.Annotations[record.MemberAnnotation])
		r.hasControllerAnswered = r.hasControllerAnswered || report != nil && report.Replacing
	}
	return r.needsControllerProof(s)
}
