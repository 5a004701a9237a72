package members

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/testwait"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func init() { imageProbeTimeout = testwait.Timeout } // a busy machine must not turn a 404 into "unknown"

// testEnv is a simulated control plane behind a service that has no chassis.
type testEnv struct {
	*fixture
	BootOptions
	cluster client.Client
	images  string
	writes  atomic.Int64
	// firstRelease makes the server reject Oem in an action, as the first release did.
	firstRelease atomic.Bool
}

// newTestEnv passes each request to intercept first. A nonzero status becomes the response.
func newTestEnv(t *testing.T, intercept func(*http.Request) int) *testEnv {
	t.Helper()
	return newTestEnvOn(t, "", intercept)
}

// newTestEnvOn takes a release of KubeVirt, and faults that apply from the start.
func newTestEnvOn(t *testing.T, release string, intercept func(*http.Request) int, faults ...sim.Rule) *testEnv {
	t.Helper()
	simulator, err := sim.Start(t.Context(), sim.Options{KubeVirt: release, Gates: map[string]bool{"DeclarativeHotplugVolumes": true}, Delays: &sim.Delays{}})
	require.NoError(t, err)
	for _, fault := range faults {
		simulator.Faults().Add(fault)
	}
	t.Cleanup(simulator.Close)
	s, config := &testEnv{fixture: newFixture(t)}, simulator.RESTConfig()
	config.ContentType, config.QPS = "application/json", -1
	s.cluster, err = client.New(config, client.Options{Scheme: hosting.Scheme()})
	require.NoError(t, err)
	s.provision(t)
	service := startService(t, simulator)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			s.writes.Add(1)
		}
		if status := intercept(r); status != 0 {
			w.WriteHeader(status)
			return
		}
		if s.firstRelease.Load() && rejectOem(w, r) {
			return
		}
		service.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	images := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/missing.iso" || r.URL.Path == "/vanishing.iso" && r.Method == http.MethodGet && r.Header.Get("Range") == "" {
			w.WriteHeader(http.StatusNotFound)
			return
		}
		http.ServeContent(w, r, "", time.Time{}, strings.NewReader("GUEST-CONTENT live\n"+strings.Repeat(" ", 40<<10)))
	}))
	t.Cleanup(images.Close)
	s.images, s.BMC = images.URL, bmc.Service(server.URL)
	s.ISO, s.BMCOptions = images.URL+"/a.iso", BMCOptions{Transport: bmc.Transport{TLS: server.Client().Transport.(*http.Transport).TLSClientConfig}, Interval: 10 * time.Millisecond}
	return s
}

func rejectOem(w http.ResponseWriter, r *http.Request) (rejected bool) {
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	if !bytes.Contains(body, []byte(`"Oem"`)) {
		return false
	}
	http.Error(w, `{"error": {"code": "Base.1.21.ActionParameterUnknown"}}`, http.StatusBadRequest)
	return true
}

func passThrough(*http.Request) int { return 0 }

func (s *testEnv) provision(t *testing.T) {
	t.Helper()
	hashes := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "kubevirt", Name: markers.CredentialsSecret}, Data: map[string][]byte{}}
	for i, vm := range s.vms {
		require.NoError(t, s.cluster.Create(t.Context(), vmpolicy.DataVolumes(s.plane, i)[0]))
		require.NoError(t, s.cluster.Create(t.Context(), vm))
		hash, err := bcrypt.GenerateFromPassword(s.secrets[i].Data["password"], bcrypt.MinCost)
		require.NoError(t, err)
		hashes.Data[string(vm.UID)], err = json.Marshal(markers.BMCCredentials{Version: 1, Namespace: vm.Namespace, Name: vm.Name, Username: vm.Name, Hash: string(hash)})
		require.NoError(t, err)
	}
	require.NoError(t, s.cluster.Create(t.Context(), hashes))
}

func startService(t *testing.T, simulator *sim.Server) http.Handler {
	t.Helper()
	logger, metrics, ready, sessions := slog.New(slog.DiscardHandler), prometheus.NewRegistry(), make(chan struct{}), auth.NewSessions(auth.SessionOptions{Store: &auth.MemorySessions{}})
	credentials := kubevirt.NewCredentials(kubernetes.NewForConfigOrDie(simulator.RESTConfig()), "kubevirt", logger, nil)
	authenticator, err := auth.NewAuthenticator(auth.Options{Sessions: sessions, Machines: credentials, Addressed: redfish.Addressed})
	require.NoError(t, err)
	backend, err := kubevirt.New(kubevirt.Options{
		Config: simulator.RESTConfig(), Exposure: auth.NewExposure(nil), Credentials: credentials, Logger: logger, Metrics: metrics, OnReady: func() { close(ready) },
		Media: kubevirt.MediaOptions{Sources: imagesource.Options{Policy: imagesource.Policy{Loopback: true}}}, LookTimeout: testwait.Timeout, ShowTimeout: testwait.Timeout,
	})
	require.NoError(t, err)
	var running sync.WaitGroup
	running.Go(func() { backend.Run(t.Context()) })
	running.Go(func() { credentials.Run(t.Context()) })
	t.Cleanup(running.Wait)
	<-ready
	return redfish.New(redfish.Options{Backend: backend, Authenticator: authenticator, Sessions: sessions, Logger: logger, Metrics: metrics})
}

