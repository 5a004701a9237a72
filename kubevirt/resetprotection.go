package kubevirt

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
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

// resetRequest is a reset, with the risks that its client has accepted.
type resetRequest struct {
	resetType redfish.ResetType
	accepted  risk.Accepted
}

// isProtected reports whether reset protection must count the other members before this reset.
func (r resetRequest) isProtected(m *model.Machine) bool {
	return isDisruptive(r.resetType) && m.HasResetProtection()
}

// mayBeRefused reports whether that count can lead to more than a warning.
func (r resetRequest) mayBeRefused(m *model.Machine) bool {
	return isDisruptive(r.resetType) && m.MayRefuseReset() && !r.accepted.Has(risk.QuorumLoss)
}

// liveCount is a live read of a protected member's control plane. Both the refusal and the warning come from it.
type liveCount struct {
	member *model.Machine
	quorum model.Quorum
	// down names the other members that will not go on voting.
	down []string
	// claimHolder is the first annotated member, where all replicas keep the [resetClaim], also those of 81e7ac00.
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
	// count is nil if the machine is not protected.
	count *liveCount
	// claim may be nil. The caller passes the reset's result to its release method.
	claim *resetClaim
}

// beginReset returns an error unless reset protection allows the reset.
func (s *system) beginReset(ctx context.Context, request resetRequest) (_ allowedReset, err error) {
	m := s.Machine
	if !request.isProtected(m) {
		if m, err = s.readLive(ctx); err != nil || !request.isProtected(m) {
			return allowedReset{machine: m}, err
		}
	}
	for range maxClaimAttempts {
		var count *liveCount
		if m, count, err = s.countMembers(ctx, m.ControlPlane(), request); err != nil || !request.isProtected(m) {
			return allowedReset{machine: m}, err
		}
		if count == nil {
			continue
		}
		if err := s.enforceProtection(count, request); err != nil {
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
	if !request.mayBeRefused(m) {
		return allowedReset{machine: m, count: count}, nil
	}
	// A claim does not say whether its member will stay off, which refuses nothing, or is restarting or evicted.
	if count.claimed != nil && m.Protection() == model.ProtectionDefault {
		ctx, cancel := context.WithTimeout(ctx, liveReadAfter)
		defer cancel()
		b.store.Await(ctx, count.claimed.Key, func(other *model.Machine) bool { return !other.HasVM() || !other.IsVoting() })
		return allowedReset{}, apply.Retryable(errOtherResetPending)
	}
	if !count.needsClaim() {
		return allowedReset{machine: m, count: count}, nil
	}
	value := record.ResetClaim(m.VMI.UID, b.Now().Add(record.ResetClaimTTL))
	claim := &resetClaim{backend: b, on: count.claimHolder.Machine, member: m.Key, value: value}
	err := b.client.SendPatch(ctx, claim.on, "", plan.ClaimOps(count.claimHolder.ClaimVersion, claim.value))
	return allowedReset{machine: b.store.Get(m.Key), count: count, claim: claim}, b.client.ClassifyError(plan.Call{Verb: plan.Annotate}, err)
}

// checkReset returns the warning or the refusal that the reset of the live machine would get now. It claims nothing.
func (s *system) checkReset(ctx context.Context, m *model.Machine, request resetRequest) (warning string, err error) {
	var count *liveCount
	if request.mayBeRefused(m) {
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

// claimReset is beginReset for the reconciler. Whoever sees the VM can read a refusal in its task, so that names no
// other VM.
func (b *Backend) claimReset(ctx context.Context, m *model.Machine, request resetRequest) (*model.Machine, func(context.Context, error), error) {
	withoutGrants := &system{Snapshot: store.Snapshot{Machine: m}, backend: b, live: true}
	reset, err := withoutGrants.beginReset(ctx, request)
	if err != nil {
		return nil, nil, err
	}
	claim := reset.claim
	current := reset.machine
	holdsClaim := claim != nil && claim.on.Key == m.Key && claim.on.HasVersionsOf(m)
	if holdsClaim && current.HasVM() && len(current.VM.Requests) == 0 {
		m = m.WithVMVersion(current.VM.ResourceVersion) // the claim is on this VM, and must not count as a change
	}
	return m, claim.release, nil
}

// countMembers returns the live machine. The count is nil if that is no longer a protected member of this control plane, or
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
	if err != nil || !m.HasResetProtection() {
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
	holder := members[slices.IndexFunc(members, func(m apply.Member) bool { return m.VM.Protection != model.ProtectionOff })]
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
		", so this reset could break etcd quorum. Retry when all other members are healthy."
	return redfish.Refuse(redfish.ErrConflict, remedy.AcceptQuorumLoss.For(reason))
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

// resetClaim announces a reset that has been allowed but may not show yet. All replicas write it to the first member,
// and only if that is unchanged since they read the members, so of two concurrent resets one sees the other. The eviction
// guard does the same.
type resetClaim struct {
	backend *Backend
	on      *model.Machine
	member  model.Key
	value   string
}

// release removes the claim if the reset shows or has certainly failed. Otherwise the claim expires.
func (c *resetClaim) release(ctx context.Context, outcome error) {
	unknown := errors.Is(outcome, redfish.ErrUnavailable) && !errors.Is(outcome, kubeapi.ErrPostponed)
	if c == nil || c.backend.store.Get(c.member).IsReady() && (outcome == nil || unknown) {
		return
	}
	if err := c.backend.client.SendPatch(ctx, c.on, "", plan.ReleaseClaimOps(c.value)); err != nil {
		c.backend.Logger.Debug("failed to remove the reset claim", "system", c.on.EnhancedID(), "namespace", c.on.Namespace, "err", err)
	}
}
