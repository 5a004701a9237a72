package e2e

import (
	"fmt"
	"net/http"
	"sync"
	"testing"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clientwebsocket "k8s.io/client-go/transport/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/console"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// virtAPI stands for the pod that carries a server's console connections.
type virtAPI struct {
	env         *tenantEnv
	mu          sync.Mutex
	connections []*clientwebsocket.RoundTripper
}

// newVirtAPI restarts the server with consoles on.
func newVirtAPI(env *tenantEnv) *virtAPI {
	v := &virtAPI{env: env}
	env.config.Cluster.Wrap(func(next http.RoundTripper) http.RoundTripper {
		if connection, ok := next.(*clientwebsocket.RoundTripper); ok {
			v.mu.Lock()
			defer v.mu.Unlock()
			v.connections = append(v.connections, connection)
		}
		return next
	})
	env.enableConsoles()
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "virt-api", Labels: map[string]string{"kubevirt.io": "virt-api"}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "virt-api", Image: "virt-api"}}},
	}
	_, err := env.kube.CoreV1().Pods("kubevirt").Create(env.t.Context(), pod, metav1.CreateOptions{})
	require.NoError(env.t, err)
	v.setRestartCount(0)
	return v
}

func (v *virtAPI) setRestartCount(count int) {
	const status = `{"status":{"phase":"Running","containerStatuses":[{"name":"virt-api","restartCount":%d,"state":{"running":{}}}]}}`
	patch := fmt.Appendf(nil, status, count)
	_, err := v.env.kube.CoreV1().Pods("kubevirt").Patch(v.env.t.Context(), "virt-api", types.MergePatchType, patch, metav1.PatchOptions{}, "status")
	require.NoError(v.env.t, err)
}

// restart must be called only once every console has delivered output.
func (v *virtAPI) restart() {
	v.setRestartCount(1)
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, connection := range v.connections {
		require.NoError(v.env.t, connection.Conn.Close())
	}
}

const preservingConsole = redfish.GraphicalConsole + "?preserveSession=true"

func TestConsolesComeBackAfterARestartOfVirtAPI(t *testing.T) {
	tier.Full(t, "waits for the end of the VMI for 10 s")
	t.Parallel()
	const system = "cp1.node-0"
	env, operator := newTenantEnv(t), BasicHeader(Operator)
	api := newVirtAPI(env)
	serial, screen := env.openConsole(system, redfish.SerialConsole, operator), env.openConsole(system, redfish.GraphicalConsole, operator)
	console.ReadUntil(t, serial, "login:")
	console.ReadUntil(t, screen, "RFB")

	api.restart()
	console.ReadUntil(t, serial, "login:") // the simulator repeats its output for each connection
	require.NoError(t, serial.WriteMessage(websocket.BinaryMessage, []byte("typed")))
	console.ReadUntil(t, serial, "typed")
	console.RequireClosed(t, screen, websocket.CloseServiceRestart, "KubeVirt was interrupted")
	console.ReadUntil(t, env.openConsole(system, preservingConsole, operator), "RFB")
}

func TestConsolesAreNotTakenBackFromAnotherReplica(t *testing.T) {
	tier.Full(t, "waits for the end of the VMI for 10 s")
	t.Parallel()
	const system = "cp1.node-0"
	env, operator := newTenantEnv(t), BasicHeader(Operator)
	newVirtAPI(env)
	other := Start(t, env.config)
	var losers []*websocket.Conn
	winners := map[redfish.ConsoleKind]*websocket.Conn{}
	for kind, greeting := range map[redfish.ConsoleKind]string{redfish.SerialConsole: "login:", redfish.GraphicalConsole: "RFB"} {
		first := env.openConsole(system, kind, operator)
		console.ReadUntil(t, first, greeting)
		winners[kind], _ = console.Dial(t, other.URL, system, kind, operator)
		console.ReadUntil(t, winners[kind], greeting)
		losers = append(losers, first)
	}
	automatic, _ := console.Dial(t, other.URL, system, preservingConsole, operator)
	for _, loser := range append(losers, automatic) {
		console.RequireClosed(t, loser, 4409, "client")
	}
	require.NoError(t, winners[redfish.SerialConsole].WriteMessage(websocket.BinaryMessage, []byte("typed")))
	console.ReadUntil(t, winners[redfish.SerialConsole], "typed")
	require.NoError(t, winners[redfish.GraphicalConsole].WriteMessage(websocket.BinaryMessage, []byte("RFB 003.008\n")))
	console.ReadUntil(t, winners[redfish.GraphicalConsole], "\x01\x01") // the security types
}
