package vcp

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// afterUnwatchedInstaller leaves prod-0 as the controller knew it before its first start, but running, with the ISO
// behind its disk.
func afterUnwatchedInstaller(end record.InstallerEnd) func(*quorum.Objects) {
	return func(o *quorum.Objects) {
		o.Plane.Status.Members[0] = v1alpha1.MemberStatus{Name: "prod-0", Phase: v1alpha1.MemberOff, Data: v1alpha1.DataBlank}
		o.Claims["prod-0-root"].Annotations = map[string]string{member.RecordAnnotation: member.BlankRecord(o.Plane.UID)}
		iso := kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: "iso"}}
		o.VMIs[0].Spec.Volumes = append(o.VMIs[0].Spec.Volumes, kubevirtv1.Volume{Name: markers.CdDisk, VolumeSource: iso})
		o.VMs[0].Spec.Template.Spec.Volumes = o.VMIs[0].Spec.Volumes
		o.VMs[0].Annotations[record.InstallationAnnotation] =
			`{"v":1,"vm":"cp1-prod-0","vmi":"earlier","since":"2025-12-31T23:59:00Z","end":"` + string(end) + `"}`
	}
}

func TestRecordOfAnInstallerEndsWhenItIsOfNoMoreUse(t *testing.T) {
	noAgent := func(o *quorum.Objects) { o.VMIs[0].Status.Conditions = nil }
	timedOut := func(o *quorum.Objects) { o.Plane.Spec.Health.InstallTimeout = "20m" }
	for name, c := range map[string]struct {
		end   record.InstallerEnd
		edits []func(*quorum.Objects)
		want  v1alpha1.MemberPhase
		kept  bool
	}{
		"installed":              {record.InstallerRestarted, nil, v1alpha1.MemberHealthy, false},
		"not yet healthy":        {record.InstallerRestarted, []func(*quorum.Objects){noAgent}, v1alpha1.MemberInstalling, true},
		"never healthy":          {record.InstallerRestarted, []func(*quorum.Objects){noAgent, timedOut}, v1alpha1.MemberStalled, false},
		"stopped":                {record.InstallerStopped, nil, v1alpha1.MemberInstalling, false},
		"the server is down too": {"", nil, v1alpha1.MemberInstalling, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t, append(c.edits, afterUnwatchedInstaller(c.end))...)
			s.settle()
			status := s.plane().Status.Members[0]
			require.Equal(t, c.want, status.Phase)
			require.Equal(t, v1alpha1.DataUsed, status.Data)
			require.Equal(t, c.kept, fetch[kubevirtv1.VirtualMachine](s, "prod-0").Annotations[record.InstallationAnnotation] != "")
		})
	}
}

func TestRecordOfAnInstallerOutlastsAFailedWrite(t *testing.T) {
	for _, end := range []record.InstallerEnd{record.InstallerRestarted, record.InstallerStopped} {
		o := fixture.ControlPlane("cp1")
		o.Plane.Finalizers = []string{markers.Finalizer}
		afterUnwatchedInstaller(end)(o)
		s := newEmptyTestEnv(t, append(fixture.Namespaced(o), fixture.Node(0))...)
		denied := errors.New("denied")
		s.client = failWrites[*corev1.PersistentVolumeClaim](s.client.(client.WithWatch), denied)
		require.ErrorIs(t, s.reconcileOnce(interceptor.Funcs{}), denied)
		require.NotEmpty(t, fetch[kubevirtv1.VirtualMachine](s, "prod-0").Annotations[record.InstallationAnnotation], end)
	}
}
