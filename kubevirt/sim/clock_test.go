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

// fast lets the simulated time run, ten seconds for each millisecond.
func fast(t *testing.T) *testingclock.FakeClock {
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

func TestHoursPassInMoments(t *testing.T) {
	clock := fast(t)
	began := clock.Now()
	slow := &sim.Delays{Schedule: time.Minute, Launch: time.Minute, Import: time.Minute, BackOff: time.Minute, Hotplug: time.Minute,
		Boot: 10 * time.Minute, Agent: time.Minute, Shutdown: time.Hour}
	p := withTray(t, sim.Options{Delays: slow, Clock: clock}, behaving(guest.KeyIgnoreACPI, "true"), func(vm *kubevirtv1.VirtualMachine) {
		vm.Spec.Template.Spec.TerminationGracePeriodSeconds = new(int64(3600))
	})
	iso := fromHTTP(serveImage(t, image("live")))
	iso.Annotations = map[string]string{guest.KeyImportRate: "1000"} // 35 minutes
	_, err := p.cdi.CdiV1beta1().DataVolumes("cp1").Create(t.Context(), iso, metav1.CreateOptions{})
	require.NoError(t, err)
	missing := fromHTTP("http://127.0.0.1:1/")
	missing.Name = "missing"
	_, err = p.cdi.CdiV1beta1().DataVolumes("cp1").Create(t.Context(), missing, metav1.CreateOptions{})
	require.NoError(t, err)
	volume := func(name string) cdiv1beta1.DataVolumeStatus {
		dv, err := p.cdi.CdiV1beta1().DataVolumes("cp1").Get(t.Context(), name, metav1.GetOptions{})
		require.NoError(t, err)
		return dv.Status
	}
	until(t, func() bool { return volume("missing").RestartCount >= 6 })
	require.GreaterOrEqual(t, clock.Since(began), (1+2+4+8+16)*time.Minute, "the back-off of imports")
	until(t, func() bool { return volume("v").Phase == cdiv1beta1.Succeeded })
	require.GreaterOrEqual(t, clock.Since(began), 35*time.Minute, "a limited rate")
	p.up(t)
	p.set(t, discOf("v"))
	p.becomes(t, kubevirtv1.VolumeReady)
	inserted := clock.Now()
	code, text := p.call(t, "stop")
	require.Equal(t, 202, code, text)
	until(t, func() bool { return p.vmi(t) == nil })
	require.GreaterOrEqual(t, clock.Since(inserted), time.Hour-time.Minute, "the grace period")
}
