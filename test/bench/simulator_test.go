package bench

import (
	"context"
	"encoding/json"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	// simulatedVMs is the fleet size. Half of the VMs run.
	simulatedVMs = 10_000
	// maxSimulatorStartRatio limits the startup CPU time relative to decoding 5,000 VMs. Startup never blocks, so
	// on an idle host this also bounds the wall time.
	maxSimulatorStartRatio = 5
	// maxSimulatorRSS limits the peak RSS in bytes, after all VMs were listed.
	maxSimulatorRSS = 600 << 20
	powerOns        = 31
	// powerOnLimit bounds the time from a start until a watch shows Running, with no simulated delays.
	powerOnLimit = 50 * time.Millisecond
)

// BenchmarkSimulator measures the startup of the simulate command with 10,000 VMs.
func BenchmarkSimulator(b *testing.B) {
	var cpu, absolute, reference, wall, peak []float64
	for range starts {
		decoding := measureDecoding(b, fleet{count: 5000, namespaces: 1})
		measured := simulateOnce(b)
		cpu = append(cpu, float64(measured.cpu)/float64(decoding))
		absolute, reference = append(absolute, measured.cpu.Seconds()), append(reference, decoding.Seconds())
		wall, peak = append(wall, measured.wall.Seconds()), append(peak, float64(measured.peak))
	}
	const label = "simulator with 10,000 VMs"
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(absolute), "s-cpu")
	b.ReportMetric(median(peak)/(1<<20), "peak-MiB")
	checkRatio(b, label+": startup CPU / decoding 5,000 VMs", median(cpu), maxSimulatorStartRatio)
	record(label+": CPU s, simulator and baseline", "%.2f and %.2f", median(absolute), median(reference))
	record(label+": s until ready", "%.2f", median(wall))
	record(label+": peak resident MiB", "%.0f", median(peak)/(1<<20))
	checkRatio(b, label+": peak RSS / 600 MiB", median(peak)/maxSimulatorRSS, 1)
}

// startSimulator runs the simulate command, and waits until it is ready.
func startSimulator(b *testing.B, vms int) (p *process, kubeconfig string) {
	b.Helper()
	kubeconfig = filepath.Join(b.TempDir(), "kubeconfig")
	p = start(b, productCommand(b, "simulate", "--vms", strconv.Itoa(vms), "--listen", harness.FreeAddress(b), "--kubeconfig-out", kubeconfig))
	_, err := p.stdout.ReadString('\n') // it prints its address when ready
	require.NoError(b, err, "the simulator ended early")
	return p, kubeconfig
}

func simulateOnce(b *testing.B) startupCost {
	b.Helper()
	harness.Product(b) // builds it outside the measured time
	startTime := time.Now()
	p, kubeconfig := startSimulator(b, simulatedVMs)
	measured := startupCost{cpu: p.cpu(b), wall: time.Since(startTime)}
	require.Equal(b, map[string]int{"": simulatedVMs / 2, "Running": simulatedVMs / 2}, countPhases(b, kubeconfig))
	measured.peak = p.memory(b, "VmHWM")
	p.Kill()
	return measured
}

// countPhases counts VMs by the phase of their VMI, or "" if they have none.
func countPhases(b *testing.B, kubeconfig string) map[string]int {
	b.Helper()
	config, err := harness.ReadKubeconfig(kubeconfig)
	require.NoError(b, err)
	virt, err := kubevirt.NewForConfig(config)
	require.NoError(b, err)
	list := func(plural string) (list struct {
		Items []struct{ Status struct{ Phase string } }
	}) {
		text, err := virt.KubevirtV1().RESTClient().Get().Resource(plural).DoRaw(b.Context())
		require.NoError(b, err)
		require.NoError(b, json.Unmarshal(text, &list))
		return list
	}
	count := map[string]int{"": len(list("virtualmachines").Items)}
	for _, vmi := range list("virtualmachineinstances").Items {
		count[vmi.Status.Phase]++
		count[""]--
	}
	return count
}

// BenchmarkPowerOn checks powerOnLimit for one of 10,000 simulated VMs. The minimum counts, because background load
// only adds time.
func BenchmarkPowerOn(b *testing.B) {
	cluster, err := sim.Start(b.Context(), sim.Options{Fleet: sim.Generate(simulatedVMs), Delays: &sim.Delays{}})
	require.NoError(b, err)
	defer cluster.Close()
	virt, err := kubevirt.NewForConfig(cluster.RESTConfig())
	require.NoError(b, err)
	const namespace, name = "fleet-1", "vm-00001"
	vms, vmis := virt.KubevirtV1().VirtualMachines(namespace), virt.KubevirtV1().VirtualMachineInstances(namespace)
	watcher, err := vmis.Watch(b.Context(), metav1.ListOptions{FieldSelector: "metadata.name=" + name})
	require.NoError(b, err)
	defer watcher.Stop()
	zero := int64(0)
	var measured []float64
	for range powerOns {
		startTime := time.Now()
		require.NoError(b, vms.Start(b.Context(), name, &kubevirtv1.StartOptions{}))
		waitForEvent(b, watcher, func(e watch.Event) bool { return e.Object.(*kubevirtv1.VirtualMachineInstance).IsRunning() })
		measured = append(measured, time.Since(startTime).Seconds())
		require.NoError(b, vms.Stop(b.Context(), name, &kubevirtv1.StopOptions{GracePeriod: &zero}))
		waitForEvent(b, watcher, func(e watch.Event) bool { return e.Type == watch.Deleted })
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(measured)*1000, "ms-to-running")
	record("simulator, from On to Running: ms, minimum and median", "%.1f and %.1f", slices.Min(measured)*1000, median(measured)*1000)
	checkRatio(b, "simulator, from On to Running: minimum / 50 ms", slices.Min(measured)/powerOnLimit.Seconds(), 1)
}

func waitForEvent(b *testing.B, watcher watch.Interface, matches func(watch.Event) bool) {
	b.Helper()
	ctx, cancel := context.WithTimeout(b.Context(), harness.Timeout)
	defer cancel()
	for {
		select {
		case e, open := <-watcher.ResultChan():
			require.True(b, open, "the watch ended")
			if matches(e) {
				return
			}
		case <-ctx.Done():
			require.NoError(b, ctx.Err())
		}
	}
}
