package replace

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
)

// checkDeletions tries each deletion in a dry run, so that a refusal cannot leave the member with half of its disks.
func (r *replacement) checkDeletions(ctx context.Context, s *state) error {
	objects := s.oldVolumes(r.record)
	if vm := s.oldVM(r.record); vm != nil {
		objects = append(objects, vm)
	}
	for _, o := range objects {
		if err := r.delete(ctx, o, client.DryRunAll); err != nil && !r.awaitsOldVM(s, err) {
			return fmt.Errorf("the cluster would not delete %s: %w", describe(o), err)
		}
	}
	return nil
}

// awaitsOldVM reports whether a deletion was refused only until the old VM has been deleted.
func (r *replacement) awaitsOldVM(s *state, err error) bool {
	hasNewVM := s.member.VM != nil && s.oldVM(r.record) == nil
	return !hasNewVM && kube.IsProtectedFor(err, r.Member)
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

// deleteNext deletes the VM once no volume is left that can be deleted before it.
func (r *replacement) deleteNext(ctx context.Context, s *state) error {
	isDeletingDisks := false
	for _, volume := range s.oldVolumes(r.record) {
		err := r.delete(ctx, volume)
		if r.awaitsOldVM(s, err) {
			continue
		}
		if err != nil {
			return err
		}
		isDeletingDisks = true
		r.report("deleting the disks")
	}
	vm := s.oldVM(r.record)
	if isDeletingDisks || vm == nil {
		return nil
	}
	r.report("deleting the VM")
	return r.delete(ctx, vm)
}

// delete uses foreground deletion, so that an object is not recreated while its dependents remain.
func (r *replacement) delete(ctx context.Context, o client.Object, options ...client.DeleteOption) error {
	if o.GetDeletionTimestamp() != nil {
		return nil
	}
	options = append(options, client.Preconditions{UID: new(o.GetUID())}, client.PropagationPolicy(metav1.DeletePropagationForeground))
	return client.IgnoreNotFound(r.client.Delete(ctx, o, options...))
}
