package media

import (
	"log/slog"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
)

// newTestClient returns a client for the server, with m in its store unless that is nil.
func newTestClient(t *testing.T, url string, m *model.Machine) *apply.Client {
	t.Helper()
	clients, err := kubeapi.NewClients(&rest.Config{Host: url, QPS: -1})
	require.NoError(t, err)
	logger, now := slog.New(slog.DiscardHandler), func() time.Time { return modeltest.Noon }
	c := &apply.Client{
		Clients: clients, Store: store.New(auth.NewExposure(nil)), Permissions: kubeapi.NewPermissions(logger, prometheus.NewRegistry(), now),
		Backoff: apply.NewBackoff(now, logger), Logger: logger, Now: now, OnCapabilityLoss: func() {},
	}
	if m != nil {
		c.Store.SetVM(m.Key, m.VM)
		c.Store.SetVMI(m.Key, m.VMI)
	}
	return c
}

func newTestReconciler(t *testing.T, url string, m *model.Machine) *Reconciler {
	t.Helper()
	r := &Reconciler{Client: newTestClient(t, url, m)}
	r.SetOptions(Options{})
	r.Store.SetVolumesSynced("cp1", true)
	return r
}
