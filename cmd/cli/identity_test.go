package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/pem"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// Every command is in one of these lists.
var (
	changeThroughBMC = map[string][]string{
		"power":   {"on prod", "off vm/prod-0 --force --all", "off prod --all", "restart -l vcp-cluster=prod --all"},
		"boot":    {"prod --accept-risk DataOverwritten --iso http://127.0.0.1:1/a.iso"},
		"eject":   {"prod"},
		"console": {"vm/prod-0"},
		"replace": {"prod-0 --yes --left-etcd --iso http://127.0.0.1:1/a.iso"},
	}
	readFromBMC = []string{"list", "preflight", "ui"}
	// These select and change objects through one API server.
	changeThroughKubeconfig = []string{"abort", "adopt", "connect", "maintain", "override", "release", "rolling-restart", "controller", "serve"}
	changeNoVM              = []string{"config", "doctor", "check-drain", "fsync-probe", "generate-password", "hash-password", "import", "lint", "simulate", "snippets", "status", "version"}
)

func TestEveryCommandIsClassifiedByHowItChangesVMs(t *testing.T) {
	var withBMC, withoutBMC []string
	for _, command := range Tree(Streams{}, cmdutil.Factory{Env: noEnv}).Commands() {
		if command.Flag("client-cert") != nil { // every client of the BMC needs it
			withBMC = append(withBMC, command.Name())
		} else {
			withoutBMC = append(withoutBMC, command.Name())
		}
	}
	require.ElementsMatch(t, slices.Concat(slices.Collect(maps.Keys(changeThroughBMC)), readFromBMC), withBMC)
	require.ElementsMatch(t, slices.Concat(changeThroughKubeconfig, changeNoVM), withoutBMC)
}

// site is a simulated cluster with a server and the control plane cp1/prod. Two sites differ only in UIDs: they have the
// same names, firmware UUIDs, passwords and certificate.
type site struct {
	simulator *sim.Server
	product   *e2e.Product
	vms       []types.UID
	// secure and plain lead to the product.
	secure, plain   *httptest.Server
	changes, logins atomic.Int64
	// isOld makes the server report no version.
	isOld atomic.Bool
}

func newSite(t *testing.T) *site {
	t.Helper()
	simulator, err := sim.Start(t.Context(), sim.Options{Fleet: sim.DefaultFleet()})
	require.NoError(t, err)
	t.Cleanup(simulator.Close)
	s := &site{simulator: simulator}
	config := simulator.RESTConfig()
	config.ContentType = "application/json"
	cluster, err := client.New(config, client.Options{Scheme: hosting.Scheme()})
	require.NoError(t, err)
	for _, vm := range fixture.ControlPlane("cp1").VMs {
		vm.UID, vm.OwnerReferences, vm.Spec.RunStrategy = "", nil, new(kubevirtv1.RunStrategyHalted)
		require.NoError(t, cluster.Create(t.Context(), &vm))
		s.vms = append(s.vms, vm.UID)
	}
	s.product = e2e.Start(t, e2e.Config{
		Cluster: simulator.RESTConfig(), Chassis: e2e.Chassis()[:1], Consoles: redfish.ConsoleOptions{Enabled: true},
		Users: []auth.Account{e2e.User(t, e2e.Admin, auth.Administrator, auth.AllChassis)},
	})
	s.secure, s.plain = httptest.NewTLSServer(s), httptest.NewServer(s)
	t.Cleanup(s.secure.Close)
	t.Cleanup(s.plain.Close)
	return s
}

const sessions = "/redfish/v1/SessionService/Sessions"

// changeArrived is the answer to a change, so that all commands find the same state.
const changeArrived = "the change has arrived"

