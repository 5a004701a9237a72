package media

import (
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

var loopbackSources = Options{Sources: imagesource.Options{Policy: imagesource.Policy{Loopback: true}}}

// probeFixture counts the probes of an image server. Its clock stands still.
type probeFixture struct {
	*Reconciler
	image  string
	probes atomic.Int64
	// intercept may answer a probe's first request, and then returns true.
	intercept func(http.ResponseWriter, *http.Request) bool
}

func newProbeFixture(t *testing.T) *probeFixture {
	t.Helper()
	f := &probeFixture{intercept: func(http.ResponseWriter, *http.Request) bool { return false }}
	disc := iso.Disc(iso.BIOS, iso.UEFI)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.HasPrefix(r.URL.Path, "/api/"): // the CA bundle
			http.NotFound(w, r)
			return
		case strings.HasPrefix(r.Header.Get("Range"), "bytes=0-"):
			if f.probes.Add(1); f.intercept(w, r) {
				return
			}
		}
		http.ServeContent(w, r, "a.iso", time.Time{}, bytes.NewReader(disc))
	}))
	t.Cleanup(server.Close)
	f.Reconciler, f.image = newTestReconciler(t, server.URL, nil), server.URL+"/a.iso"
	f.ProbeTimeout = poll.Timeout
	f.SetOptions(loopbackSources)
	return f
}

// dryRun returns a VM and the dry run of a request for it.
func (f *probeFixture) dryRun(vm int) (*model.Machine, *BootRequest) {
	m := modeltest.Machine(model.Halted, "ended")
	m.Name = "vm-" + strconv.Itoa(vm)
	request := &BootRequest{Medium: redfish.Medium{Image: f.image, UserName: "reader", Password: "password-A"}}
	request.DryRun = true
	return m, request
}

// check returns the error or the warning of a dry run, or "".
func (f *probeFixture) check(ctx context.Context, vm int) string {
	m, request := f.dryRun(vm)
	if err := f.CheckBootable(ctx, m, request); err != nil {
		return err.Error()
	}
	return request.Check.Warning()
}

func TestDryRunsShareOneProbeForAShortTime(t *testing.T) {
	f := newProbeFixture(t)
	results := make([]string, 100)
	var wg sync.WaitGroup
	for vm := range results {
		wg.Go(func() { results[vm] = f.check(t.Context(), vm) })
	}
	wg.Wait()
	require.Equal(t, make([]string, 100), results)
	require.Empty(t, f.check(t.Context(), 0))
	require.EqualValues(t, 1, f.probes.Load())

	f.Now = func() time.Time { return modeltest.Noon.Add(5 * time.Second) }
	require.Empty(t, f.check(t.Context(), 100))
	require.EqualValues(t, 2, f.probes.Load())
}

func TestOnlyEqualDryRunsShareAProbe(t *testing.T) {
	for name, change := range map[string]func(*probeFixture, *model.Machine, *BootRequest){
		"a real request":    func(_ *probeFixture, _ *model.Machine, r *BootRequest) { r.DryRun = false },
		"another query":     func(_ *probeFixture, _ *model.Machine, r *BootRequest) { r.Medium.Image += "?token=b" },
		"another user":      func(_ *probeFixture, _ *model.Machine, r *BootRequest) { r.Medium.UserName = "other" },
		"another password":  func(_ *probeFixture, _ *model.Machine, r *BootRequest) { r.Medium.Password = "password-B" },
		"no verification":   func(_ *probeFixture, _ *model.Machine, r *BootRequest) { r.Medium.Verify = new(false) },
		"another namespace": func(_ *probeFixture, m *model.Machine, _ *BootRequest) { m.Namespace = "cp2" },
		"a reload":          func(f *probeFixture, _ *model.Machine, _ *BootRequest) { f.SetOptions(loopbackSources) },
		"another CA bundle": func(f *probeFixture, _ *model.Machine, _ *BootRequest) { f.Settings().CertConfigMap = "of-a-chassis" },
	} {
		t.Run(name, func(t *testing.T) {
			f := newProbeFixture(t)
			require.Empty(t, f.check(t.Context(), 0))
			m, request := f.dryRun(1)
			change(f, m, request)
			require.NoError(t, f.CheckBootable(t.Context(), m, request))
			require.EqualValues(t, 2, f.probes.Load())
		})
	}
}

func TestFailedProbeIsSharedUntilAVMTriesAgain(t *testing.T) {
	for _, status := range []int{http.StatusNotFound, http.StatusServiceUnavailable} {
		t.Run(strconv.Itoa(status), func(t *testing.T) {
			f := newProbeFixture(t)
			f.intercept = func(w http.ResponseWriter, _ *http.Request) bool {
				isFirst := f.probes.Load() == 1
				if isFirst {
					w.WriteHeader(status)
				}
				return isFirst
			}
			for vm := range 3 {
				require.Contains(t, f.check(t.Context(), vm), strconv.Itoa(status))
			}
			for _, vm := range []int{2, 1, 0} {
				require.Empty(t, f.check(t.Context(), vm))
			}
			require.EqualValues(t, 2, f.probes.Load())
		})
	}
}

func TestCancelledDryRunDoesNotAffectOthers(t *testing.T) {
	f := newProbeFixture(t)
	started := make(chan struct{})
	f.intercept = func(_ http.ResponseWriter, r *http.Request) bool {
		isFirst := f.probes.Load() == 1
		if isFirst {
			close(started)
			<-r.Context().Done()
		}
		return isFirst
	}
	first, cancelFirst := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	wg.Go(func() { f.check(first, 0) })
	<-started
	var result string
	wg.Go(func() { result = f.check(t.Context(), 1) })

	impatient, cancel := context.WithCancel(t.Context())
	cancel()
	require.Contains(t, f.check(impatient, 2), "could not be checked")
	cancelFirst()
	wg.Wait()
	require.Empty(t, result)
	require.EqualValues(t, 2, f.probes.Load())
}
