package redfish_test

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestHardwareIsServedAtTheLegacyURIs(t *testing.T) {
	f := newBackend()
	system := &f.machines[0].System
	system.Disks = []redfish.Disk{{ID: "root", Bus: redfish.BusVirtio}, {ID: "data", Bus: redfish.BusSATA, CapacityBytes: 1 << 30}}
	s, uri := redfish.New(options(f)), "/redfish/v1/Systems/cp1.node-0"
	get := func(path string) (body map[string]any) {
		response := serve(s, request(http.MethodGet, uri+path, "admin", ""))
		require.Equal(t, http.StatusOK, response.Code, path)
		require.NoError(t, json.Unmarshal(response.Body.Bytes(), &body))
		require.Equal(t, uri+path, body["@odata.id"])
		return body
	}
	require.Contains(t, get("/Processors/CPU0"), "TotalCores")
	require.Equal(t, get("/Memory/DIMM0")["CapacityMiB"], get("/Memory/1")["CapacityMiB"])
	require.Len(t, get("/Storage/1")["Drives"], 2)
	require.NotContains(t, get("/Storage/1/Drives/root"), "CapacityBytes")
	require.Subset(t, get("/Storage/1/Drives/data"), map[string]any{"Protocol": "SATA", "CapacityBytes": float64(1 << 30)})
	require.Equal(t, http.StatusNotFound, serve(s, request(http.MethodGet, uri+"/Storage/1/Drives/other", "admin", "")).Code)
}