// ServeHTTP counts a dry run as a change, because it holds the image's URL and password.
func (s *site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Header.Get("Authorization") != "" {
		s.logins.Add(1)
	}
	if strings.HasPrefix(r.URL.Path, sessions) { // logging in or out changes no VM
		w.Header().Set("Location", sessions+"/1")
		return
	}
	if r.Method != http.MethodGet || r.Header.Get("Upgrade") != "" {
		s.changes.Add(1)
		http.Error(w, `{"error": {"message": "`+changeArrived+`"}}`, http.StatusForbidden)
		return
	}
	r.Header.Del("Accept-Encoding")
	response, err := e2e.Client{URL: s.product.URL, HTTP: s.product.Client()}.Send(r.Context(), r.Header, "GET "+r.RequestURI, nil)
	if err != nil {
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	body := response.Text
	if s.isOld.Load() {
		body = strings.ReplaceAll(body, `"ServerVersion"`, `"Omitted"`)
	}
	w.WriteHeader(response.Status)
	_, _ = io.WriteString(w, body)
}

// addresses says where the objects of a site and the user point.
type addresses struct {
	// installation is nil for a tenant, who cannot see it.
	member, installation, flag *httptest.Server
}

// view returns what the user sees of the site. The simulator has no control planes or Deployments.
func (s *site) view(a addresses) (*v1alpha1.VirtualizedControlPlane, client.WithWatch) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.BMC.URL = a.member.URL
	for i, uid := range s.vms {
		o.VMs[i].UID = uid
		m := &o.Plane.Status.Members[i]
		m.BMCSecretName, m.BMCAddress = "bmc", a.member.URL+systems+"cp1."+m.Name
	}
	builder := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Namespaced(o)...).WithObjects(
		fixture.Node(0), fixture.Node(1), fixture.Node(2), fixture.KubeVirt(), fixture.CDI(), fixture.Network("cp1"),
		&storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "standard", Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": "true"}}},
		&corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "bmc", Labels: map[string]string{markers.Credentials: "true"}},
			Data:       map[string][]byte{"username": []byte(e2e.Admin), "password": []byte(e2e.Password)},
		})
	if a.installation != nil {
		installation := fixture.NewInstallation("bmc", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.secure.Certificate().Raw}))
		installation.Expose(a.installation.Listener.Addr().String())
		installation.AddTo(builder)
	}
	return o.Plane, builder.Build()
}

// run runs a command with the site's kubeconfig, and the control plane as its input.
func (s *site) run(t *testing.T, a addresses, line string) (output string, exitCode int) {
	t.Helper()
	plane, cluster := s.view(a)
	plane.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("VirtualizedControlPlane"))
	manifest, err := json.Marshal(plane)
	require.NoError(t, err)
	line += trustFlag(t, s.secure)
	if a.flag != nil {
		line += " --bmc-url " + a.flag.URL
	}
	connect := func(context.Context, kubeconfig.Flags) (*cmdutil.Connection, error) {
		return &cmdutil.Connection{Cluster: kubeconfig.Cluster{Config: s.simulator.RESTConfig(), Namespace: "cp1"}, Client: cluster}, nil
	}
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	var out transcript
	exitCode = Run(ctx, strings.Fields(line), Streams{In: bytes.NewReader(manifest), Out: &out, Err: &out}, cmdutil.Factory{Env: noEnv, Connect: connect})
	return out.String(), exitCode
}

const anotherVM = "another VM of that name"

func TestNoCommandChangesTheOriginalOfACopiedControlPlane(t *testing.T) {
	original, copied := newSite(t), newSite(t)
	there, here := original.secure, copied.secure
	for name, c := range map[string]struct {
		addresses
		want string
	}{
		"administrator":          {addresses{member: there, installation: here}, changeArrived},
		"copied installation":    {addresses{member: there, installation: there}, anotherVM},
		"tenant":                 {addresses{member: there}, anotherVM},
		"tenant, corrected spec": {addresses{member: here}, changeArrived},
		"wrong flag":             {addresses{member: here, installation: here, flag: there}, anotherVM},
		"HTTP":                   {addresses{member: original.plain}, "does not use TLS"},
		"HTTP, administrator":    {addresses{member: original.plain, installation: here}, changeArrived},
		"HTTP in the flag":       {addresses{member: original.plain, flag: copied.plain}, changeArrived},
	} {
		for command, uses := range changeThroughBMC {
			for _, arguments := range uses {
				t.Run(name+"/"+command+" "+arguments, func(t *testing.T) {
					out, exitCode := copied.run(t, c.addresses, command+" "+arguments)
					wrong, right, logins := original.changes.Swap(0), copied.changes.Swap(0), original.logins.Swap(0)
					require.Zero(t, wrong, "the original was changed:\n%s", out)
					require.Contains(t, out, c.want)
					require.Equal(t, c.want == changeArrived, right > 0, out)
					require.Equal(t, cmdutil.ExitFailure, exitCode)
					if c.member == original.plain {
						require.Zero(t, logins, "a password was sent without TLS")
					}
				})
			}
		}
	}
}

func TestNoCommandReportsOnTheOriginalOfACopiedControlPlane(t *testing.T) {
	original, copied := newSite(t), newSite(t)
	for _, line := range []string{"list", "power status prod", "preflight -f -"} {
		out, _ := copied.run(t, addresses{member: original.secure}, line)
		require.Contains(t, out, anotherVM, line)
		out, _ = copied.run(t, addresses{member: copied.secure}, line)
		require.Regexp(t, "prod-0 +Off|bmc: Each member's BMC", out)
	}
	out, _ := copied.run(t, addresses{member: original.secure}, "ui vm/prod-0 --no-browser")
	require.Contains(t, out, anotherVM)
}
