package target

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

func (s *testEnv) electLimitedLeader(namespaces hosting.Namespaces) *leaseWriter {
	s.reconciler = newReconciler(s.client, s.live, Options{Namespaces: namespaces, Now: s.now, Logger: s.logger})
	return &leaseWriter{reconciler: s.reconciler, namespace: "ours"}
}

func (s *testEnv) isOutOfScope(w *leaseWriter) bool {
	s.Helper()
	require.NoError(s, w.sync(s.Context()))
	objects, err := hosting.Read(s.Context(), s.client, prod)
	require.NoError(s, err)
	return objects.OutOfScope
}

func TestVerdictsOutsideTheNamespacesAreStaleUntilTheyAreReplaced(t *testing.T) {
	s := newTestEnv(t)
	w := s.electLeader()
	before := s.verdicts()
	require.True(t, s.isCurrent(w))

	w, s.patches = s.electLimitedLeader("other"), 0
	s.target = s.target.with("cluster", etcdStatus("2 of 3 members are available, prod-0 is unhealthy"))
	require.Equal(t, before, s.verdicts())
	require.Zero(t, s.patches)
	require.True(t, s.isOutOfScope(w))
	require.False(t, s.isCurrent(w))

	w = s.electLeader()
	require.False(t, s.isOutOfScope(w))
	require.False(t, s.isCurrent(w), "the new leader has not polled yet")
	require.NotZero(t, s.verdicts()[0].Problem)
	require.True(t, s.isCurrent(w))
}

func TestLimitIsPublishedWithoutAnyTarget(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) { o.Plane.Spec.Health.Target = nil })
	w := s.electLimitedLeader("other")
	require.True(t, s.isOutOfScope(w))

	require.NoError(t, s.client.Delete(t.Context(), &s.leases()[0]))
	s.time = s.time.Add(time.Minute)
	require.Error(t, w.sync(t.Context()))
	require.True(t, s.isOutOfScope(w), "a deleted Lease is created again")
	require.False(t, s.isOutOfScope(s.electLimitedLeader("cp,other")))
}
