package secretstore

import (
	"errors"
	"log/slog"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func fakeKeyPair(name string) tlscert.Pair {
	return tlscert.Pair{Certificate: []byte("certificate " + name), Key: []byte("key " + name)}
}

func newTestPairSecret(t *testing.T, cluster *sim.Server) *PairSecret {
	t.Helper()
	client, _ := apitest.NewCountingClient(t, cluster)
	return NewPairSecret(client, "cp1", slog.New(slog.DiscardHandler))
}

func storeIfAbsent(p tlscert.Pair) func(*tlscert.Material) error {
	return func(m *tlscert.Material) error {
		if m.Key == nil {
			m.Pair = p
		}
		return nil
	}
}

// This holds for replicas that start together and for later ones. Pending keys are stored with the key pair.
func TestReplicasAgreeOnOneKeyPair(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	stored := make([]tlscert.Pair, 8)
	var group sync.WaitGroup
	for i := range stored {
		secretStore := newTestPairSecret(t, cluster)
		group.Go(func() {
			err := secretStore.Change(t.Context(), func(m *tlscert.Material) error {
				err := storeIfAbsent(fakeKeyPair(string(rune('a' + i))))(m)
				stored[i] = m.Pair
				return err
			})
			if err != nil {
				t.Error(err)
			}
		})
	}
	group.Wait()
	for i := range stored {
		require.Equal(t, stored[0], stored[i])
	}
	loaded, err := newTestPairSecret(t, cluster).Load(t.Context())
	require.NoError(t, err)
	require.Equal(t, tlscert.Material{Pair: stored[0]}, loaded)

	renewed := tlscert.Material{Pair: fakeKeyPair("renewed"), Pending: []byte("keys")}
	require.NoError(t, newTestPairSecret(t, cluster).Change(t.Context(), func(m *tlscert.Material) error { *m = renewed; return nil }))
	errRejected := errors.New("rejected")
	require.ErrorIs(t, newTestPairSecret(t, cluster).Change(t.Context(), func(*tlscert.Material) error { return errRejected }), errRejected)
	loaded, err = newTestPairSecret(t, cluster).Load(t.Context())
	require.NoError(t, err)
	require.Equal(t, renewed, loaded)

	secret, err := secrets.Get(t.Context(), tlsSecret, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, corev1.SecretTypeTLS, secret.Type)
	require.Equal(t, "kubevirt-redfish", secret.Labels["app.kubernetes.io/managed-by"])
}

// The change may come from another replica or from an administrator.
func TestKeyPairChangesAreSignalled(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	secretStore := newTestPairSecret(t, cluster)
	runInBackground(t, secretStore.Run)
	waitForChange := func() {
		t.Helper()
		select {
		case <-secretStore.Changed():
		case <-time.After(poll.Timeout):
			require.Fail(t, "no change was signalled")
		}
	}
	require.NoError(t, newTestPairSecret(t, cluster).Change(t.Context(), storeIfAbsent(fakeKeyPair("a"))))
	waitForChange()
	require.NoError(t, secrets.Delete(t.Context(), tlsSecret, metav1.DeleteOptions{}))
	waitForChange()
	_, err := secretStore.Load(t.Context())
	require.ErrorIs(t, err, tlscert.ErrNoPair)
	require.NoError(t, secretStore.Change(t.Context(), storeIfAbsent(fakeKeyPair("b"))))
}

// Only an RBAC denial means that there is no store. A server error is returned as such.
func TestDeniedKeyPairStoreDiffersFromAFailingOne(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	cases := map[string]struct {
		verb string
		load error
	}{"nothing allowed": {"", tlscert.ErrNoPairStore}, "read only": {"create", tlscert.ErrNoPair}}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			defer cluster.Faults().Add(sim.Rule{Verb: test.verb, Resource: "secrets", Deny: true})()
			secretStore := newTestPairSecret(t, cluster)
			_, err := secretStore.Load(t.Context())
			require.ErrorIs(t, err, test.load)
			require.ErrorIs(t, secretStore.Change(t.Context(), storeIfAbsent(fakeKeyPair("local"))), tlscert.ErrNoPairStore)
		})
	}
	cluster.Faults().Add(sim.Rule{Resource: "secrets", Status: http.StatusInternalServerError})
	secretStore := newTestPairSecret(t, cluster)
	for _, err := range []error{
		func() error { _, err := secretStore.Load(t.Context()); return err }(),
		secretStore.Change(t.Context(), storeIfAbsent(fakeKeyPair("local"))),
	} {
		require.Error(t, err)
		require.NotErrorIs(t, err, tlscert.ErrNoPair)
		require.NotErrorIs(t, err, tlscert.ErrNoPairStore)
	}
}
