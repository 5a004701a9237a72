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
	// maxProgramSize is the limit in bytes for the stripped program, 10% above its size. A call that can reach a method
	// by its name, as text/template does, makes the linker keep every exported method and exceeds it.
	maxProgramSize = 55_750_000
	// maxHeapPerVM is the limit in bytes for a VM and its VMI, about 10% above what they take.
	maxHeapPerVM = 5.5 * (1 << 10)
	// maxResponseCacheHeap is independent of the number of VMs and of a System's size: the cache's 10 MiB, plus the
	// matched routes and a margin.
	maxResponseCacheHeap = 13 << 20
)

// TestProgramSize measures the file of the stripped program.
func TestProgramSize(t *testing.T) {
	skipIfShort(t)
	file, err := os.Stat(string(harness.Product(t)))
	require.NoError(t, err)
	checkRatio(t, "stripped program, MB", float64(file.Size())/1e6, maxProgramSize/1e6)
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

// TestHeap measures the live heap of the real cache and service with 5,000 VMs, after the initial sync and after
// every system has been read.
func TestHeap(t *testing.T) {
	skipIfShort(t)
	m := fleet{count: 5000, namespaces: 1}
	cache := startRole(t, "cache", startCluster(t, m), strconv.Itoa(m.count), strconv.Itoa(m.namespaces))
	var empty, full, crawled, recrawled int
	for _, heap := range []*int{&empty, &full, &crawled, &recrawled} {
		cache.readReport(t, heap)
	}
	perVM := float64(full-empty) / float64(m.count)
	checkRatio(t, "heap per VM with 5,000 VMs, KiB", perVM/(1<<10), maxHeapPerVM/(1<<10))
	checkRatio(t, "response cache after reading every system, MiB", float64(crawled-full)/(1<<20), maxResponseCacheHeap/(1<<20))
	checkRatio(t, "heap after second read of every system / after first", float64(recrawled)/float64(crawled), 1.05)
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

// TestAllocations counts the allocations that a GET of a system adds to those of net/http.
func TestAllocations(t *testing.T) {
	skipIfShort(t)
	m := fleet{count: 10, namespaces: 1}
	service, backend := newService(startCluster(t, m), m.allNamespaces())
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { backend.Run(ctx) })
	defer func() { stop(); running.Wait() }()
	harness.Eventually(t, backend.Ready)
	for name, authorize := range map[string]func(*http.Request){
		"Basic auth": func(r *http.Request) { r.SetBasicAuth(userAll, password) },
		"token":      func(r *http.Request) { r.Header.Set("X-Auth-Token", createSession(t, service)) },
	} {
		r := httptest.NewRequestWithContext(ctx, http.MethodGet, m.systemPath(0), nil)
		authorize(r)
		w := &discard{header: http.Header{}}
		checkCounts(t, func() []count {
			allocations := testing.AllocsPerRun(1000, func() { service.ServeHTTP(w, r) })
			require.Equal(t, http.StatusOK, w.status)
			return []count{{"allocations per GET of a system with " + name, 5, int(allocations)}}
		})
	}
}

// createSession returns the token of a new session.
func createSession(t *testing.T, service http.Handler) string {
	t.Helper()
	w := httptest.NewRecorder()
	service.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodPost, sessionsPath, strings.NewReader(loginBody)))
	require.Equal(t, http.StatusCreated, w.Code)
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
