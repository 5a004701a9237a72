package preflight

import (
	"cmp"
	"context"
	"fmt"

	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (f *Facts) priorityClassName() string {
	return cmp.Or(f.member().PriorityClassName, markers.MemberPriorityClass)
}

func (f *Facts) readPriorityClass(ctx context.Context, reader client.Reader) error {
	class := &schedulingv1.PriorityClass{}
	switch err := reader.Get(ctx, client.ObjectKey{Name: f.priorityClassName()}, class); {
	case err == nil:
		f.priorityClass = class
	case apierrors.IsForbidden(err):
		f.unread[kindPriorityClass] = getDenied
	case !isAbsent(err):
		return fmt.Errorf("failed to get PriorityClass %s: %w", f.priorityClassName(), err)
	}
	return nil
}

// checkPriority wants a positive priority, because preemption bypasses the eviction guard and the PDB.
func (f *Facts) checkPriority() Report {
	const risk = "pods with a higher priority can preempt several members at once"
	switch name := f.priorityClassName(); {
	case f.priorityClass == nil && f.member().PriorityClassName != "":
		return Report{Failed.Because("PriorityClass %s does not exist, so the members' pods are rejected.", name).WithFix("create it, or correct spec.priorityClassName")}
	case f.accepts(vmpolicy.RulePriorityClass):
		return nil
	case f.priorityClass == nil:
		return Report{Warning.Because("The default PriorityClass %s does not exist: %s.", name, risk).WithFix("apply manifests/base, or set spec.priorityClassName")}
	case f.priorityClass.Value <= 0:
		return Report{Warning.Because("PriorityClass %s has priority %d: %s.", name, f.priorityClass.Value, risk).WithFix("set spec.priorityClassName to a class with a higher value")}
	default:
		return Report{Passed.Because("PriorityClass %s has priority %d.", name, f.priorityClass.Value)}
	}
}
