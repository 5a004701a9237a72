package bench

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

const (
	manyVMs, manyNamespaces = 3000, 1000
	// largeFleetTimeout bounds each step with that many VMs.
	largeFleetTimeout = 10 * harness.Timeout
)

// BenchmarkManyNamespaces measures the server's peak RSS against the chart's memory limit, while list reads 3,000 VMs in
// 1,000 namespaces.
func BenchmarkManyNamespaces(b *testing.B) {
	f := startLimitedServer(b, manyNamespaces)
	const label = "3,000 VMs in 1,000 namespaces"
	record(label+": peak resident MiB until ready", "%d", f.peak(b)>>20)
	for range 3 { // the heap takes more than one to reach its full size
		require.Equal(b, manyVMs, strings.Count(f.run(b, "list", "-A"), " Off "))
	}
	f.checkPeak(b, label+", list")
}

// BenchmarkLargeDryRun does the same for boot --dry-run of 3,000 VMs. They are all in one of the namespaces,
// because that command works on one.
func BenchmarkLargeDryRun(b *testing.B) {
	f := startLimitedServer(b, 1)
	var requests atomic.Int64
	disc := harness.Image(iso.Image("GUEST-CONTENT live"))
	images := harness.Serve(b, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		disc.ServeHTTP(w, r)
	}))
	const label = "boot --dry-run of 3,000 VMs"
	defer func() { // also if the command fails
		record(label+": requests to the image server", "%d", requests.Load())
		f.checkPeak(b, label)
	}()
	f.run(b, "boot", "-n", "team-0", "-l", "app=idle", "--iso", images.URL+"/a.iso", "--accept-risk", "DataOverwritten", "--dry-run")
}

// limitedServer is a server that sees the chart's memory limit, on a simulator in another process.
type limitedServer struct {
	harness.Server
	limit      int64
	kubeconfig string
}

// startLimitedServer serves manyNamespaces, and spreads the VMs over the first of them.
func startLimitedServer(b *testing.B, usedNamespaces int) limitedServer {
	b.Helper()
	f := limitedServer{limit: chartMemoryLimit(b), kubeconfig: filepath.Join(b.TempDir(), "kubeconfig")}
	var objects, chassis strings.Builder
	for i := range manyNamespaces {
		fmt.Fprintf(&chassis, "- {name: team-%[1]d, namespace: team-%[1]d}\n", i)
	}
	for i := range manyVMs {
		fmt.Fprintf(&objects, idleVM, i, i%usedNamespaces)
	}
	simulator := start(b, productCommand(b, "simulate", "--fleet", harness.File(b, objects.String()), "--listen", harness.FreeAddress(b), "--kubeconfig-out", f.kubeconfig))
	_, err := simulator.stdout.ReadString('\n') // it prints its address when ready
	require.NoError(b, err, "the simulator ended early")
	config := harness.File(b, fmt.Sprintf(largeFleetConfig, userAll, password, &chassis))
	f.Server = harness.Product(b).ListenWithMemoryLimit(b, f.limit, nil, "serve", "--config", config, "--kubeconfig", f.kubeconfig)
	harness.EventuallyWithin(b, largeFleetTimeout, func() bool { return f.HasExited() || f.IsReady(b) })
	require.False(b, f.HasExited(), f.Text())
	return f
}

const largeFleetConfig = `
system_id_convention: enhanced
datavolume: {sources: {networks: [127.0.0.1/32]}}
authentication: {users: [{username: %q, password: %q, chassis: ["*"]}]}
chassis:
%s`

// idleVM is off, which costs the server more than a running one, because it confirms that with the API server.
const idleVM = `---
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: idle-%[1]d, namespace: team-%[2]d, labels: {app: idle}}
spec:
  runStrategy: Halted
  dataVolumeTemplates:
  - metadata: {name: idle-%[1]d-root}
    spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}
  template:
    spec:
      domain:
        memory: {guest: 4Gi}
        devices: {disks: [{name: root, bootOrder: 1, disk: {bus: virtio}}], interfaces: [{name: default, masquerade: {}}]}
      networks: [{name: default, pod: {}}]
      volumes: [{name: root, dataVolume: {name: idle-%[1]d-root}}]
`

func chartMemoryLimit(b *testing.B) int64 {
	b.Helper()
	text, err := os.ReadFile("../../manifests/chart/values.yaml")
	require.NoError(b, err)
	var values struct {
		Server struct{ Resources corev1.ResourceRequirements }
	}
	require.NoError(b, yaml.Unmarshal(text, &values))
	return values.Server.Resources.Limits.Memory().Value()
}

// run runs a command that must succeed, and returns its output.
func (f limitedServer) run(b *testing.B, args ...string) string {
	b.Helper()
	args = append(args, "--kubeconfig", f.kubeconfig, "--bmc-url", f.URL, "--insecure", "--username", userAll)
	command := harness.Product(b).Start(b, []string{"KUBEVIRT_REDFISH_PASSWORD=" + password}, args...)
	require.Equal(b, 0, command.ExitWithin(b, largeFleetTimeout), "%.2000s", command.Out)
	return command.Out.String()
}

func (f limitedServer) peak(b *testing.B) int {
	b.Helper()
	return (&process{Process: f.Process}).memory(b, "VmHWM")
}

// checkPeak leaves a tenth of the limit for the kernel's buffers, which count in a container but not in the RSS.
func (f limitedServer) checkPeak(b *testing.B, label string) {
	b.Helper()
	b.ReportMetric(0, "ns/op")
	peak := f.peak(b)
	record(label+": peak resident MiB", "%d", peak>>20)
	checkRatio(b, label+": peak RSS / the chart's limit", float64(peak)/float64(f.limit), 0.9)
}
