package vm

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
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
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/list"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members/memberstest"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	chart "github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func init() {
	imageProbeTimeout = poll.Timeout // a busy machine must not turn a 404 into "unknown"
	firmwareTimeout = 0              // most tests need not wait for the log
	pollInterval = 10 * time.Millisecond
}

var loopbackMedia = kubevirt.MediaOptions{Sources: imagesource.Options{Policy: imagesource.Policy{Loopback: true}}}

// testEnv is a simulated control plane behind a real service. Commands see the fixture's view of the members, and the
// simulator's of all other VMs.
type testEnv struct {
	*memberstest.Fixture
	installation *chart.Installation
	simulator    *sim.Server
	backend      *kubevirt.Backend
	service      http.Handler
	cluster      client.Client
	// images is the URL of a web server, and iso the value of --iso.
	images, iso string
	// writes counts the requests that are neither reads nor dry runs.
	writes atomic.Int64
	// slow is closed to let imports of /slow.iso proceed.
	slow        chan struct{}
	planeDenied bool
	// environment holds the commands' variables.
	environment map[string]string
	// stderr is that of the last command.
	stderr strings.Builder
	// ask stands for a terminal. It may be nil.
	ask cmdutil.Asker
}

// newTestEnv makes the test parallel. It passes each request to intercept first. A nonzero status becomes the response.
func newTestEnv(t *testing.T, intercept func(*http.Request) int) *testEnv {
	t.Helper()
	t.Parallel()
	return newTestEnvOn(t, "", intercept)
}

// newTestEnvOn takes a release of KubeVirt, and faults that apply from the start. It does not call t.Parallel.
func newTestEnvOn(t *testing.T, release string, intercept func(*http.Request) int, faults ...sim.Rule) *testEnv {
	t.Helper()
	simulator, err := sim.Start(t.Context(), sim.Options{KubeVirt: release, Gates: map[string]bool{"DeclarativeHotplugVolumes": true}, Delays: &sim.Delays{}})
	require.NoError(t, err)
	for _, fault := range faults {
		simulator.Faults().Add(fault)
	}
	t.Cleanup(simulator.Close)
	s, config := &testEnv{Fixture: memberstest.New(t), simulator: simulator, slow: make(chan struct{})}, simulator.RESTConfig()
	config.ContentType, config.QPS = "application/json", -1
	s.cluster, err = client.New(config, client.Options{Scheme: hosting.Scheme()})
	require.NoError(t, err)
	s.provision(t)
	for i := range s.VMs {
		s.report(t, i, func(*record.MemberReport) {})
	}
	s.service, s.backend = startService(t, simulator)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if isWrite(r) {
			s.writes.Add(1)
		}
		if status := intercept(r); status != 0 {
			w.WriteHeader(status)
			return
		}
		s.service.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	images := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		isImport := r.Method == http.MethodGet && r.Header.Get("Range") == ""
		if r.URL.Path == "/slow.iso" && isImport {
			select {
			case <-s.slow:
			case <-t.Context().Done():
			}
		}
		if r.URL.Path == "/missing.iso" || r.URL.Path == "/vanishing.iso" && isImport {
			w.WriteHeader(http.StatusNotFound)
			return
		}
		http.ServeContent(w, r, "", time.Time{}, strings.NewReader("GUEST-CONTENT live\n"+strings.Repeat(" ", 40<<10)))
	}))
	t.Cleanup(images.Close)
	s.images = images.URL
	s.iso = images.URL + "/a.iso"
	s.install(server)
	return s
}

// install publishes the server's address and certificate.
func (s *testEnv) install(server *httptest.Server) {
	s.installation = chart.NewInstallation("bmc", certificateOf(server))
	s.installation.Expose(server.Listener.Addr().String())
	for i, vm := range s.VMs {
		s.Plane.Status.Members[i].BMCAddress = bmc.AddressOf(bmc.Service(server.URL), vm.Namespace, vm.Name).String()
	}
}

func certificateOf(server *httptest.Server) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
}

func isWrite(r *http.Request) bool {
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	return r.Method != http.MethodGet && !bytes.Contains(body, []byte("DryRun"))
}

func isBoot(r *http.Request) bool {
	return strings.HasSuffix(r.URL.Path, oem.BootImage) && isWrite(r)
}

func passThrough(*http.Request) int { return 0 }

func respondIf(status int, matches func(*http.Request) bool) func(*http.Request) int {
	return func(r *http.Request) int {
		if matches(r) {
			return status
		}
		return 0
	}
}

