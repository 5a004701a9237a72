package secretstore

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// sessionReplica is one replica's sessions on a cluster, with all that it logged and the writes that it made.
type sessionReplica struct {
	*auth.Sessions
	log    *lockedText
	writes *atomic.Int64
}

// lockedText is a log that is read while it is written.
type lockedText struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *lockedText) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *lockedText) count(part string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Count(l.text.String(), part)
}

// running runs f until the test ends.
func running(t *testing.T, f func(context.Context)) {
	ctx, stop := context.WithCancel(context.WithoutCancel(t.Context()))
	var group sync.WaitGroup
	group.Go(func() { f(ctx) })
	t.Cleanup(func() { stop(); group.Wait() })
}

func sessionsOn(t *testing.T, cluster *sim.Server) sessionReplica {
	t.Helper()
	client, writes := apitest.CountingClient(t, cluster)
	log := &lockedText{}
	secretStore := NewSessions(client, "cp1", slog.New(slog.NewTextHandler(log, nil)))
	sessions := auth.NewSessions(auth.SessionOptions{Store: secretStore})
	running(t, secretStore.Run)
	return sessionReplica{sessions, log, writes}
}

func opener(t *testing.T, name auth.UserName) auth.Opener {
	t.Helper()
	password, err := auth.PlainPassword("correct horse")
	require.NoError(t, err)
	return auth.Opener{User: name, Owner: auth.Owner(name), Passwords: []auth.Password{password}, From: "192.0.2.1"}
}

func (r sessionReplica) open(t *testing.T, name auth.UserName) auth.Session {
	t.Helper()
	_, session, err := r.Open(t.Context(), opener(t, name))
	require.NoError(t, err)
	return session
}

// eventually waits for what another replica does to be seen here.
func eventually(t *testing.T, done func() bool) {
	t.Helper()
	poll.Until(t, done, time.Minute, 2*time.Millisecond)
}

// Every replica knows all sessions, whole, within a moment; a later one knows them too.
func TestReplicasShareSessions(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	a, b := sessionsOn(t, cluster), sessionsOn(t, cluster)
	created := a.open(t, "one")
	known, ok := a.Find(created.ID)
	require.True(t, ok, "a replica knows what it did itself at once")
	require.Equal(t, created, known)
	eventually(t, func() bool { _, ok := b.Find(created.ID); return ok })
	other := b.open(t, "two")
	eventually(t, func() bool { return len(a.List()) == 2 })
	later := sessionsOn(t, cluster)
	eventually(t, func() bool { return len(later.List()) == 2 })
	require.Equal(t, a.List(), later.List())

	require.NoError(t, later.Close(t.Context(), other.ID))
	require.NoError(t, later.SetTimeout(t.Context(), time.Hour))
	for _, r := range []sessionReplica{a, b, later} {
		eventually(t, func() bool { return len(r.List()) == 1 && r.Timeout() == time.Hour })
	}
}

// Log-ins on several replicas at once lose nothing, and one alone takes one call.
func TestSessionsSurviveOneAnother(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	replicas := []sessionReplica{sessionsOn(t, cluster), sessionsOn(t, cluster), sessionsOn(t, cluster)}
	var group sync.WaitGroup
	for i, r := range replicas {
		for j := range 8 {
			group.Go(func() {
				if _, _, err := r.Open(t.Context(), opener(t, auth.UserName(fmt.Sprint(i, "-", j)))); err != nil {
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

// What is kept holds no token and no password, whoever reads it.
func TestNothingSecretIsKeptOfASession(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	a := sessionsOn(t, cluster)
	token, _, err := a.Open(t.Context(), opener(t, "one"))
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

func TestADeletedSecretEndsAllSessions(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	a := sessionsOn(t, cluster)
	a.open(t, "one")
	require.NoError(t, secrets.Delete(t.Context(), sessionSecret, metav1.DeleteOptions{}))
	eventually(t, func() bool { return len(a.List()) == 0 })
	a.open(t, "two")
	require.Len(t, a.List(), 1)
}

// The watch that comes too late to have seen the Secret tells that it has gone all the same.
func TestASecretThatIsDeletedBeforeItWasSeenEndsAllSessions(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	cluster.Faults().Add(sim.Rule{Resource: "secrets", Verb: "list", Latency: 300 * time.Millisecond})
	cluster.Faults().Add(sim.Rule{Resource: "secrets", Verb: "watch", Latency: 300 * time.Millisecond})
	a := sessionsOn(t, cluster)
	a.open(t, "one")
	require.NoError(t, secrets.Delete(t.Context(), sessionSecret, metav1.DeleteOptions{}))
	eventually(t, func() bool { return len(a.List()) == 0 })
}

// What a newer version or a person wrote is left as it is, and read by nobody.
func TestForeignSessionRecordsAreLeftAlone(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	a := sessionsOn(t, cluster)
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

// Without the right to write Secrets sessions live in memory, and that is said once.
func TestSessionsLiveInMemoryWithoutRights(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	defer cluster.Faults().Add(sim.Rule{Resource: "secrets", Deny: true})()
	a := sessionsOn(t, cluster)
	first := a.open(t, "one")
	a.open(t, "two")
	require.Len(t, a.List(), 2)
	require.NoError(t, a.Close(t.Context(), first.ID))
	require.Len(t, a.List(), 1)
	require.Equal(t, 1, a.log.count("on this replica only"))
}

// A failing API server is no reason to forget that sessions are shared.
func TestALogInFailsWithTheCluster(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	a := sessionsOn(t, cluster)
	before := a.open(t, "one")
	remove := cluster.Faults().Add(sim.Rule{Resource: "secrets", Status: http.StatusInternalServerError})
	_, _, err := a.Open(t.Context(), opener(t, "two"))
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	_, ok := a.Find(before.ID)
	require.True(t, ok, "reads go on from memory")
	remove()
	a.open(t, "two")
	require.Len(t, a.List(), 2)
}
