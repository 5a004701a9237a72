package secretstore

import (
	"fmt"
	"log/slog"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestReplicasShareSessions(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	a, b := startSessionReplica(t, cluster), startSessionReplica(t, cluster)
	created := a.open(t, "one")
	found, ok := a.Find(created.ID)
	require.True(t, ok, "a replica sees its own write immediately")
	require.Equal(t, created, found)
	eventually(t, func() bool { _, ok := b.Find(created.ID); return ok })
	other := b.open(t, "two")
	eventually(t, func() bool { return len(a.List()) == 2 })
	later := startSessionReplica(t, cluster)
	eventually(t, func() bool { return len(later.List()) == 2 })
	require.Equal(t, a.List(), later.List())

	require.NoError(t, later.Close(t.Context(), other.ID))
	require.NoError(t, later.SetTimeout(t.Context(), time.Hour))
	for _, r := range []sessionReplica{a, b, later} {
		eventually(t, func() bool { return len(r.List()) == 1 && r.Timeout() == time.Hour })
	}
}

// Without contention, a login takes one request.
func TestConcurrentLoginsLoseNoSessions(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	replicas := []sessionReplica{startSessionReplica(t, cluster), startSessionReplica(t, cluster), startSessionReplica(t, cluster)}
	var group sync.WaitGroup
	for i, r := range replicas {
		for j := range 8 {
			group.Go(func() {
				if _, _, err := r.Open(t.Context(), newOpener(t, auth.UserName(fmt.Sprint(i, "-", j)))); err != nil {
					t.Error(err)
				}
			})
		}
	}
	group.Wait()
	for _, r := range replicas {
		eventually(t, func() bool { return len(r.List()) == 24 })
	}
	before := replicas[0].writes.Load()
	replicas[0].open(t, "one")
	require.Equal(t, before+1, replicas[0].writes.Load())
}

func TestStoredSessionHasNoTokenOrPassword(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	a := startSessionReplica(t, cluster)
	token, _, err := a.Open(t.Context(), newOpener(t, "one"))
	require.NoError(t, err)
	secret, err := secrets.Get(t.Context(), sessionSecret, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "kubevirt-redfish", secret.Labels["app.kubernetes.io/managed-by"])
	require.Len(t, secret.Data, 1)
	for _, value := range secret.Data {
		require.NotContains(t, string(value), token)
		require.NotContains(t, string(value), "correct horse")
		require.Less(t, len(value), 250)
	}
}

// Entries written by a newer version or by hand are ignored but kept.
func TestUnknownSessionEntriesArePreserved(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	a := startSessionReplica(t, cluster)
	a.open(t, "one")
	secret, err := secrets.Get(t.Context(), sessionSecret, metav1.GetOptions{})
	require.NoError(t, err)
	foreign := map[string]string{"0123": `{"v":2,"user":"x"}`, "4567": "no JSON", "89ab": `{"v":1,"user":"x","token":"AAAA"}`, "timeout": "1s"}
	for key, value := range foreign {
		secret.Data[key] = []byte(value)
	}
	_, err = secrets.Update(t.Context(), secret, metav1.UpdateOptions{})
	require.NoError(t, err)
	a.open(t, "two")
	require.Len(t, a.List(), 2)
	require.Equal(t, auth.DefaultSessionTimeout, a.Timeout())
	secret, err = secrets.Get(t.Context(), sessionSecret, metav1.GetOptions{})
	require.NoError(t, err)
	for key, value := range foreign {
		require.Equal(t, value, string(secret.Data[key]))
	}
}

// The fallback is logged once.
func TestSessionsStayInMemoryIfSecretsAreDenied(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	defer cluster.Faults().Add(sim.Rule{Resource: "secrets", Deny: true})()
	a := startSessionReplica(t, cluster)
	first := a.open(t, "one")
	a.open(t, "two")
	require.Len(t, a.List(), 2)
	require.NoError(t, a.Close(t.Context(), first.ID))
	require.Len(t, a.List(), 1)
	require.Equal(t, 1, a.log.count("on this replica only"))
}

// Unlike a denial, a server error must not switch the replica to in-memory sessions.
func TestLoginFailsDuringAnAPIOutage(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	a := startSessionReplica(t, cluster)
	before := a.open(t, "one")
	removeFault := cluster.Faults().Add(sim.Rule{Resource: "secrets", Status: http.StatusInternalServerError})
	_, _, err := a.Open(t.Context(), newOpener(t, "two"))
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	_, ok := a.Find(before.ID)
	require.True(t, ok, "reads are served from memory")
	removeFault()
	a.open(t, "two")
	require.Len(t, a.List(), 2)
}

func TestRefreshReadsSessionsWithoutTheWatch(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	client, _ := apitest.NewCountingClient(t, cluster)
	store := NewSessions(client, "cp1", slog.New(slog.DiscardHandler))
	unwatched := auth.NewSessions(auth.SessionOptions{Store: store})
	require.NoError(t, store.Refresh(t.Context()), "the Secret does not exist yet")
	created := startSessionReplica(t, cluster).open(t, "one")

	removeFault := cluster.Faults().Add(sim.Rule{Resource: "secrets", Status: http.StatusInternalServerError})
	require.ErrorIs(t, store.Refresh(t.Context()), redfish.ErrUnavailable)
	removeFault()
	removeFault = cluster.Faults().Add(sim.Rule{Resource: "secrets", Deny: true})
	require.NoError(t, store.Refresh(t.Context()), "without the permission, replicas share no sessions")
	removeFault()
	require.Empty(t, unwatched.List())

	require.NoError(t, store.Refresh(t.Context()))
	require.Equal(t, []auth.Session{created}, unwatched.List())
}
