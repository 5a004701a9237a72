package contract

import (
	"image/png"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	consoleProtocol = "plain.kubevirt.io"
	loginPrompt     = "guest login: "
)

// greetings are the ends of the first output of each console.
var greetings = map[string]string{"console": loginPrompt, "vnc": "RFB 003.008\n"}

type consoleClient struct {
	*websocket.Conn
	s *testNS
}

// dialConsole returns a connection, or the response that refused it.
func (s *testNS) dialConsole(name, subresource string) (consoleClient, response) {
	s.Helper()
	tlsConfig, err := rest.TLSConfigFor(s.admin)
	require.NoError(s, err)
	header := http.Header{}
	if s.admin.BearerToken != "" {
		header.Set("Authorization", "Bearer "+s.admin.BearerToken)
	}
	dialer := websocket.Dialer{TLSClientConfig: tlsConfig, Subprotocols: []string{consoleProtocol}}
	conn, resp, err := dialer.DialContext(s.Context(), "wss"+strings.TrimPrefix(s.api.URL, "https")+s.subresourcePath(vmis, name, subresource), header) //nolint:bodyclose // readResponse closes it
	require.NotNil(s, resp, err)
	result, err := readResponse(resp)
	require.NoError(s, err)
	if conn != nil {
		s.Cleanup(func() { _ = conn.Close() })
		require.NoError(s, conn.SetReadDeadline(time.Now().Add(harness.Timeout)))
	}
	return consoleClient{conn, s}, result
}

// openConsole connects and reads the greeting.
func (s *testNS) openConsole(name, subresource string) consoleClient {
	s.Helper()
	c, resp := s.dialConsole(name, subresource)
	require.Equal(s, "101", resp.String())
	require.Equal(s, consoleProtocol, c.Subprotocol())
	c.readUntil(greetings[subresource])
	return c
}

func (c consoleClient) readUntil(end string) (text string) {
	c.s.Helper()
	for !strings.HasSuffix(text, end) {
		_, message, err := c.ReadMessage()
		require.NoError(c.s, err, "after %q", text)
		text += string(message)
	}
	return text
}

// waitClosed returns the remaining output. KubeVirt sends no close frame.
func (c consoleClient) waitClosed() (text string) {
	c.s.Helper()
	for {
		_, message, err := c.ReadMessage()
		if err != nil {
			require.True(c.s, websocket.IsCloseError(err, websocket.CloseAbnormalClosure), err)
			return text
		}
		text += string(message)
	}
}

// startVM creates a VM and waits until its guest is up.
func (s *testNS) startVM(name string, m vmSpec) {
	s.Helper()
	s.createVM(name, m)
	s.eventually("agent", "True", func() string { return s.vmi(name).condition("AgentConnected") })
}

func TestConsoleErrors(t *testing.T) {
	const (
		notFound   = `virtualmachineinstance.kubevirt.io "NAME" not found`
		notRunning = "VMI is not running"
		noGraphics = "No graphics devices are present."
	)
	headless := func(spec object) {
		devices := spec.at("template", "spec", "domain", "devices").(map[string]any)
		devices["autoattachSerialConsole"], devices["autoattachGraphicsDevice"] = false, false
	}
	s := gatesOn(t)
	for name, row := range map[string]struct {
		vm                       vmSpec
		phase                    string
		console, vnc, screenshot string
	}{
		"absent": {vmSpec{strategy: "Halted"}, "", "404 NotFound: " + notFound, "404 NotFound: " + notFound, "500 " + notFound},
		"scheduling": {vmSpec{extraSpec: object{"nodeSelector": object{"no": "node"}}}, "Scheduling",
			"400 BadRequest: " + notRunning, "400 BadRequest: " + notRunning, "500 " + notRunning},
		"failed": {vmSpec{strategy: "Once", behaviour: map[string]string{guest.KeyCrash: "true"}}, "Failed",
			"409 Conflict: virtualmachineinstance.kubevirt.io: VMI is in failed status",
			"400 BadRequest: " + notRunning, "500 " + notRunning},
		"headless": {vmSpec{edit: headless}, "Running", "400 BadRequest: No serial consoles are present.", "400 BadRequest: " + noGraphics, "500 " + noGraphics},
	} {
		s.row(name, func(s *testNS) {
			s.createVM(name, row.vm)
			s.eventually("phase", row.phase, func() string { return s.vmi(name).phase() })
			for subresource, want := range map[string]string{"console": row.console, "vnc": row.vnc} {
				_, resp := s.dialConsole(name, subresource)
				require.Equal(s, want, s.normalize(resp, name), subresource)
			}
			require.Equal(s, row.screenshot, s.normalize(s.request(http.MethodGet, s.subresourcePath(vmis, name, "vnc/screenshot"), nil), name))
		})
	}
}

func TestConsoleConnections(t *testing.T) {
	s := gatesOn(t)
	for subresource := range greetings {
		s.row(subresource+"/a new client drops the old one", func(s *testNS) {
			name := "second-" + subresource
			s.startVM(name, vmSpec{})
			first := s.openConsole(name, subresource)
			s.openConsole(name, subresource)
			require.Empty(s, first.waitClosed())
		})
		s.row(subresource+"/ends with the VMI", func(s *testNS) {
			name := "stop-" + subresource
			s.startVM(name, vmSpec{})
			c := s.openConsole(name, subresource)
			require.Equal(s, "202", s.callVerb(name, "stop"))
			require.Equal(s, subresource == "console", strings.HasSuffix(c.waitClosed(), "Power down.\r\n"))
		})
	}
	s.row("preserveSession keeps the old VNC client", func(s *testNS) {
		s.startVM("preserve", vmSpec{})
		first := s.openConsole("preserve", "vnc")
		_, resp := s.dialConsole("preserve", "vnc?preserveSession=true")
		require.Equal(s, http.StatusInternalServerError, resp.code)
		require.Contains(s, resp.raw, "Active VNC connection. Request denied.")
		require.NoError(s, first.WriteMessage(websocket.BinaryMessage, []byte(greetings["vnc"])))
		first.readUntil("\x01\x01") // the security types
	})
	s.row("the serial console outlasts a reset, a VNC client and a screenshot", func(s *testNS) {
		s.startVM("reset", vmSpec{})
		c := s.openConsole("reset", "console")
		s.openConsole("reset", "vnc")
		before := s.screenshot("reset")
		require.NoError(s, c.WriteMessage(websocket.BinaryMessage, []byte("root")))
		require.Equal(s, "root", c.readUntil("root"))
		require.NotEqual(s, before, s.screenshot("reset"))
		require.Equal(s, "200", s.callVerb("reset", "reset"))
		require.Contains(s, c.readUntil(loginPrompt), "boot 2\r\nBooting from disk root")
	})
}

func (s *testNS) screenshot(name string) string {
	s.Helper()
	resp := s.request(http.MethodGet, s.subresourcePath(vmis, name, "vnc/screenshot"), nil)
	_, err := png.Decode(strings.NewReader(resp.raw))
	require.NoError(s, err, resp.String())
	return resp.raw
}
