package redfish_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestAddressedReturnsTargetVM(t *testing.T) {
	for path, want := range map[string]string{
		"/redfish/v1/Systems/cp1.node-0": "cp1.node-0", "/redfish/v1/Systems/cp1.node-0/": "cp1.node-0",
		"/redfish/v1/Managers/node-0/VirtualMedia/Cd": "node-0", "/redfish/v1/Chassis/cp1.with.dots": "cp1.with.dots",
		"/redfish/v1/Systems": "", "/redfish/v1/Systems/": "", "/redfish/v1/": "", "/redfish/v1/SessionService/Sessions": "", "/redfish/v1/TaskService/Tasks/cp1.a.1": "",
	} {
		require.Equal(t, want, redfish.Addressed(request(http.MethodGet, path, "", "")), path)
	}
}
