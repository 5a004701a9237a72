package hosting

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// launcherLabels select the pods of all VMIs.
var launcherLabels = labels.Set{kubevirtv1.AppLabel: "virt-launcher"}

// members maps the name of a VM, which is also that of its VMI, to its membership.
type members map[client.ObjectKey]membership

type membership struct {
	plane client.ObjectKey
	// unlabelledVM is set for a VM that only the control plane's status still knows. Another VM may have taken its name.
	unlabelledVM types.UID
	mayHaveVMI   bool
}

func membersOf(vms []kubevirtv1.VirtualMachine, planes []v1alpha1.VirtualizedControlPlane) members {
	all := members{}
	for i := range planes {
		plane := client.ObjectKeyFromObject(&planes[i])
		for _, m := range planes[i].Status.Members {
			if m.VM != "" && quorum.Declared(&planes[i], m.Name) {
				all[client.ObjectKey{Namespace: plane.Namespace, Name: m.Name}] = membership{plane: plane, unlabelledVM: m.VM, mayHaveVMI: true}
			}
		}
	}
	for i := range vms {
		all[client.ObjectKeyFromObject(&vms[i])] = membership{plane: KeyOf(&vms[i]), mayHaveVMI: vms[i].Status.Created}
	}
	return all
}

// planeOf returns the control plane of the VMI's VM, or the zero value.
func (all members) planeOf(vmi *kubevirtv1.VirtualMachineInstance) client.ObjectKey {
	m := all[client.ObjectKeyFromObject(vmi)]
	if m.unlabelledVM != "" && m.unlabelledVM != controllerUID(vmi) {
		return client.ObjectKey{}
	}
	return m.plane
}

// addUnlabelled adds the members' VMIs and pods that lack the control plane's label, as they do if the VM got it while
// running. It makes no call if all have been found.
func addUnlabelled(ctx context.Context, r client.Reader, o *quorum.Objects, planes []v1alpha1.VirtualizedControlPlane) error {
	if err := addUnlabelledVMIs(ctx, r, o, membersOf(o.VMs, planes)); err != nil {
		return err
	}
	return addUnlabelledPods(ctx, r, o)
}

func addUnlabelledVMIs(ctx context.Context, r client.Reader, o *quorum.Objects, wanted members) error {
	maps.DeleteFunc(wanted, func(_ client.ObjectKey, m membership) bool { return !m.mayHaveVMI })
	for i := range o.VMIs {
		delete(wanted, client.ObjectKeyFromObject(&o.VMIs[i]))
	}
	if len(wanted) == 0 {
		return nil
	}
	var names []string
	for key := range wanted {
		names = append(names, key.String())
	}
	var vmis kubevirtv1.VirtualMachineInstanceList
	if err := r.List(ctx, &vmis, client.InNamespace(o.Namespace), lookUp(byName, names...), client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("failed to list VMIs: %w", err)
	}
	for i := range vmis.Items {
		if wanted.planeOf(&vmis.Items[i]) != (client.ObjectKey{}) {
			o.VMIs = append(o.VMIs, vmis.Items[i])
		}
	}
	return nil
}

func addUnlabelledPods(ctx context.Context, r client.Reader, o *quorum.Objects) error {
	wanted := map[types.UID]bool{}
	for i := range o.VMIs {
		if vmi := &o.VMIs[i]; !vmi.IsFinal() {
			wanted[vmi.UID] = true
		}
	}
	for i := range o.Launchers {
		delete(wanted, controllerUID(&o.Launchers[i]))
	}
	if len(wanted) == 0 {
		return nil
	}
	var pods corev1.PodList
	owned := lookUp(byController, text.Strings(slices.Collect(maps.Keys(wanted)))...)
	err := r.List(ctx, &pods, client.InNamespace(o.Namespace), client.MatchingLabels(launcherLabels), owned, client.UnsafeDisableDeepCopy)
	if err != nil {
		return fmt.Errorf("failed to list pods: %w", err)
	}
	for i := range pods.Items {
		if wanted[controllerUID(&pods.Items[i])] {
			o.Launchers = append(o.Launchers, pods.Items[i])
		}
	}
	return nil
}

func controllerUID(o client.Object) types.UID {
	if owner := metav1.GetControllerOfNoCopy(o); owner != nil {
		return owner.UID
	}
	return ""
}
