package kubevirt

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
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

// Values of the metric's result label.
const (
	resultWarned  = "warned"
	resultRefused = "refused"
)

// peers is a live read of the other members of a VM's control plane. Both the refusal and the warning come from it.
type peers struct {
	// machines includes the VM itself, and quorum is its summary.
	machines []*model.Machine
	quorum   model.Quorum
	// down names the other members that will not go on voting.
	down []string
	// unknown counts those of them whose guest the controller has yet to judge.
	unknown uint8
	// claimHolder is the first annotated member, where all replicas keep the [apply.ResetClaim], also those of 0.6.0. If none is
	// annotated, it is the first member.
	claimHolder apply.Member
	// claimed is another member that is about to go down, but does not show that yet. It may be nil.
	claimed *model.Machine
}

// readPeers counts the live machine m as it is, and the other members as the API server has them now.
func (b *Backend) readPeers(ctx context.Context, m *model.Machine) (peers, error) {
	members, err := b.client.ReadMembers(ctx, m.Namespace, m.ControlPlane())
	if err != nil {
		return peers{}, err
	}
	own := slices.IndexFunc(members, func(member apply.Member) bool { return member.IsVM(m.VM.UID) })
	if own < 0 { // it has just left the control plane
		return peers{}, apply.Retryable(apply.Contended(nil))
	}
	machines := make([]*model.Machine, len(members))
	for i := range members {
		machines[i] = members[i].Machine
	}
	if machines, err = b.client.WithEvictions(ctx, machines); err != nil {
		return peers{}, err
	}
	machines[own] = m // its own eviction is no reason to refuse
	firstAnnotated := slices.IndexFunc(members, func(m apply.Member) bool { return m.VM.Protection != model.ProtectionOff })
	return countPeers(m, machines, members[max(firstAnnotated, 0)], b.Now()), nil
}

// quorumReadTimeout keeps a read that only informs from holding up the fencing of a member.
const quorumReadTimeout = 2 * time.Second

// readPeersForWarning is readPeers for a reset that the result cannot refuse. After a failure the quorum is unknown, which is a
// warning too.
func (b *Backend) readPeersForWarning(ctx context.Context, m *model.Machine) peers {
	ctx, cancel := context.WithTimeout(ctx, max(quorumReadTimeout, b.ShowTimeout))
	defer cancel()
	p, err := b.readPeers(ctx, m)
	if err != nil {
		b.Logger.Warn("failed to read the members of a control plane", "system", m.EnhancedID(), "namespace", m.Namespace, "err", err)
	}
	return p
}

func countPeers(m *model.Machine, machines []*model.Machine, holder apply.Member, now time.Time) peers {
	p := peers{machines: machines, claimHolder: holder}
	claimed := record.ClaimedVMI(holder.Claim, now)
	p.quorum, p.down = model.CountForReset(m, machines, claimed)
	for _, other := range machines {
		if other.Key != m.Key && other.LooksUp() && other.VMI.UID == claimed {
			p.claimed = other
		}
		if slices.Contains(p.down, other.Name) && other.MemberPhase() == record.MemberUnknown && !other.IsVoting() {
			p.unknown++
		}
	}
	return p
}

// confirmFailure returns a retryable error if the default rule may have refused a reset of m by mistake. A member that was
// powered off after its VM was read looks evicted, and only that rule tells those apart.
func (b *Backend) confirmFailure(ctx context.Context, m *model.Machine, p peers) error {
	if m.Protection() != model.ProtectionDefault {
		return nil
	}
	hasChanged, err := b.client.HasSpecChanged(ctx, p.machines)
	if hasChanged {
		return apply.Retryable(apply.Contended(nil))
	}
	return err
}

// protectionRefusal returns the error for a reset that reset protection refuses.
func (s *system) protectionRefusal(p peers) error {
	subject := "another member of this VM's control plane"
	if len(p.down) == 0 && p.quorum.Others > 0 {
		subject = "a control plane node that is none of this control plane's VMs"
	}
	reason := "Reset protection: " + subject + " is down or not known to be healthy" + s.listVisible(p.down) +
		", so this reset could break etcd quorum (risk QuorumLoss). Retry when all other members are healthy."
	return consent.Refusal([]risk.Risk{risk.New(risk.QuorumLoss, reason, "")})
}

// logRiskyReset records an allowed reset of m if another voter is down or about to be.
func (b *Backend) logRiskyReset(m *model.Machine, request resetRequest, p peers) {
	if !request.disruptsMember(m) || !p.quorum.Protects(m) || !p.quorum.LacksOthers(m) {
		return
	}
	b.metrics.riskyResets.WithLabelValues(resultWarned).Inc()
	b.Logger.Warn("resetting a control-plane member while another member is down",
		"system", m.EnhancedID(), "namespace", m.Namespace, "reset", string(request.resetType), "down", p.down)
}

// listVisible returns, in parentheses, those of the namespace's VMs that the client may see, or "".
func (s *system) listVisible(names []string) string {
	visible := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return s.backend.store.Find(auth.Principal{Grants: s.grants}, s.Sibling(name).EnhancedID(), Enhanced).Machine == nil
	})
	if len(visible) == 0 {
		return ""
	}
	return " (" + strings.Join(visible, ", ") + ")"
}
