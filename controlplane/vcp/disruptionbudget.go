package vcp

import (
	"context"
	"reflect"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	metaapply "k8s.io/client-go/applyconfigurations/meta/v1"
	policyapply "k8s.io/client-go/applyconfigurations/policy/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// namesake is the PodDisruptionBudget with the name of the control plane; nil without.
func (p *pass) namesake() *policyv1.PodDisruptionBudget {
	for i := range p.Budgets {
		if p.Budgets[i].Name == p.Plane.Name {
			return &p.Budgets[i]
		}
	}
	return nil
}

func (p *pass) budget() budget {
	b := p.namesake()
	if b == nil || !metav1.IsControlledBy(b, p.Plane) || b.Spec.MinAvailable == nil ||
		!reflect.DeepEqual(b.Spec.Selector, &metav1.LabelSelector{MatchLabels: vmpolicy.LauncherLabels(p.Plane.Name)}) {
		return budget{}
	}
	return budget{int(b.Spec.MinAvailable.IntVal), ptr.Deref(b.Spec.UnhealthyPodEvictionPolicy, "") == policyv1.AlwaysAllow}
}

func (p *pass) setBudget(ctx context.Context, want budget) error {
	least, policy := intstr.FromInt(want.minAvailable), policyv1.IfHealthyBudget
	if want.unreadyGo {
		policy = policyv1.AlwaysAllow
	}
	if err := p.confirm(ctx); err != nil {
		return err
	}
	switch b := p.namesake(); {
	case b == nil:
	case !p.mine(b) && !metav1.IsControlledBy(b, p.Plane):
		return nameTaken("PodDisruptionBudget", b.Name)
	case b.Spec.MaxUnavailable != nil: // applying cannot take away another's field, and both are not allowed
		return hosting.Change(ctx, p.Client, b, func(b *policyv1.PodDisruptionBudget) { b.Spec.MinAvailable, b.Spec.MaxUnavailable = &least, nil })
	}
	owner := vmpolicy.Owner(p.Plane)
	return p.Client.Apply(ctx, policyapply.PodDisruptionBudget(p.Plane.Name, p.Plane.Namespace).
		WithLabels(vmpolicy.Labels(p.Plane.Name)).
		WithOwnerReferences(metaapply.OwnerReference().WithAPIVersion(owner.APIVersion).WithKind(owner.Kind).WithName(owner.Name).WithUID(owner.UID).WithController(true)).
		WithSpec(policyapply.PodDisruptionBudgetSpec().WithMinAvailable(least).WithUnhealthyPodEvictionPolicy(policy).
			WithSelector(metaapply.LabelSelector().WithMatchLabels(vmpolicy.LauncherLabels(p.Plane.Name)))),
		client.FieldOwner(markers.Product), client.ForceOwnership)
}
