package real

import (
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	uploadSize     = 1 << 30
	maxUploadMiB   = 100
	uploadProxyURL = "https://cdi-uploadproxy.cdi.svc"
)

// What a user without the product applies.
const (
	manualVolume = `
apiVersion: cdi.kubevirt.io/v1beta1
kind: DataVolume
metadata: {name: manual}
spec: {source: {upload: {}}, storage: {storageClassName: lab-block, resources: {requests: {storage: 1383Mi}}}}
`
	manualToken = `
apiVersion: upload.cdi.kubevirt.io/v1beta1
kind: UploadTokenRequest
metadata: {name: manual}
spec: {pvcName: manual}
`
	manualStart = `
- {op: add, path: /spec/template/spec/domain/devices/disks/-, value: {name: cd, bootOrder: 1, cdrom: {bus: sata}}}
- {op: add, path: /spec/template/spec/volumes/-, value: {name: cd, dataVolume: {name: manual}}}
- {op: replace, path: /spec/runStrategy, value: Always}
`
)

// BenchmarkUpload compares the transfer with curl's, and the time until the image starts with the same steps in kubectl and curl.
func BenchmarkUpload(b *testing.B) {
	u := newUploadBench(b)
	var transfers, starts timings
	var commands []float64
	product := func(v *vm, begin time.Time) {
		var started time.Time
		u.boot("vm/"+v.name, func() {
			transferred := len(u.transfers) > 0 // polling takes CPU time, and the baseline too starts it only then
			if transferred && started.IsZero() && v.hasStartedImage() {
				started = time.Now()
			}
		})
		require.NotZero(b, started)
		commands = append(commands, time.Since(begin).Seconds())
		starts.product = append(starts.product, started.Sub(begin).Seconds())
		transfers.product = append(transfers.product, u.takeTransfers(1)[0].seconds())
	}
	baseline := func(v *vm, begin time.Time) {
		u.startManually(v)
		pollUntil(b, "the firmware", v.hasStartedImage)
		starts.baseline = append(starts.baseline, time.Since(begin).Seconds())
		transfers.baseline = append(transfers.baseline, u.takeTransfers(1)[0].seconds())
	}
	alternate(5, func() { u.withNewVM(product) }, func() { u.withNewVM(baseline) })

	// The exit has no limit: while the guest runs, the command waits to see whether the image returns to the firmware.
	timings{commands, starts.baseline}.report(b, "exit")
	require.LessOrEqual(b, max(transfers.report(b, "transfer"), starts.report(b, "start")), maxRatio)
}

func (u *uploadBench) withNewVM(measure func(v *vm, begin time.Time)) {
	u.vms++
	v := &vm{u.b, u.cluster, u.namespace, fmt.Sprint("vm-", u.vms)}
	create(u.b, v.namespace, vmOptions{diskClass: blockClass, domain: "firmware: {bootloader: {bios: {useSerial: true}}}"}.manifest(v.name))
	v.awaitDisk()
	measure(v, time.Now())
	v.resetUntil("ForceOff", "Off")
	kubectl(u.b, "-n", v.namespace, "delete", "vm,dv", "--all", "--cascade=foreground", "--timeout", timeout.String())
}

func (v *vm) hasStartedImage() bool {
	return strings.Contains(strings.Join(v.serialLogs(), ""), "Booting from DVD/CD")
}

func BenchmarkThreeUploads(b *testing.B) {
	u := newUploadBench(b)
	create(b, u.namespace, fmt.Sprintf(etcdManifest, u.bmc))
	kubectl(b, "-n", u.namespace, "wait", "vcp/etcd", "--for=condition=Provisioned", "--timeout", timeout.String())
	peak := u.boot("etcd", func() {})
	shell.Run(b, "kubevirt-redfish", "power", "off", "etcd", "-n", u.namespace, "--all", "--force", "--insecure")

	sent := u.takeTransfers(3)
	lastStart := slices.MaxFunc(sent, func(a, b transfer) int { return a.start.Compare(b.start) }).start
	overlap := sent[0].end.Sub(lastStart)
	b.Logf("peak resident memory: %.0f MiB; all three ran at once for %.1f s", peak, overlap.Seconds())
	b.ReportMetric(peak, "MiB")
	require.Positive(b, overlap)
	require.Less(b, peak, float64(maxUploadMiB))
}

// transfer spans a connection that has carried the file.
type transfer struct{ start, end time.Time }

func (t transfer) seconds() float64 { return t.end.Sub(t.start).Seconds() }

// uploadBench leads every client to CDI's upload proxy through one HTTP tunnel. That times them alike, and resolves the name in CDI's certificate.
type uploadBench struct {
	*cluster
	b                 *testing.B
	file, caFile      string
	tunnelURL, target string
	transfers         chan transfer
	vms               int
}

