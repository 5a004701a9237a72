package replace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/replace/kubeadm"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// targetState is one live read of the target cluster, matched to the members.
type targetState struct {
	nodes []corev1.Node
	etcd  []kubeadm.EtcdMember
	// owners maps the ID of an etcd member to the name of its VM, where that is known.
	owners map[string]string
	// pod is the etcd pod of another member, which has just answered.
	pod *corev1.Pod
}

// readTarget sets s.target if the user has given a kubeconfig. It runs nothing in a cluster that is not the control plane's.
func (r *replacement) readTarget(ctx context.Context, s *state) (err error) {
	if r.Target == nil {
		return nil
	}
	t := &targetState{}
	if t.nodes, err = r.Target.Nodes(ctx, r.Members); err != nil {
		return fmt.Errorf("--target-kubeconfig: %w", err)
	}
	if err := t.checkIdentity(s.group); err != nil {
		return fmt.Errorf("--target-kubeconfig is not for the cluster of %s: %w", s.group, err)
	}
	pods, err := r.Target.EtcdPods(ctx)
	if err != nil {
		return err
	}
	if len(pods) == 0 {
		return errors.New("--target-kubeconfig works only where kubeadm runs etcd on the members, and this cluster has no such pods; instead, " + manualSteps)
	}
	if err := t.askEtcd(ctx, r.Target, t.survivingPods(s, pods)); err != nil {
		return err
	}
	t.findOwners(s.group)
	s.target = t
	return nil
}

// nodesOf goes by the firmware's UUID, because many clusters have Nodes of the same names.
func (t *targetState) nodesOf(m *quorum.Member) []corev1.Node {
	uuid := m.FirmwareUUID()
	return slices.DeleteFunc(slices.Clone(t.nodes), func(n corev1.Node) bool { return uuid == "" || !strings.EqualFold(n.Status.NodeInfo.SystemUUID, uuid) })
}

func (t *targetState) hasNode(m *quorum.Member, name string) bool {
	return slices.ContainsFunc(t.nodesOf(m), func(n corev1.Node) bool { return n.Name == name })
}

// checkIdentity also compares the boot IDs that the controller has seen. A UUID follows from the names of the namespace and the
// control plane, so a copy of it in another hosting cluster has the same ones.
func (t *targetState) checkIdentity(g *quorum.Group) error {
	hasNodes := func(m *quorum.Member) bool { return len(t.nodesOf(m)) > 0 }
	if g.First(hasNodes) == nil {
		return errors.New("none of its control plane Nodes has the firmware UUID of a member")
	}
	isOtherMachine := func(m *quorum.Member) bool {
		seen := quorum.VerdictOf(m.VM).BootID
		isSameBoot := func(n corev1.Node) bool { return n.Status.NodeInfo.BootID == seen }
		return g.Target != nil && m.Healthy() && seen != "" && hasNodes(m) && !slices.ContainsFunc(t.nodesOf(m), isSameBoot)
	}
	if m := g.First(isOtherMachine); m != nil {
		// A guest that has just rebooted gives the same picture, until the controller's next check.
		return cmdutil.Transient(fmt.Errorf("its Node for %s has another boot ID than the one that the controller sees", m.Name))
	}
	return nil
}

// survivingPods returns the etcd pods of the other running members, those of healthy ones first.
func (t *targetState) survivingPods(s *state, pods []corev1.Pod) (surviving []*corev1.Pod) {
	for i := range pods {
		m := s.group.First(func(m *quorum.Member) bool {
			return m != s.member && m.MayVote() && t.hasNode(m, pods[i].Spec.NodeName)
		})
		switch {
		case m == nil:
		case m.Healthy():
			surviving = slices.Insert(surviving, 0, &pods[i])
		default:
			surviving = append(surviving, &pods[i])
		}
	}
	return surviving
}

