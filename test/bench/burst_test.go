package bench

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	// The generated fleet has every fourth VM in each namespace. Those in burstNamespace are off, the others run.
	burstNamespace, otherNamespace = "fleet-1", "fleet-0"
	maxBurst                       = 1000
	// maxCostGrowth limits the cost per VM in the large burst relative to the small one.
	maxCostGrowth = 1.5
	// forceOffLimit bounds the response time in the other namespace.
	forceOffLimit    = time.Second
	forceOffInterval = 250 * time.Millisecond
)

// burstCost is the cost per VM until its guest runs, and the slowest ForceOff meanwhile.
type burstCost struct {
	cpu, forceOff time.Duration
	calls         float64
}

// BenchmarkBurst has 100 and then 1,000 clients insert an image, set a one-time boot and power on, all at once.
func BenchmarkBurst(b *testing.B) {
	small, large := runBurst(b, maxBurst/10), runBurst(b, maxBurst)
	checkRatio(b, "burst: CPU per VM with 1,000 / with 100", float64(large.cpu)/float64(small.cpu), maxCostGrowth)
	checkRatio(b, "burst: API calls per VM with 1,000 / with 100", large.calls/small.calls, maxCostGrowth)
	checkRatio(b, "burst: slowest ForceOff in another namespace / 1 s", float64(max(small.forceOff, large.forceOff))/float64(forceOffLimit), 1)
	b.ReportMetric(0, "ns/op")
}

func runBurst(b *testing.B, count int) burstCost {
	b.Helper()
	p, kubeconfig, stop := startOnSimulator(b)
	defer stop()
	image := harness.ServeImage(b, "live")
	clients := make([]*systemClient, count)
	for i := range clients {
		clients[i] = p.connectSystem(b, burstNamespace, 4*i+1)
	}
	vmis, fence := watchVMIs(b, kubeconfig), p.connectSystem(b, otherNamespace, 0)
	defer vmis.Stop()
	p.waitIdle(b, 2*time.Second)

	calls, cpu, startTime := p.apiRequests(b), p.cpu(b), time.Now()
	ctx, cancel := context.WithCancel(b.Context())
	defer cancel()
	var requests, fencing errgroup.Group
	var forceOffs []time.Duration
	fencing.Go(func() (err error) { forceOffs, err = fence.forceOffUntil(ctx); return err })
	for _, c := range clients {
		requests.Go(func() error { return c.bootImage(ctx, image) })
	}
	require.NoError(b, requests.Wait())
	answered := time.Since(startTime)
	waitBootedFromCD(b, vmis, count)
	cancel()
	require.NoError(b, fencing.Wait())
	cost := burstCost{(p.cpu(b) - cpu) / time.Duration(count), slices.Max(forceOffs), float64(p.apiRequests(b)-calls) / float64(count)}
	label := fmt.Sprintf("burst of %d VMs", count)
	record(label+": s until all are answered, and all run", "%.1f and %.1f", answered.Seconds(), time.Since(startTime).Seconds())
	record(label+": CPU ms and API calls per VM", "%.1f and %.1f", microseconds(cost.cpu)/1000, cost.calls)
	record(label+": slowest ForceOff in another namespace, ms", "%d", cost.forceOff.Milliseconds())
	return cost
}

// startOnSimulator starts the simulator and the server as separate processes.
func startOnSimulator(b *testing.B) (p *product, kubeconfig string, stop func()) {
	b.Helper()
	simulator, kubeconfig := startSimulator(b, 4*maxBurst)
	config := writeConfig(b, []string{burstNamespace, otherNamespace}, newKeyPair(b))
	text, err := os.ReadFile(config)
	require.NoError(b, err)
	require.NoError(b, os.WriteFile(config, append(text, "datavolume: {sources: {networks: [127.0.0.1/32]}}\n"...), 0o600))
	p = startProduct(b, "--config", config, "--kubeconfig", kubeconfig)
	return p, kubeconfig, func() { p.Kill(); simulator.Kill() }
}

// systemClient has a connection of its own, as each installer would.
type systemClient struct {
	client    harness.Client
	namespace string
	index     int
}

func (p *product) connectSystem(b *testing.B, namespace string, index int) *systemClient {
	b.Helper()
	c := &systemClient{p.client.KeepAlive(b).As(userAll, password), namespace, index}
	require.NoError(b, c.send(b.Context(), http.MethodGet, "", ""))
	return c
}

func (c *systemClient) send(ctx context.Context, method, path, body string) error {
	request := fmt.Sprintf("%s /redfish/v1/Systems/%s.vm-%05d%s", method, c.namespace, c.index, path)
	response, err := c.client.Send(ctx, request, harness.Raw(body))
	if response.Status >= http.StatusMultipleChoices {
		return fmt.Errorf("%s: %d: %s", request, response.Status, response.Text)
	}
	return err
}

const resetPath = "/Actions/ComputerSystem.Reset"

func (c *systemClient) bootImage(ctx context.Context, image string) error {
	return errors.Join(
		c.send(ctx, http.MethodPost, "/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", `{"Image":"`+image+`"}`),
		c.send(ctx, http.MethodPatch, "", `{"Boot":{"BootSourceOverrideEnabled":"Once","BootSourceOverrideTarget":"Cd"}}`),
		c.send(ctx, http.MethodPost, resetPath, `{"ResetType":"On"}`))
}

// forceOffUntil stops one running VM after another until ctx ends, and returns the response times.
func (c *systemClient) forceOffUntil(ctx context.Context) (times []time.Duration, err error) {
	for tick := time.Tick(forceOffInterval); ; c.index += 4 {
		startTime := time.Now()
		if err := c.send(context.WithoutCancel(ctx), http.MethodPost, resetPath, `{"ResetType":"ForceOff"}`); err != nil {
			return nil, err
		}
		times = append(times, time.Since(startTime))
		select {
		case <-tick:
		case <-ctx.Done():
			return times, nil
		}
	}
}

func watchVMIs(b *testing.B, kubeconfig string) watch.Interface {
	b.Helper()
	config, err := harness.ReadKubeconfig(kubeconfig)
	require.NoError(b, err)
	virt, err := kubevirt.NewForConfig(config)
	require.NoError(b, err)
	watcher, err := virt.KubevirtV1().VirtualMachineInstances(burstNamespace).Watch(b.Context(), metav1.ListOptions{})
	require.NoError(b, err)
	return watcher
}

// waitBootedFromCD waits for count running VMIs. Each must have the medium as its first boot device.
func waitBootedFromCD(b *testing.B, vmis watch.Interface, count int) {
	b.Helper()
	running := map[string]bool{}
	waitForEvent(b, vmis, func(e watch.Event) bool {
		vmi := e.Object.(*kubevirtv1.VirtualMachineInstance)
		if !vmi.IsRunning() {
			return false
		}
		bootsFirst := func(d kubevirtv1.Disk) bool {
			return d.Name == markers.CdDisk && d.BootOrder != nil && *d.BootOrder == 1
		}
		hasMedium := func(v kubevirtv1.Volume) bool { return v.Name == markers.CdDisk }
		require.True(b, slices.ContainsFunc(vmi.Spec.Domain.Devices.Disks, bootsFirst) && slices.ContainsFunc(vmi.Spec.Volumes, hasMedium), vmi.Name)
		running[vmi.Name] = true
		return len(running) == count
	})
}
