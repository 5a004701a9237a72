package target

import (
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

// balance puts a load balancer before the target that sends the next connections to an API server that is shutting down. It
// returns a function that counts the connections.
func (s *testEnv) balance(failing int) func() int {
	var mu sync.Mutex
	var connections []string
	s.kubeconfig = serveFunc(s, func(r *http.Request) string {
		mu.Lock()
		defer mu.Unlock()
		if !slices.Contains(connections, r.RemoteAddr) {
			connections = append(connections, r.RemoteAddr)
		}
		if len(connections) <= failing {
			return "!500[-]shutdown failed"
		}
		return s.target.to(r)
	})
	require.NoError(s, s.client.Update(s.Context(), s.secret()))
	return func() int {
		mu.Lock()
		defer mu.Unlock()
		return len(connections)
	}
}

func TestAPIServerOfAStoppedMemberDoesNotMakeItsPeersUnknown(t *testing.T) {
	s := newTestEnv(t)
	before := s.verdicts()
	s.stopFirstMember()
	s.balance(2)
	require.Equal(t, before[1:], s.verdicts()[1:])
}

func TestMemberThatStopsDuringAQueryDoesNotMakeItsPeersUnknown(t *testing.T) {
	s := newTestEnv(t)
	before := s.verdicts()
	var stopped atomic.Bool
	s.kubeconfig = serveFunc(t, func(r *http.Request) string {
		if stopped.Swap(true) {
			return s.target.to(r)
		}
		s.stopFirstMember()
		return "!500[-]shutdown failed"
	})
	require.NoError(t, s.client.Update(t.Context(), s.secret()))
	require.Equal(t, before[1:], s.verdicts()[1:])
}

func TestFailedQueryCountsAtOnceWhileAllMembersSeemToWork(t *testing.T) {
	s := newTestEnv(t)
	s.verdicts()
	s.balance(1)
	for _, v := range s.verdicts() {
		require.True(t, v.Unknown)
	}
}

func TestTargetThatKeepsFailingIsUnknownAndThenQueriedOncePerPoll(t *testing.T) {
	s := newTestEnv(t)
	s.verdicts()
	s.stopFirstMember()
	connections := s.balance(100)
	for _, v := range s.verdicts() {
		require.True(t, v.Unknown)
	}
	require.Equal(t, 3, connections())
	s.verdicts()
	require.Equal(t, 4, connections())
}
