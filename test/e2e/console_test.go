package e2e

import (
	"bytes"
	"image/png"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/console"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// enableConsoles restarts the server with consoles on.
func (env *tenantEnv) enableConsoles() *tenantEnv {
	env.config.Consoles.Enabled = true
	env.Stop()
	env.Product = Start(env.t, env.config)
	return env
}

func (env *tenantEnv) openConsole(system string, kind redfish.ConsoleKind, header http.Header) *websocket.Conn {
	env.t.Helper()
	conn, status := console.Dial(env.t, env.URL, system, kind, header)
	require.Equal(env.t, http.StatusSwitchingProtocols, status)
	return conn
}

func TestConsolesFollowTheGuestThroughAReboot(t *testing.T) {
	t.Parallel()
	const system = "cp1.node-1"
	env, operator := newTenantEnv(t).enableConsoles(), BasicHeader(Operator)
	serial, screen := env.openConsole(system, redfish.SerialConsole, operator), env.openConsole(system, redfish.GraphicalConsole, operator)
	screenshots := env.openConsole(system, redfish.ScreenshotConsole, operator)
	require.Equal(t, http.StatusNoContent, env.Reset(t, Operator, system, "On").Status)
	console.ReadUntil(t, serial, "firmware")
	require.NoError(t, serial.WriteMessage(websocket.BinaryMessage, []byte("typed")))
	console.ReadUntil(t, serial, "typed")
	console.ReadUntil(t, screen, "RFB 003.008")
	_, err := png.Decode(bytes.NewReader(console.ReadUntil(t, screenshots, "PNG")))
	require.NoError(t, err)

	require.Less(t, env.Reset(t, Operator, system, "ForceRestart").Status, http.StatusMultipleChoices)
	console.RequireClosed(t, screen, websocket.CloseServiceRestart, "restarted")
	console.ReadUntil(t, serial, "firmware")
	console.ReadUntil(t, env.openConsole(system, redfish.GraphicalConsole, operator), "RFB 003.008")

	harness.Eventually(t, func() bool {
		events, err := env.kube.CoreV1().Events("cp1").List(t.Context(), metav1.ListOptions{})
		require.NoError(t, err)
		return strings.Contains(events.String(), `User "operator1" opened the SerialConsole`)
	})
	env.Stop()
	console.RequireClosed(t, serial, websocket.CloseGoingAway, "restarting")
	require.Contains(t, env.Log.String(), `"closed":"The service is restarting."`)
}

func TestReplicasKnowWhoHasAConsole(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t).enableConsoles()
	other := Start(t, env.config)
	waitForHandshake := func(want int) {
		harness.Eventually(t, func() bool {
			conn, status := console.Dial(t, other.URL, "cp1.node-1", redfish.SerialConsole+"?takeOver=false", BasicHeader(Operator))
			require.True(t, conn == nil || status == want, "the console was taken over")
			return status == want
		})
	}
	first := env.openConsole("cp1.node-1", redfish.SerialConsole, BasicHeader(Operator))
	harness.Eventually(t, func() bool {
		events, err := env.kube.CoreV1().Events("cp1").List(t.Context(), metav1.ListOptions{})
		require.NoError(t, err)
		return strings.Contains(events.String(), "opened the SerialConsole")
	})
	waitForHandshake(http.StatusConflict)
	require.NoError(t, first.Close())
	waitForHandshake(http.StatusSwitchingProtocols)
}

func TestKubernetesUsersNeedTheConsoleSubresource(t *testing.T) {
	t.Parallel()
	const system = "cp1.node-0"
	see := allowVerb("get", "virtualmachines")
	serialOnly := serviceAccount("serial", see, allowVerb("get", "virtualmachineinstances/console", "node-0"))
	env := newTokenEnv(t, serialOnly,
		serviceAccount("screen", see, allowVerb("get", "virtualmachineinstances/vnc")),
		serviceAccount("editor", see, allowVerb("update", "virtualmachines"), allowVerb("update", "virtualmachines/start")),
		serviceAccount("blind", allowVerb("get", "virtualmachineinstances/console")),
	).enableConsoles()
	for account, want := range map[string][3]int{"serial": {101, 403, 403}, "screen": {403, 101, 101}, "editor": {403, 403, 403}, "blind": {404, 404, 404}} {
		for i, kind := range []redfish.ConsoleKind{redfish.SerialConsole, redfish.GraphicalConsole, redfish.ScreenshotConsole} {
			_, status := console.Dial(t, env.URL, system, kind, bearer(fakeToken(account)))
			require.Equal(t, want[i], status, "%s %s", account, kind)
		}
	}
	_, status := console.Dial(t, env.URL, "cp1.node-1", redfish.SerialConsole, bearer(serialOnly.Token))
	require.Equal(t, http.StatusForbidden, status)

	serial := env.openConsole(system, redfish.SerialConsole, bearer(serialOnly.Token))
	console.ReadUntil(t, serial, "login:")
	env.cluster.SetUsers(serviceAccount("serial", see))
	env.clockOffset.Add(int64(time.Minute))
	console.RequireClosed(t, serial, websocket.ClosePolicyViolation, "withdrawn")
}

