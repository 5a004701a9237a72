package secretstore

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// retry.OnError returns nil when the first attempt ends with a context error.
func TestUpdateThatTimesOutFails(t *testing.T) {
	timeout := apitest.RoundTripperFunc(func(*http.Request) (*http.Response, error) { return nil, context.DeadlineExceeded })
	client := kubernetes.NewForConfigOrDie(&rest.Config{Host: "http://api.invalid", Transport: timeout})
	err := NewSecret(client, "cp1", "a", slog.New(slog.DiscardHandler)).Update(t.Context(), func(map[string][]byte) error { return nil })
	require.ErrorIs(t, err, redfish.ErrUnavailable)
}

// An example is a certificate for the request that another replica has just generated.
func TestChangeIsNotRejectedBecauseTheWatchLags(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	client, _ := apitest.NewCountingClient(t, cluster)
	logger := slog.New(slog.DiscardHandler)
	current, lagging := NewSecret(client, "cp1", "a", logger), NewSecret(client, "cp1", "a", logger)
	errMissing := errors.New("the key is missing")
	remove := func(data map[string][]byte) error {
		if data["key"] == nil {
			return errMissing
		}
		delete(data, "key")
		return nil
	}
	require.NoError(t, current.Update(t.Context(), func(data map[string][]byte) error { data["key"] = []byte("value"); return nil }))
	require.NoError(t, lagging.Update(t.Context(), remove))
	require.ErrorIs(t, current.Update(t.Context(), remove), errMissing)
}

func TestMissingNamespaceIsReportedWithoutRetries(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	client, writes := apitest.NewCountingClient(t, cluster)
	err := NewSecret(client, "typo", "a", slog.New(slog.DiscardHandler)).Update(t.Context(), func(map[string][]byte) error { return nil })
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	require.ErrorContains(t, err, `Create it, or correct --namespace: failed to update Secret a: namespaces "typo" not found`)
	require.EqualValues(t, 1, writes.Load())
}

func TestDeletingTheSecretEndsAllSessions(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	a := startSessionReplica(t, cluster)
	a.open(t, "one")
	require.NoError(t, secrets.Delete(t.Context(), sessionSecret, metav1.DeleteOptions{}))
	eventually(t, func() bool { return len(a.List()) == 0 })
	a.open(t, "two")
	require.Len(t, a.List(), 1)
}

// The watch starts too late to see the Secret, so there is no delete event.
func TestSecretDeletedBeforeTheFirstSyncEndsAllSessions(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	cluster.Faults().Add(sim.Rule{Resource: "secrets", Verb: "list", Latency: 300 * time.Millisecond})
	cluster.Faults().Add(sim.Rule{Resource: "secrets", Verb: "watch", Latency: 300 * time.Millisecond})
	a := startSessionReplica(t, cluster)
	a.open(t, "one")
	require.NoError(t, secrets.Delete(t.Context(), sessionSecret, metav1.DeleteOptions{}))
	eventually(t, func() bool { return len(a.List()) == 0 })
}
