package kubevirt

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/consent"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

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
