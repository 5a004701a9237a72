package preflight

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// namespace is a snapshot that its control planes share. It can hold many, so a check looks objects up and does not scan them.
type namespace struct {
	unread      map[kind]string
	quotas      []corev1.ResourceQuota
	limitRanges []corev1.LimitRange
	// These are by name.
	pdbs   map[string]*policyv1.PodDisruptionBudget
	claims map[string]*corev1.PersistentVolumeClaim
	vms    map[string]*kubevirtv1.VirtualMachine
	// These are by the label of their control plane.
	vmsOf  map[string][]*kubevirtv1.VirtualMachine
	podsOf map[string][]corev1.Pod
	// claimNames is by the labels that tie a claim to a control plane or a member.
	claimNames map[label][]string
}

type label struct{ key, value string }

// readNamespace makes six list calls.
func readNamespace(ctx context.Context, reader client.Reader, name string) (*namespace, error) {
	n := &namespace{
		unread: map[kind]string{}, pdbs: map[string]*policyv1.PodDisruptionBudget{}, claims: map[string]*corev1.PersistentVolumeClaim{},
		vms: map[string]*kubevirtv1.VirtualMachine{}, vmsOf: map[string][]*kubevirtv1.VirtualMachine{}, podsOf: map[string][]corev1.Pod{},
		claimNames: map[label][]string{},
	}
	l, in := &lister{reader: reader, unread: n.unread}, client.InNamespace(name)
	forEach(ctx, l, listOf(kindLimitRanges, &corev1.LimitRangeList{}, in), appendTo(&n.limitRanges))
	forEach(ctx, l, listOf(kindBudgets, &policyv1.PodDisruptionBudgetList{}, in), n.addPDB)
	// Read claims before VMs, because a claim looks used if it names a VM that is not in the list.
	forEach(ctx, l, listOf(kindPVCs, &corev1.PersistentVolumeClaimList{}, in), n.addClaim)
	forEach(ctx, l, listOf(kindVMs, &kubevirtv1.VirtualMachineList{}, in), n.addVM)
	launchers := client.MatchingLabels{kubevirtv1.AppLabel: "virt-launcher"}
	forEach(ctx, l, listOf(kindPods, &corev1.PodList{}, in, launchers, client.HasLabels{markers.Cluster}), n.addPod)
	// Read quotas last, so that a concurrently created object counts twice rather than never. Only failures are
	// rechecked.
	forEach(ctx, l, listOf(kindQuotas, &corev1.ResourceQuotaList{}, in), appendTo(&n.quotas))
	return n, l.err
}

func (n *namespace) addPDB(pdb *policyv1.PodDisruptionBudget) { n.pdbs[pdb.Name] = pdb }

func (n *namespace) addClaim(claim *corev1.PersistentVolumeClaim) {
	claim.ManagedFields = nil
	n.claims[claim.Name] = claim
	for _, key := range []string{markers.Cluster, markers.Member, record.PersistentStateLabel} {
		if value, found := claim.Labels[key]; found {
			n.claimNames[label{key, value}] = append(n.claimNames[label{key, value}], claim.Name)
		}
	}
}

func (n *namespace) addVM(vm *kubevirtv1.VirtualMachine) {
	vm.ManagedFields = nil
	n.vms[vm.Name] = vm
	plane := vm.Labels[vmpolicy.ClusterLabel]
	n.vmsOf[plane] = append(n.vmsOf[plane], vm)
}

func (n *namespace) addPod(pod *corev1.Pod) {
	pod.ManagedFields = nil
	plane := pod.Labels[vmpolicy.ClusterLabel]
	n.podsOf[plane] = append(n.podsOf[plane], *pod)
}

// claimsWith returns the claims that have the label.
func (n *namespace) claimsWith(key, value string) (all []*corev1.PersistentVolumeClaim) {
	for _, name := range n.claimNames[label{key, value}] {
		if claim := n.claims[name]; claim != nil { // a replacement takes some out
			all = append(all, claim)
		}
	}
	return all
}

// withClaims gives o the claims that its assessment needs.
func (n *namespace) withClaims(o *member.Objects) *member.Objects {
	claims := map[string]*corev1.PersistentVolumeClaim{}
	for _, claim := range append(n.claimsWith(markers.Cluster, o.Plane.Name), n.claimsWith(markers.Member, o.Name)...) {
		claims[claim.Name] = claim
	}
	for _, name := range o.ClaimNames() {
		if claim := n.claims[name]; claim != nil {
			claims[name] = claim
		}
	}
	o.Claims = claims
	return o
}
