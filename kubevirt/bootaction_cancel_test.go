package kubevirt

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// pendingBoot is a KubeVirt.BootImage that cannot go on until resume is called.
type pendingBoot struct {
	task   redfish.TaskID
	resume func()
}

func importingBoot(resetType redfish.ResetType) func(*testing.T, *bootFixture) pendingBoot {
	return func(t *testing.T, f *bootFixture) pendingBoot {
		t.Helper()
		if resetType != redfish.ResetOn {
			f.powerOn(t)
		}
		release := f.images.blockDownload("/slow.iso")
		task := f.boot(t, "/slow.iso", resetType)
		f.waitForNode0(t, hasStagedVolume)
		return pendingBoot{task, release}
	}
}

func shuttingDownBoot(t *testing.T, f *bootFixture) pendingBoot {
	t.Helper()
	old := f.powerOn(t)
	finishShutdown := f.cluster.blockShutdown(t)
	f.images.HandleFunc("/slow.iso", serveISO)
	task := f.boot(t, "/slow.iso", redfish.ResetGracefulRestart)
	f.waitForNode0(t, func(m *model.Machine) bool { return m.BootAction().IsApplied() && !m.VMI.Deleted.IsZero() })
	return pendingBoot{task, func() {
		if m := f.store.Get(modeltest.Node0); m.IsActive() && m.VMI.UID == old.VMI.UID {
			finishShutdown()
		}
	}}
}

// attempt makes a request that may be refused. what is a [risk.Action] or the target of a boot override.
func (f *bootFixture) attempt(t *testing.T, what string) {
	t.Helper()
	resets := map[risk.Action]redfish.ResetType{
		risk.Start: redfish.ResetOn, risk.Stop: redfish.ResetGracefulShutdown, risk.Restart: redfish.ResetGracefulRestart, risk.Pause: redfish.ResetPause,
	}
	var err error
	switch action := risk.Action(what); action {
	case risk.Start, risk.Stop, risk.Restart, risk.Pause:
		err = f.tryReset(t, "node-0", resets[action])
	case risk.Insert:
		_, err = f.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: f.images.URL + "/b.iso", Replace: true})
	case risk.Eject:
		f.eject(t, "node-0")
	case risk.BootImage:
		_, err = f.tryBoot(t, "/b.iso", redfish.ResetForceRestart)
	default:
		change := modeltest.BootOverride(redfish.BootContinuous, redfish.BootSource(what))
		change.HTTPBootURI = new(f.images.URL + "/b.iso")
		err = f.node0(t).Configure(t.Context(), change)
	}
	if err != nil {
		require.ErrorIs(t, err, redfish.ErrConflict)
	}
}

func (f *bootFixture) cancellingRequests(t *testing.T) (list []string) {
	t.Helper()
	for _, r := range f.node0(t).Describe().KubeVirt.Report.Risks {
		if r.ID != risk.BootImageCancelled {
			continue
		}
		require.Empty(t, r.Consent)
		list = append(list, r.OverrideTargets...)
		for _, action := range r.Actions {
			list = append(list, string(action))
		}
	}
	return list
}

func TestExactlyTheRequestsThatCancelAPendingBootSaySo(t *testing.T) {
	for state, begin := range map[string]func(*testing.T, *bootFixture) pendingBoot{
		"importing while off":               importingBoot(redfish.ResetOn),
		"importing before a forced restart": importingBoot(redfish.ResetForceRestart),
		"importing before a shutdown":       importingBoot(redfish.ResetGracefulRestart),
		"shutting down":                     shuttingDownBoot,
	} {
		for _, request := range []string{"Start", "Stop", "Restart", "Pause", "Insert", "Eject", "BootImage", "Cd", "Hdd", "UefiHttp"} {
			t.Run(state+", "+request, func(t *testing.T) {
				t.Parallel()
				f := startBootFixture(t, sim.Options{})
				f.eject(t, "node-0")
				require.Empty(t, f.cancellingRequests(t))
				boot := begin(t, f)
				isPublished := slices.Contains(f.cancellingRequests(t), request)
				f.attempt(t, request)
				boot.resume()
				m := f.waitForNode0(t, func(m *model.Machine) bool { return !m.BootAction().IsRunning() })
				hasBooted := m.TaskID(m.BootAction().ID) == boot.task && m.BootAction().Is(model.ActionDone)
				require.Equal(t, !hasBooted, isPublished, m.BootAction().Message)
				require.Empty(t, f.cancellingRequests(t))
			})
		}
	}
}
