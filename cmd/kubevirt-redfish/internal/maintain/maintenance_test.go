package maintain

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func TestMaintainAndAbortConfirmTheRequest(t *testing.T) {
	var out strings.Builder
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-1"}}
	c := Console{Client: fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(node).Build(), Out: &out, Now: time.Now}
	m := &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "kernel"}, Spec: v1alpha1.HostMaintenanceSpec{Hosts: []string{node.Name}}}
	require.NoError(t, c.Maintain(t.Context(), m, false))
	require.Contains(t, out.String(), "HostMaintenance kernel created\n")

	m.Status.Phase = v1alpha1.MaintenanceAborted // Abort waits for this, and no controller runs
	require.NoError(t, c.Client.Update(t.Context(), m))
	require.NoError(t, c.Abort(t.Context(), m.Name))
	require.Contains(t, out.String(), "HostMaintenance kernel: abort requested\n")
}
