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

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

func pair(name string) auth.Pair {
	return auth.Pair{Certificate: []byte("certificate " + name), Key: []byte("key " + name)}
}

func pairStoreOn(t *testing.T, cluster *sim.Server) *PairSecret {
	t.Helper()
	client, _ := apitest.CountingClient(t, cluster)
	return NewPairSecret(client, "cp1", slog.New(slog.DiscardHandler))
}

// first stores the pair if there is none.
func first(p auth.Pair) func(*auth.Material) error {
	return func(m *auth.Material) error {
		if m.Key == nil {
			m.Pair = p
		}
		return nil
	}
}

// Replicas that start at the same moment end up with one pair, and so do later ones; what is pending is kept beside it.
func TestReplicasAgreeOnOnePair(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	kept := make([]auth.Pair, 8)
	var group sync.WaitGroup
	for i := range kept {
		secretStore := pairStoreOn(t, cluster)
		group.Go(func() {
			err := secretStore.Change(t.Context(), func(m *auth.Material) error {
				err := first(pair(string(rune('a' + i))))(m)
				kept[i] = m.Pair
				return err
			})
			if err != nil {
				t.Error(err)
			}
		})
	}
	group.Wait()
	for i := range kept {
		require.Equal(t, kept[0], kept[i])
	}
	loaded, err := pairStoreOn(t, cluster).Load(t.Context())
	require.NoError(t, err)
	require.Equal(t, auth.Material{Pair: kept[0]}, loaded)

	whole := auth.Material{Pair: pair("renewed"), Pending: []byte("keys")}
	require.NoError(t, pairStoreOn(t, cluster).Change(t.Context(), func(m *auth.Material) error { *m = whole; return nil }))
	refused := errors.New("refused")
	require.ErrorIs(t, pairStoreOn(t, cluster).Change(t.Context(), func(*auth.Material) error { return refused }), refused)
	loaded, err = pairStoreOn(t, cluster).Load(t.Context())
	require.NoError(t, err)
	require.Equal(t, whole, loaded)

	secret, err := secrets.Get(t.Context(), tlsSecret, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, corev1.SecretTypeTLS, secret.Type)
	require.Equal(t, "kubevirt-redfish", secret.Labels["app.kubernetes.io/managed-by"])
}

// A change of one replica, or of a person, is told to the others.
func TestChangesOfThePairAreTold(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	secretStore := pairStoreOn(t, cluster)
	running(t, secretStore.Run)
	told := func() {
		t.Helper()
		select {
		case <-secretStore.Changed():
		case <-time.After(time.Minute):
			require.Fail(t, "nobody tells")
		}
	}
	require.NoError(t, pairStoreOn(t, cluster).Change(t.Context(), first(pair("a"))))
	told()
	require.NoError(t, secrets.Delete(t.Context(), tlsSecret, metav1.DeleteOptions{}))
	told()
	_, err := secretStore.Load(t.Context())
	require.ErrorIs(t, err, auth.ErrNoPair)
	require.NoError(t, secretStore.Change(t.Context(), first(pair("b"))))
}

// Without the right to Secrets there is nowhere to keep a pair; with a failing API server there is an error.
func TestWithoutRightsThereIsNoPlaceForAPair(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	cases := map[string]struct {
		verb string
		load error
	}{"nothing allowed": {"", auth.ErrNoPairStore}, "read only": {"create", auth.ErrNoPair}}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			defer cluster.Faults().Add(sim.Rule{Verb: test.verb, Resource: "secrets", Deny: true})()
			secretStore := pairStoreOn(t, cluster)
			_, err := secretStore.Load(t.Context())
			require.ErrorIs(t, err, test.load)
			require.ErrorIs(t, secretStore.Change(t.Context(), first(pair("mine"))), auth.ErrNoPairStore)
		})
	}
	cluster.Faults().Add(sim.Rule{Resource: "secrets", Status: http.StatusInternalServerError})
	secretStore := pairStoreOn(t, cluster)
	for _, err := range []error{func() error { _, err := secretStore.Load(t.Context()); return err }(), secretStore.Change(t.Context(), first(pair("mine")))} {
		require.Error(t, err)
		require.NotErrorIs(t, err, auth.ErrNoPair)
		require.NotErrorIs(t, err, auth.ErrNoPairStore)
	}
}
