package replace

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// handlers has the stages of a replacement, in their order. A handler takes the next action, and is called again with a new
// read until it has stored another stage. A member that becomes healthy skips the stages that are left before Joined.
// Without a target cluster there is no Joined: the record is removed as soon as the member is healthy.
var handlers = map[member.Stage]func(*replacement, context.Context, *state) error{
	member.StageDeleting: (*replacement).handleDeleting,
	member.StageCreated:  (*replacement).handleCreated,
	member.StageBooted:   (*replacement).handleBooted,
	member.StageJoined:   (*replacement).handleJoined,
}

var errRecordChanged = errors.New("someone else has changed the annotation " + markers.Replacing)

// step reads the control plane, and calls the handler of the stored stage if the record is this replacement's.
func (r *replacement) step(ctx context.Context) (isDone bool, err error) {
	s, err := r.read(ctx)
	if err != nil {
		return false, err
	}
	switch {
	case !r.saved && s.storedVM() == r.supersededVM: // it has yet to begin
		err = saveRecord(ctx, r.client, s.Plane, r.record)
		r.saved = err == nil
		return false, err
	case s.stored == nil && s.isFinished(r.record): // this run, another one or the controller has ended it
		r.reportSuccess(s)
		return true, nil
	case s.storedVM() != r.record.VM:
		return false, cmp.Or(r.checkTurn(s), errRecordChanged)
	}
	if err := r.adopt(s.stored); err != nil {
		return false, err
	}
	handle, isKnown := handlers[r.record.Stage]
	if !isKnown {
		return false, fmt.Errorf("the annotation %s has the unknown stage %q", markers.Replacing, r.record.Stage)
	}
	err = handle(r, ctx, s)
	return err == nil && r.record.Stage == member.StageJoined, err
}

// handleDeleting removes the old member from both clusters, and waits for a new VM that is ready for an installer.
func (r *replacement) handleDeleting(ctx context.Context, s *state) error {
	if err := r.readTarget(ctx, s); err != nil {
		return err
	}
	m := s.member
	mustBootButRuns := r.Boot != nil && !m.Installed && !isStopped(m)
	switch {
	case s.hasOldObjects(r.record):
		return r.deleteOld(ctx, s)
	case !s.isRecreated(r.record):
		return r.awaitNewVM()
	case m.Healthy():
		return r.finish(ctx, s)
	case mustBootButRuns && isBooting(m.VM):
		return r.awaitEarlierBoot()
	case mustBootButRuns && (isHalted(m.VM) || s.Plane.Spec.Start): // it is stopping anyway, or only spec.start has powered it on
		return r.stopForBoot(ctx, m.VM)
	default:
		r.report("has a new VM and " + describeNewDisks(s.Plane))
		return r.advance(ctx, s, member.StageCreated)
	}
}

// handleCreated gets the new VM going. It boots the ISO only from a stopped VM, so that it never interrupts an installer.
func (r *replacement) handleCreated(ctx context.Context, s *state) error {
	m := s.member
	switch {
	case !s.isRecreated(r.record):
		return r.awaitNewVM()
	case m.Healthy():
		return r.finish(ctx, s)
	case r.Boot == nil && member.HasImage(s.Plane): // it has its system already, so no installer will power it on
		return r.start(ctx, s)
	case m.Installed:
		return r.awaitHealth(s)
	case r.Boot == nil:
		return r.awaitInstaller(s)
	case isStopped(m):
		return r.boot(ctx, isBooting(m.VM))
	case isBooting(m.VM):
		return r.awaitEarlierBoot()
	case isHalted(m.VM): // it is stopping anyway
		return r.stopForBoot(ctx, m.VM)
	default:
		r.report("is running, so the ISO will not be booted again")
		return r.advance(ctx, s, member.StageBooted)
	}
}

// handleBooted leaves the VM alone until it is healthy, even if the installer has powered it off.
func (r *replacement) handleBooted(ctx context.Context, s *state) error {
	switch {
	case !s.isRecreated(r.record):
		return r.awaitNewVM()
	case s.member.Healthy():
		return r.finish(ctx, s)
	default:
		return r.awaitHealth(s)
	}
}

// handleJoined leaves the record for the next member to overwrite, so that drains keep waiting. The last member removes it.
func (r *replacement) handleJoined(ctx context.Context, s *state) error {
	if r.isLast {
		if err := hosting.EndReplacement(ctx, r.client, s.Plane); err != nil {
			return err
		}
	}
	r.reportSuccess(s)
	return nil
}
