package conformance_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// privilegeAssertions cover accounts and roles.
var privilegeAssertions = map[string]assertion{
	"SEC_ACCOUNTS_SUPPORT_ETAGS":               {check: checkIfMatch},
	"SEC_PRIV_ONE_ROLE_PRE_USER":               {check: checkAccountRoles},
	"SEC_PRIV_ROLE_ASSIGNED_AT_ACCOUNT_CREATE": {check: checkAccountRoles},
	"SEC_PRIV_SUPPORT_PREDEFINED_ROLES":        {check: checkPredefinedRoles},
	"SEC_PRIV_PREDEFINED_ROLE_NOT_MODIFIABLE":  {check: checkRolesImmutable},
	"SEC_PRIV_OPERATION_TO_PRIV_MAPPING":       {check: checkReadOnlyCannotWrite},
}

func checkAccountRoles(t *testing.T, s *testEnv) {
	for _, role := range auth.Roles {
		require.Equal(t, string(role), s.get(t, s.createAccount(t, role).uri).Body["RoleId"])
	}
	for uri, got := range s.allResources(t) {
		if strings.HasPrefix(uri, accountsURI+"/") {
			require.NotEmpty(t, got.Body["RoleId"])
		}
	}
}

func checkPredefinedRoles(t *testing.T, s *testEnv) {
	for role, want := range map[string][]any{
		"Administrator": {"Login", "ConfigureManager", "ConfigureUsers", "ConfigureComponents", "ConfigureSelf"},
		"Operator":      {"Login", "ConfigureComponents", "ConfigureSelf"},
		"ReadOnly":      {"Login", "ConfigureSelf"},
	} {
		require.ElementsMatch(t, want, s.get(t, rolesURI+"/"+role).Body["AssignedPrivileges"])
	}
}

func checkRolesImmutable(t *testing.T, s *testEnv) {
	got := s.Send(t, s.admin, "PATCH "+rolesURI+"/ReadOnly", map[string]any{"AssignedPrivileges": []string{"Login", "ConfigureUsers"}})
	require.Equal(t, http.StatusMethodNotAllowed, got.Status)
	checkPredefinedRoles(t, s)
}

func checkReadOnlyCannotWrite(t *testing.T, s *testEnv) {
	reader, other := s.createAccount(t, auth.ReadOnly), s.createAccount(t, auth.ReadOnly)
	got := s.Send(t, reader.header(), "PATCH "+other.uri, map[string]any{"Password": "Bb2-longer.than.8"})
	require.Equal(t, http.StatusNotFound, got.Status, "other accounts are hidden")
	require.Equal(t, http.StatusOK, s.Send(t, other.header(), "GET "+other.uri, nil).Status)
	require.Equal(t, http.StatusForbidden, s.Send(t, reader.header(), "POST "+accountsURI, map[string]any{}).Status)
}
