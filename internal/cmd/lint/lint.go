package lint

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	kubevirtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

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

// readTimeout bounds each request to the cluster.
const readTimeout = time.Minute

// Run audits the VMs in namespace, or in all namespaces if it is empty, with one request per resource. It skips rules
// whose cluster-wide resources are forbidden, and fails if no VM matches.
func Run(ctx context.Context, config *rest.Config, namespace string, options vmpolicy.Options) (*Report, error) {
	config = rest.CopyConfig(config)
	config.Timeout, config.WarningHandler = readTimeout, rest.NoWarnings{}
	kube, err := kubernetes.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("failed to connect to the cluster: %w", err)
	}
	virt, err := kubevirtclient.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("failed to connect to the cluster: %w", err)
	}
	var report Report
	var inventory vmpolicy.Inventory
	for _, l := range newListers(ctx, kube, virt, namespace, &inventory) {
		switch err := l.list(); {
		case err == nil:
		case l.skipped != "" && (apierrors.IsForbidden(err) || apierrors.IsNotFound(err)):
			report.Unchecked = append(report.Unchecked, fmt.Sprintf("%s cannot be listed (%s): %s", l.resource, apierrors.ReasonForError(err), l.skipped))
		case apierrors.IsForbidden(err) && namespace == "":
			return nil, fmt.Errorf("failed to list %s: %w (try --namespace)", l.resource, err)
		default:
			return nil, fmt.Errorf("failed to list %s: %w", l.resource, err)
		}
	}
	options.SkipWorkers = true
	report.Report, report.Warnings = vmpolicy.Audit(&inventory, options), vmpolicy.Warnings(&inventory, options)
	if report.Machines > 0 {
		return &report, nil
	}
	isSelected := func(vm kubevirtv1.VirtualMachine) bool {
		return options.Selector == nil || options.Selector.Matches(labels.Set(vm.Labels))
	}
	if !slices.ContainsFunc(inventory.Machines, isSelected) {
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

type lister struct {
	resource string
	// skipped describes what is not checked without the resource. If empty, the resource is required.
	skipped string
	list    func() error
}

func newListers(ctx context.Context, kube kubernetes.Interface, virt kubevirtclient.Interface, namespace string, in *vmpolicy.Inventory) []lister {
	all := metav1.ListOptions{}
	onSuccess := func(err error, assign func()) error {
		if err == nil {
			assign()
		}
		return err
	}
	return []lister{
		{"virtualmachines", "", func() error {
			l, err := virt.KubevirtV1().VirtualMachines(namespace).List(ctx, all)
			return onSuccess(err, func() { in.Machines = l.Items })
		}},
		{"virtualmachineinstances", "", func() error {
			l, err := virt.KubevirtV1().VirtualMachineInstances(namespace).List(ctx, all)
			return onSuccess(err, func() { in.Instances = l.Items })
		}},
		{"poddisruptionbudgets", "", func() error {
			l, err := kube.PolicyV1().PodDisruptionBudgets(namespace).List(ctx, all)
			return onSuccess(err, func() { in.Budgets = l.Items })
		}},
		{"persistentvolumeclaims", "", func() error {
			l, err := kube.CoreV1().PersistentVolumeClaims(namespace).List(ctx, all)
			return onSuccess(err, func() { in.Claims = l.Items })
		}},
		{"persistentvolumes", "node-local disks were not checked", func() error {
			l, err := kube.CoreV1().PersistentVolumes().List(ctx, all)
			return onSuccess(err, func() { in.Volumes = l.Items })
		}},
		{"nodes", "node topology and node-local disks were not checked", func() error {
			l, err := kube.CoreV1().Nodes().List(ctx, all)
			return onSuccess(err, func() { in.Nodes = l.Items })
		}},
		{"kubevirts", "migration on KubeVirt updates was not checked", func() error {
			l, err := virt.KubevirtV1().KubeVirts(metav1.NamespaceAll).List(ctx, all)
			return onSuccess(err, func() { in.KubeVirts = l.Items })
		}},
	}
}
