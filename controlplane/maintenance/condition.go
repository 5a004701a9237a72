package maintenance

import (
	"cmp"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// setConditions derives the conditions from the rest of m, so they never need a write of their own. The exception is
// one write for an object of a release that had none.
//
// The reasons are the phase and the step, from which v1alpha1 derives its ReasonMaintenance and ReasonHost constants.
func setConditions(m *v1alpha1.HostMaintenance, now time.Time) {
	set := func(kind string, isTrue bool, reason string) {
		c := metav1.Condition{
			Type: kind, Status: metav1.ConditionFalse, Reason: reason,
			ObservedGeneration: m.Generation, LastTransitionTime: metav1.NewTime(now.Truncate(time.Second)),
		}
		if isTrue {
			c.Status, c.Message = metav1.ConditionTrue, fmt.Sprintf("%.4000s", m.Status.Message)
		}
		meta.SetStatusCondition(&m.Status.Conditions, c)
	}
	phase := cmp.Or(m.Status.Phase, v1alpha1.MaintenanceRunning)
	step := string(phase)
	if h := activeHost(m); h != nil {
		step = string(h.Step)
	}
	set(v1alpha1.ConditionHeld, step == v1alpha1.ReasonHostHolding, step)
	set(v1alpha1.ConditionComplete, phase == v1alpha1.MaintenanceSucceeded, string(phase))
	set(v1alpha1.ConditionFailed, phase.Ended() && phase != v1alpha1.MaintenanceSucceeded, string(phase))
}
