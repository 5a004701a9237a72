package cli

import (
	"context"
	"crypto/x509"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

// linesForTheServer are commands that ask the server about VMs that they have found in Kubernetes.
var linesForTheServer = []string{"list", "power status prod", "power on vm/prod-0", "power on prod", "eject prod", "console vm/prod-0"}

func (s *site) factory() cmdutil.Factory {
	_, cluster := s.view(addresses{member: s.secure})
	return cmdutil.Factory{
		Env: variables{cmdutil.PasswordVariable: e2e.Password}.lookup,
		Connect: func(context.Context, kubeconfig.Flags) (*cmdutil.Connection, error) {
			return &cmdutil.Connection{Cluster: kubeconfig.Cluster{Config: s.simulator.RESTConfig(), Namespace: "cp1"}, Client: cluster}, nil
		},
	}
}

func TestTheKubeconfigIsBlamedOnlyIfItMayBeTheCause(t *testing.T) {
	t.Parallel()
	here, elsewhere := newSite(t), newSite(t)
	stranger, _ := pki.SelfSigned(t, &x509.Certificate{})
	closed := httptest.NewTLSServer(http.NotFoundHandler())
	closed.Close()
	for name, tc := range map[string]struct {
		flags    string
		isBlamed bool
	}{
		"another cluster's server": {flags: elsewhere.secure.URL + " --insecure", isBlamed: true},
		"a wrong password":         {flags: here.secure.URL + " --insecure --password-file " + writeFile(t, []byte("wrong"))},
		"a wrong CA":               {flags: here.secure.URL + " --ca-file " + writeFile(t, stranger)},
		"a wrong port":             {flags: closed.URL + " --insecure"},
	} {
		for _, line := range linesForTheServer {
			out := requireLine(t, here.factory(), line+" -u admin --bmc-url "+tc.flags, cmdutil.ExitFailure)
			require.Equal(t, tc.isBlamed, strings.Contains(out, cmdutil.URLVariable), "%s: %s\n%s", name, line, out)
		}
	}
}

func TestTheKubeconfigIsNotBlamedForAMistakeOnTheCommandLine(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for flag, mistake := range map[string]string{
		"--iso":     "boot vm/prod-0 --insecure --iso " + writeFile(t, []byte("no image")),
		"--ca-file": "power status vm/prod-0 --ca-file " + writeFile(t, []byte("no certificate")),
	} {
		out := requireLine(t, s.factory(), mistake+" -u admin --bmc-url "+s.secure.URL, cmdutil.ExitUsage)
		require.Contains(t, out, flag+": ")
		require.NotContains(t, out, cmdutil.URLVariable)
	}
}

func TestAnUntrustedCertificateGetsTheHintThatFitsTheFlags(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	stranger, _ := pki.SelfSigned(t, &x509.Certificate{})
	file := writeFile(t, stranger)
	const trustIt = "trust it with --ca-file"
	for _, line := range append([]string{"ui --no-browser"}, linesForTheServer...) {
		line += " -u admin --bmc-url " + s.secure.URL
		require.Contains(t, requireLine(t, s.factory(), line, cmdutil.ExitFailure), trustIt)

		out := requireLine(t, s.factory(), line+" --ca-file "+file, cmdutil.ExitFailure)
		require.NotContains(t, out, trustIt)
		require.Contains(t, out, "the CAs came from --ca-file "+file)

		otherName := strings.Replace(line, "127.0.0.1", "localhost", 1) + trustFlag(t, s.secure)
		out = requireLine(t, s.factory(), otherName, cmdutil.ExitFailure)
		require.NotContains(t, out, "--ca-file")
		require.Contains(t, out, "a certificate that also covers this name")
	}
}