func (s *testEnv) provision(t *testing.T) {
	t.Helper()
	hashes := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "kubevirt", Name: markers.CredentialsSecret}, Data: map[string][]byte{}}
	for i, vm := range s.VMs {
		require.NoError(t, s.cluster.Create(t.Context(), vmpolicy.DataVolumes(s.Plane, i)[0]))
		require.NoError(t, s.cluster.Create(t.Context(), vm))
		hash, err := bcrypt.GenerateFromPassword(s.Secrets[i].Data["password"], bcrypt.MinCost)
		require.NoError(t, err)
		hashes.Data[string(vm.UID)], err = json.Marshal(markers.BMCCredentials{Version: 1, Namespace: vm.Namespace, Name: vm.Name, Username: vm.Name, Hash: string(hash)})
		require.NoError(t, err)
	}
	require.NoError(t, s.cluster.Create(t.Context(), hashes))
}

// report does what the controller would for a member. By default the member is in its first installation.
func (s *testEnv) report(t *testing.T, index int, change func(*record.MemberReport)) {
	t.Helper()
	vm := s.VMs[index].DeepCopy()
	var claim corev1.PersistentVolumeClaim
	poll.Until(t, func() bool {
		return s.cluster.Get(t.Context(), client.ObjectKey{Namespace: vm.Namespace, Name: vmpolicy.RootClaim(vm)}, &claim) == nil
	}, poll.Timeout, pollInterval)
	var vmi kubevirtv1.VirtualMachineInstance
	require.NoError(t, client.IgnoreNotFound(s.cluster.Get(t.Context(), client.ObjectKeyFromObject(vm), &vmi)))
	soon := time.Now().Add(time.Hour) // so that any VMI is the first
	report := record.MemberReport{
		VM: string(vm.UID), VMI: string(vmi.UID), ControlPlane: "prod", Members: []string{"prod-0", "prod-1", "prod-2"}, Phase: record.MemberInstalling,
		Unused: &record.UnusedDisks{Claims: map[string]string{claim.Name: string(claim.UID)}, Since: soon, Until: soon},
	}
	change(&report)
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, record.MemberAnnotation, report)
	require.NoError(t, s.cluster.Patch(t.Context(), vm, client.RawPatch(types.MergePatchType, patch)))
}

// awaitSystem waits until the service's cache has caught up.
func (s *testEnv) awaitSystem(t *testing.T, name string, condition func(computerSystem) bool) {
	t.Helper()
	poll.Until(t, func() bool {
		request, response := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/redfish/v1/Systems/default."+name, nil), httptest.NewRecorder()
		request.SetBasicAuth("admin", chart.AdminPassword)
		s.service.ServeHTTP(response, request)
		var system computerSystem
		return json.Unmarshal(response.Body.Bytes(), &system) == nil && response.Code == http.StatusOK && condition(system)
	}, poll.Timeout, pollInterval)
}

// markUsed reports that a member's disks may contain data.
func (s *testEnv) markUsed(t *testing.T, index int) {
	t.Helper()
	s.report(t, index, func(r *record.MemberReport) { r.Unused = nil })
	s.awaitSystem(t, s.VMs[index].Name, func(r computerSystem) bool { return r.hasRisk(risk.DataOverwritten) })
}

func startService(t *testing.T, simulator *sim.Server) (http.Handler, *kubevirt.Backend) {
	t.Helper()
	logger, metrics, ready, sessions := slog.New(slog.DiscardHandler), prometheus.NewRegistry(), make(chan struct{}), auth.NewSessions(auth.SessionOptions{Store: &auth.MemorySessions{}})
	credentials := kubevirt.NewCredentials(kubernetes.NewForConfigOrDie(simulator.RESTConfig()), "kubevirt", logger, nil)
	hash, err := bcrypt.GenerateFromPassword([]byte(chart.AdminPassword), bcrypt.MinCost)
	require.NoError(t, err)
	password, err := auth.HashedPassword(string(hash))
	require.NoError(t, err)
	directory, err := auth.NewDirectory(auth.Account{Name: "admin", Password: password, Role: auth.Administrator, Grants: auth.NewGrants(auth.AllChassis)})
	require.NoError(t, err)
	authenticator, err := auth.NewAuthenticator(auth.Options{Sessions: sessions, Machines: credentials, Addressed: redfish.Addressed})
	require.NoError(t, err)
	authenticator.SetDirectory(directory)
	backend, err := kubevirt.New(kubevirt.Options{
		Config: simulator.RESTConfig(), Exposure: auth.NewExposure([]auth.Chassis{{Name: "default", Namespace: "default", Labels: map[string]string{"redfish-enabled": "true"}}}), Credentials: credentials, Logger: logger, Metrics: metrics, OnReady: func() { close(ready) },
		Media: loopbackMedia, LookTimeout: poll.Timeout, ShowTimeout: poll.Timeout,
	})
	require.NoError(t, err)
	var running sync.WaitGroup
	running.Go(func() { backend.Run(t.Context()) })
	running.Go(func() { credentials.Run(t.Context()) })
	t.Cleanup(running.Wait)
	<-ready
	return redfish.New(redfish.Options{Backend: backend, Authenticator: authenticator, Sessions: sessions, Logger: logger, Metrics: metrics}), backend
}

