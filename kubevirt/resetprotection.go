package kubevirt

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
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

// claimTTL is how long a claim counts if its reset never shows.
const claimTTL = time.Minute

// isDisruptive reports whether the reset interrupts a running guest.
func isDisruptive(resetType redfish.ResetType) bool {
	return resetType != redfish.ResetOn && resetType != redfish.ResetForceOn && resetType != redfish.ResetResume
}

// isProtected reports whether reset protection must count the other members before this reset.
func isProtected(m *model.Machine, resetType redfish.ResetType) bool {
	return isDisruptive(resetType) && m.HasResetProtection()
}

// liveCount is a live read of a protected member's control plane. Both the refusal and the warning come from it.
type liveCount struct {
	member *model.Machine
	quorum model.Quorum
	// down names the other members that will not go on voting.
	down []string
	// claimHolder is the first annotated member, where all replicas keep the [resetClaim], also those of 81e7ac00.
	claimHolder apply.Member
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
func (s *system) beginReset(ctx context.Context, resetType redfish.ResetType) (_ allowedReset, err error) {
	m := s.Machine
	if !isProtected(m, resetType) {
		if m, err = s.readLive(ctx); err != nil || !isProtected(m, resetType) {
			return allowedReset{machine: m}, err
		}
	}
	for range apply.MaxAttempts {
		var count *liveCount
		if m, count, err = s.countMembers(ctx, m.ControlPlane()); err != nil || !isProtected(m, resetType) {
			return allowedReset{machine: m}, err
		}
		if count == nil {
			continue // the label has changed
		}
		if err := s.enforceProtection(count, resetType); err != nil || m.VM.Protection != model.ProtectionRefuse {
			return allowedReset{machine: m, count: count}, err
		}
		value := m.VMI.UID + " " + s.backend.Now().UTC().Format(time.RFC3339Nano)
		claim := &resetClaim{backend: s.backend, on: count.claimHolder.Machine, member: m.Key, value: value}
		err = s.backend.client.SendPatch(ctx, claim.on, "", plan.ClaimOps(count.claimHolder.ClaimVersion, claim.value))
		var retry bool
		if retry, err = s.backend.client.ClassifyError(claim.on, plan.Call{Verb: plan.Annotate}, err); !retry {
			return allowedReset{machine: s.backend.store.Get(m.Key), count: count, claim: claim}, err
		}
	}
	return allowedReset{}, apply.Contended(err)
}

// checkReset returns the warning or the refusal that the reset of the live machine would get now. It claims nothing.
func (s *system) checkReset(ctx context.Context, m *model.Machine, resetType redfish.ResetType) (warning string, err error) {
	var count *liveCount
	if isProtected(m, resetType) && m.VM.Protection == model.ProtectionRefuse {
		m, count, err = s.countMembers(ctx, m.ControlPlane())
	}
	if count != nil {
		err = s.enforceProtection(count, resetType)
	}
	if err != nil {
		return "", err
	}
	return s.backend.resetWarning(ctx, allowedReset{machine: m, count: count}, resetType), nil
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
func (b *Backend) claimReset(ctx context.Context, m *model.Machine, resetType redfish.ResetType) (*model.Machine, func(context.Context, error), error) {
	withoutGrants := &system{Snapshot: store.Snapshot{Machine: m}, backend: b, live: true}
	reset, err := withoutGrants.beginReset(ctx, resetType)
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

// countMembers returns the live machine. The count is nil unless that is still a protected member of this control plane.
func (s *system) countMembers(ctx context.Context, cluster string) (*model.Machine, *liveCount, error) {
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
	holder := members[slices.IndexFunc(members, func(m apply.Member) bool { return m.VM.Protection != model.ProtectionOff })]
	quorum, down := model.CountForReset(m, machines, claimedVMI(holder.Claim, s.backend.Now()))
	return m, &liveCount{member: m, quorum: quorum, down: down, claimHolder: holder}, nil
}

// enforceProtection rejects or logs a reset while another member is down or about to be. Like the eviction guard, it
// lets one member go at a time, even if a large control plane could spare two.
func (s *system) enforceProtection(count *liveCount, resetType redfish.ResetType) error {
	b := s.backend
	m := count.member
	isRisky := count.quorum.Protects(m) && count.quorum.LacksOthers(m)
	if !isRisky {
		return nil
	}
	if m.VM.Protection == model.ProtectionRefuse {
		b.metrics.riskyResets.WithLabelValues(resultRefused).Inc()
		return plan.Conflict("Reset protection: another member of this VM's control plane is down or not known to be healthy" +
			s.listVisible(count.down) + ", so this reset could break etcd quorum. Retry when all other members are healthy.")
	}
	b.metrics.riskyResets.WithLabelValues(resultWarned).Inc()
	b.Logger.Warn("resetting a control-plane member while another member is down",
		"system", m.EnhancedID(), "namespace", m.Namespace, "reset", string(resetType), "down", count.down)
	return nil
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
// and only if that is unchanged since they read the members, so of two concurrent resets one sees the other.
type resetClaim struct {
	backend *Backend
	on      *model.Machine
	member  model.Key
	value   string
}

// claimedVMI returns the UID in a claim, or "" if the claim is absent, invalid or expired.
func claimedVMI(claim string, now time.Time) string {
	uid, text, _ := strings.Cut(claim, " ")
	if since, err := time.Parse(time.RFC3339, text); err != nil || now.Sub(since).Abs() > claimTTL {
		return ""
	}
	return uid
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
