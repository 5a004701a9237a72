package portforward

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/podforward"
)

const (
	podsPath   = "/api/v1/namespaces/ns/pods"
	namedPort  = `{"selector": {"app": "a"}, "ports": [{"port": 80}, {"port": 443, "targetPort": "https"}]}`
	anyPodPath = podsPath + "/{pod}/portforward"
)

func pod(metadata, ready string) string {
	return fmt.Sprintf(`{"metadata": {%s}, "spec": {"containers": [{"ports": [{"name": "https", "containerPort": 8443}]}]},
		"status": {"conditions": [{"type": "Ready", "status": %q}]}}`, metadata, ready)
}

var readyPod = pod(`"name": "ready"`, "True")

func respond(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	}
}

// startAPI returns the routes of an API server, and a function that dials port 443 of its only Service.
func startAPI(t *testing.T, serviceSpec string, pods ...string) (*http.ServeMux, func(context.Context) (net.Conn, error)) {
	mux := http.NewServeMux()
	mux.Handle("/api/v1/namespaces/ns/services/s", respond(http.StatusOK, `{"spec": `+serviceSpec+`}`))
	mux.HandleFunc(podsPath, func(w http.ResponseWriter, r *http.Request) {
		if selector := r.FormValue("labelSelector"); selector != "app=a" {
			t.Errorf("pods were listed with the selector %q", selector)
		}
		respond(http.StatusOK, `{"items": [`+strings.Join(pods, ",")+`]}`)(w, r)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	dial := Dialer(&rest.Config{Host: server.URL}, "ns", "s", 443)
	return mux, func(ctx context.Context) (net.Conn, error) { return dial(ctx, "tcp", "") }
}

// startEcho returns a pod that echoes one connection, and a channel that is closed when that has ended.
func startEcho(t *testing.T) (podforward.Pod, <-chan struct{}) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if conn, err := listener.Accept(); err == nil {
			_, _ = io.Copy(conn, conn)
			_ = conn.Close()
		}
	}()
	return podforward.Pod{"8443": listener.Addr().String()}, ended
}

func requireEcho(t *testing.T, conn net.Conn) {
	t.Helper()
	sent := make([]byte, 1<<20)
	_, _ = rand.Read(sent)
	go func() { _, _ = conn.Write(sent) }()
	received := make([]byte, len(sent))
	_, err := io.ReadFull(conn, received)
	require.NoError(t, err)
	require.True(t, bytes.Equal(sent, received))
}

func TestConnectionWorksOverEitherProtocol(t *testing.T) {
	for name, method := range map[string]string{"WebSocket": http.MethodGet, "SPDY": http.MethodPost} {
		t.Run(name, func(t *testing.T) {
			mux, dial := startAPI(t, namedPort, readyPod)
			echo, ended := startEcho(t)
			mux.Handle(method+" "+anyPodPath, echo)
			ctx, cancel := context.WithCancel(t.Context())
			conn, err := dial(ctx)
			cancel() // must not end the connection
			require.NoError(t, err)

			require.NoError(t, conn.SetReadDeadline(time.Now()))
			_, err = conn.Read(make([]byte, 1))
			require.ErrorIs(t, err, os.ErrDeadlineExceeded)
			require.NoError(t, conn.SetReadDeadline(time.Time{}))

			requireEcho(t, conn)
			require.NoError(t, conn.Close())
			<-ended
		})
	}
}

func TestConnectionGoesToAPodThatIsReadyAndReachable(t *testing.T) {
	mux, dial := startAPI(t, namedPort,
		pod(`"name": "starting"`, "False"),
		pod(`"name": "ending", "deletionTimestamp": "2026-01-01T00:00:00Z"`, "True"),
		pod(`"name": "unreachable"`, "True"),
		readyPod)
	echo, _ := startEcho(t)
	mux.Handle(anyPodPath, podforward.Pod{})
	mux.Handle(podsPath+"/unreachable/portforward", respond(http.StatusInternalServerError, "error dialing backend"))
	mux.Handle(podsPath+"/ready/portforward", echo)
	conn, err := dial(t.Context())
	require.NoError(t, err)
	requireEcho(t, conn)
	require.NoError(t, conn.Close())
}

func TestUnusableServiceIsExplained(t *testing.T) {
	for want, spec := range map[string]string{
		"it has no port 443":  `{"selector": {"app": "a"}, "ports": [{"port": 80}]}`,
		"it has no selector":  `{"ports": [{"port": 443}]}`,
		"it has no ready pod": namedPort,
	} {
		_, dial := startAPI(t, spec)
		_, err := dial(t.Context())
		require.EqualError(t, err, "cannot forward a port to the Service ns/s: "+want)
	}
}

func TestDeniedPermissionIsNamed(t *testing.T) {
	mux, dial := startAPI(t, namedPort, readyPod)
	mux.Handle(anyPodPath, respond(http.StatusForbidden,
		`{"apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "Forbidden", "code": 403, "message": "cannot create pods/portforward"}`))
	_, err := dial(t.Context())
	require.ErrorContains(t, err, "cannot create pods/portforward")
}

func TestReadReportsTheKubeletsError(t *testing.T) {
	mux, dial := startAPI(t, namedPort, readyPod)
	mux.Handle(anyPodPath, podforward.Pod{})
	conn, err := dial(t.Context())
	require.NoError(t, err)
	_, err = io.ReadAll(conn)
	require.EqualError(t, err, "port forwarding failed: connection refused")
}

func TestDialEndsWithItsContext(t *testing.T) {
	mux, dial := startAPI(t, namedPort, readyPod)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	mux.HandleFunc(anyPodPath, func(http.ResponseWriter, *http.Request) {
		cancel()
		<-t.Context().Done()
	})
	_, err := dial(ctx)
	require.ErrorIs(t, err, context.Canceled)
}