// boot returns the progress output, followed by the error.
func (s *testEnv) boot(ctx context.Context, t *testing.T) string {
	t.Helper()
	return s.output(ctx, t, func(ctx context.Context, p *ControlPlane, out *strings.Builder) error {
		return p.Boot(ctx, out, s.BootOptions)
	})
}

// waitForCDBoot returns the UID of the member's VMI once it has booted the image.
func (s *testEnv) waitForCDBoot(t *testing.T, index int) string {
	t.Helper()
	var vmi kubevirtv1.VirtualMachineInstance
	poll.Until(t, func() bool {
		return s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.vms[index]), &vmi) == nil && vmi.Annotations[guest.KeyBootedFrom] == markers.CdDisk
	}, testwait.Timeout, 10*time.Millisecond)
	return string(vmi.UID)
}

func (s *testEnv) hasOverride(t *testing.T, index int) bool {
	t.Helper()
	var vm kubevirtv1.VirtualMachine
	require.NoError(t, s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.vms[index]), &vm))
	return vm.Spec.Template.Spec.Domain.RebootPolicy != nil
}

func TestBootingAgainRequiresRestartAndReinstall(t *testing.T) {
	s := newTestEnv(t, passThrough)
	require.Equal(t, 3, strings.Count(s.boot(t.Context(), t), "started with the image"))
	first, second, writes := s.waitForCDBoot(t, 0), s.waitForCDBoot(t, 1), s.writes.Load()
	s.plane.Status.Members[1].Installed, s.Reinstall = true, true
	require.Contains(t, s.boot(t.Context(), t), "prod-1: failed: power state is On")
	s.Restart, s.Reinstall = true, false
	require.Regexp(t, "prod-1: failed: already installed.*\nerror: nothing was changed; checks failed for prod-1$", s.boot(t.Context(), t))
	require.Equal(t, writes, s.writes.Load())
	s.Members, s.Reinstall, s.ISO = []string{"prod-1"}, true, s.images+"/b.iso"
	require.NotContains(t, s.boot(t.Context(), t), "error")
	require.Equal(t, first, s.waitForCDBoot(t, 0))
	require.NotEqual(t, second, s.waitForCDBoot(t, 1))
}

func TestBootOverwritesDisksThatMayHoldDataOnlyWithReinstall(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.addRootClaim(0, "")                       // retained from a release without records
	s.addRootClaim(1, `{"v":1,"state":"Used"}`) // restored
	out := s.boot(t.Context(), t)
	require.Contains(t, out, "prod-0: failed: its disks may hold data")
	require.Contains(t, out, "prod-1: failed: its disks may hold data")
	require.Zero(t, s.writes.Load())
	s.Reinstall = true
	require.Equal(t, 3, strings.Count(s.boot(t.Context(), t), "started with the image"))
}

func TestFailuresAreReportedAndClearTheOverride(t *testing.T) {
	for want, change := range map[string]func(*testEnv){
		"certificate.*--ca-file":          func(s *testEnv) { s.TLS = nil },
		"refused.*--bmc-url":              func(s *testEnv) { s.BMC = "https://127.0.0.1:1" },
		"401 Unauthorized":                func(s *testEnv) { s.secrets[0].Data["password"] = []byte("another one") },
		"failed to insert the image.*404": func(s *testEnv) { s.ISO = s.images + "/missing.iso" },
		// The import can fail before or after the reset.
		"import (of )?the image.*404": func(s *testEnv) { s.ISO = s.images + "/vanishing.iso" },
	} {
		t.Run(want, func(t *testing.T) {
			s := newTestEnv(t, passThrough)
			s.Members = []string{"prod-0"}
			change(s)
			require.Regexp(t, "prod-0: failed: .*"+want, s.boot(t.Context(), t))
			require.False(t, s.hasOverride(t, 0))
		})
	}
}

func TestOtherMembersBootDespiteRejectedResetAndOutage(t *testing.T) {
	var polls atomic.Int64
	s := newTestEnv(t, func(r *http.Request) int {
		switch {
		case strings.Contains(r.URL.Path, "prod-1/Actions"):
			return http.StatusConflict
		case strings.Contains(r.URL.Path, "Task") && polls.Add(1) < 3:
			return http.StatusServiceUnavailable
		}
		return 0
	})
	require.Regexp(t, "(?s)retrying.*error: failed to boot prod-1$", s.boot(t.Context(), t))
	require.False(t, s.hasOverride(t, 1))
	s.waitForCDBoot(t, 2)
}

