package replace

import (
	"cmp"
	"context"
	"errors"

	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

var errRecordChanged = errors.New("someone else has changed the annotation " + markers.Replacing)

// step reads the control plane and takes the next action, if there is one.
func (r *replacement) step(ctx context.Context) error {
	s, err := r.read(ctx)
	if err != nil {
		return err
	}
	switch {
	case !r.saved && s.storedVM() == r.supersededVM:
		err = saveRecord(ctx, r.client, s.Plane, r.record)
		r.saved = err == nil
		return err
	case s.stored == nil && s.isFinished(r.record):
		r.succeed(s)
		return nil
	case s.storedVM() != r.record.VM:
		return cmp.Or(r.checkTurn(s), errRecordChanged)
	}
	if err := r.adopt(s.stored); err != nil {
		return err
	}
	return r.resume(ctx, s)
}

// resume takes the next action of the stored replacement.
func (r *replacement) resume(ctx context.Context, s *state) error {
	if r.record.Stage == member.StageJoined {
		return r.handOver(ctx, s)
	}
	// During the installation, the target cluster has nothing to say and enough to do.
	if r.record.Stage == member.StageDeleting || s.member.Healthy() {
		if err := r.readTarget(ctx, s); err != nil {
			return err
		}
	}
	switch {
	case s.hasOldObjects(r.record):
		return r.deleteOld(ctx, s)
	case !s.isRecreated(r.record):
		r.report("waiting for the controller to create the new VM; see the conditions of " + r.plane)
		return nil
	case !s.member.Healthy():
		return r.install(ctx, s)
	case r.Target != nil:
		return r.confirmJoin(ctx, s)
	default:
		return hosting.FinishReplacement(ctx, r.client, s.Plane, s.member.VM)
	}
}

// confirmJoin asks etcd, because a guest is also healthy if it has not joined, or has created a cluster of its own.
func (r *replacement) confirmJoin(ctx context.Context, s *state) error {
	if problem := s.target.joinProblem(s.member); problem != "" {
		r.report("waiting: " + problem)
		return nil
	}
	r.report("etcd lists it as a healthy voter")
	if r.Eject != nil {
		if err := r.Eject(ctx, r.key()); err != nil {
			return err
		}
	}
	if err := hosting.MarkReplacement(ctx, r.client, s.member.VM, &r.record); err != nil {
		return err
	}
	return r.advance(ctx, s, member.StageJoined)
}

// handOver leaves the record for the next member to overwrite, so that drains keep waiting.
func (r *replacement) handOver(ctx context.Context, s *state) error {
	if r.isLast {
		if err := hosting.EndReplacement(ctx, r.client, s.Plane); err != nil {
			return err
		}
	}
	r.succeed(s)
	return nil
}

// succeed qualifies "healthy" if nobody has asked etcd.
func (r *replacement) succeed(s *state) {
	r.done = true
	if s.group.Unverified != "" && r.record.Stage != member.StageJoined {
		r.report("replaced and healthy, but etcd is not verified; check that the member has joined it")
		return
	}
	r.report("replaced and healthy")
}

// deleteOld checks before each step that the member's data is not needed. The disks come last, so that they are deleted
// only after a list of etcd's members that lacks this one.
func (r *replacement) deleteOld(ctx context.Context, s *state) error {
	if err := s.checkPossible(); err != nil {
		return err
	}
	if r.awaitsController(s) {
		r.report("waiting for the controller to notice the replacement")
		return r.checkControllerCanAnswer(s)
	}
	risk, etcdMember, nodes := r.risk(s), s.oldEtcdMember(r.record), s.oldNodes(r.record)
	switch {
	case risk != "":
		r.report("waiting: " + risk)
		return nil
	case !isStopped(s.member):
		r.report("stopping the VM")
		return r.halt(ctx, s.member.VM)
	case etcdMember != nil:
		r.report("removing " + describeEtcdMember(etcdMember))
		return retryExec(r.Target.RemoveEtcdMember(ctx, s.target.pod, etcdMember.ID))
	case len(nodes) > 0:
		r.report("deleting Node " + nodes[0].Name)
		return r.Target.DeleteNode(ctx, &nodes[0])
	default:
		return r.deleteNext(ctx, s)
	}
}

func isHalted(vm *kubevirtv1.VirtualMachine) bool {
	strategy, _ := vm.RunStrategy()
	return strategy == kubevirtv1.RunStrategyHalted
}

// isStopped reports whether the member has no VMI, and neither KubeVirt nor the BMC server is about to start one.
func isStopped(m *quorum.Member) bool {
	return m.VMI == nil && (m.VM == nil || isHalted(m.VM) && m.VM.Annotations[markers.PowerOn] == "")
}

// halt shuts the guest down and cancels a power-on that waits for an image.
func (r *replacement) halt(ctx context.Context, vm *kubevirtv1.VirtualMachine) error {
	if vm == nil || isHalted(vm) && vm.Annotations[markers.PowerOn] == "" {
		return nil
	}
	return client.IgnoreNotFound(hosting.Change(ctx, r.client, vm, func(vm *kubevirtv1.VirtualMachine) {
		vm.Spec.Running, vm.Spec.RunStrategy = nil, new(kubevirtv1.RunStrategyHalted) // an adopted VM may use spec.running
		delete(vm.Annotations, markers.PowerOn)
	}))
}
