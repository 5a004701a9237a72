package doctor

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkConnections names the control planes that will hold the next drain back because their etcd is not verified.
// It reads only what 0.7.0 has stored too, so that it can be asked before an upgrade.
func (in *installation) checkConnections(ctx context.Context) (r report) {
	if len(in.planes) == 0 {
		return nil
	}
	var vms kubevirtv1.VirtualMachineList
	if err := in.client.List(ctx, &vms, client.HasLabels{markers.Cluster}); err != nil {
		return in.notChecked(err)
	}
	vmsByPlane := map[client.ObjectKey][]kubevirtv1.VirtualMachine{}
	for i := range vms.Items {
		key := hosting.KeyOf(&vms.Items[i])
		vmsByPlane[key] = append(vmsByPlane[key], vms.Items[i])
	}
	managed := in.controllerNamespaces()
	for i := range in.planes {
		plane := &in.planes[i]
		objects := &quorum.Objects{
			Namespace: plane.Namespace, Name: plane.Name, Plane: plane, VMs: vmsByPlane[client.ObjectKeyFromObject(plane)],
			OutOfScope: len(managed) > 0 && !slices.Contains(managed, plane.Namespace),
		}
		if p := in.connectionProblem(objects); p.Exists() {
			fix := p.Remedy + "; this command adds the rule: " + vmpolicy.AcceptCommand(plane, vmpolicy.RuleEtcdHealth)
			r = append(r, warning.Because("Drains and rollouts wait: in namespace %s, %s.", plane.Namespace, p.Detail).WithFix(fix))
		}
	}
	return orPassed(r, "No control plane holds drains back for lack of evidence about its etcd.")
}

// connectionProblem takes the controller's word that a control plane may be installed. Members without a guest agent are
// never recorded as installed, and only their VMIs show that they run, which doctor may not read.
func (in *installation) connectionProblem(o *quorum.Objects) problem.Problem {
	verified := meta.FindStatusCondition(o.Plane.Status.Conditions, v1alpha1.EtcdVerified)
	if verified != nil && verified.Reason == v1alpha1.ReasonEtcdNotVerified {
		return quorum.PredictConnectionProblem(o)
	}
	return quorum.Observe(o, in.now).ConnectionProblem
}

// checkResetProtection finds the value that 0.6.0 and earlier have stored in every control plane that named none.
func (in *installation) checkResetProtection(context.Context) (r report) {
	if len(in.planes) == 0 {
		return nil
	}
	for i := range in.planes {
		plane := &in.planes[i]
		if plane.Spec.BMC.ResetProtection != "Warn" || plane.Spec.Replicas == 1 {
			continue
		}
		r = append(r, warning.Because("%s/%s has resetProtection Warn, so a Redfish reset during a drain ends its quorum.", plane.Namespace, plane.Name).
			WithFix(removeResetProtection(plane)))
	}
	return orPassed(r, "No control plane has resetProtection Warn.")
}

func removeResetProtection(plane *v1alpha1.VirtualizedControlPlane) string {
	return fmt.Sprintf(`kubectl patch vcp %s -n %s --type merge -p '{"spec":{"bmc":{"resetProtection":null}}}'`, plane.Name, plane.Namespace)
}
