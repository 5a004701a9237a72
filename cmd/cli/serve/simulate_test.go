package serve

import (
	"bytes"
	"context"
	"crypto/x509"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// writeKeyPair writes a self-signed key pair for loopback and returns the paths.
func writeKeyPair(t *testing.T) (certificate, key string) {
	t.Helper()
	c, k := pki.SelfSigned(t, &x509.Certificate{
		NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, IsCA: true, BasicConstraintsValid: true,
	})
	certificate, key = filepath.Join(t.TempDir(), "c"), filepath.Join(t.TempDir(), "k")
	require.NoError(t, os.WriteFile(certificate, c, 0o600))
	require.NoError(t, os.WriteFile(key, k, 0o600))
	return certificate, key
}

func TestSimulatorWithFixedCredentials(t *testing.T) {
	certificate, key := writeKeyPair(t)
	token := filepath.Join(t.TempDir(), "token")
	require.NoError(t, os.WriteFile(token, []byte("let me in\n"), 0o600))
	var options sim.Options
	require.NoError(t, loadCredentials(simulateOptions{TLSCert: certificate, TLSKey: key, TokenFile: token}, &options))
	cluster, err := startCluster(t.Context(), options, simulatorOptions{KubeVirt: "1.8", Faults: []string{"verb=list resource=secrets deny"}})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	client, err := kubernetes.NewForConfig(&rest.Config{Host: cluster.URL(), BearerToken: "let me in", TLSClientConfig: rest.TLSClientConfig{CAFile: certificate}})
	require.NoError(t, err)
	_, err = client.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	_, err = client.CoreV1().Secrets("default").List(t.Context(), metav1.ListOptions{})
	require.ErrorContains(t, err, "forbidden")
}

func TestSimulatorRejectsInvalidOptions(t *testing.T) {
	empty := filepath.Join(t.TempDir(), "empty")
	require.NoError(t, os.WriteFile(empty, nil, 0o600))
	invalid := filepath.Join(t.TempDir(), "fleet.yaml")
	require.NoError(t, os.WriteFile(invalid, []byte("apiVersion: v1\nkind: Secret\nmetadata: {name: a, namespace: b}\n---\napiVersion: v1\nkind: Rocket\nmetadata: {name: a, namespace: b}\n"), 0o600))
	for name, tc := range map[string]struct {
		options simulateOptions
		want    string
	}{
		"an invalid fleet": {simulateOptions{Fleet: invalid}, "simulator: failed to load fleet " + invalid + ": object 2, Rocket b/a: the simulator does not support kind Rocket in v1"},
		"no certificate":   {simulateOptions{TLSCert: "/nowhere", TLSKey: "/nowhere"}, "--tls-cert: open /nowhere: no such file or directory"},
		"an empty token":   {simulateOptions{TokenFile: empty}, "--token-file: " + empty + " is empty"},
		"an invalid fault": {simulateOptions{simulatorOptions: simulatorOptions{Faults: []string{"drop hang"}}}, "fault: status, deny, hang, drop and drop-answer are mutually exclusive"},
		"an unknown gate":  {simulateOptions{simulatorOptions: simulatorOptions{Gates: map[string]bool{"X": true}}}, `simulator: simulated KubeVirt v1.9.0 has no feature gate "X"; supported gates: DeclarativeHotplugVolumes, HotplugVolumes, RebootPolicy`},
		"an unknown fleet": {simulateOptions{Fleet: "/nowhere"}, "fleet: open /nowhere: no such file or directory"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout) // in case it starts after all
			defer cancel()
			var out bytes.Buffer
			tc.options.Listen = "127.0.0.1:0"
			err := process{Out: &out, Err: &out, Factory: cmdutil.Factory{Env: func(string) (string, bool) { return "", false }}}.simulate(ctx, tc.options)
			require.EqualError(t, err, tc.want)
			require.NoError(t, ctx.Err())
		})
	}
}

func TestFleetErrorMentionsTabs(t *testing.T) {
	path := filepath.Join(t.TempDir(), "input.yaml")
	require.NoError(t, os.WriteFile(path, []byte("metadata:\n\tname: a\n"), 0o600))
	_, err := readFleet(path)
	require.ErrorContains(t, err, "indent with spaces, not tabs")
}
