package redfish_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestAddressedReturnsTargetVM(t *testing.T) {
	for path, want := range map[string]string{
		"/redfish/v1/Systems/cp1.node-0": "cp1.node-0", "/redfish/v1/Systems/cp1.node-0/": "cp1.node-0",
		"/redfish/v1/Managers/node-0/VirtualMedia/Cd": "node-0", "/redfish/v1/Chassis/cp1.with.dots": "cp1.with.dots",
		"//redfish/v1/Systems//cp1.node-0": "cp1.node-0",
		"/redfish/v1/Systems":              "", "/redfish/v1/Systems/": "", "/redfish/v1/": "", "/redfish/v1/SessionService/Sessions": "", "/redfish/v1/TaskService/Tasks/cp1.a.1": "",
	} {
		require.Equal(t, want, redfish.Addressed(request(http.MethodGet, path, "", "")), path)
	}
}

// Every operation gives every caller the same response with surplus slashes, so they bypass no check.
func TestSurplusSlashesAreIgnored(t *testing.T) {
	for _, user := range []string{"admin", "reader", ""} {
		s := redfish.New(options(newBackend()))
		for _, op := range redfish.Operations() {
			uri, ok := targets()[0].expandURI(op.Path)
			if !ok {
				continue
			}
			want := serve(s, request(op.Method, uri, user, ""))
			for _, sloppy := range []string{"/" + uri, uri + "//", strings.ReplaceAll(uri, "/", "///")} {
				got := serve(s, request(op.Method, sloppy, user, ""))
				require.Equal(t, want.Code, got.Code, "%s %s as %q", op.Method, sloppy, user)
				require.Equal(t, want.Body.String(), got.Body.String(), "%s %s as %q", op.Method, sloppy, user)
			}
		}
	}
}

func TestSurplusSlashesInLegacyURI(t *testing.T) {
	f := newBackend()
	resp := serve(redfish.New(options(f)), post("operator", "//redfish/v1/Chassis/cp1//Systems/node-0/"+reset, resetOn))
	require.Equal(t, http.StatusNoContent, resp.Code)
	require.Equal(t, []redfish.ResetType{redfish.ResetOn}, f.machines[0].resets)
}
