package protection

import (
	"context"
	"errors"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	metaapply "k8s.io/client-go/applyconfigurations/meta/v1"
	policyapply "k8s.io/client-go/applyconfigurations/policy/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Budget holds the variable fields of the PDB.
type Budget struct {
	MinAvailable int
	// EvictUnready selects unhealthyPodEvictionPolicy AlwaysAllow.
	EvictUnready bool
}

// BudgetOf returns the fields for a minAvailable. Zero alone would still keep a pod that is not ready.
func BudgetOf(minAvailable int) Budget { return Budget{minAvailable, minAvailable == 0} }

// Protects reports whether the PDB exists, and keeps at least as many members as it ordinarily does.
func (b Budget) Protects(g *quorum.Group) bool {
	return b == BudgetOf(b.MinAvailable) && b.MinAvailable >= g.OrdinaryMinAvailable()
}

// reconcilePDB is no step of the rollout, because the PDB also changes with the members' health.
func (s scope) reconcilePDB(ctx context.Context) error {
	want := BudgetOf(s.Group.MinAvailable())
	if CurrentBudget(s.Scope) != want {
		return s.applyPDB(ctx, want)
	}
	if pdb := s.FindPDB(); pdb != nil {
		if err := s.EnsureOwners(ctx, pdb); !managed.IsConflict(err) { // the watch delivers the change
			return err
		}
	}
	return nil
}

// relabelPods puts the members' pods back under the PDB, which does not protect one that has lost the label.
func (s scope) relabelPods(ctx context.Context) (err error) {
	for _, m := range s.Group.Members {
		if !s.Controls(m) || !m.MayVote() || m.Pod == nil || m.Pod.Labels[markers.Cluster] == s.Name {
			continue
		}
		label := func(pod *corev1.Pod) { metav1.SetMetaDataLabel(&pod.ObjectMeta, markers.Cluster, s.Name) }
		err = errors.Join(err, client.IgnoreNotFound(hosting.Change(ctx, s.Client, m.Pod, label)))
	}
	return err
}

// relaxPDB gives a PDB that may outlive the control plane its ordinary value, because nothing would lower it later.
func relaxPDB(ctx context.Context, s *managed.Scope) error {
	pdb := s.FindPDB()
	if pdb == nil || pdb.Labels[markers.ManagedBy] != markers.Product || pdb.Spec.MinAvailable == nil {
		return nil
	}
	ordinary := intstr.FromInt(s.Group.OrdinaryMinAvailable())
	if pdb.Spec.MinAvailable.IntValue() <= ordinary.IntValue() {
		return nil
	}
	// The patch has no precondition, because the PDB's owners have just been changed.
	relaxed := pdb.DeepCopy()
	relaxed.Spec.MinAvailable = &ordinary
	return client.IgnoreNotFound(s.Client.Patch(ctx, relaxed, client.MergeFrom(pdb)))
}

// CurrentBudget returns the zero value if the PDB is missing or has drifted.
func CurrentBudget(s *managed.Scope) Budget {
	b := s.FindPDB()
	if b == nil || !metav1.IsControlledBy(b, s.Plane) || b.Spec.MinAvailable == nil ||
		!reflect.DeepEqual(b.Spec.Selector, &metav1.LabelSelector{MatchLabels: vmpolicy.LauncherLabels(s.Plane.Name)}) {
		return Budget{}
	}
	return Budget{int(b.Spec.MinAvailable.IntVal), ptr.Deref(b.Spec.UnhealthyPodEvictionPolicy, "") == policyv1.AlwaysAllow}
}

func (s scope) applyPDB(ctx context.Context, want Budget) error {
	minAvailable, policy := intstr.FromInt(want.MinAvailable), policyv1.IfHealthyBudget
	if want.EvictUnready {
		policy = policyv1.AlwaysAllow
	}
	if err := s.AdoptionError(); err != nil {
		return err
	}
	if err := s.VerifyGeneration(ctx); err != nil {
		return err
	}
	switch b := s.FindPDB(); {
	case b == nil:
	case vmpolicy.IsForeign(s.Plane, b):
		return managed.NameTaken("PodDisruptionBudget", b.Name)
	case b.Spec.MaxUnavailable != nil: // excludes minAvailable, and apply cannot remove another manager's field
		return hosting.Change(ctx, s.Client, b, func(b *policyv1.PodDisruptionBudget) { b.Spec.MinAvailable, b.Spec.MaxUnavailable = &minAvailable, nil })
	}
	owner := vmpolicy.Owner(s.Plane)
	return s.Client.Apply(ctx, policyapply.PodDisruptionBudget(s.Plane.Name, s.Plane.Namespace).
		WithLabels(vmpolicy.Labels(s.Plane.Name)).
		WithOwnerReferences(metaapply.OwnerReference().WithAPIVersion(owner.APIVersion).WithKind(owner.Kind).WithName(owner.Name).WithUID(owner.UID).WithController(true)).
		WithSpec(policyapply.PodDisruptionBudgetSpec().WithMinAvailable(minAvailable).WithUnhealthyPodEvictionPolicy(policy).
			WithSelector(metaapply.LabelSelector().WithMatchLabels(vmpolicy.LauncherLabels(s.Plane.Name)))),
		client.FieldOwner(markers.Product), client.ForceOwnership)
}
