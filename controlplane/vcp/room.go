package vcp

import (
	"context"

	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/room"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// awaitRoom returns the rollout's next step that gives no member a template with which it might not start. It leaves its
// questions with the broker, and does not wait for the answers.
//
// A member that is held does not hold the others, so it goes through them until one may go on.
func (s planner) awaitRoom(ctx context.Context, p plan) (plan, error) {
	var asked []*room.Request
	defer func() { s.reconciler.room.Ask(s.Key(), asked) }()
	for {
		p.next = p.rollout.next()
		c := p.needsRoomCheck(p.next)
		if c == nil || s.Plane.Annotations[markers.Confirm] == s.roomToken() {
			return p, nil
		}
		kubeVirt, err := s.readKubeVirt(ctx)
		if err != nil {
			return p.withUnknownRoom(c), err
		}
		if c.roomHold = s.unknownPodHold(c.Member, kubeVirt); c.roomHold != (step{}) {
			continue
		}
		request := room.NewRequest(s.Scope, c.Member, s.desired[c.Name], kubeVirt)
		if !request.IsNeeded() {
			return p, nil
		}
		asked = append(asked, request)
		verdict, isKnown := s.reconciler.room.VerdictOn(request)
		switch {
		case !isKnown:
			p.awaitsRoom = true
			c.roomHold = p.withUnknownRoom(c).next
		case verdict.Err != nil:
			return p.withUnknownRoom(c), verdict.Err
		case verdict.AwaitsTurn:
			c.roomHold = step{stage: rollingOut, message: c.Name + " is waiting: many rollouts compete for room, and are checked in turn"}
		case verdict.Lack != "":
			c.roomHold = s.hold(lackingRoom, c.Name+mightNotStart+verdict.Lack, s.roomToken())
		default:
			return p, nil
		}
	}
}

const mightNotStart = " is left as it is, because it might not start with the new spec: "

func (p plan) withUnknownRoom(c *candidate) plan {
	p.next = step{stage: rollingOut, message: c.Name + " is waiting: it is not known whether it would fit"}
	return p
}

// readKubeVirt returns an empty one if there is none.
func (s planner) readKubeVirt(ctx context.Context) (*kubevirtv1.KubeVirt, error) {
	var all kubevirtv1.KubeVirtList
	if err := s.Client.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil || len(all.Items) == 0 {
		return &kubevirtv1.KubeVirt{}, err
	}
	return &all.Items[0], nil
}

// unknownPodHold returns the zero step unless the spec adds a setting whose effect on the member's pod is unknown.
func (s planner) unknownPodHold(m *quorum.Member, kubeVirt *kubevirtv1.KubeVirt) step {
	added := capacity.LauncherOfVM(s.desired[m.Name], kubeVirt).Unknown().Since(capacity.LauncherOfVM(m.VM, kubeVirt).Unknown())
	if len(added) == 0 || s.Plane.Annotations[markers.Confirm] == s.podToken() {
		return step{}
	}
	problem := m.Name + mightNotStart + "it is unknown what its pod needs for " + added.String() + "; remove that from the spec"
	return s.hold(confirmingSpec, problem, s.podToken())
}

// podToken confirms settings whose effect on the pod is unknown. The room for the rest is still checked.
func (s planner) podToken() string { return s.specToken() + "-pod" }

// roomToken confirms all that podToken does too. Both extend the spec's token, because they replace that one in the annotation.
func (s planner) roomToken() string { return s.specToken() + "-room" }