func newUploadBench(b *testing.B) *uploadBench {
	b.Helper()
	u := &uploadBench{cluster: newClusterWithConfig(b, gatesOff, "datavolume: {storage_class: lab-block}"), b: b, transfers: make(chan transfer, 100)}
	u.file = largeInstaller(b)
	u.caFile = harness.File(b, kubectl(b, "-n", "cdi", "get", "configmap/cdi-uploadproxy-signer-bundle", "-o", `jsonpath={.data.ca-bundle\.crt}`))
	u.target = kubectl(b, "-n", "cdi", "get", "pods", "-l", "cdi.kubevirt.io=cdi-uploadproxy", "-o", "jsonpath={.items[0].status.podIP}:8443")
	u.tunnelURL = harness.Serve(b, http.HandlerFunc(u.tunnel)).URL
	return u
}

// largeInstaller pads the installer with random bytes, because CDI does not write zeros.
func largeInstaller(b *testing.B) string {
	b.Helper()
	installer, err := os.Open(installerISO())
	require.NoError(b, err)
	defer func() { _ = installer.Close() }()
	large, err := os.Create(filepath.Join(b.TempDir(), "large.iso"))
	require.NoError(b, err)
	defer func() { _ = large.Close() }()
	_, err = io.CopyN(large, io.MultiReader(installer, rand.Reader), uploadSize)
	require.NoError(b, err)
	require.NoError(b, large.Sync())
	return large.Name()
}

func (u *uploadBench) tunnel(w http.ResponseWriter, _ *http.Request) {
	start := time.Now()
	server, err := net.Dial("tcp", u.target)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer func() { _ = server.Close() }()
	client, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	_, _ = io.WriteString(client, "HTTP/1.1 200 OK\r\n\r\n")
	go func() { _, _ = io.Copy(client, server); _ = client.Close() }()
	if sent, _ := io.Copy(server, client); sent >= uploadSize {
		u.transfers <- transfer{start, time.Now()}
	}
}

// takeTransfers requires that the file was sent n times since the last call. The result is in the order of completion.
func (u *uploadBench) takeTransfers(n int) (transfers []transfer) {
	u.b.Helper()
	require.Len(u.b, u.transfers, n)
	for range n {
		transfers = append(transfers, <-u.transfers)
	}
	return transfers
}

// boot keeps calling observe while the command runs, and returns its peak resident memory in MiB.
// It reads that from /proc, since a child's rusage starts at its parent's peak.
func (u *uploadBench) boot(target string, observe func()) float64 {
	u.b.Helper()
	args := []string{"boot", target, "-n", u.namespace, "--bmc-url", u.bmc, "--iso", u.file, "--uploadproxy-url", uploadProxyURL, "--uploadproxy-ca-file", u.caFile}
	tunneled := shell.With("HTTPS_PROXY="+u.tunnelURL, "NO_PROXY=10.96.0.0/16")
	cmd := tunneled.Command(u.b.Context(), "kubevirt-redfish", append(args, u.loginFlags(u.b)...)...)
	var output strings.Builder
	cmd.Stdout, cmd.Stderr = &output, &output
	require.NoError(u.b, cmd.Start())
	var peakKiB float64
	pollUntil(u.b, "the command's exit", func() bool {
		observe()
		status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", cmd.Process.Pid))
		require.NoError(u.b, err)
		_, peak, running := strings.Cut(string(status), "VmHWM:")
		_, _ = fmt.Sscan(peak, &peakKiB)
		return !running
	})
	require.NoError(u.b, cmd.Wait(), "%s", &output)
	require.Positive(u.b, peakKiB)
	return peakKiB / 1024
}

func (u *uploadBench) startManually(v *vm) {
	b := u.b
	create(b, v.namespace, manualVolume)
	kubectl(b, "-n", v.namespace, "wait", "dv/manual", "--for=jsonpath={.status.phase}=UploadReady", "--timeout", timeout.String())
	token := kubectl(b, "-n", v.namespace, "create", "--validate=false", "-f", harness.File(b, manualToken), "-o", "jsonpath={.status.token}")
	shell.Run(b, "curl", "--silent", "--show-error", "--fail", "--retry", "5", "--http1.1", "--proxy", u.tunnelURL, "--noproxy", "", "--cacert", u.caFile,
		"--header", "Authorization: Bearer "+token, "--header", "Expect:", "--request", "POST", "--upload-file", u.file, uploadProxyURL+"/v1beta1/upload")
	kubectl(b, "-n", v.namespace, "patch", "vm", v.name, "--type=json", "-p", manualStart)
}
