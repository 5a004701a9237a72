package secretstore

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// sessionReplica is one replica's sessions, with its log and its number of API writes.
type sessionReplica struct {
	*auth.Sessions
	log    *logBuffer
	writes *atomic.Int64
}

// logBuffer is safe for concurrent use.
type logBuffer struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *logBuffer) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *logBuffer) count(part string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Count(l.text.String(), part)
}

// runInBackground runs f until the test ends.
func runInBackground(t *testing.T, f func(context.Context)) {
	ctx, stop := context.WithCancel(context.WithoutCancel(t.Context()))
	var group sync.WaitGroup
	group.Go(func() { f(ctx) })
	t.Cleanup(func() { stop(); group.Wait() })
}

func startSessionReplica(t *testing.T, cluster *sim.Server) sessionReplica {
	t.Helper()
	client, writes := apitest.NewCountingClient(t, cluster)
	log := &logBuffer{}
	secretStore := NewSessions(client, "cp1", slog.New(slog.NewTextHandler(log, nil)))
	sessions := auth.NewSessions(auth.SessionOptions{Store: secretStore})
	runInBackground(t, secretStore.Run)
	return sessionReplica{sessions, log, writes}
}

func newOpener(t *testing.T, name auth.UserName) auth.Opener {
	t.Helper()
	password, err := auth.PlainPassword("correct horse")
	require.NoError(t, err)
	return auth.Opener{User: name, Owner: auth.Owner(name), Passwords: []auth.Password{password}, From: "192.0.2.1"}
}

func (r sessionReplica) open(t *testing.T, name auth.UserName) auth.Session {
	t.Helper()
	_, session, err := r.Open(t.Context(), newOpener(t, name))
	require.NoError(t, err)
	return session
}

// eventually waits for a change to reach a replica.
func eventually(t *testing.T, done func() bool) {
	t.Helper()
	poll.Until(t, done, poll.Timeout, 2*time.Millisecond)
}
