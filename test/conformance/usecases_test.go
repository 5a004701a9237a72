package conformance_test

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// useCases mirror DMTF's use-case checkers.
var useCases = map[string]func(*testing.T, *testEnv){
	"accounts":           accountUseCase,
	"power":              powerUseCase,
	"one-time boot":      bootUseCase,
	"manager interfaces": managerInterfaceUseCase,
	"queries":            queryUseCase,
}

func TestUseCases(t *testing.T) { newTestEnv(t).runChecks(t, useCases) }

func accountUseCase(t *testing.T, s *testEnv) {
	const password = "hUPgd9Z4"
	created := s.Send(t, s.admin, "POST "+accountsURI, map[string]string{"UserName": "testuser1", "Password": password, "RoleId": "Administrator"})
	require.Equal(t, http.StatusCreated, created.Status, created.Text)
	uri := created.Header.Get("Location")
	require.Equal(t, true, s.get(t, uri).Body["Enabled"])
	s.logIn(t, "testuser1", password)
	wrong := s.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": "testuser1", "Password": password + "x"})
	require.Equal(t, http.StatusUnauthorized, wrong.Status)
	for _, role := range []string{"ReadOnly", "Operator", "Administrator"} {
		header := withHeader(s.admin, "If-Match", s.get(t, uri).Header.Get("ETag"))
		require.Equal(t, http.StatusOK, s.Send(t, header, "PATCH "+uri, map[string]string{"RoleId": role}).Status)
		require.Equal(t, role, s.get(t, uri).Body["RoleId"])
	}
	require.Equal(t, http.StatusNoContent, s.Send(t, s.admin, "DELETE "+uri, nil).Status)
	require.Equal(t, http.StatusNotFound, s.get(t, uri).Status)
}

// Every reset type but ForceOff leaves the VM on, from any state.
func powerUseCase(t *testing.T, s *testEnv) {
	const id = "cp1.node-1"
	for _, resetType := range []string{"ForceOff", "ForceRestart", "PowerCycle", "On", "ForceOn"} {
		require.Less(t, s.Reset(t, e2e.Admin, id, resetType).Status, 300, resetType)
		want := "On"
		if resetType == "ForceOff" {
			want = "Off"
		}
		s.WaitPower(t, e2e.Admin, id, want)
	}
}

func bootUseCase(t *testing.T, s *testEnv) {
	const id = "cp1.node-2"
	uri := systemsURI + "/" + id
	set := func(target, enabled string) {
		body := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": target, "BootSourceOverrideEnabled": enabled}}
		header := withHeader(s.admin, "If-Match", s.get(t, uri).Header.Get("ETag"))
		require.Equal(t, http.StatusOK, s.Send(t, header, "PATCH "+uri, body).Status)
		boot, _ := s.get(t, uri).Body["Boot"].(map[string]any)
		require.Equal(t, target, boot["BootSourceOverrideTarget"])
		require.Equal(t, enabled, boot["BootSourceOverrideEnabled"])
	}
	set("Pxe", "Continuous")
	set("Pxe", "Once")
	require.Less(t, s.Reset(t, e2e.Admin, id, "GracefulRestart").Status, 300)
	harness.Eventually(t, func() bool {
		boot, _ := s.get(t, uri).Body["Boot"].(map[string]any)
		return boot["BootSourceOverrideEnabled"] == "Disabled"
	})
	set("None", "Disabled")
}

func managerInterfaceUseCase(t *testing.T, s *testEnv) {
	required := map[string][]string{
		"IPv4Addresses": {"Address", "SubnetMask", "AddressOrigin"},
		"IPv6Addresses": {"Address", "PrefixLength", "AddressOrigin", "AddressState"},
	}
	interfaces := linksIn(s.get(t, "/redfish/v1/Managers/cp1.node-0/EthernetInterfaces").Body["Members"])
	require.NotEmpty(t, interfaces)
	for _, uri := range interfaces {
		body := s.get(t, uri).Body
		require.NotEmpty(t, body["IPv4Addresses"])
		for kind, names := range required {
			for i, element := range body[kind].([]any) {
				address := element.(map[string]any)
				require.Subset(t, slices.Collect(maps.Keys(address)), names)
				require.NotNil(t, address["Address"])
				for name, value := range address {
					require.NotContains(t, []any{"", "0.0.0.0", "::"}, value, name)
				}
				_, hasGateway := address["Gateway"]
				require.Equal(t, kind == "IPv4Addresses" && i == 0, hasGateway, "only the first IPv4 address has a Gateway")
			}
		}
		require.NotContains(t, body, "VLAN")
	}
}

func queryUseCase(t *testing.T, s *testEnv) {
	for filter, want := range map[string][]string{
		"RoleId eq 'Operator'": {"Operator"}, "not (RoleId eq 'Operator')": {"Administrator", "ReadOnly"},
		"RoleId eq 'Operator' or RoleId eq 'ReadOnly'": {"Operator", "ReadOnly"},
	} {
		var ids []string
		for _, uri := range linksIn(s.get(t, rolesURI+"?$filter="+strings.ReplaceAll(filter, " ", "%20")).Body["Members"]) {
			ids = append(ids, strings.TrimPrefix(uri, rolesURI+"/"))
		}
		require.Equal(t, want, ids)
	}
	require.Equal(t, http.StatusBadRequest, s.get(t, rolesURI+"/Operator?$filter=RoleId%20eq%20'Operator'").Status)
	chosen := s.get(t, rolesURI+"/Operator?$select=Name,AssignedPrivileges").Body
	require.ElementsMatch(t, []string{"@odata.etag", "@odata.id", "@odata.type", "AssignedPrivileges", "Name"}, slices.Collect(maps.Keys(chosen)))
	for mode, want := range map[string][2]bool{"*": {true, true}, ".": {true, false}, "~": {false, true}} {
		for _, levels := range []string{"", "($levels=1)"} {
			body := s.get(t, rootURI+"?$expand="+mode+levels).Body
			systems, _ := body["Systems"].(map[string]any)
			sessions, _ := body["Links"].(map[string]any)["Sessions"].(map[string]any)
			require.Equal(t, want, [2]bool{len(systems) > 1, len(sessions) > 1}, mode)
		}
	}
	one := s.Send(t, e2e.BasicHeader(e2e.Operator), "GET "+systemsURI+"?only", nil)
	require.Equal(t, systemsURI+"/cp1.node-1", one.Body["@odata.id"])
	for _, uri := range []string{systemsURI, "/redfish/v1/Chassis", "/redfish/v1/Managers"} {
		require.Equal(t, uri, s.get(t, uri+"?only").Body["@odata.id"])
	}
	for _, uri := range []string{accountServiceURI, "/redfish/v1/SessionService"} {
		require.Equal(t, http.StatusBadRequest, s.get(t, uri+"?only").Status)
	}
}
