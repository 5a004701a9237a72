package target

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// electLeader replaces the controller with one that remembers nothing.
func (s *testEnv) electLeader() *leaseWriter {
	s.reconciler = newReconciler(s.client, s.live, Options{Now: s.now, Logger: s.logger})
	return &leaseWriter{reconciler: s.reconciler, namespace: "ours"}
}

// isCurrent syncs the Lease and reports whether a reader would rely on prod's verdicts.
func (s *testEnv) isCurrent(w *leaseWriter) bool {
	s.Helper()
	require.NoError(s, w.sync(s.Context()))
	objects, err := hosting.Read(s.Context(), s.client, prod)
	require.NoError(s, err)
	return objects.VerdictsExpire.IsZero() || s.time.Before(objects.VerdictsExpire)
}

func (s *testEnv) leases() []coordinationv1.Lease {
	var leases coordinationv1.LeaseList
	require.NoError(s, s.client.List(s.Context(), &leases))
	return leases.Items
}

func TestVerdictExpiresAtOnceIfItCannotBeReplaced(t *testing.T) {
	s := newTestEnv(t)
	w := s.electLeader()
	s.settle(s.target)
	s.patchErr = errors.New("webhook is down")
	s.verdicts()
	require.True(t, s.isCurrent(w), "the stored verdicts are still right")
	s.target = s.target.with("cluster", etcdStatus("2 of 3 members are available, prod-0 is unhealthy"))
	require.Zero(t, s.verdicts()[0].Problem)
	require.False(t, s.isCurrent(w))
	require.False(t, s.isCurrent(s.electLeader()), "a new leader knows no better")

	w, s.patchErr = s.electLeader(), nil
	require.NotZero(t, s.settle(s.target)[0].Problem)
	require.True(t, s.isCurrent(w))
}

func TestVerdictExpiresIfPollIsOverdue(t *testing.T) {
	s := newTestEnv(t)
	w := s.electLeader()
	s.verdicts()
	s.time = s.time.Add(69 * time.Second)
	require.True(t, s.isCurrent(w))
	s.time = s.time.Add(time.Second)
	require.False(t, s.isCurrent(w))
}

func TestLeaderChangeKeepsVerdictsCurrent(t *testing.T) {
	s := newTestEnv(t)
	w := s.electLeader()
	s.verdicts()
	require.True(t, s.isCurrent(w))
	s.time = s.time.Add(time.Minute)
	w = s.electLeader()
	for range 20 {
		require.True(t, s.isCurrent(w))
		s.verdicts()
	}
}

func TestLeadersThatNeverPollDoNotExtendVerdicts(t *testing.T) {
	s := newTestEnv(t)
	w := s.electLeader()
	s.verdicts()
	require.True(t, s.isCurrent(w))
	for _, current := range []bool{true, true, true, false, false} {
		s.time = s.time.Add(30 * time.Second)
		require.Equal(t, current, s.isCurrent(s.electLeader()))
	}
}

func TestDeletedLeaseIsCreatedAgain(t *testing.T) {
	s := newTestEnv(t)
	w := s.electLeader()
	s.verdicts()
	require.True(t, s.isCurrent(w))
	require.NoError(t, s.client.Delete(t.Context(), &s.leases()[0]))
	s.time = s.time.Add(renewInterval)
	require.Error(t, w.sync(t.Context()))
	require.True(t, s.isCurrent(w))
	require.Len(t, s.leases(), 1)
}

func TestNoLeaseWithoutTargets(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) { o.Plane.Spec.Health.Target = nil })
	w := s.electLeader()
	s.verdicts()
	require.True(t, s.isCurrent(w))
	require.Empty(t, s.leases())
}

func Test1000ControlPlanesCostThreeWritesAMinute(t *testing.T) {
	s := newTestEnv(t)
	w := s.electLeader()
	s.verdicts()
	for n := range 1000 {
		s.deadlines.set(client.ObjectKey{Namespace: fmt.Sprint("cp", n), Name: "prod"}, s.time.Add(time.Duration(n%2)*time.Hour))
	}
	for range 60 {
		require.NoError(t, w.sync(t.Context()))
		s.time = s.time.Add(syncInterval)
	}
	require.Equal(t, "3", s.leases()[0].ResourceVersion, "the fake client counts writes")
}
