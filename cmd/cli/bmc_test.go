package cli

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

// bmcCommands are those that send Redfish requests to members. The mock answers each with success or a final state.
var bmcCommands = map[string]string{
	"power status prod": "prod-0   Off",
	"eject prod":        "prod-0: no ISO is inserted",
	"boot prod --iso http://images.example.test/a.iso": "prod-0: failed: the BMC has accepted the action without a task",
	"list":                   "prod-0   Off",
	"console vm/prod-0":      "offers no serial console",
	"console -l vcp-cluster": "offers no serial console",
	"preflight -f -":         "bmc: Each member's BMC has a trusted certificate",
}

// mockBMC reports a system that is off.
func mockBMC(w http.ResponseWriter, _ *http.Request) {
	_, _ = io.WriteString(w, `{"PowerState": "Off", "VirtualMedia": {"Members": []}, "Oem": {"KubeVirt": {"ServerVersion": "99.0.0", "UID": "cp1-prod-0", "Risks": [], "Activities": []}}}`)
}

// runOnMember runs a command on a control plane with one member whose BMC is at service. It returns all output.
func runOnMember(t *testing.T, service string, env map[string]string, line string) string {
	t.Helper()
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Replicas = 1
	o.Plane.Spec.Cluster = v1alpha1.Cluster{} // preflight would dial its addresses
	o.Plane.Status.Members = []v1alpha1.MemberStatus{{
		Name: "prod-0", BMCSecretName: "bmc", BMCAddress: "redfish-virtualmedia+" + service + systems + "cp1.prod-0",
	}}
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "bmc", Labels: map[string]string{markers.Credentials: "true"}},
		Data:       map[string][]byte{"username": []byte("admin"), "password": []byte("correct horse")},
	}
	o.Plane.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("VirtualizedControlPlane"))
	manifest, err := json.Marshal(o.Plane)
	require.NoError(t, err)
	cluster := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(o.Plane, &o.VMs[0], secret).Build()
	var out transcript
	Run(t.Context(), strings.Fields(line), Streams{In: bytes.NewReader(manifest), Out: &out, Err: &out}, cmdutil.Factory{
		Connect: connectTo(cluster),
		Env:     func(name string) (string, bool) { return env[name], env[name] != "" },
	})
	return out.String()
}

func trustFlag(t *testing.T, server *httptest.Server) string {
	return " --ca-file " + writeFile(t, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
}

func TestEveryBMCCommandPresentsAClientCertificate(t *testing.T) {
	server := httptest.NewUnstartedServer(http.HandlerFunc(mockBMC))
	server.TLS = &tls.Config{ClientAuth: tls.RequireAnyClientCert, MinVersion: tls.VersionTLS12, MaxVersion: tls.VersionTLS12}
	server.StartTLS()
	defer server.Close()
	certificate, key := pki.SelfSigned(t, &x509.Certificate{NotAfter: time.Now().Add(time.Hour)})
	pair := " --client-cert " + writeFile(t, certificate) + " --client-key " + writeFile(t, key)
	for line, want := range bmcCommands {
		line += trustFlag(t, server)
		require.Contains(t, runOnMember(t, server.URL, nil, line+pair), want)
		require.Contains(t, runOnMember(t, server.URL, nil, line), "--client-cert")
	}
}

func TestEveryBMCCommandUsesTheProxy(t *testing.T) {
	// Only the proxy leads from this address to the server. Unlike a loopback address it is not exempt from proxies, and
	// unlike a name it is not looked up if the proxy is ignored.
	const service = "https://0.0.0.0:1"
	certificate, key := pki.SelfSigned(t, &x509.Certificate{NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4zero}})
	pair, err := tls.X509KeyPair(certificate, key)
	require.NoError(t, err)
	server := httptest.NewUnstartedServer(http.HandlerFunc(mockBMC))
	server.TLS = &tls.Config{Certificates: []tls.Certificate{pair}, MinVersion: tls.VersionTLS12}
	server.StartTLS()
	defer server.Close()
	proxy := httptest.NewServer(tunnelTo(server.Listener.Addr().String()))
	defer proxy.Close()
	for line, want := range bmcCommands {
		require.Contains(t, runOnMember(t, service, map[string]string{"HTTPS_PROXY": proxy.URL}, line+trustFlag(t, server)), want)
	}
}

// tunnelTo is a proxy that connects every CONNECT request to address.
func tunnelTo(address string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		upstream, err := net.Dial("tcp", address)
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		defer func() { _ = upstream.Close() }()
		conn, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			return
		}
		defer func() { _ = conn.Close() }()
		_, _ = io.WriteString(conn, "HTTP/1.1 200 OK\r\n\r\n")
		go func() { _, _ = io.Copy(conn, upstream) }()
		_, _ = io.Copy(upstream, conn)
	}
}

func TestNoBMCCommandPrintsTheServersTerminalEscapes(t *testing.T) {
	for name, handler := range map[string]http.HandlerFunc{
		"error": func(w http.ResponseWriter, _ *http.Request) {
			http.Error(w, `{"error": {"message": "marker\u001b[2J"}}`, http.StatusForbidden)
		},
		"state": func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.WriteString(w, `{"PowerState": "marker\u001b[2J", "Inserted": true, "Oem": {"KubeVirt": {"UID": "cp1-prod-0"}}, "Image": "marker\u001b[2J"}`)
		},
	} {
		server := httptest.NewTLSServer(handler)
		t.Cleanup(server.Close)
		for line := range bmcCommands {
			out := runOnMember(t, server.URL, nil, line+trustFlag(t, server))
			require.NotContains(t, out, "\x1b", name, line)
			if name == "error" {
				require.Contains(t, out, "marker [2J", line)
			}
		}
	}
}

func TestWarningsOfAcceptedActionsArePrinted(t *testing.T) {
	const messages = `[{"Message": "Started.", "MessageSeverity": "OK"}, {"Message": "Quorum is lost.", "MessageSeverity": "Warning"}]`
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body := `{"PowerState": "Off", "Oem": {"KubeVirt": {"ServerVersion": "99.0.0", "UID": "cp1-prod-0", "Risks": [], "Activities": []}}}`
		switch path.Ext(r.URL.Path) {
		case ".Reset":
			body = `{"error": {"@Message.ExtendedInfo": ` + messages + `}}`
		case ".BootImage":
			body = `{"TaskMonitor": "/monitor", "Messages": ` + messages + `}`
		}
		_, _ = io.WriteString(w, body)
	}))
	defer server.Close()
	for _, line := range []string{"power off vm/prod-0", "boot vm/prod-0 --accept-risk DataOverwritten --iso http://images.example.test/a.iso"} {
		out := runOnMember(t, server.URL, nil, line+trustFlag(t, server))
		require.Equal(t, 1, strings.Count(out, ": using "), out)
		require.Contains(t, out, "prod-0: warning: Quorum is lost.\n")
		require.NotContains(t, out, "warning: Started")
	}
}

func TestAPasswordFileWithTrailingSpacesGetsAWarning(t *testing.T) {
	server := httptest.NewTLSServer(http.HandlerFunc(mockBMC))
	defer server.Close()
	line := "power status prod -u admin --bmc-url " + server.URL + trustFlag(t, server) + " --password-file "
	require.Contains(t, runOnMember(t, server.URL, nil, line+writeFile(t, []byte("correct horse \n"))), "warning: the password in --password-file")
	require.NotContains(t, runOnMember(t, server.URL, nil, line+writeFile(t, []byte("correct horse\r\n"))), "warning")
}
