package replace

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/replace/kubeadm"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// state is one live read of a control plane.
type state struct {
	*quorum.Objects
	group  *quorum.Group
	member *quorum.Member
	// volumes are all in the namespace.
	volumes []client.Object
	// stored is nil if no replacement is in progress.
	stored *member.Replacement
	// target is nil unless the target cluster has been read.
	target *targetState
}

// read gets the members' health last, so that it is as recent as possible when something is deleted.
func (r *replacement) read(ctx context.Context) (s *state, err error) {
	s = &state{}
	if s.volumes, err = listVolumes(ctx, r.client, r.Member.Namespace); err != nil {
		return nil, err
	}
	if s.Objects, err = hosting.Read(ctx, r.client, client.ObjectKey{Namespace: r.Member.Namespace, Name: r.plane}); err != nil {
		return nil, err
	}
	if s.Plane == nil || s.Plane.DeletionTimestamp != nil || !quorum.Declared(s.Plane, r.Member.Name) {
		return nil, fmt.Errorf("%s is being deleted or no longer has this member", r.plane)
	}
	if err := r.rereadVM(ctx, s.VMs); err != nil {
		return nil, err
	}
	s.group = quorum.Observe(s.Objects, r.Now())
	if r.areLeasesHidden && s.group.Target != nil { // the controller knows whether the verdicts are stale
		hosting.LimitToRecorded(s.group, s.Plane)
	}
	s.member = s.group.Member(r.Member.Name)
	if s.member.VM != nil && !s.Controls(s.member) {
		return nil, fmt.Errorf("the VM does not belong to %s; see its condition %s", r.plane, v1alpha1.Provisioned)
	}
	s.stored, err = member.ReplacementOf(s.Plane)
	return s, err
}

// readBoth also reads the target cluster, if the user has given its kubeconfig.
func (r *replacement) readBoth(ctx context.Context) (*state, error) {
	s, err := r.read(ctx)
	if err != nil {
		return nil, err
	}
	return s, r.readTarget(ctx, s)
}

// rereadVM reads the member's VM after the control plane. The controller may end the replacement between two reads, and
// a VM from before that has no mark to protect its new disks.
func (r *replacement) rereadVM(ctx context.Context, vms []kubevirtv1.VirtualMachine) error {
	i := slices.IndexFunc(vms, func(vm kubevirtv1.VirtualMachine) bool { return vm.Name == r.Member.Name })
	if i < 0 {
		return nil
	}
	var vm kubevirtv1.VirtualMachine
	if err := r.client.Get(ctx, r.Member, &vm); err != nil {
		return client.IgnoreNotFound(err) // the next read finds it gone
	}
	vms[i] = vm
	return nil
}

// oldVolumes returns the recorded volumes that still exist.
func (s *state) oldVolumes(r member.Replacement) []client.Object {
	return slices.DeleteFunc(slices.Clone(s.volumes), func(v client.Object) bool { return !slices.Contains(r.Volumes, v.GetUID()) })
}

// oldVM returns the recorded VM, or nil if it is gone.
func (s *state) oldVM(r member.Replacement) *kubevirtv1.VirtualMachine {
	if s.member.VM == nil || s.member.VM.UID != r.VM {
		return nil
	}
	return s.member.VM
}

// mayBeInTarget is false once the new VM may have started, because its kubelet would take over a Node that is left.
func (s *state) mayBeInTarget(r member.Replacement) bool {
	return s.target != nil && r.Target != nil && r.Stage == member.StageDeleting
}

// oldEtcdMember returns the recorded etcd member, or nil if it is gone or the target cluster was not read.
func (s *state) oldEtcdMember(r member.Replacement) *kubeadm.EtcdMember {
	if !s.mayBeInTarget(r) {
		return nil
	}
	return s.target.findEtcdMember(func(e *kubeadm.EtcdMember) bool { return e.ID == r.Target.EtcdMember })
}

// oldNodes returns the member's recorded Nodes that still exist, as far as the target cluster was read.
func (s *state) oldNodes(r member.Replacement) []corev1.Node {
	if !s.mayBeInTarget(r) {
		return nil
	}
	return slices.DeleteFunc(s.target.nodesOf(s.member), func(n corev1.Node) bool { return !slices.Contains(r.Target.Nodes, n.UID) })
}

func (s *state) hasOldObjects(r member.Replacement) bool {
	isInTarget := s.oldEtcdMember(r) != nil || len(s.oldNodes(r)) > 0
	return isInTarget || s.oldVM(r) != nil || len(s.oldVolumes(r)) > 0
}

// isRecreated reports whether the new VM exists and the status no longer describes the old disk.
func (s *state) isRecreated(r member.Replacement) bool {
	return s.member.VM != nil && slices.ContainsFunc(s.Plane.Status.Members, func(m v1alpha1.MemberStatus) bool {
		return m.Name == r.Member && m.BMCAddress != "" && (!m.Installed || m.RootVolume != "" && !slices.Contains(r.Volumes, m.RootVolume))
	})
}

// awaitsNewMember reports whether a replacement has only the installation left. Until then its record must stay: only that
// lists the old volumes, and tells the controller to forget the old VM.
func (s *state) awaitsNewMember() bool {
	if s.stored == nil || s.stored.Stage == member.StageDeleting {
		return false
	}
	remembersOldVM := slices.ContainsFunc(s.Plane.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.VM == s.stored.VM })
	return !s.hasOldObjects(*s.stored) && !remembersOldVM
}

// storedVM returns the UID of the old VM of the replacement in progress, or "".
func (s *state) storedVM() types.UID {
	if s.stored == nil {
		return ""
	}
	return s.stored.VM
}

// isFinished reports whether the new VM has been marked as healthy, by this run or another.
func (s *state) isFinished(r member.Replacement) bool {
	return !s.hasOldObjects(r) && s.member.VM != nil && s.member.VM.Annotations[markers.Replaced] != ""
}

// checkPossible returns an obstacle that only the user can remove.
func (s *state) checkPossible() error {
	switch node := s.deadNode(); {
	case !s.group.Redundant():
		return errors.New("it is the only member, so its disks hold the only copy of etcd; reinstall it or restore a backup instead")
	case s.Plane.Spec.Paused:
		return fmt.Errorf("%s has spec.paused set, so the controller would not create the new VM", s.Name)
	case node != "":
		return fmt.Errorf("its node %[1]s is not ready, so the VM cannot terminate; confirm that the node is powered off, then run: "+
			"kubectl taint node %[1]s %[2]s=nodeshutdown:NoExecute", node, corev1.TaintNodeOutOfService)
	default:
		return nil
	}
}

// deadNode returns the node on which a pod of the member is stuck, or "". Kubernetes deletes the pods of a node that is
// out of service or deleted.
func (s *state) deadNode() string {
	for i := range s.Launchers {
		owner, node := metav1.GetControllerOf(&s.Launchers[i]), s.Nodes[s.Launchers[i].Spec.NodeName]
		if owner != nil && owner.Name == s.member.Name && node != nil && !s.Nodes.Ready(node.Name) && !quorum.Finished(&s.Launchers[i]) && !s.Nodes.OutOfService(node.Name) {
			return node.Name
		}
	}
	return ""
}
