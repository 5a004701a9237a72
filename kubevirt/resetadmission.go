package kubevirt

import (
	"context"
	"errors"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/consent"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// resetRequest is a reset, or that of a BootImage, with the risks that its client has accepted.
type resetRequest struct {
	resetType redfish.ResetType
	// accepted is nil for a request without a list, as from a standard client. Reset protection decides on that instead.
	accepted risk.Accepted
	// checkConsent returns the refusal of a request whose list lacks a risk, or nil.
	checkConsent func(consent.Check, *model.Machine) error
	// bootsImage is true for a BootImage, some of whose risks depend on KubeVirt's capabilities.
	bootsImage bool
}

func newResetRequest(resetType redfish.ResetType, accepted risk.Accepted) resetRequest {
	return resetRequest{resetType: resetType, accepted: accepted, checkConsent: func(check consent.Check, m *model.Machine) error {
		return consent.Refusal(check.Reset(m, resetType))
	}}
}

func newBootRequest(resetType redfish.ResetType, accepted risk.Accepted, check func(consent.Check, *model.Machine) error) resetRequest {
	return resetRequest{resetType: resetType, accepted: accepted, checkConsent: check, bootsImage: true}
}

// disruptsMember reports whether the reset interrupts a guest whose etcd may be working.
func (r resetRequest) disruptsMember(m *model.Machine) bool {
	starts := r.resetType == redfish.ResetOn || r.resetType == redfish.ResetForceOn || r.resetType == redfish.ResetResume
	return !starts && render.CanDisrupt(m)
}

// dependsOnQuorum reports whether the state of the other members can refuse the reset. Otherwise it leads to a warning at most.
func (r resetRequest) dependsOnQuorum(m *model.Machine) bool {
	if !r.disruptsMember(m) {
		return false
	}
	if r.accepted == nil {
		return m.MayRefuseReset()
	}
	return !r.accepted.Has(risk.QuorumLoss)
}

// resetSnapshot holds the live reads on which one attempt of a reset is decided.
type resetSnapshot struct {
	// machine has what its live PVCs show, and the quorum that was counted.
	machine *model.Machine
	check   consent.Check
	// peers is the zero value unless the reset disrupts a member and the others could be read.
	peers peers
}

// readSnapshot reads what a reset of the live machine m depends on besides m: the other members and, for a request with a
// list, its PVCs.
func (b *Backend) readSnapshot(ctx context.Context, m *model.Machine, request resetRequest) (snapshot resetSnapshot, err error) {
	if request.disruptsMember(m) {
		if request.dependsOnQuorum(m) {
			snapshot.peers, err = b.readPeers(ctx, m)
		} else {
			snapshot.peers = b.readPeersForWarning(ctx, m)
		}
		if err != nil {
			return resetSnapshot{}, err
		}
		m = m.WithQuorum(snapshot.peers.quorum)
	}
	if snapshot.check, snapshot.machine, err = b.consentCheck(ctx, m, request.accepted); err != nil {
		return resetSnapshot{}, err
	}
	snapshot.check.UnknownMembers = snapshot.peers.unknown
	if request.bootsImage && request.accepted != nil {
		caps, err := b.client.Capabilities(ctx, m)
		if err != nil {
			return resetSnapshot{}, b.client.ClassifyError(plan.Call{}, err)
		}
		snapshot.check.Capabilities = &caps
	}
	return snapshot, nil
}

// resetVerdict is the decision on one attempt of a reset.
type resetVerdict struct {
	// refusal is that of the request's list.
	refusal error
	// isProtected is true if reset protection refuses the reset.
	isProtected bool
	// warning says why the control plane cannot spare the member, or is "".
	warning string
	// behind is the member whose claim must show or end before this reset can be decided, or nil.
	behind *model.Machine
	// needsClaim is true if a concurrent reset or eviction must learn of this reset before it is made.
	needsClaim bool
}

// judge is the one decision on a reset. It makes no API call.
func (r resetRequest) judge(snapshot resetSnapshot) resetVerdict {
	m := snapshot.machine
	verdict := resetVerdict{refusal: r.checkConsent(snapshot.check, m)}
	if r.disruptsMember(m) {
		verdict.warning = render.DisruptionWarning(m, m.Quorum)
	}
	if !r.dependsOnQuorum(m) {
		return verdict
	}
	verdict.isProtected = m.Quorum.RefusesReset(m)
	// No other reset or eviction relies on a member that is down already.
	if countsForOthers := m.IsVoting() || m.HasResetProtection(); !countsForOthers {
		return verdict
	}
	// A claim does not say whether its member will stay off, which refuses nothing by default, or is restarting or evicted.
	// And replacing it would hide that member from a third reset.
	verdict.behind = snapshot.peers.claimed
	isQuorumLeft := m.Quorum.Without(m).Spare() >= 0
	verdict.needsClaim = isQuorumLeft || m.Protection() == model.ProtectionRefuse
	return verdict
}

// admission is a reset that has not been refused. It may go ahead once it has had its turn.
type admission struct {
	resetVerdict
	peers peers
}

// admit returns the refusal of a reset of the live machine m, if there is one. It writes nothing. After a retryable error, m
// must be read again.
func (s *system) admit(ctx context.Context, m *model.Machine, request resetRequest) (admission, error) {
	snapshot, err := s.backend.readSnapshot(ctx, m, request)
	if err != nil {
		return admission{}, err
	}
	verdict := request.judge(snapshot)
	if verdict.isProtected {
		if err := s.backend.confirmFailure(ctx, m, snapshot.peers); err != nil {
			return admission{}, err
		}
		s.backend.metrics.riskyResets.WithLabelValues(resultRefused).Inc()
	}
	switch {
	case verdict.refusal != nil: // a client with a list learns of all its unaccepted risks at once
		return admission{}, verdict.refusal
	case verdict.isProtected:
		return admission{}, s.protectionRefusal(snapshot.peers)
	default:
		return admission{verdict, snapshot.peers}, nil
	}
}

// resetTurn orders the attempts of one reset among the resets and evictions of the other members.
type resetTurn struct {
	backend *Backend
	// claim is nil until an attempt has needed one. The caller passes the reset's result to its Release method.
	claim *apply.ResetClaim
	// awaitedVMI is the UID of the VMI for whose claim the last attempt has waited.
	awaitedVMI string
}

// claimWait is how long a reset waits for the claim of another member to show. That takes milliseconds, unless a slow
// admission webhook holds up the deletion of its pod. Nobody should wait for that with an open request.
const claimWait = 3 * time.Second

var errOtherClaim = errors.New("another member's reset or eviction does not show yet")

// take returns the machine to plan on, once the other resets and evictions can see this one. After a retryable error, the
// reset must be admitted again.
func (t *resetTurn) take(ctx context.Context, m *model.Machine, a admission) (*model.Machine, error) {
	if a.behind != nil {
		return nil, t.wait(ctx, a.behind)
	}
	holder := a.peers.claimHolder
	if !a.needsClaim || t.claim.IsOn(holder) {
		return m, nil
	}
	claim, m, err := t.backend.client.ClaimReset(ctx, m, holder)
	if err == nil {
		t.claim = claim
	}
	return m, err
}

// wait waits once for each member. A claim that has ended without an effect wakes nobody, so the next attempt looks again.
func (t *resetTurn) wait(ctx context.Context, other *model.Machine) error {
	const reason = "Another member of this VM's control plane is about to be reset or evicted. Retry the request."
	err := kubeapi.Unavailable(reason, errOtherClaim)
	if t.awaitedVMI == other.VMI.UID {
		return err
	}
	t.awaitedVMI = other.VMI.UID
	ctx, cancel := context.WithTimeout(ctx, max(claimWait, t.backend.ShowTimeout))
	defer cancel()
	hasGoneDown := func(current *model.Machine) bool { return !current.LooksUp() || current.VMI.UID != other.VMI.UID }
	t.backend.store.Await(ctx, other.Key, hasGoneDown)
	return apply.Retryable(err)
}
