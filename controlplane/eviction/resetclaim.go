package eviction

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// claimTimeout keeps a slow webhook for VMs from using up the guard's time.
const claimTimeout = time.Second

// claimHolder returns the member on whose VM the BMC server keeps [markers.ResetClaim], or nil if none is protected.
func claimHolder(group *quorum.Group) *quorum.Member {
	return group.First(func(m *quorum.Member) bool {
		if m.VM == nil {
			return false
		}
		protection := m.VM.Annotations[markers.ResetProtection]
		return protection == "Warn" || protection == "Refuse"
	})
}

func claimOf(m *quorum.Member, admission quorum.Admission) string {
	return record.ResetClaim(string(m.VMIUID), admission.End())
}

// markReset counts another member as going down if the BMC server has claimed it. The guard's own claims are left to the
// admissions, which hold back an eviction for a shorter time than a reset.
func (l *ledger) markReset(d Decision) {
	holder := claimHolder(d.Group)
	if holder == nil {
		return
	}
	claim := holder.VM.Annotations[markers.ResetClaim]
	claimed := record.ClaimedVMI(claim, l.readAt)
	for _, m := range d.Group.Members {
		isClaimed := m != d.Member && m.MayVote() && string(m.VMIUID) == claimed
		if isClaimed && claim != claimOf(m, l.admissions[m.VMIUID]) {
			m.Evicting = true
		}
	}
}

// writeClaim announces an allowed removal to the BMC server, which cannot read the Lease. Both write the claim only if its
// VM is as they have read it, so of a concurrent removal and reset one sees the other. It returns only such a conflict: a
// drain must not depend on KubeVirt's webhooks, whose pods it may just have evicted.
func (g Gate) writeClaim(ctx context.Context, d Decision, admission quorum.Admission) error {
	holder := claimHolder(d.Group)
	if holder == nil || d.Group.OutOfScope {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, claimTimeout)
	defer cancel()
	claim := claimOf(d.Member, admission)
	err := hosting.Change(ctx, g.Client, holder.VM, func(vm *kubevirtv1.VirtualMachine) { vm.Annotations[markers.ResetClaim] = claim })
	if apierrors.IsConflict(err) {
		return err
	}
	return nil
}
