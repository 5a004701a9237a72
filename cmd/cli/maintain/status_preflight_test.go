package maintain

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func TestFailedPreflightIsShownOnlyWhileTheDisksAreNotReady(t *testing.T) {
	for reason, want := range map[string]string{
		v1alpha1.ReasonAwaitingDisks: "preflight has failed: quota (Failed): no room.",
		v1alpha1.ReasonProvisioned:   "",
	} {
		var plane v1alpha1.VirtualizedControlPlane
		plane.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.Provisioned, Reason: reason},
			{Type: v1alpha1.PreflightPassed, Status: metav1.ConditionFalse, Message: "quota (Failed): no room.\ndowntime (Warning): one member."},
		}
		require.Equal(t, want, describeFailedPreflight(&plane))
	}
}
