package process

import (
	"net/http"
	"testing"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/console"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestConsolesAreOffUntilConfigured(t *testing.T) {
	t.Parallel()
	c := startCluster(t, configYAML("password-A"))
	s := c.serve(t)
	serial, status := console.Dial(t, s.URL, "cp1.node-0", redfish.SerialConsole, operator(s).Header)
	require.Equal(t, http.StatusNotImplemented, status)

	writeFile(t, c.config, configYAML("password-A")+"console: {enabled: true}\n")
	harness.Eventually(t, func() bool {
		serial, _ = console.Dial(t, s.URL, "cp1.node-0", redfish.SerialConsole, operator(s).Header)
		return serial != nil
	})
	console.ReadUntil(t, serial, "login:")
	writeFile(t, c.config, configYAML("password-A"))
	console.RequireClosed(t, serial, websocket.ClosePolicyViolation, "turned off")
}
