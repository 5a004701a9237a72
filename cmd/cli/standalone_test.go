package cli

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

type variables map[string]string

func (v variables) lookup(name string) (string, bool) { return v[name], v[name] != "" }

func variablesFor(url string) variables {
	return variables{
		cmdutil.URLVariable: url, cmdutil.InsecureVariable: "true", cmdutil.UsernameVariable: string(e2e.Admin), cmdutil.PasswordVariable: e2e.Password,
	}
}

// withoutCluster returns a factory whose kubeconfig fails with the error.
func (v variables) withoutCluster(err error) cmdutil.Factory {
	return cmdutil.Factory{Env: v.lookup, Connect: func(context.Context, kubeconfig.Flags) (*cmdutil.Connection, error) { return nil, err }}
}

// startLine runs a command with both of its streams in out.
func startLine(t *testing.T, f cmdutil.Factory, line string) *consoleRun {
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	code := make(chan int, 1)
	r := &consoleRun{interrupt: cancel, exitCode: sync.OnceValue(func() int { return <-code })}
	go func() { code <- Run(ctx, strings.Fields(line), Streams{In: http.NoBody, Out: &r.out, Err: &r.out}, f) }()
	t.Cleanup(func() { r.exitCode() })
	return r
}

func requireLine(t *testing.T, f cmdutil.Factory, line string, exitCode int) (output string) {
	t.Helper()
	r := startLine(t, f, line)
	require.Equal(t, exitCode, r.exitCode(), "%s\n%s", line, &r.out)
	return r.out.String()
}

func serveLiveImage(t *testing.T) string {
	images := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "", time.Time{}, strings.NewReader("GUEST-CONTENT live\n"))
	}))
	t.Cleanup(images.Close)
	return images.URL + "/live.iso"
}

func TestCommandsNeedOnlyABMCURLAndALogin(t *testing.T) {
	t.Parallel()
	p, _ := startServer(t)
	f := variables{cmdutil.PasswordVariable: e2e.Password}.withoutCluster(kubeconfig.ErrNotFound)
	flags := " -n cp1 --insecure -u admin --bmc-url " + p.URL
	for _, step := range []struct{ line, want string }{
		{"list -o name", "\nvm/node-0\nvm/node-1\nvm/node-2\n$"},
		{"boot vm/node-1 --accept-risk DataOverwritten --iso " + serveLiveImage(t), "node-1: started with the image"},
		{"power status vm/node-1", "node-1 +On +http.*/live.iso"},
		{"power off vm/node-1 --force", "node-1: Off"},
		{"eject vm/node-1", "node-1: ejected"},
	} {
		out := requireLine(t, f, step.line+flags, cmdutil.ExitOK)
		require.Regexp(t, step.want, out)
		require.Equal(t, 1, strings.Count(out, ": using "), out)
	}
	startLine(t, f, "console vm/node-0"+flags).out.waitFor(t, loginPrompt)
}

func TestWithoutKubernetesCommandsSayWhatIsMissing(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	f := variablesFor(s.secure.URL).withoutCluster(errConnected)
	require.Regexp(t, "\nvm/prod-0\nvm/prod-1\nvm/prod-2\n$", requireLine(t, f, "power status prod -n cp1 -o name", cmdutil.ExitOK))
	require.Regexp(t, "admin\nvm/prod-1\n$", requireLine(t, f, "power status prod -n cp1 -o name --member prod-1", cmdutil.ExitOK))
	for line, want := range map[string]string{
		"list -l a=b":                          "--selector needs access to Kubernetes",
		"power off -l a=b -n cp1":              "--selector needs access to Kubernetes",
		"boot vm/node-1 -n cp1 --iso a.iso":    "uploading a file needs access to Kubernetes",
		"power on vm/node-1 vm/typo -n cp1":    "VM typo in namespace cp1: not found",
		"power on prod -n other":               "control plane prod in namespace other: not found",
		"power on prod -n cp1 --member node-1": "unknown member",
		"status":                               "is ignored, because status needs access to Kubernetes",

		"boot vm/node-1 -n cp1 --iso http://127.0.0.1:1/a --disk-first": "--disk-first needs access to Kubernetes",
	} {
		require.Contains(t, requireLine(t, f, line, cmdutil.ExitFailure), want)
	}
	for _, name := range []string{"cp1.node-1", "cp1/node-1", "node-1 -n cp1"} {
		require.Regexp(t, "\nvm/node-1\n$", requireLine(t, f, "power status -o name "+name, cmdutil.ExitOK))
	}
	require.Equal(t, "vm/node-0 vm/node-1 vm/node-2 :4", complete(t, f, "power on -n cp1 vm/n"))
	require.Contains(t, requireLine(t, f, "power off prod -n cp1", cmdutil.ExitUsage), "requires --member, or --all")
	require.Contains(t, requireLine(t, f, "list -n typo", cmdutil.ExitOK), "no VM in namespace typo")
	for _, line := range []string{"power on vm/node-1", "power on prod", "console vm/node-1"} {
		require.Contains(t, requireLine(t, f, line, cmdutil.ExitUsage), "--namespace is required")
	}
	require.Zero(t, s.changes.Load())
}

