package installer

import (
	"context"
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// site is a control plane on the simulator, behind a service without any chassis.
type site struct {
	*declared
	BootOptions
	cluster client.Client
	images  string
	writes  atomic.Int64
}

// newSite has front see each request first; a status other than 0 is the answer.
func newSite(t *testing.T, front func(*http.Request) int) *site {
	t.Helper()
	simulator, err := sim.Start(t.Context(), sim.Options{Delays: &sim.Delays{}})
	require.NoError(t, err)
	t.Cleanup(simulator.Close)
	s, config := &site{declared: declare(t)}, simulator.RESTConfig()
	config.ContentType, config.QPS = "application/json", -1
	s.cluster, err = client.New(config, client.Options{Scheme: hosting.Scheme()})
	require.NoError(t, err)
	s.provision(t)
	service := serviceOn(t, simulator)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			s.writes.Add(1)
		}
		if status := front(r); status != 0 {
			w.WriteHeader(status)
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
	s.images, s.BMC = images.URL, &url.URL{Scheme: "https", Host: server.Listener.Addr().String()}
	s.BootOptions = BootOptions{ISO: images.URL + "/a.iso", TLS: server.Client().Transport.(*http.Transport).TLSClientConfig, Interval: 10 * time.Millisecond}
	return s
}

func passes(*http.Request) int { return 0 }

func (s *site) provision(t *testing.T) {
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

func serviceOn(t *testing.T, simulator *sim.Server) http.Handler {
	t.Helper()
	logger, metrics, ready, sessions := slog.New(slog.DiscardHandler), prometheus.NewRegistry(), make(chan struct{}), auth.NewSessions(auth.SessionOptions{Store: &auth.MemorySessions{}})
	credentials := kubevirt.NewCredentials(kubernetes.NewForConfigOrDie(simulator.RESTConfig()), "kubevirt", logger, nil)
	callers, err := auth.NewAuthenticator(auth.Options{Sessions: sessions, Machines: credentials, Addressed: redfish.Addressed})
	require.NoError(t, err)
	backend, err := kubevirt.New(kubevirt.Options{
		Config: simulator.RESTConfig(), Exposure: auth.NewExposure(nil), Credentials: credentials, Logger: logger, Metrics: metrics, OnReady: func() { close(ready) },
		Media: kubevirt.MediaOptions{Sources: imagesource.Options{Policy: imagesource.Policy{Loopback: true}}}, LookTimeout: time.Minute, ShowTimeout: time.Minute,
	})
	require.NoError(t, err)
	var running sync.WaitGroup
	running.Go(func() { backend.Run(t.Context()) })
	running.Go(func() { credentials.Run(t.Context()) })
	t.Cleanup(running.Wait)
	<-ready
	return redfish.New(redfish.Options{Backend: backend, Authenticator: callers, Sessions: sessions, Logger: logger, Metrics: metrics})
}

// boot returns the progress, with the error behind it.
func (s *site) boot(ctx context.Context, t *testing.T) string {
	t.Helper()
	p, err := s.read(t)
	require.NoError(t, err)
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	var out strings.Builder
	if err := p.Boot(ctx, &out, s.BootOptions); err != nil {
		out.WriteString("error: " + err.Error())
	}
	t.Log(out.String())
	return out.String()
}

// fromCD is the UID of the member's instance, which has booted the image.
func (s *site) fromCD(t *testing.T, index int) string {
	t.Helper()
	var vmi kubevirtv1.VirtualMachineInstance
	poll.Until(t, func() bool {
		return s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.vms[index]), &vmi) == nil && vmi.Annotations[guest.KeyBootedFrom] == markers.CdDisk
	}, time.Minute, 10*time.Millisecond)
	return string(vmi.UID)
}

func (s *site) armed(t *testing.T, index int) bool {
	t.Helper()
	var vm kubevirtv1.VirtualMachine
	require.NoError(t, s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.vms[index]), &vm))
	return vm.Spec.Template.Spec.Domain.RebootPolicy != nil
}

func TestMembersBootTheImageAndAgainOnlyWhenThatIsAllowed(t *testing.T) {
	s := newSite(t, passes)
	require.Equal(t, 3, strings.Count(s.boot(t.Context(), t), "started with the image"))
	first, second, writes := s.fromCD(t, 0), s.fromCD(t, 1), s.writes.Load()
	s.plane.Status.Members[1].Installed, s.Reinstall = true, true
	require.Contains(t, s.boot(t.Context(), t), "prod-1: failed: it is On")
	s.Restart, s.Reinstall = true, false
	require.Regexp(t, "prod-1: failed: it is installed.*\nerror: nothing was changed, because of prod-1$", s.boot(t.Context(), t))
	require.Equal(t, writes, s.writes.Load())
	s.Members, s.Reinstall, s.ISO = []string{"prod-1"}, true, s.images+"/b.iso"
	require.NotContains(t, s.boot(t.Context(), t), "error")
	require.Equal(t, first, s.fromCD(t, 0))
	require.NotEqual(t, second, s.fromCD(t, 1))
}

func TestFailuresAreToldAndLeaveNoOverride(t *testing.T) {
	for want, change := range map[string]func(*site){
		"certificate.*--ca-file":   func(s *site) { s.TLS = nil },
		"refused.*--bmc-url":       func(s *site) { s.BMC.Host = "127.0.0.1:1" },
		"401 Unauthorized":         func(s *site) { s.secrets[0].Data["password"] = []byte("another one") },
		"inserting the image.*404": func(s *site) { s.ISO = s.images + "/missing.iso" },
		// The import can fail before or after the reset.
		"(importing|import of) the image.*404": func(s *site) { s.ISO = s.images + "/vanishing.iso" },
	} {
		t.Run(want, func(t *testing.T) {
			s := newSite(t, passes)
			s.Members = []string{"prod-0"}
			change(s)
			require.Regexp(t, "prod-0: failed: .*"+want, s.boot(t.Context(), t))
			require.False(t, s.armed(t, 0))
		})
	}
}

func TestOthersBootPastARefusedResetAndAnOutage(t *testing.T) {
	var looks atomic.Int64
	s := newSite(t, func(r *http.Request) int {
		switch {
		case strings.Contains(r.URL.Path, "prod-1/Actions"):
			return http.StatusConflict
		case strings.Contains(r.URL.Path, "Task") && looks.Add(1) < 3:
			return http.StatusServiceUnavailable
		}
		return 0
	})
	require.Regexp(t, "(?s)trying again.*error: not booted: prod-1$", s.boot(t.Context(), t))
	require.False(t, s.armed(t, 1))
	s.fromCD(t, 2)
}

func TestAnInterruptedBootGoesOn(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	s := newSite(t, func(r *http.Request) int {
		if strings.Contains(r.URL.Path, "Task") {
			interrupt()
		}
		return 0
	})
	s.Members = []string{"prod-0"}
	require.Contains(t, s.boot(ctx, t), "the BMC goes on")
	s.fromCD(t, 0)
}
