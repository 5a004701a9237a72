package secretstore

import (
	"context"
	"log/slog"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// retry.OnError returns nil when the first attempt ends with a context error.
func TestUpdateThatTimesOutFails(t *testing.T) {
	timeout := apitest.RoundTripper(func(*http.Request) (*http.Response, error) { return nil, context.DeadlineExceeded })
	client := kubernetes.NewForConfigOrDie(&rest.Config{Host: "http://api.invalid", Transport: timeout})
	err := NewSecret(client, "cp1", "a", slog.New(slog.DiscardHandler)).Update(t.Context(), func(map[string][]byte) error { return nil })
	require.ErrorIs(t, err, redfish.ErrUnavailable)
}
