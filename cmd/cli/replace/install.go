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

// install boots the image only from a stopped VM, so that it never interrupts an installer.
func (r *replacement) install(ctx context.Context, s *state) error {
	m, stage := s.member, r.record.Stage
	wantsBoot := r.Boot != nil && !m.Installed && stage != member.StageBooted
	switch {
	case wantsBoot && isBooting(m.VM) && !isStopped(m):
		r.report("waiting for the boot that an earlier run has requested; to cancel it, power the VM off")
		return nil
	case wantsBoot && r.mayStop(s) && !isStopped(m):
		r.report("stopping the new VM to boot it from the ISO")
		return r.halt(ctx, m.VM)
	case stage == member.StageDeleting:
		r.report("has a new VM and " + describeNewDisks(s.Plane))
		return r.advance(ctx, s, member.StageCreated)
	case r.mustStart(s):
		return r.start(ctx, s)
	case wantsBoot && isStopped(m):
		return r.boot(ctx, isBooting(m.VM))
	case wantsBoot:
		r.report("is running, so the ISO will not be booted again")
		return r.advance(ctx, s, member.StageBooted)
	default:
		r.reportWait(s)
		return nil
	}
}

func describeNewDisks(plane *v1alpha1.VirtualizedControlPlane) string {
	if member.HasImage(plane) {
		return "new disks, with the image of rootDisk"
	}
	return "blank disks"
}

// mustStart reports whether the new VM has its system from an image, so that no installer will power it on.
func (r *replacement) mustStart(s *state) bool {
	return r.Boot == nil && member.HasImage(s.Plane) && r.record.Stage == member.StageCreated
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

func (r *replacement) reportWait(s *state) {
	if r.Boot == nil && !s.member.Installed && r.record.Stage == member.StageCreated && !r.invited {
		r.invited = true
		r.report("an installer such as Metal3 should provision it now; or run the command again with --iso")
	}
	provisioned := meta.FindStatusCondition(s.Plane.Status.Conditions, v1alpha1.Provisioned)
	if provisioned != nil && provisioned.Reason == v1alpha1.ReasonImportFailed {
		r.report("waiting: " + text.Printable(provisioned.Message))
		return
	}
	r.report("waiting: " + s.group.Describe(s.member, time.Time{}))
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

// mayStop reports whether the new VM is stopping anyway, or only spec.start has powered it on, with new disks.
func (r *replacement) mayStop(s *state) bool {
	return isHalted(s.member.VM) || r.record.Stage == member.StageDeleting && s.Plane.Spec.Start
}

func isBooting(vm *kubevirtv1.VirtualMachine) bool {
	return record.IsBootActionRunning(vm.Annotations[record.BootActionAnnotation], string(vm.UID))
}
