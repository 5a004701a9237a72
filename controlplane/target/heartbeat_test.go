package target

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// pollAsScheduled polls, and then lets the time pass that the reconciler has asked for.
func (s *testEnv) pollAsScheduled() (wait time.Duration) {
	result, err := s.Reconcile(s.Context(), reconcile.Request{NamespacedName: prod})
	require.NoError(s, err)
	s.time = s.time.Add(result.RequeueAfter)
	return result.RequeueAfter
}

func TestWriterIsMissedWithin24SecondsOfItsLastRenewal(t *testing.T) {
	s := newTestEnv(t)
	s.settle(kubeadm)
	renewed := s.time // the worst case: just after a poll
	s.pollAsScheduled()
	s.target = kubeadm.with("leases", apiServerLeases("last", "NOW"))
	for before := s.patches; s.patches == before; s.pollAsScheduled() {
		require.Less(t, s.time.Sub(renewed), 24*time.Second)
	}
	require.Equal(t, firstBad, summarize(s.verdicts()))
	s.target = kubeadm
	require.Equal(t, allGood, summarize(s.verdicts()))
}

func TestSteadyClusterCausesNoWrite(t *testing.T) {
	for name, c := range map[string]struct {
		seconds      int
		period, skew time.Duration
	}{
		"slow writes and an early clock": {40, 13 * time.Second, time.Hour},
		"a long Lease and a late clock":  {120, 32 * time.Second, -time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			s.settle(kubeadm)
			before := s.patches
			for end := s.time.Add(5 * time.Minute); s.time.Before(end); s.pollAsScheduled() {
				s.target = kubeadm.with("node leases", nodeLease(s.time.Add(c.skew).Truncate(c.period).String(), c.seconds))
			}
			require.Equal(t, before, s.patches)
		})
	}
}

func TestSilentWriterDoesNotShortenTheInterval(t *testing.T) {
	s := newTestEnv(t)
	s.settle(kubeadm.with("leases", apiServerLeases("old", "NOW")))
	require.Equal(t, 10*time.Second, s.pollAsScheduled())
}

func TestFirstSightOfALeaseProvesNothing(t *testing.T) {
	s := newTestEnv(t)
	s.electLeader()
	require.Equal(t, allUnknown, summarize(s.verdicts()))
	require.Equal(t, allGood, summarize(s.verdicts()))
}

func TestRenewalDuringAnOutageProvesNothing(t *testing.T) {
	s := newTestEnv(t)
	s.settle(kubeadm)
	s.settle(nil)
	s.target = kubeadm.with("leases", apiServerLeases("during the outage", "NOW"))
	for _, want := range []string{allUnknown, "unknown good good", firstBad} {
		require.Equal(t, want, summarize(s.verdicts()))
	}
}

func TestLeadersThatSeeNoRenewalKeepVerdictsButDoNotExtendThem(t *testing.T) {
	s := newTestEnv(t)
	w := s.electLeader()
	before := s.settle(kubeadm)
	require.True(t, s.isCurrent(w))
	for _, current := range []bool{true, true, true, false, false} {
		s.time = s.time.Add(20 * time.Second)
		w = s.electLeader()
		require.Equal(t, before, s.verdicts())
		require.Equal(t, current, s.isCurrent(w))
	}
	require.Equal(t, before, s.verdicts())
	require.True(t, s.isCurrent(w))
}
