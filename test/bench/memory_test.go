package bench

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	// maxLoadedRSS is the limit in bytes with 1,000 VMs under load. It includes the resident pages of the program's file.
	maxLoadedRSS = 100 << 20
	// maxProgramSize is the limit in bytes for the stripped program.
	maxProgramSize = 52_000_000
	// maxHeapPerVM is the limit in bytes for a VM and its VMI.
	maxHeapPerVM = 5 << 10
	// maxResponseCacheHeap is independent of the number of VMs and of a System's size: the cache's 10 MiB, plus the
	// matched routes and a margin.
	maxResponseCacheHeap = 13 << 20
)

// BenchmarkProgramSize measures the file of the stripped program.
func BenchmarkProgramSize(b *testing.B) {
	file, err := os.Stat(string(harness.Product(b)))
	require.NoError(b, err)
	b.ReportMetric(0, "ns/op")
	record("stripped program, MB", "%.1f", float64(file.Size())/1e6)
	checkRatio(b, "stripped program / 52 MB", float64(file.Size())/maxProgramSize, 1)
}

// BenchmarkResident measures the peak RSS of the binary with 1,000 VMs, while clients read every system and the
// collection as fast as they can.
func BenchmarkResident(b *testing.B) {
	m := fleet{count: 1000, namespaces: 4}
	p := startProduct(b, "--config", writeConfig(b, m.allNamespaces(), newKeyPair(b)), "--kubeconfig", startCluster(b, m))
	requests := [][]byte{encodeGet("/redfish/v1/Systems", userAll)}
	for i := range m.count {
		requests = append(requests, encodeGet(m.systemPath(i), userAll))
	}
	connect(b, p.address).run(b, 200*len(requests), requests...)

	peak := p.memory(b, "VmHWM")
	b.ReportMetric(0, "ns/op")
	record("1,000 VMs under load: peak resident MiB, and the program's file within it", "%d and %d", peak>>20, p.memory(b, "RssFile")>>20)
	checkRatio(b, "1,000 VMs under load: peak RSS / 100 MiB", float64(peak)/maxLoadedRSS, 1)
}

// BenchmarkHeap measures the live heap of the real cache and service with 5,000 VMs, after the initial sync and after
// every system has been read.
func BenchmarkHeap(b *testing.B) {
	m := fleet{count: 5000, namespaces: 1}
	cache := startRole(b, "cache", startCluster(b, m), strconv.Itoa(m.count), strconv.Itoa(m.namespaces))
	var empty, full, crawled, recrawled int
	for _, heap := range []*int{&empty, &full, &crawled, &recrawled} {
		cache.readReport(b, heap)
	}
	perVM := float64(full-empty) / float64(m.count)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(perVM/1024, "KiB/machine")
	record("heap per VM with 5,000 VMs, KiB", "%.2f", perVM/1024)
	checkRatio(b, "heap per VM / 5 KiB", perVM/maxHeapPerVM, 1)
	record("response cache after reading every system, MiB", "%.1f", float64(crawled-full)/(1<<20))
	checkRatio(b, "response cache / 13 MiB", float64(crawled-full)/maxResponseCacheHeap, 1)
	checkRatio(b, "heap after second read of every system / after first", float64(recrawled)/float64(crawled), 1.05)
}

// fillCache is the role that runs the cache and service without a listener. It reports its heap when empty, when
// synced, and after each of two reads of all systems.
func fillCache(ctx context.Context, args []string, report func(any)) {
	m := parseFleet(args[1:])
	service, backend := newService(args[0], m.allNamespaces())
	report(liveHeap())
	var running sync.WaitGroup
	running.Go(func() { backend.Run(ctx) })
	for poll := time.NewTicker(pollInterval); !backend.Ready(); {
		<-poll.C
	}
	report(liveHeap())
	for range 2 {
		for i := range m.count {
			r := httptest.NewRequestWithContext(ctx, http.MethodGet, m.systemPath(i), nil)
			r.SetBasicAuth(userAll, password)
			w := httptest.NewRecorder()
			if service.ServeHTTP(w, r); w.Code != http.StatusOK {
				panic(w.Body.String())
			}
		}
		report(liveHeap())
	}
	running.Wait()
	runtime.KeepAlive(service)
}