func TestPerVMCredentialsOpenOnlyTheirConsole(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t).enableConsoles()
	env.createSecret(bmcSecret("bmc", "owner", "pw-A"))
	env.annotate("node-0", "bmc")
	env.waitStatus(http.StatusOK, "owner", "pw-A", "Systems/cp1.node-0")
	serial := env.openConsole("cp1.node-0", redfish.SerialConsole, harness.Basic("owner", "pw-A"))
	console.ReadUntil(t, serial, "login:")
	other, _ := console.Dial(t, env.URL, "cp1.node-1", redfish.SerialConsole, harness.Basic("owner", "pw-A"))
	require.Nil(t, other)
	require.NoError(t, env.secrets.Delete(t.Context(), "bmc", metav1.DeleteOptions{}))
	console.RequireClosed(t, serial, websocket.ClosePolicyViolation, "no longer valid")
}

func TestConsoleNamesThePermissionThatTheServiceLacks(t *testing.T) {
	t.Parallel()
	all := []string{"*"}
	env := newTenantEnv(t,
		sim.Permission{Groups: []string{"", "kubevirt.io", "cdi.kubevirt.io"}, Resources: all, Verbs: all},
		allowVerb("get", "virtualmachineinstances/vnc"),
	).enableConsoles()
	open := func(kind redfish.ConsoleKind) *websocket.Conn {
		return env.openConsole("cp1.node-0", kind, BasicHeader(Operator))
	}
	console.RequireClosed(t, open(redfish.SerialConsole), websocket.CloseInternalServerErr, "permission to get virtualmachineinstances/console")
	console.RequireClosed(t, open(redfish.ScreenshotConsole), websocket.CloseInternalServerErr, "vnc/screenshot")
	console.ReadUntil(t, open(redfish.GraphicalConsole), "RFB")
}

func TestConsoleNamesTheDeviceThatTheVMLacks(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t).enableConsoles()
	patch := `{"spec":{"template":{"spec":{"domain":{"devices":{"autoattachGraphicsDevice":false,"autoattachSerialConsole":false}}}}}}`
	_, err := env.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-1", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
	require.Equal(t, http.StatusNoContent, env.Reset(t, Operator, "cp1.node-1", "On").Status)
	for kind, device := range map[redfish.ConsoleKind]string{
		redfish.SerialConsole: "serial console", redfish.GraphicalConsole: "graphics device", redfish.ScreenshotConsole: "graphics device",
	} {
		console.RequireClosed(t, env.openConsole("cp1.node-1", kind, BasicHeader(Operator)), websocket.CloseInternalServerErr, "The VM has no "+device)
	}
}

func TestConsoleThatKubeVirtDoesNotOpenIsNotReportedAsConnected(t *testing.T) {
	t.Parallel()
	const cause = "KubeVirt did not open the console."
	for kind, subresource := range map[redfish.ConsoleKind]string{redfish.SerialConsole: "console", redfish.GraphicalConsole: "vnc"} {
		t.Run(subresource+" fails", func(t *testing.T) {
			env := newTenantEnv(t).enableConsoles()
			require.NoError(t, env.cluster.Faults().Inject("resource=virtualmachineinstances/"+subresource+" status=500"))
			conn := env.openConsole("cp1.node-0", kind+"?status=true", BasicHeader(Operator))
			require.NotContains(t, string(console.ReadUntil(t, conn, cause)), `"Connected"`)
		})
		t.Run(subresource+" hangs", func(t *testing.T) {
			tier.Full(t, "waits for the attempt to time out")
			env := newTenantEnv(t).enableConsoles()
			require.NoError(t, env.cluster.Faults().Inject("resource=virtualmachineinstances/"+subresource+" hang"))
			conn := env.openConsole("cp1.node-0", kind+"?status=true", BasicHeader(Operator))
			console.ReadUntil(t, conn, `"Connecting"`)
			_, _, err := conn.ReadMessage()
			require.Equal(t, &websocket.CloseError{Code: websocket.CloseTryAgainLater, Text: cause}, err)
		})
	}
}
