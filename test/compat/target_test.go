package compat

import (
	"encoding/pem"
	"net/http"
	"testing"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/remotecommand"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// target is an entry of targets.yaml: a kubeadm cluster as the release's command replace has left it. It never changes.
type target struct {
	Nodes, Pods []any
	// Etcdctl has the output of "member list" and "endpoint health", by their last words.
	Etcdctl map[string]string
}

// serveTarget returns the path of a kubeconfig for the target cluster of the control plane in a namespace.
func (c *cluster) serveTarget(t *testing.T, namespace string) string {
	t.Helper()
	stored, found := decode[map[string]target](t, c.release.read(t, "targets.yaml"))[namespace]
	require.True(t, found, "targets.yaml lacks %s", namespace)
	serveList := func(kind string, items []any) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			writeJSON(w, map[string]any{"apiVersion": "v1", "kind": kind, "items": items})
		}
	}
	mux := http.NewServeMux()
	mux.Handle("GET /api/v1/nodes", serveList("NodeList", stored.Nodes))
	mux.Handle("GET /api/v1/nodes/{name}", http.NotFoundHandler()) // the command asks only for those that the list lacks
	mux.Handle("GET /api/v1/namespaces/kube-system/pods", serveList("PodList", stored.Pods))
	mux.HandleFunc("GET /api/v1/namespaces/kube-system/pods/{name}/exec", stored.serveEtcdctl)
	mux.HandleFunc("DELETE /api/v1/nodes/{name}", func(w http.ResponseWriter, _ *http.Request) { // the checks make a dry run
		writeJSON(w, map[string]any{"apiVersion": "v1", "kind": "Status", "status": "Success"})
	})

	server := harness.NewServer(t, mux)
	server.StartTLS()
	config := &rest.Config{Host: server.URL, BearerToken: "target-token"}
	config.CAData = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	return harness.KubeconfigFile(t, config)
}

// serveEtcdctl answers an exec. Each message of that protocol begins with the number of its stream.
func (s target) serveEtcdctl(w http.ResponseWriter, r *http.Request) {
	upgrader := websocket.Upgrader{Subprotocols: []string{remotecommand.StreamProtocolV5Name}}
	conn, err := upgrader.Upgrade(w, r, nil)
	if err != nil {
		return // Upgrade has responded
	}
	defer func() { _ = conn.Close() }()
	command := r.URL.Query()["command"]
	output := s.Etcdctl[command[len(command)-1]]
	// The command reports any output that it misses.
	_ = conn.WriteMessage(websocket.BinaryMessage, append([]byte{remotecommand.StreamStdOut}, output...))
	_ = conn.WriteMessage(websocket.BinaryMessage, append([]byte{remotecommand.StreamErr}, `{"status": "Success"}`...))
	_ = conn.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(websocket.CloseNormalClosure, ""))
	_, _, _ = conn.ReadMessage() // the client's answer to that
}
