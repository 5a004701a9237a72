package vcp

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// compliant runs lint on this namespace only, so that findings cannot name other tenants' objects.
func (s health) compliant(ctx context.Context) (report, error) {
	if len(s.VMs) < len(s.Group.Members) {
		return isUnknown(v1alpha1.ReasonMembersMissing, ""), nil
	}
	inventory, err := s.inventory(ctx)
	if err != nil {
		return report{}, err
	}
	var found []string
	for _, f := range vmpolicy.Audit(inventory, vmpolicy.Options{}).Findings {
		if !vmpolicy.IsAccepted(s.Plane, f.Rule) {
			found = append(found, fmt.Sprintf("%s %s: %s: %s", f.Kind, f.Name, f.Rule, f.Reason))
		}
	}
	if len(found) > 0 {
		return isFalse(v1alpha1.ReasonFindings, strings.Join(found, "\n")).warning(), nil
	}
	return isTrue(v1alpha1.ReasonNoFindings, ""), nil
}

func (s health) inventory(ctx context.Context) (*vmpolicy.Inventory, error) {
	shared := client.UnsafeDisableDeepCopy
	var kubeVirts kubevirtv1.KubeVirtList
	var nodes corev1.NodeList
	if err := s.Client.List(ctx, &kubeVirts, shared); err != nil {
		return nil, err
	}
	if err := s.Client.List(ctx, &nodes, shared); err != nil {
		return nil, err
	}
	in := &vmpolicy.Inventory{VMs: s.VMs, VMIs: s.VMIs, PDBs: s.PDBs, KubeVirts: kubeVirts.Items, Nodes: nodes.Items}
	var claims []string
	for _, m := range s.Group.Members {
		for _, d := range m.Evidence.Disks {
			claims = append(claims, d.ClaimName)
		}
	}
	for i := range s.VMIs {
		if name := vmpolicy.StateClaim(&s.VMIs[i]); name != "" {
			claims = append(claims, name)
		}
	}
	in.Claims, in.Volumes = make([]corev1.PersistentVolumeClaim, len(claims)), make([]corev1.PersistentVolume, len(claims))
	for i, claim := range claims {
		if err := s.Client.Get(ctx, client.ObjectKey{Namespace: s.Plane.Namespace, Name: claim}, &in.Claims[i], shared); client.IgnoreNotFound(err) != nil {
			return nil, err
		}
		name := in.Claims[i].Spec.VolumeName
		if name == "" {
			continue
		}
		if err := s.Client.Get(ctx, client.ObjectKey{Name: name}, &in.Volumes[i], shared); client.IgnoreNotFound(err) != nil {
			return nil, err
		}
	}
	return in, nil
}
