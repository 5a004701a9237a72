package compat

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestServerResumesFromReleasedObjects(t *testing.T) { forEachRelease(t, checkServerResumes) }

func checkServerResumes(t *testing.T, r release) {
	c := restoreCluster(t, r)
	c.serveControllerObjects(t) // for the commands
	client := startServer(t, c, harness.File(t, r.serverConfig(t))).KeepAlive(t)

	// The server remembers a verified password. Otherwise each scenario's first request would hash it, all at once.
	step{Request: "GET /Systems", Status: http.StatusOK}.run(t, c, client)
	runScenarios(t, c, client, "scenarios.yaml")

	t.Run("subscriber receives the pending start", func(t *testing.T) {
		harness.Eventually(t, func() bool { return len(c.eventHeaders) > 0 })
		require.Equal(t, "released", (<-c.eventHeaders).Get("X-Subscriber"))
	})

	requireResetProtection(t, c, client)
	if r.stores(t, "password-source") {
		t.Run("generated admin password", func(t *testing.T) { requireGeneratedPassword(t, c) })
	}
}

// The release's admin had no role, and has created these accounts as an Administrator.
func TestStoredAccountsKeepTheirRolesWhenTheirCreatorIsAnOperator(t *testing.T) {
	t.Parallel()
	const first release = "0.1.0"
	c := restoreCluster(t, first)
	server := startServer(t, c, first.path(t, "server.yaml"))
	client := server.KeepAlive(t)
	const steps = `
- {request: GET /AccountService/Accounts/admin, status: 200, contains: {RoleId: Operator}}
- {request: POST /AccountService/Accounts, body: {UserName: new, Password: new-password, RoleId: Administrator}, status: 403}
- {request: GET /AccountService/Accounts/operator, login: "operator:operator-password", status: 200, contains: {RoleId: Operator}}
- {request: GET /AccountService/Accounts/expired, login: "expired:expired-password", status: 200, contains: {RoleId: Administrator}}`
	for _, s := range decode[[]step](t, steps) {
		s.run(t, c, client)
	}
	harness.Eventually(t, func() bool { return strings.Contains(server.Log.String(), "the user admin is an Operator") })
}

func startServer(t *testing.T, c *cluster, config string) harness.Server {
	t.Helper()
	return harness.Product(t).Serve(t, nil, "--config", config, "--kubeconfig", c.kubeconfig, "--namespace", "bmc")
}

// requireResetProtection powers off one member of cp/prod, and requires that a second one is refused.
func requireResetProtection(t *testing.T, c *cluster, server harness.Client) {
	t.Helper()
	forceOff := map[string]string{"ResetType": "ForceOff"}
	step{Request: "POST /Systems/cp.prod-0/Actions/ComputerSystem.Reset", Body: forceOff, Status: http.StatusNoContent}.run(t, c, server)
	step{Request: "POST /Systems/cp.prod-1/Actions/ComputerSystem.Reset", Body: forceOff, Status: http.StatusConflict}.run(t, c, server)
}

// requireGeneratedPassword starts a server as the chart does, at a moment when the mounted password file is still empty.
func requireGeneratedPassword(t *testing.T, c *cluster) {
	t.Helper()
	const secret = "kubevirt-redfish-admin"
	password, _, err := unstructured.NestedString(findObject(t, c.objects, "Secret", secret).Object, "stringData", "password")
	require.NoError(t, err)
	const text = `
chassis: [{name: bmc, namespace: bmc}]
authentication: {users: [{username: admin, password: {file: %q}, role: Administrator, chassis: ["*"]}]}`
	config := harness.File(t, fmt.Sprintf(text, harness.File(t, "")))
	server := harness.Product(t).Serve(t, nil, "--config", config, "--kubeconfig", c.kubeconfig, "--namespace", "bmc", "--admin-password-secret", secret)
	server.As("admin", password).Get(t, "/redfish/v1/Systems")
}
