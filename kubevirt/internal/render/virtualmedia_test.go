package render

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestFailedDeviceReportsItsVerifySetting(t *testing.T) {
	for name, tc := range map[string]struct {
		verify *bool
		want   bool
	}{
		"from the failed insert": {nil, false},
		"set afterwards":         {new(true), true},
	} {
		medium := modeltest.Medium("failed")
		medium.Unverified, medium.Verify = true, tc.verify
		require.Equal(t, tc.want, VirtualMedia(modeltest.WithCD(modeltest.MediaMachine("off"), medium), redfish.MediaCd, false, modeltest.Noon).Verify, name)
	}
}

func TestEjectedMediumInTheGuestIsReportedWithTheEjectTime(t *testing.T) {
	medium := modeltest.Medium("ready")
	medium.Ended = modeltest.Noon.Add(-time.Hour)
	m := modeltest.WithCD(modeltest.MediaMachine("on"), medium.AsEjected(modeltest.Noon), modeltest.Volume("done"))
	m.VMI.Hardware.Drives = []model.Drive{{Device: redfish.MediaCd, PVC: modeltest.Volume("done").Name}}
	require.Equal(t, []redfish.Condition{newCondition(redfish.HealthWarning, "The running guest has the ejected medium until its next start.", modeltest.Noon)},
		VirtualMedia(m, redfish.MediaCd, false, modeltest.Noon).Status.Conditions)
	require.Nil(t, mediaTask(m, redfish.MediaCd, modeltest.Noon.Add(time.Second)), "its task ended with the import")
}

func TestRunningImportIsStalledOnlyWithoutProgress(t *testing.T) {
	s, now := store.New(auth.NewExposure(nil)), modeltest.Noon
	s.Now = func() time.Time { return now }
	s.SetVM(modeltest.Node0, modeltest.WithCD(modeltest.MediaMachine("off"), modeltest.Medium("importing")).VM)
	healthAt := func(d time.Duration, progress string) redfish.Health {
		v := modeltest.Volume("importing")
		// With populators the target PVC is unbound until the end.
		now, v.Progress, v.Bound, v.Running = modeltest.Noon.Add(d), progress, modeltest.FalseCondition("Pending", "PVC Pending"), &model.Condition{Status: "True", Since: modeltest.Noon}
		s.SetVolume(v.Key, v)
		return renderSystemAfter(s.Get(modeltest.Node0), d).Media[0].Status.Health
	}
	require.Equal(t, redfish.HealthOK, healthAt(0, "1%"))
	require.Equal(t, redfish.HealthOK, healthAt(2*time.Minute, "2%"))
	require.Equal(t, redfish.HealthWarning, healthAt(3*time.Minute, "2%"))
}
