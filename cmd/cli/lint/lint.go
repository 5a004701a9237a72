package lint

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Report is the result of [Run].
type Report struct {
	vmpolicy.Report
	// Warnings come from the advisory rules.
	Warnings []vmpolicy.Finding `json:"warnings,omitempty"`
	// Unchecked describes the skipped checks: one line per resource that could not be listed, or that there are only workers.
	Unchecked []string `json:"unchecked,omitempty"`
}

// Run audits the VMs in namespace, or in all namespaces if it is empty, with one request per resource. It skips rules
// whose cluster-wide resources are forbidden, and fails if no VM matches.
func Run(ctx context.Context, c client.Reader, namespace string, options vmpolicy.Options) (*Report, error) {
	inventory, unchecked, err := readInventory(ctx, c, namespace)
	if err != nil {
		return nil, err
	}
	report := Report{Unchecked: unchecked}
	options.SkipWorkers = true
	report.Report, report.Warnings = vmpolicy.Audit(inventory, options), vmpolicy.Warnings(inventory, options)
	if report.Machines > 0 {
		return &report, nil
	}
	isSelected := func(vm kubevirtv1.VirtualMachine) bool {
		return options.Selector == nil || options.Selector.Matches(labels.Set(vm.Labels))
	}
	if !slices.ContainsFunc(inventory.VMs, isSelected) {
		return nil, noVMsError(namespace, options)
	}
	report.Unchecked = []string{"nothing was checked: all selected VMs have the label role=worker, and the rules apply only to control planes"}
	return &report, nil
}

func noVMsError(namespace string, options vmpolicy.Options) error {
	scope := "in any namespace"
	if namespace != "" {
		scope = "in namespace " + namespace
	}
	if options.Selector == nil || options.Selector.Empty() {
		return fmt.Errorf("no VirtualMachine found %s", scope)
	}
	return fmt.Errorf("no VirtualMachine matches %s %s", options.Selector, scope)
}

// listing is one request.
type listing struct {
	resource  string
	into      client.ObjectList
	namespace string
	// skipped describes what is not checked without the resource. If empty, the resource is required.
	skipped string
}

// readInventory returns a line for each optional resource that cannot be listed.
func readInventory(ctx context.Context, c client.Reader, namespace string) (_ *vmpolicy.Inventory, unchecked []string, _ error) {
	var (
		vms       kubevirtv1.VirtualMachineList
		vmis      kubevirtv1.VirtualMachineInstanceList
		budgets   policyv1.PodDisruptionBudgetList
		claims    corev1.PersistentVolumeClaimList
		planes    v1alpha1.VirtualizedControlPlaneList
		volumes   corev1.PersistentVolumeList
		nodes     corev1.NodeList
		kubeVirts kubevirtv1.KubeVirtList
	)
	listings := []listing{
		{"virtualmachines", &vms, namespace, ""},
		{"virtualmachineinstances", &vmis, namespace, ""},
		{"poddisruptionbudgets", &budgets, namespace, ""},
		{"persistentvolumeclaims", &claims, namespace, ""},
		{"virtualizedcontrolplanes", &planes, namespace, "spec.acceptedRules was not applied"},
		{"persistentvolumes", &volumes, metav1.NamespaceAll, "node-local disks were not checked"},
		{"nodes", &nodes, metav1.NamespaceAll, "node topology and node-local disks were not checked"},
		{"kubevirts", &kubeVirts, metav1.NamespaceAll, "migration on KubeVirt updates was not checked"},
	}
	failures := make([]error, len(listings))
	_ = parallel.Each(listings, func(i int, l listing) error { // each failure is judged below
		failures[i] = c.List(ctx, l.into, client.InNamespace(l.namespace))
		return nil
	})
	for i, l := range listings {
		err := failures[i]
		isAbsent := apierrors.IsNotFound(err) || meta.IsNoMatchError(err)
		switch {
		case err == nil:
		case isAbsent && l.into == &planes: // lint also works where the controller is not installed
		case l.skipped != "" && (isAbsent || apierrors.IsForbidden(err)):
			reason := cmp.Or(apierrors.ReasonForError(err), metav1.StatusReasonNotFound)
			unchecked = append(unchecked, fmt.Sprintf("%s cannot be listed (%s): %s", l.resource, reason, l.skipped))
		case apierrors.IsForbidden(err) && namespace == "":
			return nil, nil, fmt.Errorf("failed to list %s: %w (try --namespace)", l.resource, err)
		default:
			return nil, nil, fmt.Errorf("failed to list %s: %w", l.resource, err)
		}
	}
	return &vmpolicy.Inventory{
		VMs: vms.Items, VMIs: vmis.Items, PDBs: budgets.Items, Claims: claims.Items,
		Planes: planes.Items, Volumes: volumes.Items, Nodes: nodes.Items, KubeVirts: kubeVirts.Items,
	}, unchecked, nil
}
