package redfish_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestUpdateServiceReportsOnlyKnownData(t *testing.T) {
	o := options(newBackend())
	o.PlatformVersion = func() string { return "" }
	s := redfish.New(o)
	require.Contains(t, serve(s, get("reader", "/redfish/v1/UpdateService/SoftwareInventory/KubeVirt")).Body.String(), `"Version":null`)
	require.Contains(t, serve(s, get("reader", "/redfish/v1/UpdateService/FirmwareInventory/BMC")).Body.String(), `"Version":"1.2.3"`)
	require.Contains(t, serve(s, get("admin", "/redfish/v1/UpdateService")).Body.String(), `"Actions":{}`)
	for _, uri := range []string{"/FirmwareInventory/KubeVirt", "/SoftwareInventory/BMC"} {
		require.Equal(t, http.StatusNotFound, serve(s, get("admin", "/redfish/v1/UpdateService"+uri)).Code)
	}
	resp := serve(s, request(http.MethodPost, "/redfish/v1/UpdateService/Actions/UpdateService.SimpleUpdate", "admin", "{}"))
	require.Equal(t, http.StatusNotFound, resp.Code)
	require.Contains(t, resp.Body.String(), "ActionNotSupported")
}
