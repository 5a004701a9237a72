package e2e

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// The shipped role grants access to the two Secrets by name.
func TestLabReplicasShareSessionsAndAccounts(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	s.waitPermissions(t, authorizationv1.ResourceAttributes{Namespace: s.Name, Verb: "watch", Resource: "secrets", Name: "kubevirt-redfish-sessions"})
	c := Config{
		Cluster: s.Account, Chassis: []auth.Chassis{{Name: auth.ChassisName(s.Name), Namespace: s.Name}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}, Namespace: s.Name,
	}
	a, b := Start(t, c), Start(t, c)
	created := a.Do(t, Admin, http.MethodPost, accountsURI, map[string]string{"UserName": "made", "Password": "pw-A-long", "RoleId": "Operator"})
	require.Equal(t, http.StatusCreated, created.Status, created.Text)
	harness.Eventually(t, func() bool { return b.Do(t, Admin, http.MethodGet, accountsURI+"/made", nil).Status == http.StatusOK })
	session := logIn(t, b, "made", "pw-A-long")
	require.Equal(t, http.StatusOK, session.status(t, a, "/redfish/v1/Systems"))
	require.Equal(t, http.StatusOK, a.Do(t, Admin, http.MethodPatch, accountsURI+"/made", map[string]string{"Password": "pw-B-long"}).Status)
	require.Equal(t, http.StatusUnauthorized, session.status(t, a, "/redfish/v1/Systems"))
	harness.Eventually(t, func() bool { return session.status(t, b, "/redfish/v1/Systems") == http.StatusUnauthorized })
	later := Start(t, c)
	logIn(t, later, "made", "pw-B-long")
	for _, p := range []*Product{a, b, later} {
		require.NotContains(t, p.Log.String(), "on this replica only")
		require.NotContains(t, p.Log.String(), "permission to watch Secret denied")
	}
}

// Accounts cannot be created either.
func TestLabSessionsStayInMemoryWithoutPermission(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, LegacyRole)
	p := Start(t, Config{
		Cluster: s.Account, Chassis: []auth.Chassis{{Name: auth.ChassisName(s.Name), Namespace: s.Name}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}, Namespace: "kube-system",
	})
	session := logIn(t, p, Admin, Password)
	require.Equal(t, http.StatusOK, session.status(t, p, "/redfish/v1/Systems"))
	created := p.Do(t, Admin, http.MethodPost, accountsURI, map[string]string{"UserName": "made", "Password": "pw-A-long", "RoleId": "Operator"})
	require.Equal(t, http.StatusNotImplemented, created.Status, created.Text)
}
