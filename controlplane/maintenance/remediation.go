package maintenance

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const (
	// RemediationLabel keeps the medik8s operators from power-cycling a node. NodeHealthCheck ignores cordons.
	RemediationLabel = "remediation.medik8s.io/exclude-from-remediation"
	// ExcludedBy is the annotation on a node that names the HostMaintenance that set [RemediationLabel].
	ExcludedBy = markers.Prefix + "remediation-excluded-by"
)

// excludeFromRemediation sets the label, unless someone else has. It takes over one that an earlier maintenance left.
func excludeFromRemediation(n *corev1.Node, maintenance string) {
	if !isExcludedExternally(n) {
		metav1.SetMetaDataLabel(&n.ObjectMeta, RemediationLabel, "true")
		metav1.SetMetaDataAnnotation(&n.ObjectMeta, ExcludedBy, maintenance)
	}
}

func isExcludedExternally(n *corev1.Node) bool {
	return metav1.HasLabel(n.ObjectMeta, RemediationLabel) && n.Annotations[ExcludedBy] == ""
}

// restoreRemediation removes the label if this maintenance set it.
func restoreRemediation(n *corev1.Node, maintenance string) {
	if n.Annotations[ExcludedBy] == maintenance {
		delete(n.Labels, RemediationLabel)
		delete(n.Annotations, ExcludedBy)
	}
}

// decideRemediation sets and removes [RemediationLabel] on a node that someone else cordoned. On other nodes the label
// changes together with our cordon. It returns the zero decision if there is nothing to do.
func (s *state) decideRemediation() decision {
	if isCopy(s.HostMaintenance) {
		return decision{}
	}
	active := activeHost(s.HostMaintenance)
	for _, h := range s.Status.Hosts {
		node := s.Nodes[h.Name]
		if node == nil || s.ownsCordon(h.Name) {
			continue
		}
		isActive := active != nil && active.Name == h.Name
		isExcludedByUs := node.Annotations[ExcludedBy] == s.Name
		if isExcludedByUs && !isActive {
			return decision{verb: allowRemediation, node: h.Name, reason: h.Name + " can be remediated again"}
		}
		isDraining := isActive && h.Step == v1alpha1.HostDraining && s.leaseHolder == s.Name
		isExcluded := isExcludedByUs || isExcludedExternally(node)
		if isDraining && node.Spec.Unschedulable && !isExcluded {
			return decision{verb: preventRemediation, node: h.Name, reason: h.Name + " is excluded from remediation"}
		}
	}
	return decision{}
}

// activeHost returns the node that m is working on, or nil.
func activeHost(m *v1alpha1.HostMaintenance) *v1alpha1.HostStatus {
	h := Current(m)
	if h == nil || h.Step == v1alpha1.HostQueued || m.Status.Phase.Ended() || m.Spec.Abort || m.DeletionTimestamp != nil {
		return nil
	}
	return h
}
