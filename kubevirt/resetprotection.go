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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// Values of the metric's result label.
const (
	resultWarned  = "warned"
	resultRefused = "refused"
)

// maxClaimAttempts lets the resets of a whole control plane take turns. Each may lose the claim to, and then wait for, those
// before it.
const maxClaimAttempts = 2 * apply.MaxAttempts

// isDisruptive reports whether the reset interrupts a running guest.
func isDisruptive(resetType redfish.ResetType) bool {
	return resetType != redfish.ResetOn && resetType != redfish.ResetForceOn && resetType != redfish.ResetResume
}

// mustKeepQuorum reports whether the request's own list rules out that it ends quorum, whatever the VM's protection.
func (r resetRequest) mustKeepQuorum(m *model.Machine) bool {
	refusesLoss := r.accepted != nil && !r.accepted.Has(risk.QuorumLoss)
	return refusesLoss && isDisruptive(r.resetType) && render.CanDisrupt(m)
}

// needsCount reports whether the other members must be counted before this reset.
func (r resetRequest) needsCount(m *model.Machine) bool {
	return isDisruptive(r.resetType) && m.HasResetProtection() || r.mustKeepQuorum(m)
}

// mayBeRefused reports whether that count can lead to more than a warning.
func (r resetRequest) mayBeRefused(m *model.Machine) bool {
	isProtected := isDisruptive(r.resetType) && m.MayRefuseReset() && !r.accepted.Has(risk.QuorumLoss)
	return isProtected || r.mustKeepQuorum(m)
}

