package replace

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

func (r *replacement) awaitNewVM() error {
	r.report("waiting for the controller to create the new VM; see the conditions of " + r.plane)
	return nil
}

func describeNewDisks(plane *v1alpha1.VirtualizedControlPlane) string {
	if member.HasImage(plane) {
		return "new disks, with the image of rootDisk"
	}
	return "blank disks"
}

func (r *replacement) start(ctx context.Context, s *state) error {
	if !isHalted(s.member.VM) {
		return r.advance(ctx, s, member.StageBooted)
	}
	r.report("starting the new VM")
	return hosting.Change(ctx, r.client, s.member.VM, func(vm *kubevirtv1.VirtualMachine) {
		vm.Spec.RunStrategy = new(kubevirtv1.RunStrategyAlways)
	})
}

// awaitInstaller says only once what the user can do, because the lines of the wait come in between.
func (r *replacement) awaitInstaller(s *state) error {
	if !r.invited {
		r.invited = true
		r.report("an installer such as Metal3 should provision it now; or run the command again with --iso")
	}
	return r.awaitHealth(s)
}

func (r *replacement) awaitHealth(s *state) error {
	provisioned := meta.FindStatusCondition(s.Plane.Status.Conditions, v1alpha1.Provisioned)
	if provisioned != nil && provisioned.Reason == v1alpha1.ReasonImportFailed {
		r.report("waiting: " + text.Printable(provisioned.Message))
		return nil
	}
	r.report("waiting: " + s.group.Describe(s.member, time.Time{}))
	return nil
}

func (r *replacement) awaitEarlierBoot() error {
	r.report("waiting for the boot that an earlier run has requested; to cancel it, power the VM off")
	return nil
}

func (r *replacement) stopForBoot(ctx context.Context, vm *kubevirtv1.VirtualMachine) error {
	r.report("stopping the new VM to boot it from the ISO")
	return r.halt(ctx, vm)
}

// boot stops the VM after a failure, so that the next run boots it again.
func (r *replacement) boot(ctx context.Context, wasBooting bool) error {
	failure := r.Boot(ctx, r.key())
	if ctx.Err() != nil {
		return ctx.Err()
	}
	for {
		s, err := r.read(ctx)
		switch {
		case err != nil:
		case failure != nil && wasBooting && !isStopped(s.member): // the earlier request has started the VM meanwhile
			return nil
		case failure != nil:
			err = r.halt(ctx, s.member.VM)
		case s.stored != nil:
			err = r.advance(ctx, s, member.StageBooted)
		}
		if !apierrors.IsConflict(err) {
			return errors.Join(failure, err)
		}
	}
}

func isBooting(vm *kubevirtv1.VirtualMachine) bool {
	return record.IsBootActionRunning(vm.Annotations[record.BootActionAnnotation], string(vm.UID))
}

// finish ends the installation of a healthy member. It asks etcd if it can, because a guest is also healthy if it has not
// joined, or has created a cluster of its own.
func (r *replacement) finish(ctx context.Context, s *state) error {
	if r.Target == nil {
		return hosting.FinishReplacement(ctx, r.client, s.Plane, s.member.VM)
	}
	if s.target == nil { // during the installation, the target cluster has had nothing to say and enough to do
		if err := r.readTarget(ctx, s); err != nil {
			return err
		}
	}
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

// reportSuccess qualifies "healthy" if nobody has asked etcd.
func (r *replacement) reportSuccess(s *state) {
	if s.group.Unverified != "" && r.record.Stage != member.StageJoined {
		r.report("replaced and healthy, but etcd is not verified; check that the member has joined it")
		return
	}
	r.report("replaced and healthy")
}
