package redfish_test

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// guestState is what a test can change about every VM of a consoleEnv.
type guestState struct {
	vmi, node string // no VMI is running if vmi is empty
	vm        string // distinguishes VMs of one name
	// Errors of Machine, AuthorizeConsole, OpenConsole and Refresh.
	findErr, denied, openErr, refreshErr error
	screenInUse                          bool
	shared                               *sharedUses
}

// consoleEnv is a service with consoles on an in-memory network. It must be used in a synctest bubble.
type consoleEnv struct {
	*fakeBackend
	t       *testing.T
	service *redfish.Service
	opts    redfish.Options
	opened  chan *fakeConsole
	dialed  chan net.Conn
	closed  chan struct{}

	stateMu sync.Mutex
	state   guestState
	log     strings.Builder
}

// withConsoles runs a test with a running guest and a fake clock.
func withConsoles(t *testing.T, test func(t *testing.T, env *consoleEnv)) {
	t.Helper()
	env := &consoleEnv{fakeBackend: newBackend(), state: guestState{vmi: "first", node: "a", shared: &sharedUses{}}}
	env.opts = options(env) // outside the bubble, because it shares key pairs and hashes between tests
	synctest.Test(t, func(t *testing.T) {
		env.t, env.opened, env.dialed, env.closed = t, make(chan *fakeConsole, 100), make(chan net.Conn), make(chan struct{})
		configureAuth(&env.opts)
		env.opts.Consoles, env.opts.Logger = redfish.ConsoleOptions{Enabled: true}, slog.New(slog.NewTextHandler(env, nil))
		env.service = redfish.New(env.opts)
		server := &http.Server{Handler: env.service, ReadHeaderTimeout: time.Second, ReadTimeout: time.Second, WriteTimeout: time.Second}
		go func() { _ = server.Serve(env) }()
		defer func() { env.service.EndStreams(); _ = server.Close() }()
		test(t, env)
	})
}

// Accept, Close and Addr implement net.Listener.
func (env *consoleEnv) Accept() (net.Conn, error) {
	select {
	case conn := <-env.dialed:
		return conn, nil
	case <-env.closed:
		return nil, net.ErrClosed
	}
}

func (env *consoleEnv) Close() error   { close(env.closed); return nil }
func (env *consoleEnv) Addr() net.Addr { return &net.TCPAddr{} }

// Write receives the log.
func (env *consoleEnv) Write(line []byte) (int, error) {
	env.stateMu.Lock()
	defer env.stateMu.Unlock()
	return env.log.Write(line)
}

func (env *consoleEnv) logged() string {
	synctest.Wait()
	env.stateMu.Lock()
	defer env.stateMu.Unlock()
	return env.log.String()
}

func (env *consoleEnv) change(edit func(*guestState)) {
	env.stateMu.Lock()
	defer env.stateMu.Unlock()
	edit(&env.state)
}

func (env *consoleEnv) Machine(principal auth.Principal, id redfish.SystemID) (redfish.Machine, error) {
	m, err := env.fakeBackend.Machine(principal, id)
	env.stateMu.Lock()
	defer env.stateMu.Unlock()
	if err != nil {
		return nil, err
	} else if env.state.findErr != nil {
		return nil, env.state.findErr
	}
	return guestMachine{m, env.state, env.opened}, nil
}

// noGuest implements redfish.ConsoleProvider for the tests that open no console.
type noGuest struct{}

func (noGuest) AuthorizeConsole(context.Context, redfish.ConsoleKind) error { return nil }
func (noGuest) SerialHistory(context.Context) ([]string, error)             { return nil, nil }
func (noGuest) ConsoleUses(context.Context) ([]audit.ConsoleUse, error)     { return nil, nil }

func (noGuest) OpenConsole(context.Context, redfish.ConsoleKind) (redfish.Console, error) {
	return nil, redfish.ErrUnavailable
}

func (noGuest) OpenFreeScreen(context.Context) (redfish.Console, error) {
	return nil, redfish.ErrUnavailable
}

// guestMachine is a snapshot of a VM whose guest has consoles.
type guestMachine struct {
	redfish.Machine
	state  guestState
	opened chan *fakeConsole
}

func (m guestMachine) Identity() string { return m.Machine.Identity() + m.state.vm }

func (m guestMachine) Describe() *redfish.System {
	system := m.Machine.Describe()
	system.KubeVirt.InstanceUID = oem.NullableString(m.state.vmi)
	system.KubeVirt.Node = oem.NullableString(m.state.node)
	system.KubeVirt.Phase = ""
	if m.state.vmi != "" {
		system.KubeVirt.Phase = "Running"
	}
	return system
}

func (m guestMachine) Refresh(context.Context) (redfish.Machine, error) { return m, m.state.refreshErr }

