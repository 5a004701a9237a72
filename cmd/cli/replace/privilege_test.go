package replace

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

func TestKeepsAMemberThatTheControllerMayNotRecreate(t *testing.T) {
	for name, template := range map[string]string{
		"token":          `{"spec": {"volumes": [{"name": "a", "serviceAccount": {"serviceAccountName": "default"}}]}}`,
		"host disk":      `{"spec": {"volumes": [{"name": "a", "hostDisk": {"path": "/a", "type": "Disk"}}]}}`,
		"container path": `{"spec": {"volumes": [{"name": "a", "containerPath": {"path": "/a"}}]}}`,
		"account":        `{"spec": {"serviceAccountName": "default"}}`,
		"sidecar":        `{"metadata": {"annotations": {"hooks.kubevirt.io/hookSidecars": "[{}]"}}}`,
	} {
		t.Run(name, func(t *testing.T) {
			privileged := func(o *quorum.Objects) { o.Plane.Spec.Template = &runtime.RawExtension{Raw: []byte(template)} }
			inCluster(t, privileged, func(t *testing.T, c *cluster) {
				require.ErrorContains(t, c.run(c.options()), "kubectl label namespace "+namespace+" kubevirt-redfish.io/privileged-members=true")
				require.Empty(t, c.writes)

				home := &corev1.Namespace{}
				require.NoError(t, c.Get(t.Context(), client.ObjectKey{Name: namespace}, home))
				home.Labels = map[string]string{"kubevirt-redfish.io/privileged-members": "true"}
				require.NoError(t, c.Update(t.Context(), home))
				require.NoError(t, c.run(c.options()))
			})
		})
	}
}
