package harness

import (
	"net/http"
	"os/exec"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// Program is the path of a build of kubevirt-redfish. See [Product] and [Release].
type Program string

// Command prepares the program to run in an [Isolated] shell.
func (p Program) Command(t testing.TB, env []string, args ...string) *exec.Cmd {
	command := Isolated(t, env...).Command(lastingContext(t), string(p), args...)
	command.Args[0] = "kubevirt-redfish"
	return command
}

// Start starts a [Program.Command], which is killed when the test ends.
func (p Program) Start(t testing.TB, env []string, args ...string) *Process {
	t.Helper()
	return Start(t, p.Command(t, env, args...))
}

// Server is a running `serve` or `controller`.
type Server struct {
	*Process
	// Client reaches Redfish or the webhook, without a login.
	Client
	// Metrics reaches /metrics and the health checks.
	Metrics Client
}

// Listen starts a server on address, without waiting for it. args begin with "serve" or "controller".
func (p Program) Listen(t testing.TB, address string, env []string, args ...string) Server {
	t.Helper()
	metrics := FreeAddress(t)
	process := p.Start(t, env, slices.Concat(args[:1], []string{"--listen", address, "--metrics-listen", metrics}, args[1:])...)
	return Server{Process: process, Client: Client{URL: "https://" + address}, Metrics: Client{URL: "http://" + metrics}}
}

// Serve starts `serve` and waits until it is ready. It retries on a port conflict.
func (p Program) Serve(t testing.TB, env []string, args ...string) Server {
	t.Helper()
	for {
		s := p.Listen(t, FreeAddress(t), env, append([]string{"serve"}, args...)...)
		Eventually(t, func() bool { return s.HasExited() || s.IsReady(t) }, "the program does not become ready")
		if !s.HasExited() {
			return s
		}
		require.Contains(t, s.Log.String(), "address already in use", "the program has exited")
	}
}

// IsReady reports whether the readiness check passes.
func (s Server) IsReady(t testing.TB) bool {
	return s.Metrics.Try(t, "GET /readyz", nil).Status == http.StatusOK
}

// WaitReady waits until the readiness check passes.
func (s Server) WaitReady(t testing.TB) {
	t.Helper()
	Eventually(t, func() bool {
		require.False(t, s.HasExited(), "the program has exited")
		return s.IsReady(t)
	}, "the program does not become ready")
}
