package harness

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const webhookConfiguration = "kubevirt-redfish-guard"

// Install applies the directory manifests/base of any release. The lab runs none of its pods.
func (l *Lab) Install(t testing.TB, manifests string) {
	t.Helper()
	// A webhook cannot have both the URL of RouteWebhooks and the Service of the manifest.
	l.Kubectl(t, "delete", "validatingwebhookconfiguration", webhookConfiguration, "--ignore-not-found")
	l.Kubectl(t, "apply", "-k", manifests, "--warnings-as-errors")
	l.WaitForCRDs(t, "-f", filepath.Join(manifests, "crd"))
}

// WaitForCRDs waits until the CRDs that the kubectl arguments select are established.
func (l *Lab) WaitForCRDs(t testing.TB, selection ...string) {
	t.Helper()
	args := append([]string{"wait", "--for=condition=Established", "--timeout", Timeout.String()}, selection...)
	Eventually(t, func() bool {
		_, err := l.Shell(t).Output(t.Context(), Kubectl(t), args...)
		// The conditions of a new CRD are null, on which kubectl fails instead of waiting.
		if err != nil && strings.Contains(err.Error(), ".status.conditions accessor error") {
			return false
		}
		require.NoError(t, err)
		return true
	}, "the CRDs get conditions")
}

// RouteWebhooks points the product's webhooks at address, because the lab has no Service networking.
func (l *Lab) RouteWebhooks(t testing.TB, address string) {
	t.Helper()
	const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/" + webhookConfiguration
	const patch = `{"webhooks": [{"name": %q, "clientConfig": {"service": null, "url": "https://%s"}}]}`
	for _, webhook := range l.api.Get(t, path).Body["webhooks"].([]any) {
		name := webhook.(map[string]any)["name"]
		l.api.With(strategicMerge).Must(t, "PATCH "+path, Raw(fmt.Sprintf(patch, name, address)))
	}
}
