package sim_test

import (
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	testingclock "k8s.io/utils/clock/testing"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// newFastClock returns a clock that advances ten seconds per millisecond.
func newFastClock(t *testing.T) *testingclock.FakeClock {
	t.Helper()
	c := testingclock.NewFakeClock(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC))
	var running sync.WaitGroup
	running.Go(func() {
		tick := time.NewTicker(time.Millisecond)
		defer tick.Stop()
		for {
			select {
			case <-tick.C:
				c.Step(10 * time.Second)
			case <-t.Context().Done():
				return
			}
		}
	})
	t.Cleanup(running.Wait)
	return c
}

func TestAllDelaysUseInjectedClock(t *testing.T) {
	clock := newFastClock(t)
	startTime := clock.Now()
	slow := &sim.Delays{Schedule: time.Minute, Launch: time.Minute, Import: time.Minute, BackOff: time.Minute, Hotplug: time.Minute,
		Boot: 10 * time.Minute, Agent: time.Minute, Shutdown: time.Hour}
	p := startWithCDROM(t, sim.Options{Delays: slow, Clock: clock}, withAnnotation(guest.KeyIgnoreACPI, "true"), func(vm *kubevirtv1.VirtualMachine) {
		vm.Spec.Template.Spec.TerminationGracePeriodSeconds = new(int64(3600))
	})
	iso := httpDataVolume(serveImage(t, newImage("live")))
	iso.Annotations = map[string]string{guest.KeyImportRate: "1000"} // 35 minutes
	_, err := p.cdi.CdiV1beta1().DataVolumes("cp1").Create(t.Context(), iso, metav1.CreateOptions{})
	require.NoError(t, err)
	missing := httpDataVolume("http://127.0.0.1:1/")
	missing.Name = "missing"
	_, err = p.cdi.CdiV1beta1().DataVolumes("cp1").Create(t.Context(), missing, metav1.CreateOptions{})
	require.NoError(t, err)
	volume := func(name string) cdiv1beta1.DataVolumeStatus {
		dv, err := p.cdi.CdiV1beta1().DataVolumes("cp1").Get(t.Context(), name, metav1.GetOptions{})
		require.NoError(t, err)
		return dv.Status
	}
	waitFor(t, func() bool { return volume("missing").RestartCount >= 6 })
	require.GreaterOrEqual(t, clock.Since(startTime), (1+2+4+8+16)*time.Minute, "import backoff")
	waitFor(t, func() bool { return volume("v").Phase == cdiv1beta1.Succeeded })
	require.GreaterOrEqual(t, clock.Since(startTime), 35*time.Minute, "import rate limit")
	p.waitRunning(t)
	p.setMedia(t, isoVolume("v"))
	p.waitForPhase(t, kubevirtv1.VolumeReady)
	inserted := clock.Now()
	code, text := p.callSubresource(t, "stop")
	require.Equal(t, 202, code, text)
	waitFor(t, func() bool { return p.vmi(t) == nil })
	require.GreaterOrEqual(t, clock.Since(inserted), time.Hour-time.Minute, "the grace period")
}

// steppingClock advances by a second whenever it is read, so that no two timestamps are equal.
type steppingClock struct{ *testingclock.FakeClock }

func (c steppingClock) Now() time.Time {
	c.Step(time.Second)
	return c.FakeClock.Now()
}

// The server takes a disk that is older than its VM for a used one, and then does not put it first in the boot order.
func TestFleetDisksAreNotOlderThanTheirVM(t *testing.T) {
	clock := steppingClock{testingclock.NewFakeClock(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC))}
	c := startCluster(t, sim.Options{Fleet: sim.DefaultFleet(), Clock: clock})
	vm := c.vm(t, "node-0")
	pvc, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), vm.Spec.DataVolumeTemplates[0].Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.LessOrEqual(t, vm.CreationTimestamp.Time, pvc.CreationTimestamp.Time)
}
