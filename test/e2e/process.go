package e2e

import (
	"bytes"
	"context"
	"crypto/tls"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// Process is the program as its own process.
type Process struct {
	// Log is its standard error, Out its standard output.
	Log, Out *Log
	command  *exec.Cmd
	ended    chan struct{}
}

// Run starts the program; it is killed when the test ends. Nothing of this process's environment but what every
// program needs reaches it, and env is added.
func Run(t testing.TB, env []string, args ...string) *Process {
	t.Helper()
	path, err := binary()
	require.NoError(t, err)
	p := &Process{Log: &Log{}, Out: &Log{}, ended: make(chan struct{})}
	p.command = exec.CommandContext(context.WithoutCancel(t.Context()), path, args...)
	p.command.Args[0] = "kubevirt-redfish"
	p.command.Dir = t.TempDir()
	p.command.Env = append([]string{"PATH=" + os.Getenv("PATH"), "HOME=" + p.command.Dir}, env...)
	p.command.Stdout, p.command.Stderr = p.Out, p.Log
	require.NoError(t, p.command.Start())
	go func() { defer close(p.ended); _ = p.command.Wait() }()
	t.Cleanup(func() {
		p.Kill()
		if strings.Contains(p.Log.String(), "WARNING: DATA RACE") {
			t.Error("the program has a data race")
		}
		if t.Failed() {
			t.Logf("standard error of %v:\n%s", args, p.Log)
		}
	})
	return p
}

// Kill ends the process as a power cut would.
func (p *Process) Kill() {
	_ = p.command.Process.Kill()
	<-p.ended
}

// Terminate asks the process to end and returns its exit code.
func (p *Process) Terminate(t testing.TB) int {
	t.Helper()
	require.NoError(t, p.command.Process.Signal(syscall.SIGTERM))
	return p.Exit(t)
}

// Exit waits for the end of the process and returns its exit code.
func (p *Process) Exit(t testing.TB) int {
	t.Helper()
	select {
	case <-p.ended:
	case <-time.After(patience):
		require.Fail(t, "the process does not end")
	}
	return p.command.ProcessState.ExitCode()
}

// Ports are handed out in sequence, so that parallel tests never get the same one. The offset separates test processes.
var (
	portOffset = rand.IntN(12_000)
	portsUsed  atomic.Int64
)

// FreeAddress is a loopback address that nobody listens on at the moment. Its port is below those that the system gives
// away by itself: the connections of other tests do not get it meanwhile.
func FreeAddress(t testing.TB) string {
	t.Helper()
	for range 100 {
		address := net.JoinHostPort("127.0.0.1", strconv.Itoa(20_000+(portOffset+int(portsUsed.Add(1)))%12_000))
		if listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", address); err == nil {
			require.NoError(t, listener.Close())
			return address
		}
	}
	require.Fail(t, "no port is free")
	return ""
}

// insecure does not verify certificates, as the clients of most hardware controllers.
var insecure = &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{
	TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true,
}}

// Endpoint is a running program as its clients reach it.
type Endpoint struct{ URL, Metrics string }

// Serving starts `kubevirt-redfish serve` and waits until it is ready, on other ports when somebody else was faster to
// take one.
func Serving(t testing.TB, env []string, args ...string) (*Process, Endpoint) {
	t.Helper()
	for {
		at, metrics := FreeAddress(t), FreeAddress(t)
		p := Run(t, env, append([]string{"serve", "--listen", at, "--metrics-listen", metrics}, args...)...)
		e := Endpoint{URL: "https://" + at, Metrics: "http://" + metrics}
		ready := func() bool { status, _ := e.get(t, e.Metrics+"/readyz", "", ""); return status == http.StatusOK }
		poll.Until(t, func() bool { return p.portTaken() || ready() }, patience, 20*time.Millisecond, "the program does not become ready")
		if !p.portTaken() {
			return p, e
		}
	}
}

// portTaken reports whether the program has ended because it could not listen.
func (p *Process) portTaken() bool {
	select {
	case <-p.ended:
		return strings.Contains(p.Log.String(), "address already in use")
	default:
		return false
	}
}

func (e Endpoint) waitReady(t testing.TB) {
	t.Helper()
	poll.Until(t, func() bool { status, _ := e.get(t, e.Metrics+"/readyz", "", ""); return status == http.StatusOK },
		patience, 20*time.Millisecond, "the program does not become ready")
}

// get returns the status (0 without an answer) and body of a GET with Basic authentication.
func (e Endpoint) get(t testing.TB, url string, user auth.UserName, password string) (int, string) {
	t.Helper()
	return e.do(t, http.MethodGet, url, user, password, "")
}

func (e Endpoint) do(t testing.TB, method, url string, user auth.UserName, password, body string) (int, string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, bytes.NewBufferString(body))
	require.NoError(t, err)
	if user != "" {
		r.SetBasicAuth(string(user), password)
	}
	r.Header.Set("Content-Type", "application/json")
	response, err := insecure.Do(r)
	if err != nil {
		return 0, err.Error()
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return response.StatusCode, string(text)
}

// Do sends what is a method and a path below the Redfish root, and returns the status (0 without an answer) and the body.
func (e Endpoint) Do(t testing.TB, login *url.Userinfo, what, body string) (int, string) {
	t.Helper()
	method, path, _ := strings.Cut(what, " ")
	password, _ := login.Password()
	return e.do(t, method, e.URL+"/redfish/v1"+path, auth.UserName(login.Username()), password, body)
}

// Status is the status of a GET below the Redfish root.
func (e Endpoint) Status(t testing.TB, path string, user auth.UserName, password string) int {
	t.Helper()
	status, _ := e.get(t, e.URL+"/redfish/v1"+path, user, password)
	return status
}
