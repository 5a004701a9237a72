package cli

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

// failWithNamespaces returns the error of a command whose context has the namespace "gone". The API server gives this
// response for every namespace, and rejects all other requests.
func failWithNamespaces(t *testing.T, line string, status int, body string) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if path.Dir(r.URL.Path) != "/api/v1/namespaces" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_, _ = w.Write([]byte(body))
	}))
	defer server.Close()
	file := filepath.Join(t.TempDir(), "config")
	const config = "{current-context: c, contexts: [{name: c, context: {cluster: c, namespace: gone}}], clusters: [{name: c, cluster: {server: %q}}]}"
	require.NoError(t, os.WriteFile(file, fmt.Appendf(nil, config, server.URL), 0o600))
	var out strings.Builder
	in := strings.NewReader("{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, metadata: {name: p}}")
	code := Run(t.Context(), append(strings.Fields(line), "--kubeconfig", file), Streams{In: in, Out: &out, Err: &out}, cmdutil.Factory{Env: noEnv})
	require.Equal(t, cmdutil.ExitFailure, code, out.String())
	return out.String()
}

func TestMissingNamespaceIsAnErrorWhereItIsUsed(t *testing.T) {
	const notFound = `{"apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "NotFound", "code": 404}`
	for _, line := range []string{"status", "status -w", "lint", "doctor", "rolling-restart p", "adopt p a", "eject p", "power status p", "snippets abi p", "replace p-0"} {
		require.Contains(t, failWithNamespaces(t, line+" -n typo", http.StatusNotFound, notFound), `namespace "typo" not found`, line)
	}
	for _, line := range []string{"rolling-restart p", "lint -A=false"} {
		require.Contains(t, failWithNamespaces(t, line, http.StatusNotFound, notFound), `namespace "gone" not found`, line)
	}
	for _, line := range []string{"status", "status -n typo -A", "lint", "doctor", "check-drain a", "preflight -f - -n later"} {
		require.Contains(t, failWithNamespaces(t, line, http.StatusNotFound, notFound), "credentials", line)
	}
}

func TestCommandRunsUnlessItsNamespaceIsKnownToBeMissing(t *testing.T) {
	for status, body := range map[int]string{
		http.StatusOK:                 `{"apiVersion": "v1", "kind": "Namespace"}`,
		http.StatusForbidden:          `{"apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "Forbidden", "code": 403}`,
		http.StatusNotFound:           "this proxy has no such route",
		http.StatusServiceUnavailable: "",
	} {
		require.Contains(t, failWithNamespaces(t, "lint -n cp1", status, body), "credentials", status)
	}
}
