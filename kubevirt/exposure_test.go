package kubevirt

import (
	"log/slog"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/secretstore"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// declareVMs replaces the entries of the controller's credentials Secret.
func (s *testCluster) declareVMs(t *testing.T, machines ...auth.MachineRef) {
	t.Helper()
	hash, err := bcrypt.GenerateFromPassword([]byte("correct horse"), bcrypt.MinCost)
	require.NoError(t, err)
	secret := secretstore.NewSecret(kubernetes.NewForConfigOrDie(s.RESTConfig()), "kubevirt", markers.CredentialsSecret, slog.New(slog.DiscardHandler))
	require.NoError(t, secret.Update(t.Context(), func(data map[string][]byte) error {
		clear(data)
		for _, m := range machines {
			data[m.UID] = []byte(modeltest.ToJSON(t, markers.BMCCredentials{
				Version: 1, Namespace: m.Namespace, Name: m.Name, Username: "admin", Hash: string(hash),
			}))
		}
		return nil
	}))
}

// startWithCredentials starts a replica that reads the controller's Secret, and waits until it is ready.
func (s *testCluster) startWithCredentials(t *testing.T, chassis ...auth.Chassis) *Backend {
	t.Helper()
	logger := slog.New(slog.DiscardHandler)
	credentials, started := NewCredentials(kubernetes.NewForConfigOrDie(s.RESTConfig()), "kubevirt", logger, nil), make(chan struct{})
	b, err := New(Options{
		Config: s.RESTConfig(), Exposure: auth.NewExposure(chassis), Convention: Legacy, Credentials: credentials,
		Logger: logger, Metrics: prometheus.NewRegistry(), OnReady: func() { close(started) },
	})
	require.NoError(t, err)
	_, err = b.Machines(modeltest.Principal(auth.AllChassis))
	require.ErrorIs(t, err, redfish.ErrNotReady)
	var wg sync.WaitGroup
	wg.Go(func() { b.Run(t.Context()) })
	wg.Go(func() { credentials.Run(t.Context()) })
	t.Cleanup(wg.Wait)
	poll.Until(t, b.Ready, poll.Timeout, time.Millisecond)
	<-started
	return b
}

func (b *Backend) hasSystems(principal auth.Principal, want ...redfish.SystemID) bool {
	list, err := b.Machines(principal)
	return err == nil && slices.Equal(list.IDs, want)
}

func TestDeclaredVMNeedsNoChassis(t *testing.T) {
	t.Parallel()
	s, all := startClusterWithDelays(t), modeltest.Principal(auth.AllChassis)
	ref := auth.MachineRef{Namespace: "cp1", Name: "prod-0", UID: string(s.createMember(t, newControlPlane("cp1"), 0).UID)}
	s.declareVMs(t, ref, auth.MachineRef{Namespace: "cp1", Name: "node-0", UID: "an-earlier-one"}, auth.MachineRef{Namespace: "..", Name: "a", UID: "b"})
	b := s.startWithCredentials(t)
	require.True(t, b.hasSystems(all, "cp1.prod-0"), "listed as soon as the replica is ready")
	require.True(t, b.hasSystems(modeltest.MachinePrincipal(ref), "cp1.prod-0"))
	for _, id := range []redfish.SystemID{"cp1.node-0", "cp1.node-1", "prod-0"} {
		_, err := b.Machine(all, id)
		require.ErrorIs(t, err, redfish.ErrNotFound, id)
	}
	chassis, err := b.Chassis(all)
	require.NoError(t, err)
	require.Empty(t, chassis)

	b.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1", Names: []string{"node-1"}}}))
	require.True(t, b.hasSystems(all, "node-1", "cp1.prod-0"))
	_, err = b.Machine(modeltest.Principal("cp1"), "cp1.prod-0")
	require.ErrorIs(t, err, redfish.ErrNotFound)
	s.declareVMs(t)
	poll.Until(t, func() bool { return b.hasSystems(all, "node-1") }, poll.Timeout, time.Millisecond)
}

func TestUnsyncedNamespaceDoesNotAffectOthers(t *testing.T) {
	t.Parallel()
	s, all := startClusterWithDelays(t), modeltest.Principal(auth.AllChassis)
	b := s.startWithCredentials(t, auth.Chassis{Name: "cp1", Namespace: "cp1", Names: []string{"node-1"}})
	ref := auth.MachineRef{Namespace: "default", Name: "prod-0", UID: string(s.createMember(t, newControlPlane("default"), 0).UID)}
	removeFault := s.Faults().Add(sim.Rule{Verb: "list", Resource: "virtualmachineinstances", Latency: time.Hour})
	s.declareVMs(t, ref)
	poll.Until(t, func() bool { return b.store.Get(model.Key{Namespace: "default", Name: "prod-0"}) != nil }, poll.Timeout, time.Millisecond)
	require.True(t, b.Ready())
	require.True(t, b.hasSystems(all, "node-1"))
	_, err := b.Machine(modeltest.MachinePrincipal(ref), "default.prod-0")
	require.ErrorIs(t, err, redfish.ErrNotReady, "the VMIs have not synced")
	removeFault()
	poll.Until(t, func() bool { return b.hasSystems(all, "node-1", "default.prod-0") }, poll.Timeout, time.Millisecond)
}

func TestReplicaWithoutVMsIsReady(t *testing.T) {
	t.Parallel()
	s := startClusterWithDelays(t)
	require.True(t, s.startWithCredentials(t).hasSystems(modeltest.Principal(auth.AllChassis)))
	s.Faults().Add(sim.Rule{Resource: "secrets", Deny: true})
	require.True(t, s.startWithCredentials(t).hasSystems(modeltest.Principal(auth.AllChassis)))
}
