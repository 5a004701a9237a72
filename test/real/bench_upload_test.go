package real

import (
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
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

// BenchmarkUpload compares the transfer with curl's, and the whole command with the same steps in kubectl and curl.
func BenchmarkUpload(b *testing.B) {
	u := newUploadBench(b)
	var transfers, commands timings
	vms := 0
	measure := func(boot func(*vm), transfers, commands *[]float64) {
		vms++
		v := &vm{b, u.cluster, u.namespace, fmt.Sprint("vm-", vms)}
		create(b, v.namespace, vmOptions{diskClass: blockClass, domain: "firmware: {bootloader: {bios: {useSerial: true}}}"}.manifest(v.name))
		v.awaitDisk()
		start := time.Now()
		boot(v)
		*commands = append(*commands, time.Since(start).Seconds())
		sent := u.takeTransfers(1)[0]
		*transfers = append(*transfers, sent.end.Sub(sent.start).Seconds())
		v.resetUntil("ForceOff", "Off")
		kubectl(b, "-n", v.namespace, "delete", "vm,dv", "--all", "--cascade=foreground", "--timeout", timeout.String())
	}
	alternate(5,
		func() { measure(func(v *vm) { u.boot("vm/" + v.name) }, &transfers.product, &commands.product) },
		func() { measure(u.bootManually, &transfers.baseline, &commands.baseline) })
	// The command has no limit: it goes on for up to 10 s, to see whether the image returns to the firmware.
	commands.report(b, "command")
	require.LessOrEqual(b, transfers.report(b, "transfer"), maxRatio)
}

func BenchmarkThreeUploads(b *testing.B) {
	u := newUploadBench(b)
	create(b, u.namespace, fmt.Sprintf(controlPlaneManifest, u.bmc))
	kubectl(b, "-n", u.namespace, "wait", "vcp/etcd", "--for=condition=Provisioned", "--timeout", timeout.String())
	peak := u.boot("etcd")
	run(b, "kubevirt-redfish", "power", "off", "etcd", "-n", u.namespace, "--all", "--force", "--insecure")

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

// uploadBench leads every client to CDI's upload proxy through one HTTP tunnel. That times them alike, and resolves the name in CDI's certificate.
type uploadBench struct {
	*cluster
	b                 *testing.B
	file, caFile      string
	tunnelURL, target string
	transfers         chan transfer
}

func newUploadBench(b *testing.B) *uploadBench {
	b.Helper()
	u := &uploadBench{cluster: newClusterWithConfig(b, gatesOff, "datavolume: {storage_class: lab-block}"), b: b, transfers: make(chan transfer, 100)}
	u.file = largeInstaller(b)
	u.caFile = tempFile(b, kubectl(b, "-n", "cdi", "get", "configmap/cdi-uploadproxy-signer-bundle", "-o", `jsonpath={.data.ca-bundle\.crt}`))
	u.target = kubectl(b, "-n", "cdi", "get", "pods", "-l", "cdi.kubevirt.io=cdi-uploadproxy", "-o", "jsonpath={.items[0].status.podIP}:8443")
	server := httptest.NewServer(http.HandlerFunc(u.tunnel))
	b.Cleanup(server.Close)
	u.tunnelURL = server.URL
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

// boot returns the command's peak resident memory in MiB. It reads that from /proc, since a child's rusage starts at its parent's peak.
func (u *uploadBench) boot(target string) float64 {
	u.b.Helper()
	args := []string{"boot", target, "-n", u.namespace, "--bmc-url", u.bmc, "--iso", u.file, "--uploadproxy-url", uploadProxyURL, "--uploadproxy-ca-file", u.caFile}
	cmd := exec.CommandContext(u.b.Context(), "kubevirt-redfish", append(args, u.loginFlags(u.b)...)...)
	cmd.Env = append(os.Environ(), "HTTPS_PROXY="+u.tunnelURL, "NO_PROXY=10.96.0.0/16")
	var output strings.Builder
	cmd.Stdout, cmd.Stderr = &output, &output
	require.NoError(u.b, cmd.Start())
	var peakKiB float64
	pollUntil(u.b, "the command's exit", func() bool {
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

// bootManually ends when the firmware has started the image.
func (u *uploadBench) bootManually(v *vm) {
	b := u.b
	create(b, v.namespace, manualVolume)
	kubectl(b, "-n", v.namespace, "wait", "dv/manual", "--for=jsonpath={.status.phase}=UploadReady", "--timeout", timeout.String())
	token := kubectl(b, "-n", v.namespace, "create", "--validate=false", "-f", tempFile(b, manualToken), "-o", "jsonpath={.status.token}")
	run(b, "curl", "--silent", "--show-error", "--fail", "--retry", "5", "--http1.1", "--proxy", u.tunnelURL, "--noproxy", "", "--cacert", u.caFile,
		"--header", "Authorization: Bearer "+token, "--header", "Expect:", "--request", "POST", "--upload-file", u.file, uploadProxyURL+"/v1beta1/upload")
	kubectl(b, "-n", v.namespace, "patch", "vm", v.name, "--type=json", "-p", manualStart)
	kubectl(b, "-n", v.namespace, "wait", "vm/"+v.name, "--for=jsonpath={.status.printableStatus}=Running", "--timeout", timeout.String())
	pollUntil(b, "the firmware", func() bool { return strings.Contains(strings.Join(v.serialLogs(), ""), "Booting from DVD/CD") })
}
