package target

import (
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The target's Leases change at every poll, and none of that may reach the hosting cluster. The clock is simulated.
func TestSteadyTargetCausesFewWritesInAnHour(t *testing.T) {
	const maxRenewals = 180
	for name, target := range map[string]responses{"kubeadm": kubeadm, "OpenShift": soundOpenShift, "RKE2": rke2} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			w := s.electLeader()
			require.Equal(t, allGood, summarize(s.settle(target)))
			require.True(t, s.isCurrent(w))
			patches, renewals := s.patches, s.leaseWrites()
			for end := s.time.Add(time.Hour); s.time.Before(end); {
				s.pollAsScheduled()
				require.True(t, s.isCurrent(w))
			}
			patches, renewals = s.patches-patches, s.leaseWrites()-renewals
			t.Logf("%d writes to VMs, %d to the Lease", patches, renewals)
			require.Zero(t, patches)
			require.LessOrEqual(t, renewals, maxRenewals)
		})
	}
}

// leaseWrites relies on the fake client, which counts each object's writes in its resourceVersion.
func (s *testEnv) leaseWrites() int {
	writes, err := strconv.Atoi(s.leases()[0].ResourceVersion)
	require.NoError(s, err)
	return writes
}