func (s *testEnv) connect(context.Context, kubeconfig.Flags) (*cmdutil.Connection, error) {
	c := s.installation.AddTo(s.Builder()).WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			switch {
			case strings.HasPrefix(key.Name, "plain") && !isPlane(o):
				return s.cluster.Get(ctx, key, o)
			case s.planeDenied && isPlane(o):
				return apierrors.NewForbidden(schema.GroupResource{}, key.Name, errors.New("no role"))
			default:
				return c.Get(ctx, key, o)
			}
		},
		List: func(ctx context.Context, c client.WithWatch, into client.ObjectList, options ...client.ListOption) error {
			if _, ok := into.(*kubevirtv1.VirtualMachineList); ok {
				return s.cluster.List(ctx, into, options...)
			}
			return c.List(ctx, into, options...)
		},
		Patch: func(ctx context.Context, _ client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			return s.cluster.Patch(ctx, o, patch, options...)
		},
	})
	return &cmdutil.Connection{Cluster: kubeconfig.Cluster{Config: s.simulator.RESTConfig(), Namespace: "default"}, Client: c.Build()}, nil
}

func isPlane(o client.Object) bool {
	_, ok := o.(*v1alpha1.VirtualizedControlPlane)
	return ok
}

// run returns a command's standard output, followed by its error.
func (s *testEnv) run(t *testing.T, line string) string {
	t.Helper()
	return s.runWith(t.Context(), t, line)
}

func (s *testEnv) runWith(ctx context.Context, t *testing.T, line string) string {
	t.Helper()
	return s.runUntil(ctx, t, line, "text that is never printed")
}

// runUntil presses Ctrl-C when the command prints the text.
func (s *testEnv) runUntil(ctx context.Context, t *testing.T, line, text string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(ctx, poll.Timeout)
	defer cancel()
	f := cmdutil.Factory{Connect: s.connect, Ask: s.ask, Env: func(name string) (string, bool) { return s.environment[name], s.environment[name] != "" }}
	root := &cobra.Command{SilenceErrors: true, SilenceUsage: true}
	root.AddCommand(NewBootCommand(f), NewPowerCommand(f), NewEjectCommand(f), list.NewCommand(f), newCheckCommand(f), newInstallCommand(f))
	var out strings.Builder
	root.SetOut(cancelOn{text, &out, cancel})
	s.stderr.Reset()
	root.SetErr(io.MultiWriter(t.Output(), &s.stderr))
	root.SetIn(strings.NewReader(""))
	root.SetArgs(strings.Fields(line))
	if err := root.ExecuteContext(ctx); err != nil {
		out.WriteString("error: " + err.Error())
	}
	t.Log(line + "\n" + out.String())
	return out.String()
}

// newCheckCommand runs the check that precedes the replacement of prod-0.
func newCheckCommand(f cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{Use: "check"}
	installer := NewInstaller(f, cmd)
	cmd.Args = func(*cobra.Command, []string) error { return installer.Validate(cmd) }
	return f.WithCluster(cmd, cmdutil.ClusterCommand{Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		unchecked, err := installer.Check(ctx, cmd, c, MemberKey{ControlPlane: "prod", Name: "prod-0"})
		cmd.Print(unchecked)
		return err
	}})
}

// newInstallCommand runs the boot that ends the replacement of prod-0.
func newInstallCommand(f cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{Use: "install"}
	installer := NewInstaller(f, cmd)
	cmd.Args = func(*cobra.Command, []string) error { return installer.Validate(cmd) }
	return f.WithCluster(cmd, cmdutil.ClusterCommand{Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		return installer.Boot(ctx, cmd, c, MemberKey{ControlPlane: "prod", Name: "prod-0"})
	}})
}

func (s *testEnv) boot(t *testing.T, arguments string) string {
	t.Helper()
	return s.run(t, "boot --iso "+s.iso+" "+arguments)
}

// cancelOn cancels a command when it prints text.
type cancelOn struct {
	text   string
	out    *strings.Builder
	cancel func()
}

func (c cancelOn) Write(line []byte) (int, error) {
	if strings.Contains(string(line), c.text) {
		c.cancel()
	}
	return c.out.Write(line)
}

// waitForCDBoot returns the UID of the member's VMI once it has booted the image.
func (s *testEnv) waitForCDBoot(t *testing.T, index int) string {
	t.Helper()
	var vmi kubevirtv1.VirtualMachineInstance
	poll.Until(t, func() bool {
		return s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.VMs[index]), &vmi) == nil && vmi.Annotations[guest.KeyBootedFrom] == markers.CdDisk
	}, poll.Timeout, 10*time.Millisecond)
	return string(vmi.UID)
}

func (s *testEnv) hasOverride(t *testing.T, index int) bool {
	t.Helper()
	var vm kubevirtv1.VirtualMachine
	require.NoError(t, s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.VMs[index]), &vm))
	return vm.Spec.Template.Spec.Domain.RebootPolicy != nil
}
