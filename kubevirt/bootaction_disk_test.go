package kubevirt

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestBootImageIsUndoneIfTheVMGetsAnotherDiskWhileItsGuestShutsDown(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	previous := f.powerOn(t)
	finishShutdown := f.cluster.blockShutdown(t)
	task := f.boot(t, "/a.iso", redfish.ResetGracefulRestart)
	f.waitForNode0(t, func(m *model.Machine) bool { return m.BootAction().IsApplied() && m.IsStopping() })

	f.patchVMJSON(t, "node-0", withOtherDisk)
	f.requireOutcome(t, task, redfish.TaskException, "node-1-root was added to the VM")
	finishShutdown()
	require.False(t, triesVirtualCD(&f.waitForNextGuest(t, previous.VMI.UID).VMI.Hardware))
}

func TestEnablingAnISOBehindUsedDisksNeedsConsent(t *testing.T) {
	t.Parallel()
	f := insertLiveISO(t, "1.9")
	change := redfish.Change{EnableDevice: &model.VirtualCD, Accepted: risk.Accepted{}}
	require.ErrorIs(t, f.node0(t).Configure(t.Context(), change), redfish.ErrConsent)

	change.Accepted = risk.Accepted{risk.DataOverwritten}
	f.configure(t, change)
	require.Empty(t, f.node0(t).Describe().Boot.Disabled)
}

func TestUsedPlainVMIsOverwrittenOnlyWithConsent(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	image := redfish.Medium{Image: f.images.URL + "/a.iso"}
	for _, options := range []oem.BootImageOptions{{}, {DryRun: true}} {
		_, _, err := f.node0(t).BootImage(t.Context(), image, redfish.ResetOn, options)
		require.ErrorIs(t, err, redfish.ErrConflict)
		require.ErrorContains(t, err, "may contain data")
	}

	f.createObject(t, kubeapi.VMPath("cp1"), blankVM)
	blank := f.waitFor(t, "new", isStopped)
	poll.Until(t, func() bool { return f.store.IsPVCBound(blank.Sibling("new-root")) }, poll.Timeout, 5*time.Millisecond)
	task, _, err := f.systemNamed(t, "new").BootImage(t.Context(), image, redfish.ResetOn, oem.BootImageOptions{})
	require.NoError(t, err)
	f.requireOutcome(t, task, redfish.TaskCompleted, "")
}
