package replace

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	replacementrecord "github.com/kubevirt-redfish/kubevirt-redfish/internal/replacement"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// step reads the control plane and takes the next action, if there is one.
func (r *replacement) step(ctx context.Context) error {
	s, err := r.read(ctx)
	if err != nil {
		return err
	}
	switch {
	case !r.saved && s.storedVM() == r.abandonedVM:
		err = saveRecord(ctx, r.client, s.Plane, r.record)
		r.saved = err == nil
		return err
	case s.stored == nil && s.isFinished(r.record):
		r.done = true
		r.report(describeResult(s.group))
		return nil
	case s.storedVM() != r.record.VM:
		return errors.New("someone else has changed the annotation " + markers.Replacing)
	}
	r.record, r.saved = *s.stored, true
	switch {
	case s.hasOldObjects(r.record):
		return r.deleteOld(ctx, s)
	case !s.isRecreated(r.record):
		r.report("waiting for the controller to create the new VM; see the conditions of " + r.plane)
		return nil
	case s.member.Healthy():
		return replacementrecord.Finish(ctx, r.client, s.Plane, s.member.VM)
	default:
		return r.install(ctx, s)
	}
}

// describeResult qualifies "healthy", which a guest also is if it has not joined, or has created a cluster of its own.
func describeResult(g *quorum.Group) string {
	if g.Unverified != "" {
		return "replaced and healthy, but etcd is not verified; check that the member has joined it"
	}
	return "replaced and healthy"
}

// deleteOld checks before each step that the member's data is not needed.
func (r *replacement) deleteOld(ctx context.Context, s *state) error {
	if err := s.checkPossible(); err != nil {
		return err
	}
	if r.awaitsController(s) {
		r.report("waiting for the controller to answer, which shows that the other members' health is current")
		return r.checkControllerCanAnswer(s)
	}
	switch risk := s.risk(r.LeftEtcd); {
	case risk != "":
		r.report("waiting: " + risk)
		return nil
	case !isStopped(s.member):
		r.report("stopping the VM")
		return r.halt(ctx, s.member.VM)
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
	failure := r.Boot(ctx, r.plane)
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

func (r *replacement) advance(ctx context.Context, s *state, to member.Stage) error {
	next := *s.stored
	next.Stage = to
	return saveRecord(ctx, r.client, s.Plane, next)
}

// mayStop reports whether the new VM is stopping anyway, or only spec.start has powered it on, with new disks.
func (r *replacement) mayStop(s *state) bool {
	return isHalted(s.member.VM) || r.record.Stage == member.StageDeleting && s.Plane.Spec.Start
}

func isBooting(vm *kubevirtv1.VirtualMachine) bool {
	return record.IsBootActionRunning(vm.Annotations[record.BootActionAnnotation], string(vm.UID))
}
