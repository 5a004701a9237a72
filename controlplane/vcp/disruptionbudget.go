package vcp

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

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// budget holds the variable fields of the PDB.
type budget struct {
	minAvailable int
	// evictUnready selects unhealthyPodEvictionPolicy AlwaysAllow.
	evictUnready bool
}

// budgetOf returns the fields for a minAvailable. Zero alone would still keep a pod that is not ready.
func budgetOf(minAvailable int) budget { return budget{minAvailable, minAvailable == 0} }

// protects reports whether the PDB exists, and keeps at least as many members as it ordinarily does.
func (b budget) protects(g *quorum.Group) bool {
	return b == budgetOf(b.minAvailable) && b.minAvailable >= g.OrdinaryMinAvailable()
}

// reconcilePDB is no step of the rollout, because the PDB also changes with the members' health.
func (s *scope) reconcilePDB(ctx context.Context) error {
	want := budgetOf(s.group.MinAvailable())
	if s.currentBudget() == want {
		return nil
	}
	return s.applyPDB(ctx, want)
}

// relabelPods puts the members' pods back under the PDB, which does not protect one that has lost the label.
func (s *scope) relabelPods(ctx context.Context) (err error) {
	for _, m := range s.group.Members {
		if !s.Controls(m) || !m.MayVote() || m.Pod == nil || m.Pod.Labels[markers.Cluster] == s.Name {
			continue
		}
		label := func(pod *corev1.Pod) { metav1.SetMetaDataLabel(&pod.ObjectMeta, markers.Cluster, s.Name) }
		err = errors.Join(err, client.IgnoreNotFound(hosting.Change(ctx, s.Client, m.Pod, label)))
	}
	return err
}

// relaxPDB gives a PDB that may outlive the control plane its ordinary value, because nothing would lower it later.
func (s *scope) relaxPDB(ctx context.Context) error {
	pdb := s.findPDB()
	if pdb == nil || !s.isManaged(pdb) || pdb.Spec.MinAvailable == nil {
		return nil
	}
	ordinary := intstr.FromInt(s.group.OrdinaryMinAvailable())
	if pdb.Spec.MinAvailable.IntValue() <= ordinary.IntValue() {
		return nil
	}
	// The patch has no precondition, because the PDB's owners have just been changed.
	relaxed := pdb.DeepCopy()
	relaxed.Spec.MinAvailable = &ordinary
	return client.IgnoreNotFound(s.Client.Patch(ctx, relaxed, client.MergeFrom(pdb)))
}

// evictMember requests a running member's restart. A denial is a TooManyRequests error.
func (s *scope) evictMember(ctx context.Context, m *quorum.Member) error {
	return eviction.Gate{Client: s.Client, Live: s.Live, Namespace: s.ServerNamespace, Now: s.Now}.Evict(ctx, s.Core, s.group, m)
}

// findPDB returns the PDB named after the control plane, or nil.
func (s *scope) findPDB() *policyv1.PodDisruptionBudget {
	for i := range s.PDBs {
		if s.PDBs[i].Name == s.Plane.Name {
			return &s.PDBs[i]
		}
	}
	return nil
}

func (s *scope) currentBudget() budget {
	b := s.findPDB()
	if b == nil || !metav1.IsControlledBy(b, s.Plane) || b.Spec.MinAvailable == nil ||
		!reflect.DeepEqual(b.Spec.Selector, &metav1.LabelSelector{MatchLabels: vmpolicy.LauncherLabels(s.Plane.Name)}) {
		return budget{}
	}
	return budget{int(b.Spec.MinAvailable.IntVal), ptr.Deref(b.Spec.UnhealthyPodEvictionPolicy, "") == policyv1.AlwaysAllow}
}

func (s *scope) applyPDB(ctx context.Context, want budget) error {
	minAvailable, policy := intstr.FromInt(want.minAvailable), policyv1.IfHealthyBudget
	if want.evictUnready {
		policy = policyv1.AlwaysAllow
	}
	if err := s.adoptionError(); err != nil {
		return err
	}
	if err := s.verifyGeneration(ctx); err != nil {
		return err
	}
	switch b := s.findPDB(); {
	case b == nil:
	case vmpolicy.IsForeign(s.Plane, b):
		return nameTaken("PodDisruptionBudget", b.Name)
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
