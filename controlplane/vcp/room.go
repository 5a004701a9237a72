package vcp

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// nextStep returns the next step of the rollout that gives no member a template with which it might not start.
func (s planner) nextStep(ctx context.Context, r *rollout) (step, error) {
	for {
		next := r.next()
		c := r.needsRoomCheck(next)
		if c == nil || s.Plane.Annotations[markers.Confirm] == s.roomToken() {
			return next, nil
		}
		var err error
		if c.roomHold, err = s.roomHold(ctx, c.Member); err != nil {
			return step{stage: rollingOut, message: c.Name + " is waiting: it is not known whether it would fit"}, err
		}
		if c.roomHold.reason == "" {
			return next, nil
		}
	}
}

// roomHold returns the zero step if the member's next pod is known to fit.
func (s planner) roomHold(ctx context.Context, m *quorum.Member) (step, error) {
	var kubeVirts kubevirtv1.KubeVirtList
	if err := s.Client.List(ctx, &kubeVirts, client.UnsafeDisableDeepCopy); err != nil {
		return step{}, err
	}
	kubeVirt := &kubevirtv1.KubeVirt{}
	if len(kubeVirts.Items) > 0 {
		kubeVirt = &kubeVirts.Items[0]
	}
	doubt := m.Name + " is left as it is, because it might not start with the new spec: "
	added := capacity.LauncherOfVM(s.desired[m.Name], kubeVirt).Unknown().Since(capacity.LauncherOfVM(m.VM, kubeVirt).Unknown())
	if len(added) > 0 && s.Plane.Annotations[markers.Confirm] != s.podToken() {
		problem := doubt + "it is unknown what its pod needs for " + added.String() + "; remove that from the spec"
		return s.hold(confirmingSpec, problem, s.podToken(), nil), nil
	}
	lack, err := s.checkRoom(ctx, m, kubeVirt)
	if lack == "" || err != nil {
		return step{}, err
	}
	return s.hold(lackingRoom, doubt+lack, s.roomToken(), nil), nil
}

// podToken confirms settings whose effect on the pod is unknown. The room for the rest is still checked.
func (s planner) podToken() string { return s.specToken() + "-pod" }

// roomToken confirms all that podToken does too. Both extend the spec's token, because they replace that one in the annotation.
func (s planner) roomToken() string { return s.specToken() + "-room" }

// checkRoom returns what the member's next pod would lack and a remedy, or "". It makes no API call for a member that fits into
// the room that it leaves.
func (s planner) checkRoom(ctx context.Context, m *quorum.Member, kubeVirt *kubevirtv1.KubeVirt) (string, error) {
	r, err := s.restartOf(ctx, m, kubeVirt)
	if err != nil {
		return "", err
	}
	if lack, err := s.checkQuotas(ctx, m, kubeVirt); lack != "" || err != nil {
		return lack, err
	}
	nodes := slices.Collect(maps.Values(s.Nodes))
	own := s.Nodes[m.Node]
	if m.MayVote() && own != nil {
		nodes = []*corev1.Node{own}
	}
	if !r.next.AsksMoreThan(r.present, nodes) {
		return "", nil
	}
	if err := s.setPriorityClass(ctx, r.next); err != nil {
		return "", err
	}
	short, err := s.admit(ctx, r, kubeVirt)
	if short.Cause == capacity.NoNode && own != nil && r.next.Rejection(own) != "" {
		return "its node " + r.next.Rejection(own) + ", and " + describeShortage(short), err
	}
	return describeShortage(short), err
}

// setPriorityClass reads nothing for the default class, which does not preempt.
func (s planner) setPriorityClass(ctx context.Context, pod *capacity.Pod) error {
	name := s.desired[pod.VM].Spec.Template.Spec.PriorityClassName
	if name == "" {
		return nil
	}
	var class schedulingv1.PriorityClass
	if err := s.Live.Get(ctx, client.ObjectKey{Name: name}, &class); err != nil {
		return fmt.Errorf("failed to get PriorityClass %s: %w", name, err)
	}
	pod.SetPriorityClass(&class)
	return nil
}

func describeShortage(short capacity.Shortage) string {
	switch short.Cause {
	case capacity.Fits:
		return ""
	case capacity.NoNode:
		return short.String() + "; add a suitable node or correct the spec"
	case capacity.NoInjector:
		return short.String() + "; install it or correct the spec"
	default:
		return short.String() + "; free up " + short.Lacking() + ", add a node or correct the spec"
	}
}

// checkQuotas is [scope.checkRoom] for the ResourceQuotas. It leaves out those with scopes, which may not count the member.
func (s planner) checkQuotas(ctx context.Context, m *quorum.Member, kubeVirt *kubevirtv1.KubeVirt) (string, error) {
	launcher := capacity.LauncherOfVM(s.desired[m.Name], kubeVirt)
	growth := func() capacity.Amounts {
		return launcher.Resources().Usage().Plus(-1, presentLauncher(m, kubeVirt, launcher.Quotas).Resources().Usage())
	}
	if growth().Shortfalls(nil) == nil {
		return "", nil
	}
	var quotas corev1.ResourceQuotaList
	if err := s.Live.List(ctx, &quotas, client.InNamespace(s.Namespace)); err != nil {
		return "", fmt.Errorf("failed to list ResourceQuotas: %w", err)
	}
	launcher.Quotas = quotas.Items
	needed := growth()
	for _, other := range s.Group.Members {
		if isStopped(other) { // the quotas do not count it yet
			needed = needed.Plus(1, presentLauncher(other, kubeVirt, quotas.Items).Resources().Usage())
		}
	}
	for i := range quotas.Items {
		q := &quotas.Items[i]
		if lacks := capacity.QuotaLacks(q, needed, nil); lacks != nil && !capacity.IsScopedQuota(q) {
			s.RequeueIn(roomRecheck)
			return "ResourceQuota " + q.Name + " lacks " + strings.Join(lacks, ", ") + "; raise the quota or correct the spec", nil
		}
	}
	return "", nil
}
