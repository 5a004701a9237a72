package real

import (
	"bytes"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	ironicScripts = "../lab/real/ironic/"
	// ironic.conf has these two addresses too.
	ironicAddress      = bridgeIP + ":6385"
	ironicFilesAddress = bridgeIP + ":6180"
)

// startIronic runs Ironic until the test ends. Its log stays among the lab's logs, and has every Redfish request.
func startIronic(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	serveIronicFiles(t, filepath.Join(dir, "http"))
	log, err := os.Create(filepath.Join(labState, "logs", t.Name()+".log"))
	require.NoError(t, err)
	t.Logf("Ironic's log: %s", log.Name())
	cmd := exec.CommandContext(t.Context(), ironicScripts+"run.sh", labState, dir)
	cmd.Stdout = log
	cmd.Stderr = log
	require.NoError(t, cmd.Start())
	require.NoError(t, log.Close())
	exited := make(chan error, 1)
	go func() { exited <- cmd.Wait() }()
	t.Cleanup(func() { t.Logf("Ironic has exited: %v", <-exited) })

	// The API listens before the conductor has registered its drivers.
	await(t, "Ironic's conductor", func() string {
		require.Empty(t, exited, "Ironic has exited")
		_, text, _ := ironicRequest(t, http.MethodGet, "/drivers", nil)
		return text
	}, func(drivers string) bool { return strings.Contains(drivers, "redfish") })
}

// serveIronicFiles serves the ISOs that Ironic publishes in dir, and the images of build.sh.
func serveIronicFiles(t *testing.T, dir string) {
	t.Helper()
	require.NoError(t, os.Mkdir(dir, 0o700))
	mux := http.NewServeMux()
	mux.Handle("/", http.FileServer(http.Dir(dir)))
	mux.Handle("/images/", http.FileServer(http.Dir(filepath.Join(labState, "ironic"))))
	// The agent asks for the address of its pod.
	mux.HandleFunc("/address", func(w http.ResponseWriter, r *http.Request) {
		host, _, _ := net.SplitHostPort(r.RemoteAddr)
		_, _ = io.WriteString(w, host)
	})
	serveAt(t, ironicFilesAddress, mux)
}

// serveAt serves HTTP until the test ends, at an address that guests know in advance.
func serveAt(t *testing.T, address string, handler http.Handler) {
	t.Helper()
	listener, err := net.Listen("tcp", address)
	require.NoError(t, err)
	server := &httptest.Server{Listener: listener, Config: &http.Server{Handler: handler}}
	server.Start()
	t.Cleanup(server.Close)
}

// ironicRequest returns the status and the body of the response.
func ironicRequest(t testing.TB, method, path string, body any) (int, string, error) {
	t.Helper()
	var payload bytes.Buffer
	if body != nil {
		require.NoError(t, json.NewEncoder(&payload).Encode(body))
	}
	request, err := http.NewRequestWithContext(t.Context(), method, "http://"+ironicAddress+"/v1"+path, &payload)
	require.NoError(t, err)
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("X-OpenStack-Ironic-API-Version", "1.96")
	response, err := (&http.Client{Timeout: timeout}).Do(request)
	if err != nil {
		return 0, "", err
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	return response.StatusCode, string(text), err
}

// ironicCall returns the body of a request that has to succeed. It repeats the request while the node is locked.
func ironicCall(t testing.TB, method, path string, body any) []byte {
	t.Helper()
	var text string
	status := await(t, "the node's lock", func() (status int) {
		var err error
		status, text, err = ironicRequest(t, method, path, body)
		require.NoError(t, err)
		return status
	}, func(status int) bool { return status != http.StatusConflict })
	require.Less(t, status, http.StatusMultipleChoices, "%s %s: %s", method, path, text)
	return []byte(text)
}
