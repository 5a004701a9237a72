package cmdutil

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
)

// The client's first request is for discovery, which controller-runtime sends without a context.
func TestDiscoveryEndsWithTheCommand(t *testing.T) {
	for name, interrupts := range map[string]bool{"interrupt": true, "timeout": false} {
		t.Run(name, func(t *testing.T) {
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
				if interrupts {
					interrupt()
				}
				select {
				case <-r.Context().Done():
				case <-time.After(30 * time.Second):
					t.Error("the request did not end")
				}
			}))
			defer server.Close()
			flags := kubeconfig.Flags{Path: filepath.Join(t.TempDir(), "config"), Context: "a"}
			require.NoError(t, os.WriteFile(flags.Path, []byte("{apiVersion: v1, kind: Config, contexts: [{name: a, context: {cluster: a}}], "+
				"clusters: [{name: a, cluster: {server: '"+server.URL+"'}}]}"), 0o600))
			if !interrupts {
				flags.Timeout = time.Millisecond
			}
			c, err := Factory{Env: func(string) (string, bool) { return "", false }}.connect(ctx, flags, func(string) {})
			require.NoError(t, err)
			require.Error(t, c.Client.List(ctx, &corev1.NodeList{}))
		})
	}
}
