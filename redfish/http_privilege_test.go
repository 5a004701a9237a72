package redfish_test

import (
	"encoding/json"
	"maps"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// principals covers each role with one and all chassis, per-VM users, and callers without access.
var principals = map[string]auth.Principal{
	"administrator of cp1":  {User: "u1", Role: auth.Administrator, Grants: auth.NewGrants("cp1")},
	"operator of cp1":       {User: "u2", Role: auth.Operator, Grants: auth.NewGrants("cp1")},
	"reader of cp1":         {User: "u3", Role: auth.ReadOnly, Grants: auth.NewGrants("cp1")},
	"administrator of all":  {User: "u4", Role: auth.Administrator, Grants: auth.NewGrants(auth.AllChassis)},
	"operator of all":       {User: "u5", Role: auth.Operator, Grants: auth.NewGrants(auth.AllChassis)},
	"reader of all":         {User: "u6", Role: auth.ReadOnly, Grants: auth.NewGrants(auth.AllChassis)},
	"administrator of none": {User: "u7", Role: auth.Administrator},
	"user of a machine":     {User: "u9@cp2.node-0", Role: auth.Operator, Grants: auth.NewMachineGrants(machineRef("cp2", "node-0"))},
	"user of no machine":    {User: "u10@cp1.gone", Role: auth.Operator, Grants: auth.NewMachineGrants(machineRef("cp1", "gone"))},
	"no role":               {User: "u8", Grants: auth.NewGrants(auth.AllChassis)},
}

// target supplies the values of route variables.
type target struct {
	name      string
	values    map[string]string
	isVisible func(principal auth.Principal) bool
	owner     auth.UserName
}

func visibleIn(namespace auth.ChassisName) func(auth.Principal) bool {
	return func(principal auth.Principal) bool {
		return principal.Grants.Has(namespace) || principal.Grants.HasMachine(machineRef(string(namespace), "node-0"))
	}
}

func targets() []target {
	parts := map[string]string{
		"VirtualMediaId": "Cd", "ProcessorId": "CPU0", "MemoryId": "DIMM0", "EthernetInterfaceId": "default", "StorageId": "virtio",
		"StorageControllerId": "0", "DriveId": "root", "VolumeId": "root", "SimpleStorageId": "virtio", "BootOptionId": "Boot7B1B", "RoleId": "Operator", "LogEntryId": "e2",
		"CertificateId": "1",
	}
	with := func(more map[string]string) map[string]string {
		maps.Copy(more, parts)
		return more
	}
	return []target{
		{"a machine of cp1", with(map[string]string{"SystemId": "cp1.node-0", "ChassisId": "cp1", "TaskId": "cp1.held.a2", "ManagerAccountId": "somebody"}), visibleIn("cp1"), "somebody"},
		{"a machine of cp2", with(map[string]string{"SystemId": "cp2.node-0", "ChassisId": "cp2", "TaskId": "cp2.node-0.b1", "ManagerAccountId": "somebody"}), visibleIn("cp2"), "somebody"},
	}
}

// expandURI fills in a route's variables. It returns false if one has no value.
func (tgt target) expandURI(path string) (string, bool) {
	if strings.HasPrefix(path, manager) {
		path = strings.NewReplacer("{EthernetInterfaceId}", "eth0", "{LogServiceId}", "Audit").Replace(path)
	}
	path = strings.ReplaceAll(path, "{LogServiceId}", "Events")
	path = strings.NewReplacer("FirmwareInventory/{SoftwareInventoryId}", "FirmwareInventory/BMC", "{SoftwareInventoryId}", "KubeVirt").Replace(path)
	for name, value := range tgt.values {
		path = strings.ReplaceAll(path, "{"+name+"}", value)
	}
	return path, !strings.Contains(path, "{")
}

// expectedStatus returns the status that the privilege table implies, or 0 if the operation is allowed.
func expectedStatus(op redfish.Operation, tgt target, principal auth.Principal) int {
	variable := strings.Contains(op.Path, "{")
	switch {
	case op.Privilege == "NoAuth":
		return 0
	case !principal.Role.Can(auth.Login):
		return http.StatusForbidden
	case variable && (op.Type == "Role" || op.Type == "SoftwareInventory"):
	case op.Type == "ManagerAccount": // another user's
		if !principal.CanAll(auth.ConfigureUsers) {
			return http.StatusNotFound
		}
	case strings.Contains(op.Path, "{ChassisId}") && len(principal.Grants.Machines()) > 0: // a configured chassis
		return http.StatusNotFound
	case variable && !tgt.isVisible(principal):
		return http.StatusNotFound
	}
	if op.AllChassis && !principal.CanAll(op.Privilege) || !principal.Role.Can(op.Privilege) {
		return http.StatusForbidden
	}
	return 0
}

// serviceFor returns a service that authenticates every request as principal.
func serviceFor(t *testing.T, principal auth.Principal, tgt target) *redfish.Service {
	t.Helper()
	opts := options(newBackend())
	require.NoError(t, opts.Accounts.Create(t.Context(), auth.Account{Name: tgt.owner, Password: passwordHash(), Role: auth.ReadOnly}))
	opts.Authenticator = fixedAuthenticator(principal)
	return redfish.New(opts)
}

func TestEveryOperationEnforcesItsPrivilege(t *testing.T) {
	operations := redfish.Operations()
	require.Greater(t, len(operations), 60)
	tried := map[string]bool{}
	for name, principal := range principals {
		for _, tgt := range targets() {
			readOnly := serviceFor(t, principal, tgt)
			for _, op := range operations {
				uri, ok := tgt.expandURI(op.Path)
				if !ok || strings.HasPrefix(uri, manager) && strings.HasSuffix(uri, "/e2") {
					continue
				}
				tried[op.Method+" "+op.Path] = true
				s := readOnly
				if op.Method != http.MethodGet {
					s = serviceFor(t, principal, tgt) // each write gets a fresh service
				}
				resp := serve(s, request(op.Method, uri, "", ""))
				if want := expectedStatus(op, tgt, principal); want != 0 {
					require.Equal(t, want, resp.Code, "%s: %s %s of %s", name, op.Method, uri, tgt.name)
					continue
				}
				require.NotContains(t, []int{401, 403, 404, 405, 500}, resp.Code, "%s: %s %s of %s", name, op.Method, uri, tgt.name)
			}
		}
	}
	for _, op := range operations {
		elsewhere := strings.Contains(op.Path, "{SessionId}") || // TestSessionsOfOthersAreHidden
			strings.Contains(op.Path, "{EventDestinationId}") || // TestSubscriptionsOfOthersAreHidden
			strings.HasPrefix(op.Path, manager) && strings.Contains(op.Path, "{LogEntryId}") // TestAuditLogListsWrites
		require.True(t, tried[op.Method+" "+op.Path] || elsewhere, "%s %s is not covered; add its variables to targets()", op.Method, op.Path)
	}
}

func TestOnlyPublicOperationsAllowAnonymousAccess(t *testing.T) { // SEC_READ_REQUIRES_AUTH, SEC_WRITE_REQUIRES_AUTH
	s := redfish.New(options(newBackend()))
	for _, op := range redfish.Operations() {
		resp := serve(s, request(op.Method, strings.NewReplacer("{", "", "}", "").Replace(op.Path), "", ""))
		if op.Privilege == "NoAuth" {
			require.NotEqual(t, http.StatusUnauthorized, resp.Code, "%s %s", op.Method, op.Path)
			continue
		}
		require.Equal(t, http.StatusUnauthorized, resp.Code, "%s %s", op.Method, op.Path)
		require.NotEmpty(t, resp.Header().Get("WWW-Authenticate"))
	}
}

func TestRouteWithoutPrivilegesPanics(t *testing.T) {
	require.Panics(t, redfish.UnknownKind)
	require.Panics(t, redfish.MissingMethod)
}

func TestPrivilegeMapMatchesRoutes(t *testing.T) {
	type alternatives []struct{ Privilege []auth.Privilege }
	var body struct {
		Mappings []struct {
			Entity       string
			OperationMap map[string]alternatives
		}
	}
	resp := serve(redfish.New(options(newBackend())), get("reader", "/redfish/v1/AccountService/PrivilegeMap"))
	require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &body))
	served := map[string]map[string]alternatives{}
	for _, mapping := range body.Mappings {
		require.NotContains(t, served, mapping.Entity)
		served[mapping.Entity] = mapping.OperationMap
	}
	for _, op := range redfish.Operations() {
		sets := served[op.Type][op.Method]
		require.NotEmpty(t, sets, "%s %s", op.Method, op.Type)
		require.Equal(t, []auth.Privilege{op.Privilege}, sets[0].Privilege)
		overridden := op.Method == http.MethodPatch && op.Type == "ManagerAccount" // by property
		require.Equal(t, op.OrOwner && !overridden, len(sets) == 2, "%s %s", op.Method, op.Type)
	}
}