func TestInterruptedBootContinues(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	s := newTestEnv(t, func(r *http.Request) int {
		if strings.Contains(r.URL.Path, "Task") {
			interrupt()
		}
		return 0
	})
	s.Members = []string{"prod-0"}
	require.Contains(t, s.boot(ctx, t), "the BMC will still start the VM")
	s.waitForCDBoot(t, 0)
}

func TestCheckBootFindsAnUntrustedBMCAndAMissingImage(t *testing.T) {
	s := newTestEnv(t, passThrough)
	plane, err := s.read(t)
	require.NoError(t, err)
	require.NoError(t, plane.CheckBoot(t.Context(), s.BootOptions))
	require.ErrorContains(t, plane.CheckBoot(t.Context(), BootOptions{ISO: s.ISO}), "--ca-file")
	require.ErrorContains(t, plane.CheckBoot(t.Context(), BootOptions{ISO: s.images + "/missing.iso", BMCOptions: s.BMCOptions}), "404")
	require.Zero(t, s.writes.Load())
}

func TestAWrongURLLeavesTheImageOfARunningInstaller(t *testing.T) {
	for name, firstRelease := range map[string]bool{"this release": false, "a server without Replace": true} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t, passThrough)
			s.firstRelease.Store(firstRelease)
			s.Members = []string{"prod-0"}
			require.NotContains(t, s.boot(t.Context(), t), "error")
			running := s.waitForCDBoot(t, 0)

			s.Restart = true
			s.ISO = s.images + "/missing.iso"
			require.Regexp(t, "failed to insert the image.*404", s.boot(t.Context(), t))
			require.Contains(t, s.powerStatus(t), s.images+"/a.iso")
			require.Equal(t, running, s.waitForCDBoot(t, 0))

			s.ISO = s.images + "/b.iso"
			require.NotContains(t, s.boot(t.Context(), t), "error")
			require.Contains(t, s.powerStatus(t), s.ISO)
		})
	}
}

func TestAConflictWithAnotherCauseEjectsNothing(t *testing.T) {
	var ejections atomic.Int64
	s := newTestEnv(t, func(r *http.Request) int {
		if strings.HasSuffix(r.URL.Path, "EjectMedia") {
			ejections.Add(1)
		}
		if strings.HasSuffix(r.URL.Path, "InsertMedia") {
			return http.StatusConflict
		}
		return 0
	})
	require.Contains(t, s.boot(t.Context(), t), "failed to insert the image: BMC returned 409")
	require.Zero(t, ejections.Load())
}

func TestEveryRequestThatIsSafeToRepeatOutlastsAnOutage(t *testing.T) {
	var seen sync.Map
	s := newTestEnv(t, func(r *http.Request) int {
		if _, repeated := seen.LoadOrStore(r.Method+r.URL.Path, true); !repeated {
			return http.StatusServiceUnavailable
		}
		return 0
	})
	s.Members = []string{"prod-0"}
	require.Regexp(t, "(?s)retrying: BMC returned 503.*started with the image\n$", s.boot(t.Context(), t))
	s.waitForCDBoot(t, 0)
	seen.Clear()
	require.Regexp(t, "prod-0: ejected\n$", s.eject(t, true))
	seen.Clear()
	require.Regexp(t, "prod-0: Off\n$", s.power(t, redfish.ResetForceOff))
}

// A restart that was answered with 503 may have happened. A second one would find the override spent and boot the disk.
func TestARestartIsNeverRepeated(t *testing.T) {
	var failing atomic.Bool
	var resets atomic.Int64
	s := newTestEnv(t, func(r *http.Request) int {
		if failing.Load() && strings.HasSuffix(r.URL.Path, "ComputerSystem.Reset") {
			resets.Add(1)
			return http.StatusServiceUnavailable
		}
		return 0
	})
	s.Members = []string{"prod-0"}
	require.NotContains(t, s.power(t, redfish.ResetOn), "error")
	failing.Store(true)
	s.Restart = true
	require.Contains(t, s.boot(t.Context(), t), "failed to send reset ForceRestart: BMC returned 503")
	require.False(t, s.hasOverride(t, 0))
	require.Contains(t, s.power(t, redfish.ResetGracefulRestart), "failed: BMC returned 503 Service Unavailable; the restart may have happened")
	require.EqualValues(t, 2, resets.Load())
}

func TestNotImplementedEndsTheWait(t *testing.T) {
	var polls atomic.Int64
	s := newTestEnv(t, func(r *http.Request) int {
		if strings.Contains(r.URL.Path, "Task") && polls.Add(1) == 1 {
			return http.StatusNotImplemented
		}
		return 0
	})
	s.Members = []string{"prod-0"}
	require.Contains(t, s.boot(t.Context(), t), "failed to import the image: BMC returned 501")
}
