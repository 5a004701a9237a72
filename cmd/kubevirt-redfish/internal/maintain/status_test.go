package maintain

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestStatusNamesHeldChangesAndGivesNoStaleAdvice(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Status.Conditions = []metav1.Condition{{Type: v1alpha1.Progressing, Reason: v1alpha1.ReasonConfirmationRequired}}
	c, out := newRestartConsole(o)
	dead := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "host-0"}, Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: corev1.TaintNodeOutOfService}}}}
	for _, node := range []*corev1.Node{dead, fixture.Host(1), fixture.Host(2)} {
		require.NoError(t, c.Client.Create(t.Context(), node))
	}
	require.NoError(t, c.Status(t.Context()))
	require.Contains(t, out.String(), "warning: cp1/prod: changes are on hold (ConfirmationRequired); see `kubectl describe vcp -n cp1 prod`")
	require.Contains(t, out.String(), "host-0 is not ready; it is marked out of service")
	require.NotContains(t, out.String(), "kubectl taint")
}
