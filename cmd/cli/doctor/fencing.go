package doctor

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

// fencingCheck never decides the exit code. A cluster may fence its nodes by means that doctor cannot see, and could then
// never pass with --strict.
const fencingCheck preflight.Check = "fencing"

// fencer is a kind of object that has dead nodes powered off or replaced.
type fencer struct {
	kind schema.GroupVersionKind
	// countField is the field of its status that says how many nodes it watches.
	countField string
}

// The kinds and fields are those of medik8s' node-healthcheck-operator, and of OpenShift's machine API. Cluster API's
// MachineHealthChecks are left out, because they usually watch other clusters than the one that they are in.
var fencers = []fencer{
	{schema.GroupVersionKind{Group: "remediation.medik8s.io", Version: "v1alpha1", Kind: "NodeHealthCheck"}, "observedNodes"},
	{schema.GroupVersionKind{Group: "machine.openshift.io", Version: "v1beta1", Kind: "MachineHealthCheck"}, "expectedMachines"},
}

// spotHandler is a MachineHealthCheck that OpenShift always has. It acts only on a cloud's notice that a machine will be taken away.
const spotHandler = "machine-api-termination-handler"

func (f fencer) isActive(o unstructured.Unstructured) bool {
	watched, _, _ := unstructured.NestedInt64(o.Object, "status", f.countField)
	phase, _, _ := unstructured.NestedString(o.Object, "status", "phase")
	_, hasPauseAnnotation := o.GetAnnotations()["cluster.x-k8s.io/paused"]
	isOff := phase == "Disabled" || phase == "Paused" || hasPauseAnnotation
	return watched > 0 && !isOff && o.GetName() != spotHandler
}

// checkFencing says whether anything is known that would let the members of a dead node start elsewhere.
func (in *installation) checkFencing(ctx context.Context) report {
	if in.controller == nil {
		return nil
	}
	var unread report
	for _, f := range fencers {
		var list unstructured.UnstructuredList
		list.SetGroupVersionKind(f.kind)
		if err := in.client.List(ctx, &list); err != nil && !isAbsent(err) {
			// Unlike in other checks, no failure ends the run, because that would change the exit code.
			unread = append(unread, preflight.NotChecked.Because("The %ss cannot be listed: %v.", f.kind.Kind, err).
				WithFix("run doctor again, with the permissions in manifests/rbac/doctor.yaml"))
			continue
		}
		if i := slices.IndexFunc(list.Items, f.isActive); i >= 0 {
			return report{passed.Because("%s %s watches for dead nodes. Make sure that it selects those of the members.",
				f.kind.Kind, list.Items[i].GetName())}
		}
	}
	if len(unread) > 0 {
		return unread
	}
	return report{warning.Because("The cluster has no known means to fence a node, so a member on a dead node stays down until you free it.").
		WithFix("unless something else powers a dead node off and gives it the out-of-service taint, set up a medik8s NodeHealthCheck")}
}

// decisive returns the results that decide the exit code.
func decisive(all report) report {
	return slices.DeleteFunc(slices.Clone(all), func(r result) bool { return r.Check == fencingCheck })
}
