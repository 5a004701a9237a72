package target

import (
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The target's Leases change at every poll, and none of that may reach the hosting cluster. The clock is simulated.
func BenchmarkWritesInAnHourOfASteadyTarget(b *testing.B) {
	const maxRenewals = 180
	for name, target := range map[string]responses{"kubeadm": kubeadm, "OpenShift": soundOpenShift, "RKE2": rke2} {
		b.Run(name, func(b *testing.B) {
			s := newTestEnv(b)
			w := s.electLeader()
			require.Equal(b, allGood, summarize(s.settle(target)))
			require.True(b, s.isCurrent(w))
			for b.Loop() {
				patches, renewals := s.patches, s.leaseWrites()
				for end := s.time.Add(time.Hour); s.time.Before(end); {
					s.pollAsScheduled()
					require.True(b, s.isCurrent(w))
				}
				patches, renewals = s.patches-patches, s.leaseWrites()-renewals
				b.ReportMetric(float64(patches), "vm-writes")
				b.ReportMetric(float64(renewals), "lease-writes")
				require.Zero(b, patches)
				require.LessOrEqual(b, renewals, maxRenewals)
			}
		})
	}
}

// leaseWrites relies on the fake client, which counts each object's writes in its resourceVersion.
func (s *testEnv) leaseWrites() int {
	writes, err := strconv.Atoi(s.leases()[0].ResourceVersion)
	require.NoError(s, err)
	return writes
}
