package real

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// maxRatio limits the product's time, relative to doing without it.
const maxRatio = 1.15

// alternate runs both functions in each round. They take turns to go first, so that a change of the load affects both alike.
func alternate(rounds int, product, baseline func()) {
	for range rounds {
		product()
		baseline()
		product, baseline = baseline, product
	}
}

// timings has the seconds that each round took.
type timings struct{ product, baseline []float64 }

// report returns the median of the rounds' ratios. It also logs it, because a failed benchmark prints no metrics.
func (t timings) report(b *testing.B, name string) float64 {
	b.Helper()
	var ratios []float64
	for i := range t.product {
		ratios = append(ratios, t.product[i]/t.baseline[i])
	}
	ratio := median(ratios)
	b.Logf("%s: %.2f × baseline (%.2f s against %.2f s); rounds: %.2f against %.2f", name, ratio, median(t.product), median(t.baseline), t.product, t.baseline)
	b.ReportMetric(ratio, name+"/baseline")
	return ratio
}

// median of an odd number of values.
func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

// pollUntil is await for a wait that is timed.
func pollUntil(t testing.TB, what string, done func() bool) {
	t.Helper()
	poll.Until(t, done, timeout, 20*time.Millisecond, "timed out waiting for %s", what)
}

// awaitNoVMI keeps KubeVirt's cleanup out of the next round.
func (v *vm) awaitNoVMI() {
	v.t.Helper()
	await(v.t, "the VMI's deletion", v.vmi, func(vmi *kubevirtv1.VirtualMachineInstance) bool { return vmi.UID == "" })
}

// The baseline is the request of virtctl stop --force --grace-period 0. The guest has nothing to boot, so it ignores ACPI.
func BenchmarkForceOff(b *testing.B) {
	c := newCluster(b, gatesOff)
	v := c.newVM(b, vmOptions{})
	measure := func(stop func(), isOff func() bool) float64 {
		v.resetUntil("On", "On")
		time.Sleep(3 * time.Second) // for the firmware and KubeVirt to become idle
		defer v.awaitNoVMI()
		start := time.Now()
		stop()
		pollUntil(b, "the stop", isOff)
		return time.Since(start).Seconds()
	}
	forceOff := func() { v.reset("ForceOff") }
	isOff := func() bool { return v.system().PowerState == "Off" }
	forceStop := func() {
		require.NoError(b, c.virt.KubevirtV1().VirtualMachines(v.namespace).Stop(b.Context(), v.name, &kubevirtv1.StopOptions{GracePeriod: new(int64)}))
	}
	hasEnded := func() bool {
		vmi := v.vmi()
		return vmi.UID == "" || vmi.IsFinal()
	}

	var stops timings
	alternate(15,
		func() { stops.product = append(stops.product, measure(forceOff, isOff)) },
		func() { stops.baseline = append(stops.baseline, measure(forceStop, hasEnded)) })
	require.LessOrEqual(b, stops.report(b, "ForceOff"), maxRatio)
}