func TestTheEnvironmentsLoginAndTrustApplyOnlyToItsServer(t *testing.T) {
	t.Parallel()
	other := httptest.NewTLSServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("a request has reached the other server") }))
	defer other.Close()
	f := variablesFor("https://127.0.0.1:1").withoutCluster(kubeconfig.ErrNotFound)
	for line, want := range map[string]string{
		"list --bmc-url " + other.URL:          "--bmc-url and --username",
		"list -u admin --bmc-url " + other.URL: "--ca-file",
		"list --context hosting":               "no kubeconfig",
	} {
		require.Contains(t, requireLine(t, f, line, cmdutil.ExitFailure), want)
	}
	require.Contains(t, requireLine(t, f, "console "+other.URL+systems+"a.b", cmdutil.ExitUsage), "requires --username")
}

func TestTheCAVariableNeedsNoURLVariable(t *testing.T) {
	t.Parallel()
	server := newSite(t).secure
	authority := writeFile(t, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	line := "list -u admin --bmc-url " + server.URL
	v := variables{cmdutil.PasswordVariable: e2e.Password, cmdutil.CAFileVariable: authority}
	f := v.withoutCluster(kubeconfig.ErrNotFound)
	requireLine(t, f, line, cmdutil.ExitOK)

	v[cmdutil.CAFileVariable] = "doc.go"
	for _, line := range []string{line, "boot prod --iso a.iso", "replace prod-0", "console vm/a", "preflight -f prod.yaml"} {
		require.Contains(t, requireLine(t, f, line, cmdutil.ExitUsage), "$"+cmdutil.CAFileVariable+": doc.go contains no PEM certificate")
	}
	requireLine(t, f, line+" --ca-file "+authority, cmdutil.ExitOK)
	requireLine(t, f, line+" --insecure", cmdutil.ExitOK)

	other, _ := pki.SelfSigned(t, &x509.Certificate{})
	v[cmdutil.CAFileVariable] = writeFile(t, other)
	require.Contains(t, requireLine(t, f, line, cmdutil.ExitFailure), "the CAs came from $"+cmdutil.CAFileVariable)

	v[cmdutil.CAFileVariable], v[cmdutil.URLVariable] = authority, "https://127.0.0.1:1"
	require.Contains(t, requireLine(t, f, line, cmdutil.ExitFailure), "--ca-file", "it belongs to the server of the URL variable")
	v[cmdutil.CAFileVariable], v[cmdutil.URLVariable], v[cmdutil.InsecureVariable] = "", "", "true"
	require.Contains(t, requireLine(t, f, line, cmdutil.ExitFailure), "--ca-file", "verification is never off for all servers")
}

func TestAnInvalidVariableIsNamed(t *testing.T) {
	for name, value := range map[string]string{
		cmdutil.URLVariable: "host", cmdutil.UsernameVariable: "", cmdutil.PasswordVariable: "", cmdutil.InsecureVariable: "perhaps", cmdutil.CAFileVariable: "both",
	} {
		v := variablesFor("https://127.0.0.1:1")
		v[name] = value
		require.Contains(t, requireLine(t, v.withoutCluster(errConnected), "list", cmdutil.ExitUsage), name)
	}
}

func TestARefusedLoginNamesThePasswordVariable(t *testing.T) {
	t.Parallel()
	v := variablesFor(newSite(t).secure.URL)
	v[cmdutil.PasswordVariable] = "that of an earlier server"
	f := v.withoutCluster(errConnected)
	require.Contains(t, requireLine(t, f, "list", cmdutil.ExitFailure), cmdutil.PasswordVariable)
	require.NotContains(t, requireLine(t, f, "list --password-file "+writeFile(t, []byte("wrong")), cmdutil.ExitFailure), cmdutil.PasswordVariable)
}

func TestAControlPlaneThatIsPartlyHiddenNeedsItsMembersNamed(t *testing.T) {
	t.Parallel()
	p := e2e.Start(t, e2e.Config{
		Cluster: newSite(t).simulator.RESTConfig(),
		Chassis: []auth.Chassis{{Name: "all", Namespace: "cp1"}, {Name: "one", Namespace: "cp1", Names: []string{"prod-0"}}},
		Users:   []auth.Account{e2e.User(t, e2e.Admin, auth.Administrator, "one")},
	})
	f := variablesFor(p.URL).withoutCluster(errConnected)
	require.Contains(t, requireLine(t, f, "power off prod -n cp1 --all", cmdutil.ExitFailure), "sees only 1 of the 3 members")
	requireLine(t, f, "power status prod -n cp1 --member prod-0", cmdutil.ExitOK)
}

func TestListReadsEveryPageOfSystems(t *testing.T) {
	t.Parallel()
	const vms = 501
	var objects strings.Builder
	for i := range vms {
		fmt.Fprintf(&objects, "---\n{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {namespace: cp1, name: vm-%d}, "+
			"spec: {runStrategy: Halted, template: {spec: {domain: {devices: {}, memory: {guest: 1Gi}}}}}}\n", i)
	}
	fleet, err := sim.ParseFleet(strings.NewReader(objects.String()))
	require.NoError(t, err)
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: fleet})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	p := e2e.Start(t, e2e.Config{Cluster: cluster.RESTConfig(), Chassis: e2e.Chassis()[:1], Users: []auth.Account{e2e.User(t, e2e.Admin, auth.Administrator, "cp1")}})
	require.Equal(t, vms, strings.Count(requireLine(t, variablesFor(p.URL).withoutCluster(errConnected), "list -o name", cmdutil.ExitOK), "vm/"))
}

