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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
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

// isProtected reports whether reset protection applies: the reset interrupts a ready, annotated member.
func isProtected(m *model.Machine, resetType redfish.ResetType) bool {
	return isDisruptive(resetType) && m.IsReady() && m.VM.Protection != model.ProtectionOff && m.VM.Labels[markers.Cluster] != ""
}

// beginReset returns the live machine if reset protection allows the reset. The caller passes the reset's result to the
// release method of the claim, which may be nil.
func (s *system) beginReset(ctx context.Context, resetType redfish.ResetType) (m *model.Machine, claim *resetClaim, err error) {
	m = s.Machine
	if !isProtected(m, resetType) {
		if m, err = s.readLive(ctx); err != nil || !isProtected(m, resetType) {
			return m, nil, err
		}
	}
	for range apply.MaxAttempts {
		var members []apply.Member
		if m, members, err = s.readMembers(ctx, m.VM.Labels[markers.Cluster]); err != nil || !isProtected(m, resetType) {
			return m, nil, err
		}
		if err := s.checkSiblings(m, members, resetType); err != nil || m.VM.Protection != model.ProtectionRefuse {
			return m, nil, err
		}
		if len(members) == 0 {
			continue // the label has changed
		}
		claim = &resetClaim{backend: s.backend, on: members[0].Machine, member: m.Key, value: m.VMI.UID + " " + s.backend.Now().UTC().Format(time.RFC3339Nano)}
		err = s.backend.client.SendPatch(ctx, claim.on, "", plan.ClaimOps(members[0].ClaimVersion, claim.value))
		var retry bool
		if retry, err = s.backend.client.ClassifyError(claim.on, plan.Call{Verb: plan.Annotate}, err); !retry {
			return s.backend.store.Get(m.Key), claim, err
		}
	}
	return nil, nil, apply.Contended(err)
}

// checkReset returns an error if reset protection would refuse the reset of the live machine now. It claims nothing.
func (s *system) checkReset(ctx context.Context, m *model.Machine, resetType redfish.ResetType) error {
	if !isProtected(m, resetType) || m.VM.Protection != model.ProtectionRefuse {
		return nil
	}
	m, members, err := s.readMembers(ctx, m.VM.Labels[markers.Cluster])
	if err != nil {
		return err
	}
	return s.checkSiblings(m, members, resetType)
}

// claimReset is beginReset for the reconciler. Whoever sees the VM can read a refusal in its task, so that names no
// other VM.
func (b *Backend) claimReset(ctx context.Context, m *model.Machine, resetType redfish.ResetType) (*model.Machine, func(context.Context, error), error) {
	withoutGrants := &system{Snapshot: store.Snapshot{Machine: m}, backend: b, live: true}
	current, claim, err := withoutGrants.beginReset(ctx, resetType)
	if err != nil {
		return nil, nil, err
	}
	if claim != nil && claim.on.Key == m.Key && claim.on.HasVersionsOf(m) && current.HasVM() && len(current.VM.Requests) == 0 {
		m = m.WithVMVersion(current.VM.ResourceVersion) // the claim is on this VM, and must not count as a change
	}
	return m, claim.release, nil
}

// readMembers returns the live machine and the protected members of a control plane.
func (s *system) readMembers(ctx context.Context, cluster string) (*model.Machine, []apply.Member, error) {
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
	return m, slices.DeleteFunc(members, func(m apply.Member) bool { return m.VM.Protection == model.ProtectionOff }), err
}

// checkSiblings rejects or logs a reset while another member is down or has claimed a reset.
func (s *system) checkSiblings(m *model.Machine, members []apply.Member, resetType redfish.ResetType) error {
	b := s.backend
	var down []string
	for _, other := range members {
		if other.Key != m.Key && (!other.IsReady() || other.VMI.UID == claimedVMI(members[0].Claim, b.Now())) {
			down = append(down, other.Name)
		}
	}
	switch {
	case len(down) == 0:
	case m.VM.Protection == model.ProtectionRefuse:
		b.metrics.riskyResets.WithLabelValues(resultRefused).Inc()
		return plan.Conflict("Reset protection: another member of this VM's control plane is down " +
			"or not ready" + s.listVisible(down) + ", so this reset could break etcd quorum. Retry when all other members are ready.")
	default:
		b.metrics.riskyResets.WithLabelValues(resultWarned).Inc()
		b.Logger.Warn("resetting a control-plane member while another member is down",
			"system", m.EnhancedID(), "namespace", m.Namespace, "reset", string(resetType), "down", down)
	}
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