// askEtcd goes on to the next pod if one fails, so that the answer can name the member that is broken.
func (t *targetState) askEtcd(ctx context.Context, target *kubeadm.Cluster, pods []*corev1.Pod) error {
	var firstFailure error
	for _, pod := range pods {
		members, err := target.EtcdMembers(ctx, pod)
		if err == nil {
			t.etcd, t.pod = members, pod
			return nil
		}
		firstFailure = cmp.Or(firstFailure, err)
	}
	if firstFailure == nil {
		return cmdutil.Transient(errors.New("no other member is running with an etcd pod, so etcd cannot be asked"))
	}
	return retryExec(firstFailure)
}

// retryExec lets a wait outlast an election, and the seconds after it in which etcd refuses to change its members.
func retryExec(err error) error {
	if apierrors.IsForbidden(err) || apierrors.IsUnauthorized(err) {
		return err
	}
	return cmdutil.Transient(err)
}

// findOwners gives each member at most one etcd member, so that no replacement removes two.
func (t *targetState) findOwners(g *quorum.Group) {
	t.owners = map[string]string{}
	lacksEtcdMember := func(m *quorum.Member) bool { return m.IsCounted() && t.etcdMemberOf(m.Name) == nil }
	for _, e := range t.etcd {
		if m := g.First(func(m *quorum.Member) bool { return lacksEtcdMember(m) && t.isNameOf(m, e.Name) }); m != nil {
			t.owners[e.ID] = m.Name
		}
	}
	// A join that has failed leaves an etcd member without a name. It holds no data, and only one member can have added it.
	unstarted := t.findEtcdMember(func(e *kubeadm.EtcdMember) bool { return e.Name == "" })
	if unstarted != nil && g.Count(lacksEtcdMember) == 1 {
		t.owners[unstarted.ID] = g.First(lacksEtcdMember).Name
	}
}

// isNameOf reports whether name is that of the member's Node, which kubeadm also gives to its etcd. If no Node has the name,
// because somebody has deleted it, the VM's name decides.
func (t *targetState) isNameOf(m *quorum.Member, name string) bool {
	if slices.ContainsFunc(t.nodes, func(n corev1.Node) bool { return n.Name == name }) {
		return t.hasNode(m, name)
	}
	host, _, _ := strings.Cut(name, ".")
	return host == m.Name
}

// findEtcdMember returns nil if none matches.
func (t *targetState) findEtcdMember(match func(*kubeadm.EtcdMember) bool) *kubeadm.EtcdMember {
	for i := range t.etcd {
		if match(&t.etcd[i]) {
			return &t.etcd[i]
		}
	}
	return nil
}

// etcdMemberOf returns nil if etcd does not list the member.
func (t *targetState) etcdMemberOf(name string) *kubeadm.EtcdMember {
	return t.findEtcdMember(func(e *kubeadm.EtcdMember) bool { return t.owners[e.ID] == name })
}

// objectsOf returns what a replacement of the member removes.
func (t *targetState) objectsOf(m *quorum.Member) *member.TargetObjects {
	objects := &member.TargetObjects{}
	if e := t.etcdMemberOf(m.Name); e != nil {
		objects.EtcdMember = e.ID
	}
	for _, node := range t.nodesOf(m) {
		objects.Nodes = append(objects.Nodes, node.UID)
	}
	return objects
}

// joinProblem returns what a new member still lacks, or "".
func (t *targetState) joinProblem(m *quorum.Member) string {
	switch e := t.etcdMemberOf(m.Name); {
	case e == nil:
		return "etcd does not list it yet"
	case !e.IsHealthyVoter():
		return "its etcd member " + e.Problem
	case !t.hasNode(m, e.Name):
		return "it has no Node in the target cluster yet"
	default:
		return ""
	}
}

func describeEtcdMember(e *kubeadm.EtcdMember) string {
	return "etcd member " + e.ID + " (" + cmp.Or(text.Excerpt(e.Name), "not started") + ")"
}
