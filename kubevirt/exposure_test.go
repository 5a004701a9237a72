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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/secretstore"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// declares makes the controller's Secret hold these machines alone.
func (s *replicas) declares(t *testing.T, machines ...auth.MachineRef) {
	t.Helper()
	hash, err := bcrypt.GenerateFromPassword([]byte("correct horse"), bcrypt.MinCost)
	require.NoError(t, err)
	secret := secretstore.NewSecret(kubernetes.NewForConfigOrDie(s.RESTConfig()), "kubevirt", markers.CredentialsSecret, slog.New(slog.DiscardHandler))
	require.NoError(t, secret.Update(t.Context(), func(data map[string][]byte) error {
		clear(data)
		for _, m := range machines {
			data[m.UID] = []byte(modeltest.Text(t, markers.BMCCredentials{Version: 1, Namespace: m.Namespace, Name: m.Name, Username: "admin", Hash: string(hash)}))
		}
		return nil
	}))
}

// runDeclared is a replica that reads that Secret, once it is ready.
func (s *replicas) runDeclared(t *testing.T, chassis ...auth.Chassis) *Backend {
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
	poll.Until(t, b.Ready, time.Minute, time.Millisecond)
	<-started
	return b
}

func (b *Backend) lists(principal auth.Principal, want ...redfish.SystemID) bool {
	list, err := b.Machines(principal)
	return err == nil && slices.Equal(list.IDs, want)
}

func TestADeclaredMachineNeedsNoChassis(t *testing.T) {
	t.Parallel()
	s, all := simulated(t), modeltest.Principal(auth.AllChassis)
	ref := auth.MachineRef{Namespace: "cp1", Name: "prod-0", UID: string(s.member(t, planeIn("cp1"), 0).UID)}
	s.declares(t, ref, auth.MachineRef{Namespace: "cp1", Name: "node-0", UID: "an-earlier-one"}, auth.MachineRef{Namespace: "..", Name: "a", UID: "b"})
	b := s.runDeclared(t)
	require.True(t, b.lists(all, "cp1.prod-0"), "from the moment that it is ready")
	require.True(t, b.lists(modeltest.MachinePrincipal(ref), "cp1.prod-0"))
	for _, id := range []redfish.SystemID{"cp1.node-0", "cp1.node-1", "prod-0"} {
		_, err := b.Machine(all, id)
		require.ErrorIs(t, err, redfish.ErrNotFound, id)
	}
	chassis, err := b.Chassis(all)
	require.NoError(t, err)
	require.Empty(t, chassis)

	b.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1", Names: []string{"node-1"}}}))
	require.True(t, b.lists(all, "node-1", "cp1.prod-0"))
	_, err = b.Machine(modeltest.Principal("cp1"), "cp1.prod-0")
	require.ErrorIs(t, err, redfish.ErrNotFound)
	s.declares(t)
	poll.Until(t, func() bool { return b.lists(all, "node-1") }, time.Minute, time.Millisecond)
}

func TestANewNamespaceDisturbsNobody(t *testing.T) {
	t.Parallel()
	s, all := simulated(t), modeltest.Principal(auth.AllChassis)
	b := s.runDeclared(t, auth.Chassis{Name: "cp1", Namespace: "cp1", Names: []string{"node-1"}})
	ref := auth.MachineRef{Namespace: "default", Name: "prod-0", UID: string(s.member(t, planeIn("default"), 0).UID)}
	let := s.Faults().Add(sim.Rule{Verb: "list", Resource: "virtualmachineinstances", Latency: time.Hour})
	s.declares(t, ref)
	poll.Until(t, func() bool { return b.store.Get(model.Key{Namespace: "default", Name: "prod-0"}) != nil }, time.Minute, time.Millisecond)
	require.True(t, b.Ready())
	require.True(t, b.lists(all, "node-1"))
	_, err := b.Machine(modeltest.MachinePrincipal(ref), "default.prod-0")
	require.ErrorIs(t, err, redfish.ErrNotReady, "it may run")
	let()
	poll.Until(t, func() bool { return b.lists(all, "node-1", "default.prod-0") }, time.Minute, time.Millisecond)
}

func TestWithNothingToServeAReplicaIsReady(t *testing.T) {
	t.Parallel()
	s := simulated(t)
	require.True(t, s.runDeclared(t).lists(modeltest.Principal(auth.AllChassis)))
	s.Faults().Add(sim.Rule{Resource: "secrets", Deny: true})
	require.True(t, s.runDeclared(t).lists(modeltest.Principal(auth.AllChassis)))
}
