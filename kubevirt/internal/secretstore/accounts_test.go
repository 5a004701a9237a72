package secretstore

import (
	"log/slog"
	"maps"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// accountReplica is one replica's account store, with the updates that it publishes.
type accountReplica struct {
	*Accounts
	updates chan map[auth.UserName]auth.Account
}

func startAccountReplica(t *testing.T, cluster *sim.Server) *accountReplica {
	t.Helper()
	client, _ := apitest.NewCountingClient(t, cluster)
	r := &accountReplica{NewAccounts(client, "cp1", slog.New(slog.DiscardHandler)), make(chan map[auth.UserName]auth.Account, 100)}
	r.OnChange(func(accounts map[auth.UserName]auth.Account) { r.updates <- accounts })
	runInBackground(t, r.Run)
	return r
}

func sampleAccounts(t *testing.T) map[auth.UserName]auth.Account {
	t.Helper()
	hash, err := auth.HashPassword("correct horse")
	require.NoError(t, err)
	password, err := auth.HashedPassword(hash)
	require.NoError(t, err)
	return map[auth.UserName]auth.Account{
		"everything": {Name: "everything", Password: password, Role: auth.Administrator, Grants: auth.NewGrants(auth.AllChassis)},
		"a.b_c-d":    {Name: "a.b_c-d", Password: password, Role: auth.ReadOnly, Grants: auth.NewGrants("cp1", "cp2"), Disabled: true, MustChangePassword: true, SessionEpoch: 3},
	}
}

func TestReplicasShareAccounts(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	a, b := startAccountReplica(t, cluster), startAccountReplica(t, cluster)
	want := sampleAccounts(t)
	require.NoError(t, a.Change(t.Context(), func(accounts map[auth.UserName]auth.Account) error { maps.Copy(accounts, want); return nil }))
	for _, r := range []*accountReplica{a, b} {
		got := map[auth.UserName]auth.Account{}
		for len(got) == 0 {
			got = <-r.updates
		}
		require.Equal(t, want, got)
	}
	secret, err := secrets.Get(t.Context(), accountSecret, metav1.GetOptions{})
	require.NoError(t, err)
	for _, value := range secret.Data {
		require.NotContains(t, string(value), "correct horse")
	}
	require.NoError(t, b.Change(t.Context(), func(accounts map[auth.UserName]auth.Account) error { delete(accounts, "everything"); return nil }))
	require.Len(t, <-a.updates, 1)
}

func TestRejectedAccountChangeWritesNothing(t *testing.T) {
	cluster, secrets := apitest.StartCluster(t)
	a := startAccountReplica(t, cluster)
	err := a.Change(t.Context(), func(map[auth.UserName]auth.Account) error { return auth.ErrNoAccount })
	require.ErrorIs(t, err, auth.ErrNoAccount)
	_, err = secrets.Get(t.Context(), accountSecret, metav1.GetOptions{})
	require.Error(t, err)
}

func TestAccountsNeedPermissionForSecrets(t *testing.T) {
	cluster, _ := apitest.StartCluster(t)
	defer cluster.Faults().Add(sim.Rule{Resource: "secrets", Deny: true})()
	a := startAccountReplica(t, cluster)
	err := a.Change(t.Context(), func(map[auth.UserName]auth.Account) error { return nil })
	require.ErrorIs(t, err, auth.ErrNoAccountStore)
}