// liveHeap returns the bytes of reachable objects.
func liveHeap() uint64 {
	for range 3 { // sync.Pool contents survive one collection
		runtime.GC()
	}
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return stats.HeapAlloc
}

// newService wires backend, accounts and service as the binary does.
func newService(kubeconfig string, namespaces []string) (*redfish.Service, *kubevirt.Backend) {
	config, err := harness.ReadKubeconfig(kubeconfig)
	must(err)
	chassis := make([]auth.Chassis, len(namespaces))
	for i, namespace := range namespaces {
		chassis[i] = auth.Chassis{Name: auth.ChassisName(namespace), Namespace: namespace}
	}
	secret, err := auth.PlainPassword(password)
	must(err)
	sessions := auth.NewSessions(auth.SessionOptions{})
	authenticator, err := auth.NewAuthenticator(auth.Options{Sessions: sessions})
	must(err)
	accounts := auth.NewAccounts(authenticator, nil, nil)
	must(accounts.Configure([]auth.Account{{Name: userAll, Password: secret, Role: auth.Administrator, Grants: auth.NewGrants(auth.AllChassis)}}))
	logger, registry := slog.New(slog.NewJSONHandler(io.Discard, nil)), prometheus.NewRegistry()
	backend, err := kubevirt.New(kubevirt.Options{Config: config, Exposure: auth.NewExposure(chassis), Logger: logger, Metrics: registry})
	must(err)
	return redfish.New(redfish.Options{
		Backend: backend, Authenticator: authenticator, Sessions: sessions, Accounts: accounts, Logger: logger, Metrics: registry, UUID: "5f0c6d42-3b7e-4d29-9d7e-0f5a4a0a3f11", Version: "bench",
		Host: redfish.Host{Name: "localhost", Port: 8443}, PlatformVersion: backend.KubeVirtVersion, Restart: func() {},
		Consoles: redfish.ConsoleOptions{Enabled: true},
	}), backend
}

// BenchmarkAllocations counts the allocations that a GET of a system adds to those of net/http.
func BenchmarkAllocations(b *testing.B) {
	m := fleet{count: 10, namespaces: 1}
	service, backend := newService(startCluster(b, m), m.allNamespaces())
	ctx, stop := context.WithCancel(b.Context())
	var running sync.WaitGroup
	running.Go(func() { backend.Run(ctx) })
	defer func() { stop(); running.Wait() }()
	harness.Eventually(b, backend.Ready)
	for name, authorize := range map[string]func(*http.Request){
		"Basic auth": func(r *http.Request) { r.SetBasicAuth(userAll, password) },
		"token":      func(r *http.Request) { r.Header.Set("X-Auth-Token", createSession(b, service)) },
	} {
		r := httptest.NewRequestWithContext(ctx, http.MethodGet, m.systemPath(0), nil)
		authorize(r)
		w := &discard{header: http.Header{}}
		allocations := testing.AllocsPerRun(1000, func() { service.ServeHTTP(w, r) })
		require.Equal(b, http.StatusOK, w.status)
		b.ReportMetric(allocations, "allocs/request")
		requireCount(b, "allocations per GET of a system with "+name, 5, int(allocations))
	}
	b.ReportMetric(0, "ns/op")
}

// createSession returns the token of a new session.
func createSession(b *testing.B, service http.Handler) string {
	b.Helper()
	w := httptest.NewRecorder()
	service.ServeHTTP(w, httptest.NewRequestWithContext(b.Context(), http.MethodPost, sessionsPath, strings.NewReader(loginBody)))
	require.Equal(b, http.StatusCreated, w.Code)
	return w.Header().Get("X-Auth-Token")
}

// The request that creates a session for userAll.
const (
	sessionsPath = "/redfish/v1/SessionService/Sessions"
	loginBody    = `{"UserName":"` + userAll + `","Password":"` + password + `"}`
)

// discard is a ResponseWriter that allocates nothing.
type discard struct {
	header http.Header
	status int
}

func (d *discard) Header() http.Header         { return d.header }
func (d *discard) WriteHeader(status int)      { d.status = status }
func (d *discard) Write(b []byte) (int, error) { return len(b), nil }