// liveCount is a live read of a member's control plane. Both the refusal and the warning come from it.
type liveCount struct {
	member *model.Machine
	quorum model.Quorum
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

func newLiveCount(m *model.Machine, machines []*model.Machine, holder apply.Member, now time.Time) *liveCount {
	count := &liveCount{member: m, claimHolder: holder}
	claimed := record.ClaimedVMI(holder.Claim, now)
	count.quorum, count.down = model.CountForReset(m, machines, claimed)
	for _, other := range machines {
		if other.Key != m.Key && other.IsVoting() && other.VMI.UID == claimed {
			count.claimed = other
		}
		if slices.Contains(count.down, other.Name) && other.MemberPhase() == record.MemberUnknown && !other.IsVoting() {
			count.unknown++
		}
	}
	return count
}

// needsClaim reports whether a concurrent reset must learn of this one, which has been allowed.
func (c *liveCount) needsClaim() bool {
	isQuorumLeft := c.quorum.Without(c.member).Spare() >= 0
	return isQuorumLeft || c.member.Protection() == model.ProtectionRefuse
}

// allowedReset is a reset that has passed reset protection.
type allowedReset struct {
	// machine has been read live.
	machine *model.Machine
	// count is nil if the reset needs none.
	count *liveCount
	// claim may be nil. The caller passes the reset's result to its Release method.
	claim *apply.ResetClaim
}

// beginReset returns an error unless the other members of the control plane can spare this one.
func (s *system) beginReset(ctx context.Context, request resetRequest) (_ allowedReset, err error) {
	m := s.Machine
	if !request.needsCount(m) {
		if m, err = s.readLive(ctx); err != nil || !request.needsCount(m) {
			return allowedReset{machine: m}, err
		}
	}
	for range maxClaimAttempts {
		var count *liveCount
		if m, count, err = s.countMembers(ctx, m.ControlPlane(), request); err != nil || !request.needsCount(m) {
			return allowedReset{machine: m}, err
		}
		if count == nil {
			continue
		}
		if err := s.checkCount(ctx, count, request); err != nil {
			return allowedReset{}, err
		}
		var reset allowedReset
		if reset, err = s.takeTurn(ctx, count, request); apply.IsRetryable(err) {
			continue
		}
		if err == nil {
			s.backend.logRiskyReset(count, request)
		}
		return reset, err
	}
	return allowedReset{}, apply.Contended(err)
}

var errOtherResetPending = errors.New("another member's reset does not show yet")

// takeTurn orders a reset that the count allows among concurrent ones. After a retryable error the members must be counted again.
func (s *system) takeTurn(ctx context.Context, count *liveCount, request resetRequest) (allowedReset, error) {
	b := s.backend
	m := count.member
	countsForOthers := m.IsVoting() || m.HasResetProtection()
	if !request.mayBeRefused(m) || !countsForOthers {
		return allowedReset{machine: m, count: count}, nil
	}
	// A claim does not say whether its member will stay off, which refuses nothing, or is restarting or evicted. And
	// replacing it would hide that member from a third reset.
	if count.claimed != nil && (m.Protection() == model.ProtectionDefault || request.mustKeepQuorum(m)) {
		ctx, cancel := context.WithTimeout(ctx, liveReadAfter)
		defer cancel()
		b.store.Await(ctx, count.claimed.Key, func(other *model.Machine) bool { return !other.HasVM() || !other.IsVoting() })
		return allowedReset{}, apply.Retryable(errOtherResetPending)
	}
	if !count.needsClaim() {
		return allowedReset{machine: m, count: count}, nil
	}
	claim, err := b.client.ClaimReset(ctx, m, count.claimHolder)
	return allowedReset{machine: b.store.Get(m.Key), count: count, claim: claim}, err
}

// checkReset returns the warning or the refusal that the reset of the live machine would get now. It claims nothing, and
// leaves the refusal of a request with a list to [system.checkConsent].
func (s *system) checkReset(ctx context.Context, m *model.Machine, request resetRequest) (warning string, err error) {
	var count *liveCount
	if request.accepted == nil && request.mayBeRefused(m) {
		m, count, err = s.countMembers(ctx, m.ControlPlane(), request)
	}
	if count != nil {
		err = s.enforceProtection(count, request)
	}
	if err != nil {
		return "", err
	}
	return s.backend.resetWarning(ctx, allowedReset{machine: m, count: count}, request.resetType), nil
}

// resetWarning reads the other members only if reset protection has not counted them.
func (b *Backend) resetWarning(ctx context.Context, reset allowedReset, resetType redfish.ResetType) string {
	if reset.count == nil {
		return b.disruptionWarning(ctx, reset.machine, resetType)
	}
	return render.DisruptionWarning(reset.count.member, reset.count.quorum)
}

// claimReset is beginReset for the reconciler.
func (s *system) claimReset(ctx context.Context, request resetRequest) (*model.Machine, func(context.Context, error), error) {
	m := s.Machine
	reset, err := s.beginReset(ctx, request)
	if err != nil {
		return nil, nil, err
	}
	claim := reset.claim
	current := reset.machine
	holdsClaim := claim != nil && claim.On.Key == m.Key && claim.On.HasVersionsOf(m)
	if holdsClaim && current.HasVM() && len(current.VM.Requests) == 0 {
		m = m.WithVMVersion(current.VM.ResourceVersion) // the claim is on this VM, and must not count as a change
	}
	return m, claim.Release, nil
}

// countMembers returns the live machine. The count is nil if that is no longer a member that needs one, or
// if the members must be read again.
func (s *system) countMembers(ctx context.Context, cluster string, request resetRequest) (*model.Machine, *liveCount, error) {
	members, err := s.backend.client.ReadMembers(ctx, s.Namespace, cluster)
	if err != nil {
		return nil, nil, err
	}
	i := slices.IndexFunc(members, func(m apply.Member) bool { return m.IsVM(s.VM.UID) })
	if i < 0 {
		m, err := s.readLive(ctx)
		return m, nil, err
	}
	m, err := s.ifVisible(members[i].Machine)
	if err != nil || !request.needsCount(m) {
		return m, nil, err
	}
	machines := make([]*model.Machine, len(members))
	for i := range members {
		machines[i] = members[i].Machine
	}
	if request.mayBeRefused(m) {
		if machines, err = s.backend.client.WithEvictions(ctx, machines); err != nil {
			return nil, nil, err
		}
		machines[i] = m // its own eviction is no reason to refuse
	}
	firstAnnotated := slices.IndexFunc(members, func(m apply.Member) bool { return m.VM.Protection != model.ProtectionOff })
	holder := members[max(firstAnnotated, 0)]
	count := newLiveCount(m, machines, holder, s.backend.Now())
	// A member that was powered off after its VM was read looks evicted, and only the default rule tells those apart.
	if request.mayBeRefused(m) && m.Protection() == model.ProtectionDefault && count.quorum.RefusesReset(m) {
		if changed, err := s.backend.client.HasSpecChanged(ctx, machines); changed || err != nil {
			return m, nil, err
		}
	}
	return m, count, nil
}

// enforceProtection returns the refusal of a reset, or nil.
func (s *system) enforceProtection(count *liveCount, request resetRequest) error {
	if !request.mayBeRefused(count.member) || !count.quorum.RefusesReset(count.member) {
		return nil
	}
	s.backend.metrics.riskyResets.WithLabelValues(resultRefused).Inc()
	subject := "another member of this VM's control plane"
	if len(count.down) == 0 && count.quorum.Others > 0 {
		subject = "a control plane node that is none of this control plane's VMs"
	}
	reason := "Reset protection: " + subject + " is down or not known to be healthy" + s.listVisible(count.down) +
		", so this reset could break etcd quorum (risk QuorumLoss). Retry when all other members are healthy."
	return consent.Refusal([]risk.Risk{risk.New(risk.QuorumLoss, reason, "")})
}

// logRiskyReset records an allowed reset if another voter is down or about to be.
func (b *Backend) logRiskyReset(count *liveCount, request resetRequest) {
	m := count.member
	if !count.quorum.Protects(m) || !count.quorum.LacksOthers(m) {
		return
	}
	b.metrics.riskyResets.WithLabelValues(resultWarned).Inc()
	b.Logger.Warn("resetting a control-plane member while another member is down",
		"system", m.EnhancedID(), "namespace", m.Namespace, "reset", string(request.resetType), "down", count.down)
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