func TestCommandsRecognizeTheSimulator(t *testing.T) {
	t.Parallel()
	_, cluster := startServer(t)
	f, flag := cmdutil.Factory{Env: noEnv}, kubeconfigFlag(t, cluster)
	require.Regexp(t, "^Passed +simulator: .*\nPassed +kubevirt: .*\nPassed +cdi: .*\n$", requireLine(t, f, "doctor --strict"+flag, cmdutil.ExitOK))
	require.Contains(t, requireLine(t, f, "list"+flag, cmdutil.ExitFailure), "export lines")
	for line, advice := range map[string]string{"power status prod": "select VMs with vm/NAME", "snippets abi prod": "snippets needs a real cluster"} {
		out := requireLine(t, f, line+" -n cp1"+flag, cmdutil.ExitFailure)
		require.Regexp(t, "the simulator has no controller.*"+advice, out)
		require.NotContains(t, out, "install KubeVirt")
	}
}

func TestAKubeconfigOfAnotherClusterGetsAHint(t *testing.T) {
	t.Parallel()
	here, other := newSite(t), newSite(t)
	login := " -u admin --password-file " + writeFile(t, []byte(e2e.Password))
	for server, wantsHint := range map[*httptest.Server]bool{here.secure: false, other.secure: true} {
		for _, line := range []string{"list", "power on prod"} {
			out, _ := here.run(t, addresses{member: here.secure, flag: server}, line+login)
			require.Equal(t, wantsHint, strings.Contains(out, cmdutil.URLVariable), out)
		}
	}
}

func TestVerboseMayComeFirstAndAFailureShowsNoQuery(t *testing.T) {
	out := requireLine(t, variablesFor("https://127.0.0.1:1").withoutCluster(errConnected), "-v list", cmdutil.ExitFailure)
	require.Contains(t, out, "trace: ")
	require.NotContains(t, out, "?")
}
