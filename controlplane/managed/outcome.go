package managed

import (
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Outcomes passes the result of one reconciler's last run for each control plane to the rollout, which reports it. They are
// kept in memory, because all reconcilers run on the leader, and a new leader runs each of them again.
type Outcomes struct {
	// Changed is fired for a control plane that has a new outcome.
	Changed Trigger
	// last maps a client.ObjectKey to its Outcome.
	last sync.Map
}

// Outcome is the result of one reconcile.
type Outcome struct {
	// Failure is the first one, or nil.
	Failure error
	subject subject
}

// subject is what an outcome is about. An outcome about an earlier spec, or about fewer VMs, must not make a control plane
// Ready, and one from before its deletion does not show that the reconciler has stopped.
type subject struct {
	uid        types.UID
	generation int64
	isDeleted  bool
	// confirmed is the user's token, which must be recorded on the claims before a step spends it.
	confirmed string
	vms       [vmpolicy.MaxMembers]types.UID
}

func subjectOf(s *Scope) subject {
	if s.Plane.DeletionTimestamp != nil {
		return subject{uid: s.Plane.UID, isDeleted: true}
	}
	current := subject{uid: s.Plane.UID, generation: s.Plane.Generation, confirmed: s.Plane.Annotations[markers.Confirm]}
	for _, vm := range s.ControlledVMs() {
		current.vms[vmpolicy.IndexOf(s.Plane, vm.Name)] = vm.UID
	}
	return current
}

// Publish records the result of a reconcile. One that has only met conflicts has no result yet.
func (o *Outcomes) Publish(s *Scope, err error) {
	if IsConflict(err) {
		return
	}
	next := Outcome{Failure: FirstFailure(err), subject: subjectOf(s)}
	stored, _ := o.last.Swap(s.Key(), next)
	previous, _ := stored.(Outcome)
	if previous.subject != next.subject || fmt.Sprint(previous.Failure) != fmt.Sprint(next.Failure) {
		o.Changed.Fire(s.Key())
	}
}

// Of returns the outcome for the control plane as the scope has it, if there is one yet.
func (o *Outcomes) Of(s *Scope) (outcome Outcome, isKnown bool) {
	stored, _ := o.last.Load(s.Key())
	if outcome, isKnown = stored.(Outcome); !isKnown || outcome.subject != subjectOf(s) {
		return Outcome{}, false
	}
	return outcome, true
}

// Forget is for a control plane that no longer exists.
func (o *Outcomes) Forget(key client.ObjectKey) { o.last.Delete(key) }
