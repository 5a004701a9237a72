package maintain

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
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

func TestAbortWithoutAControllerSaysHowToUncordon(t *testing.T) {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-1", Annotations: map[string]string{markers.CordonedBy: "kernel"}}}
	m := &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "kernel", Generation: 2}}
	now := time.Now()
	c := Console{
		Client: fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(node, m).Build(), Out: io.Discard,
		Now: func() time.Time { now = now.Add(time.Minute); return now },
	}
	abort := func(interruptAfter time.Duration) error {
		ctx, cancel := context.WithTimeout(t.Context(), interruptAfter)
		defer cancel()
		return c.Abort(ctx, m.Name)
	}
	require.EqualError(t, abort(10*time.Second), "the abort of HostMaintenance kernel is recorded, but no controller responded within 30s; "+
		"it completes when one runs\nto uncordon the node now: kubectl uncordon node-1")

	require.NoError(t, c.Client.Get(t.Context(), client.ObjectKeyFromObject(m), m))
	m.Status.ObservedGeneration = m.Generation // the controller is waiting for another operator
	require.NoError(t, c.Client.Update(t.Context(), m))
	require.EqualError(t, abort(100*time.Millisecond), "the abort of HostMaintenance kernel is recorded, and the controller will complete it")
}