func (m guestMachine) AuthorizeConsole(context.Context, redfish.ConsoleKind) error {
	return m.state.denied
}

func (m guestMachine) OpenConsole(context.Context, redfish.ConsoleKind) (redfish.Console, error) {
	if m.state.openErr != nil {
		return nil, m.state.openErr
	}
	c := &fakeConsole{output: make(chan string), input: make(chan string, 100), done: make(chan struct{})}
	c.close = sync.OnceFunc(func() { close(c.done) })
	m.opened <- c
	return c, nil
}

func (m guestMachine) SerialHistory(context.Context) ([]string, error) {
	return []string{"one\x1b[6n", "two"}, nil
}

func (m guestMachine) OpenFreeScreen(ctx context.Context) (redfish.Console, error) {
	if m.state.screenInUse {
		return nil, redfish.ErrConflict
	}
	return m.OpenConsole(ctx, redfish.GraphicalConsole)
}

func (m guestMachine) LogChange(record redfish.ChangeRecord, entry audit.Entry) {
	m.state.shared.log(record, entry)
}

func (m guestMachine) Changes() []audit.Entry { return m.state.shared.changes() }

func (m guestMachine) ConsoleUses(ctx context.Context) ([]audit.ConsoleUse, error) {
	return m.state.shared.ConsoleUses(ctx)
}

// fakeConsole is the guest's end of a console.
type fakeConsole struct {
	output, input chan string
	done          chan struct{}
	close         func()
	interrupted   atomic.Bool
}

// interrupt ends the connection as a restart of virt-api does.
func (c *fakeConsole) interrupt() {
	c.interrupted.Store(true)
	c.close()
}

func (c *fakeConsole) WasInterrupted(context.Context) bool { return c.interrupted.Load() }

func (c *fakeConsole) Receive() ([]byte, error) {
	select {
	case text := <-c.output:
		return []byte(text), nil
	case <-c.done:
		return nil, io.EOF
	}
}

func (c *fakeConsole) Send(input []byte) error { c.input <- string(input); return nil }
func (c *fakeConsole) Close() error            { c.close(); return nil }

const consoleHost = "bmc.example.test"

// handshake connects without reading from the connection. It returns the status and, after a failure, the body.
func (env *consoleEnv) handshake(uri string, header http.Header) (*websocket.Conn, int, string) {
	env.t.Helper()
	dialer := websocket.Dialer{NetDialContext: func(context.Context, string, string) (net.Conn, error) {
		client, server := net.Pipe()
		env.dialed <- server
		return client, nil
	}}
	conn, response, err := dialer.DialContext(env.t.Context(), "ws://"+consoleHost+uri, header)
	require.NotNil(env.t, response, err)
	defer func() { _ = response.Body.Close() }()
	if err == nil {
		env.t.Cleanup(func() { _ = conn.Close() })
	}
	body, _ := io.ReadAll(response.Body)
	// The server takes the console over only after it has responded. Without this wait, a connection could take it from
	// one that the test opens later.
	synctest.Wait()
	return conn, response.StatusCode, string(body)
}

// closeFrame has no code if the connection broke.
type closeFrame websocket.CloseError

// consoleClient reads a WebSocket in the background.
type consoleClient struct {
	*websocket.Conn
	output chan string
	closed chan closeFrame
}

func (env *consoleEnv) connect(uri string, header http.Header) *consoleClient {
	env.t.Helper()
	conn, status, body := env.handshake(uri, header)
	require.Equal(env.t, http.StatusSwitchingProtocols, status, body)
	c := &consoleClient{conn, make(chan string, 100), make(chan closeFrame, 1)}
	go func() {
		for {
			_, message, err := conn.ReadMessage()
			if err != nil {
				closure := closeFrame{Text: err.Error()}
				if sent, ok := errors.AsType[*websocket.CloseError](err); ok {
					closure = closeFrame(*sent)
				}
				c.closed <- closure
				return
			}
			c.output <- string(message)
		}
	}()
	return c
}

func (c *consoleClient) send(t *testing.T, text string) {
	t.Helper()
	require.NoError(t, c.WriteMessage(websocket.BinaryMessage, []byte(text)))
}

// next returns a channel's next value. Without a limit, the relay's tickers would keep a failing test running.
func next[T any](t *testing.T, from <-chan T) (value T) {
	t.Helper()
	select {
	case value = <-from:
	case <-time.After(time.Minute):
		require.Fail(t, "nothing was received")
	}
	return value
}

func asUser(name string) http.Header { return request(http.MethodGet, "/", name, "").Header }

func consoleOf(system string, kind redfish.ConsoleKind) string {
	return "/redfish/v1/Systems/" + system + "/Oem/KubeVirt/" + string(kind)
}
