package adopt

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkPDBs fails if a PDB that must make way for the control plane's is needed by someone else.
func (s *state) checkPDBs() error {
	for i := range s.pdbs.Items {
		pdb := &s.pdbs.Items[i]
		switch owner, protects := metav1.GetControllerOf(pdb), s.selectsMember(pdb); {
		case s.controls(pdb), !protects && pdb.Name != s.Plane.Name:
		case !protects:
			return fmt.Errorf("PodDisruptionBudget %s has the control plane's name but does not select the VMs; rename it", pdb.Name)
		case owner != nil:
			return fmt.Errorf("PodDisruptionBudget %s selects the VMs and is controlled by %s %s; a second one would block all evictions", pdb.Name, owner.Kind, owner.Name)
		case s.otherPod(pdb) != "":
			return fmt.Errorf("PodDisruptionBudget %s also protects the pod %s; narrow its selector to these VMs or exclude them", pdb.Name, s.otherPod(pdb))
		}
	}
	return nil
}

// selectsMember reports whether pdb selects a member's pod, now or after its next start.
func (s *state) selectsMember(pdb *policyv1.PodDisruptionBudget) bool {
	return slices.ContainsFunc(s.members, func(m *member) bool {
		return selects(pdb, labels.Merge(m.vm.Spec.Template.ObjectMeta.Labels, vmpolicy.LauncherLabels(s.Plane.Name))) ||
			slices.ContainsFunc(s.pods.Items, func(pod corev1.Pod) bool { return isLauncher(&pod, m) && selects(pdb, pod.Labels) })
	})
}

// otherPod returns the name of a pod outside the control plane that pdb selects, or "".
func (s *state) otherPod(pdb *policyv1.PodDisruptionBudget) string {
	for i := range s.pods.Items {
		pod := &s.pods.Items[i]
		ours := pod.Labels[markers.Cluster] == s.Plane.Name || slices.ContainsFunc(s.members, func(m *member) bool { return isLauncher(pod, m) })
		if !ours && !quorum.Finished(pod) && selects(pdb, pod.Labels) {
			return pod.Name
		}
	}
	return ""
}

func selects(pdb *policyv1.PodDisruptionBudget, set labels.Set) bool {
	selector, err := metav1.LabelSelectorAsSelector(pdb.Spec.Selector)
	return err == nil && selector.Matches(set)
}

// retirePDBs deletes the previous PDBs once the control plane's exists. While both do, Kubernetes rejects evictions.
func (s *state) retirePDBs(ctx context.Context) (done bool, err error) {
	if own := find(s.pdbs.Items, s.Plane.Name); own == nil || !s.controls(own) {
		return false, nil
	}
	for i := range s.pdbs.Items {
		if pdb := &s.pdbs.Items[i]; !s.controls(pdb) && s.selectsMember(pdb) {
			if err := hosting.Delete(ctx, s.client, pdb); err != nil {
				return false, err
			}
			s.report("replaced PodDisruptionBudget %s", pdb.Name)
		}
	}
	return true, nil
}
