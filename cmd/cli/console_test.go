package cli

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/creack/pty"
	"github.com/stretchr/testify/require"
	"golang.org/x/term"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const (
	systems     = "/redfish/v1/Systems/"
	loginPrompt = "guest login: "
)

// transcript collects output while a command runs.
type transcript struct {
	mu   sync.Mutex
	text strings.Builder
}

func (o *transcript) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.Write(b)
}

func (o *transcript) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.String()
}

func (o *transcript) waitFor(t *testing.T, text string) {
	t.Helper()
	poll.Until(t, func() bool { return strings.Contains(o.String(), text) }, poll.Timeout, 5*time.Millisecond, "no %q in %q", text, o)
}

type consoleRun struct {
	out, err  transcript
	interrupt func()
	exitCode  func() int // waits
}

// startConsole runs the command with a password in the environment. A terminal as input is also its standard error.
func startConsole(t *testing.T, in io.Reader, password string, args ...string) *consoleRun {
	ctx, cancel := context.WithTimeout(t.Context(), 2*poll.Timeout)
	code := make(chan int, 1)
	r := &consoleRun{interrupt: cancel, exitCode: sync.OnceValue(func() int { return <-code })}
	streams := Streams{In: in, Out: &r.out, Err: &r.err}
	if terminal, ok := in.(*os.File); ok {
		streams.Err = terminal
	}
	env := func(name string) (string, bool) {
		return map[string]string{"KUBEVIRT_REDFISH_PASSWORD": password}[name], true
	}
	go func() { code <- Run(ctx, append([]string{"console"}, args...), streams, cmdutil.Factory{Env: env}) }()
	t.Cleanup(func() { r.exitCode() })
	return r
}

func startServer(t *testing.T) (*e2e.Product, *sim.Server) {
	return e2e.Odd(t, func(c *e2e.Config) {
		c.Consoles.Enabled, c.Audiences = true, []string{"bmc"}
		c.Users = append(c.Users, e2e.User(t, "viewer", auth.ReadOnly, auth.AllChassis))
	})
}

func asAdmin(p *e2e.Product, system string) []string {
	return []string{system, "--bmc-url", p.URL, "--insecure", "-u", string(e2e.Admin)}
}

func writeFile(t *testing.T, content []byte) string {
	path := filepath.Join(t.TempDir(), "file")
	require.NoError(t, os.WriteFile(path, content, 0o600))
	return path
}

