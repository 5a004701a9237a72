package vcp

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func TestReplacementEndsOnceTheNewMemberIsHealthy(t *testing.T) {
	const since = "2026-01-01T00:00:00Z"
	const record = `{"v": 1, "member": "prod-0", "since": "` + since + `", "stage": "Created", "vm": "old-vm", "volumes": ["old-claim"]}`
	for name, tc := range map[string]struct {
		edit  func(*quorum.Objects)
		claim types.UID
		ends  bool
	}{
		"healthy":             {func(*quorum.Objects) {}, "new-claim", true},
		"not healthy":         {func(o *quorum.Objects) { o.VMIs[0].Status.Conditions = nil }, "new-claim", false},
		"still the old VM":    {func(o *quorum.Objects) { o.VMs[0].UID = "old-vm" }, "new-claim", false},
		"still the old disks": {func(*quorum.Objects) {}, "old-claim", false},
		"the command has yet to ask etcd": {
			func(o *quorum.Objects) {
				o.Plane.Annotations[markers.Replacing] = strings.Replace(record, `"v": 1`, `"v": 2, "target": {}`, 1)
			}, "new-claim", false,
		},
		"newer format": {func(o *quorum.Objects) { o.Plane.Annotations[markers.Replacing] = `{"v": 3}` }, "new-claim", false},
	} {
		t.Run(name, func(t *testing.T) {
			claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "prod-0-etcd", UID: tc.claim}}
			c := newVMCluster(t, func(o *quorum.Objects) {
				o.Plane.Annotations = map[string]string{markers.Replacing: record}
				tc.edit(o)
			}, claim)
			require.NoError(t, c.scope().reconcile(t.Context()))
			require.Equal(t, tc.ends, c.scope().Plane.Annotations[markers.Replacing] == "")
			require.Equal(t, tc.ends, c.vm("prod-0").Annotations[markers.Replaced] == since)
		})
	}
}
