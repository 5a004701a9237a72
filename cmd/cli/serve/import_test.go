package serve

import (
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// startImageServer serves with an untrusted certificate. environment returns the importer's variables for a path.
func startImageServer(t *testing.T) (environment func(path string) map[string]string) {
	t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/a.iso" {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", "application/octet-stream")
		_, _ = io.WriteString(w, "an image")
	}))
	t.Cleanup(server.Close)
	return func(path string) map[string]string {
		job := importer.Job{URL: server.URL + path + "?token=s3cret", Limit: 1 << 20, Sources: imagesource.Policy{Loopback: true}}
		variables, err := job.Environment()
		require.NoError(t, err)
		return variables
	}
}

func TestImportWritesImageOrFailureReason(t *testing.T) {
	environment := startImageServer(t)
	to := filepath.Join(t.TempDir(), "disk.img")
	messageFile := filepath.Join(t.TempDir(), "message")
	var log strings.Builder
	runImport := func(path string) error {
		variables := environment(path)
		cmd := NewImportCommand(cmdutil.Factory{Env: func(name string) (string, bool) { value, set := variables[name]; return value, set }})
		cmd.SetErr(&log)
		cmd.SetOut(io.Discard)
		cmd.SetArgs([]string{"--to", to, "--message-to", messageFile})
		return cmd.ExecuteContext(t.Context())
	}
	require.NoError(t, runImport("/a.iso"))
	written, err := os.ReadFile(to)
	require.NoError(t, err)
	require.Equal(t, "an image", string(written))
	require.NoFileExists(t, messageFile)
	require.Contains(t, log.String(), `"msg":"imported","bytes":8`)

	require.Equal(t, importer.ExitDefinite, cmdutil.ExitCode(runImport("/missing.iso")))
	message, err := os.ReadFile(messageFile)
	require.NoError(t, err)
	require.Equal(t, "The source has no such image: expected HTTP status 200, got 404.", string(message))
	require.NotContains(t, log.String(), "s3cret")
}

func TestImportThatMaySucceedLaterExitsWithOne(t *testing.T) {
	cmd := newImportCommand(func(*cobra.Command, string, string) error { return errors.New("expected HTTP status 200, got 503") })
	cmd.SetErr(io.Discard)
	cmd.SetOut(io.Discard)
	cmd.SetArgs([]string{"--to", "disk.img"})
	require.Equal(t, cmdutil.ExitFailure, cmdutil.ExitCode(cmd.Execute()))
}

func TestSimulatedPodsRunTheProgram(t *testing.T) {
	environment, to := startImageServer(t), filepath.Join(t.TempDir(), "disk.img")
	program := simulatedProgram(slog.New(slog.DiscardHandler))
	container := func(path string) sim.Container {
		return sim.Container{Args: []string{"import", "--to", "/disk/disk.img"}, Env: environment(path), Open: func(path string) (io.WriteCloser, error) {
			require.Equal(t, "/disk/disk.img", path)
			return importer.Target(to)
		}}
	}
	code, _ := program(t.Context(), container("/a.iso"))
	require.Zero(t, code)
	require.FileExists(t, to)
	code, message := program(t.Context(), container("/missing.iso"))
	require.Equal(t, importer.ExitDefinite, code)
	require.Contains(t, message, "404")
}

func TestProxiesWithPasswordsAreNotPassedOn(t *testing.T) {
	set := map[string]string{"HTTPS_PROXY": "http://proxy.example.test", "HTTP_PROXY": "http://me:s3cret@proxy.example.test", "NO_PROXY": "10.0.0.0/8", "PATH": "/bin"}
	got := importerProxyEnv(func(name string) (string, bool) { value, ok := set[name]; return value, ok })
	require.Equal(t, map[string]string{"HTTPS_PROXY": "http://proxy.example.test", "NO_PROXY": "10.0.0.0/8"}, got)
}