func TestConsoleKeepsPrintingAfterPipedInput(t *testing.T) {
	p, _ := startServer(t)
	r := startConsole(t, strings.NewReader("root\x1d"), e2e.Password, asAdmin(p, "cp1.node-0")...)
	r.out.waitFor(t, loginPrompt+"root^]")
	p.Do(t, e2e.Admin, http.MethodPost, systems+"cp1.node-0/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "GracefulShutdown"})
	r.out.waitFor(t, "Shutting down")
	r.interrupt()
	require.Equal(t, cmdutil.ExitOK, r.exitCode())
	require.Equal(t, "kubevirt-redfish: connected to cp1.node-0\n", r.err.String())
}

func TestConsoleWaitsForPowerOnAndYieldsToAnotherClient(t *testing.T) {
	p, cluster := startServer(t)
	first := startConsole(t, http.NoBody, "", append(asAdmin(p, "cp1.node-1"), "--password-file", writeFile(t, []byte(e2e.Password+"\r\n")))...)
	first.err.waitFor(t, "the console starts when")
	require.NotContains(t, first.err.String(), "connected to")
	p.Do(t, e2e.Admin, http.MethodPost, systems+"cp1.node-1/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "On"})
	first.out.waitFor(t, loginPrompt)
	first.err.waitFor(t, "connected to cp1.node-1")

	cluster.SetUsers(sim.User{Name: "alice", Token: "a.b.c", Audiences: []string{"bmc"}})
	address := strings.Replace(p.URL, "https", "redfish-virtualmedia", 1) + systems + "cp1.node-1"
	second := startConsole(t, http.NoBody, "", address, "--insecure", "--token-file", writeFile(t, []byte("\ufeffa.b.c \r\n")))
	second.out.waitFor(t, loginPrompt)
	require.Equal(t, cmdutil.ExitFailure, first.exitCode())
	require.Contains(t, first.err.String(), "Another client has taken over the console.")
}

func TestConsoleHoldsPipedInputUntilKubeVirtOpensTheConsole(t *testing.T) {
	p, cluster := startServer(t)
	require.NoError(t, cluster.Faults().Inject("resource=virtualmachineinstances/console status=500"))
	r := startConsole(t, strings.NewReader("root"), e2e.Password, asAdmin(p, "cp1.node-0")...)
	r.err.waitFor(t, "\n")
	require.Equal(t, "kubevirt-redfish: reconnecting: KubeVirt did not open the console.\n", r.err.String())
	cluster.Faults().Clear()
	r.out.waitFor(t, loginPrompt+"root")
	require.Contains(t, r.err.String(), "connected to cp1.node-0")
}

func TestConsoleRestoresTheTerminal(t *testing.T) {
	for name, tc := range map[string]struct {
		end  func(*testing.T, *consoleRun, io.Writer, *e2e.Product)
		code int
	}{
		"detach": {func(_ *testing.T, _ *consoleRun, keyboard io.Writer, _ *e2e.Product) {
			_, _ = io.WriteString(keyboard, "\x1d")
		}, cmdutil.ExitOK},
		"signal": {func(_ *testing.T, r *consoleRun, _ io.Writer, _ *e2e.Product) { r.interrupt() }, cmdutil.ExitOK},
		"taken over": {func(t *testing.T, _ *consoleRun, _ io.Writer, p *e2e.Product) {
			startConsole(t, http.NoBody, e2e.Password, asAdmin(p, "cp1.node-0")...)
		}, cmdutil.ExitFailure},
	} {
		t.Run(name, func(t *testing.T) {
			p, _ := startServer(t)
			keyboard, terminal, err := pty.Open()
			require.NoError(t, err)
			t.Cleanup(func() { _, _ = keyboard.Close(), terminal.Close() })
			before, err := term.GetState(int(terminal.Fd()))
			require.NoError(t, err)
			r := startConsole(t, terminal, "", asAdmin(p, "cp1.node-0")...)
			go func() { _, _ = io.Copy(&r.err, keyboard) }()
			r.err.waitFor(t, "BMC password of admin: ")
			_, _ = io.WriteString(keyboard, e2e.Password+"\n")
			r.out.waitFor(t, loginPrompt)
			_, _ = io.WriteString(keyboard, "x\x03")
			r.out.waitFor(t, loginPrompt+"x^C")
			tc.end(t, r, keyboard, p)
			require.Equal(t, tc.code, r.exitCode())
			after, err := term.GetState(int(terminal.Fd()))
			require.NoError(t, err)
			require.Equal(t, before, after)
		})
	}
}

func TestConsoleVerifiesTheServerAndPresentsAClientCertificate(t *testing.T) {
	p, _ := startServer(t)
	target, err := url.Parse(p.URL)
	require.NoError(t, err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport = p.Client().Transport
	server := httptest.NewUnstartedServer(proxy)
	server.TLS = &tls.Config{ClientAuth: tls.RequireAnyClientCert, MinVersion: tls.VersionTLS12}
	server.StartTLS()
	t.Cleanup(server.Close)
	certificate, key := pki.SelfSigned(t, &x509.Certificate{NotAfter: time.Now().Add(time.Hour)})
	r := startConsole(t, http.NoBody, e2e.Password, server.URL+systems+"cp1.node-0", "-u", string(e2e.Admin),
		"--ca-file", writeFile(t, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})),
		"--client-cert", writeFile(t, certificate), "--client-key", writeFile(t, key))
	r.out.waitFor(t, loginPrompt)
}

func TestConsoleExplainsFailures(t *testing.T) {
	p, _ := startServer(t)
	off, _ := e2e.Odd(t)
	admin, words := string(e2e.Admin), writeFile(t, []byte("two words"))
	vars := strings.NewReplacer("SYSTEM", p.URL+systems+"cp1.node-0", "URL", p.URL, "PLAIN", strings.Replace(p.URL, "https", "http", 1), "OFF", off.URL, "ADMIN", admin, "WORDS", words, "EMPTY", writeFile(t, nil))
	for args, want := range map[string]struct {
		code int
		text string
	}{
		"SYSTEM -u ADMIN": {cmdutil.ExitFailure, "trust it with --ca-file, or skip the check with --insecure"},
		"SYSTEM -u ADMIN --insecure --password-file WORDS": {cmdutil.ExitFailure, "BMC returned 401 Unauthorized: Valid credentials are required.\n"},
		"SYSTEM -u nobody --insecure":                      {cmdutil.ExitFailure, "Valid credentials are required. (the password came from $KUBEVIRT_REDFISH_PASSWORD)"},
		"SYSTEM -u viewer --insecure":                      {cmdutil.ExitFailure, "BMC returned 403 Forbidden: Consoles need the Operator role."},
		"cp1.node-0 --bmc-url PLAIN -u ADMIN":              {cmdutil.ExitFailure, "if the server uses TLS, the address needs https"},
		"cp1.none --bmc-url URL -u ADMIN --insecure":       {cmdutil.ExitFailure, "BMC returned 404 Not Found: "},
		"cp1.node-0 --bmc-url OFF -u ADMIN --insecure":     {cmdutil.ExitFailure, "consoles are turned off"},
		"":                                      {cmdutil.ExitUsage, "console requires one system"},
		"SYSTEM":                                {cmdutil.ExitUsage, "console requires --username or --token-file"},
		"SYSTEM -u ADMIN:secret":                {cmdutil.ExitUsage, "--username must not contain a colon"},
		"SYSTEM -u ADMIN --password secret":     {cmdutil.ExitUsage, "unknown flag: --password"},
		"SYSTEM --password-file WORDS":          {cmdutil.ExitUsage, "--password-file requires --username"},
		"SYSTEM -u ADMIN --password-file EMPTY": {cmdutil.ExitUsage, "--password-file: the password is empty"},
		"SYSTEM -u ADMIN --token-file WORDS":    {cmdutil.ExitUsage, "mutually exclusive"},
		"SYSTEM --token-file WORDS":             {cmdutil.ExitUsage, "must contain one token"},
		"SYSTEM -u ADMIN --ca-file WORDS":       {cmdutil.ExitUsage, "contains no PEM certificate"},
		"SYSTEM -u ADMIN --client-cert WORDS":   {cmdutil.ExitUsage, "must be set together"},
		"SYSTEM -u ADMIN --client-cert WORDS --client-key WORDS": {cmdutil.ExitUsage, "failed to find any PEM data"},
	} {
		r := startConsole(t, http.NoBody, e2e.Password, strings.Fields(vars.Replace(args))...)
		require.Equal(t, want.code, r.exitCode(), args)
		require.Contains(t, r.err.String(), want.text, args)
		require.NotContains(t, r.err.String(), "secret", args)
		require.Empty(t, r.out.String(), args)
	}
	r := startConsole(t, http.NoBody, "", asAdmin(p, "cp1.node-0")...)
	require.Equal(t, cmdutil.ExitUsage, r.exitCode())
	require.Contains(t, r.err.String(), "without a terminal, the password must be in")
}
