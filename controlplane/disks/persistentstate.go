package disks

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// KubeVirt keeps a VM's TPM state and EFI variables in a claim that the VM owns and no volume names. It finds that claim by
// a label with the VM's name, so a new VM uses one that has survived. A migration or a restore moves the label to a new
// claim and deletes the old one, whoever owns it (pkg/storage/backend-storage and pkg/storage/snapshot/restore.go, 1.9).

// retainState makes a member's persistent state outlast its VM, as its disks do. They may be sealed to the TPM, or need a
// boot entry.
func (s Retention) retainState(ctx context.Context, m *quorum.Member, reader client.Reader) error {
	// No disk will need this state. It could tie the next VM to a node, or give it the keys of a destroyed system.
	if m.Evidence.Data == v1alpha1.DataBlank || m.Evidence.Replacing {
		return nil
	}
	claims, err := s.listState(ctx, reader, m.Name)
	for i := range claims {
		err = errors.Join(err, s.retainStateClaim(ctx, m, &claims[i]))
	}
	return err
}

// listState returns the claims with a member's persistent state.
func (s *Inventory) listState(ctx context.Context, reader client.Reader, name string) ([]corev1.PersistentVolumeClaim, error) {
	var claims corev1.PersistentVolumeClaimList
	ofMember := client.MatchingLabels{record.PersistentStateLabel: name}
	if err := reader.List(ctx, &claims, client.InNamespace(s.Namespace), ofMember, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("failed to list the persistent state of %s: %w", name, err)
	}
	return claims.Items, nil
}

// retainStateClaim adds the owner and the assignment in one write, so that the Delete policy finds whatever is retained.
func (s Retention) retainStateClaim(ctx context.Context, m *quorum.Member, claim *corev1.PersistentVolumeClaim) error {
	assignment := m.Evidence.NextStateAssignment(claim)
	goesWithVM := managed.HasOwnerOfKind(claim, kubevirtv1.VirtualMachineGroupVersionKind.Kind) && !managed.IsOwnedByNamespace(claim)
	isRetained := assignment == "" && !goesWithVM
	if isRetained || claim.DeletionTimestamp != nil {
		return nil
	}
	next := claim.DeepCopy()
	if assignment != "" {
		s.setAssignment(next, m, assignment)
	}
	if goesWithVM {
		namespace, err := s.NamespaceOwner(ctx)
		if err != nil {
			return err
		}
		next.OwnerReferences = append(next.OwnerReferences, namespace)
	}
	if err := hosting.Change(ctx, s.Client, claim, next.DeepCopyInto); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to retain PersistentVolumeClaim %s: %w", claim.Name, err)
	}
	return nil
}

// ownsState reports whether the claim holds persistent state that the deletion policy applies to. The state stays with
// any disk that the policy spares, such as an adopted one.
func (s Retention) ownsState(claim *corev1.PersistentVolumeClaim) bool {
	a := member.AssignmentOf(claim)
	return a.Disk == member.PersistentStateDisk && s.hasAccepted(claim, a) && !s.sparesDiskOf(a.Member)
}

// sparesDiskOf reports whether the Delete policy leaves one of the member's last disks.
func (s Retention) sparesDiskOf(name string) bool {
	for _, claim := range s.Claims {
		a := member.AssignmentOf(claim)
		isLastDisk := a.Member == name && a.Disk != member.PersistentStateDisk && !a.Superseded
		if !isLastDisk || claim.DeletionTimestamp != nil {
			continue
		}
		volume := s.findVolume(claim.Name)
		goesWithVolume := volume != nil && s.ownsVolume(volume) && followsDataVolume(claim)
		if !goesWithVolume && !s.ownsClaim(claim) {
			return true
		}
	}
	return false
}
