package redfish_test

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const registries = "/redfish/v1/Registries"

// readRegistry finds a registry as Ansible does, and checks the names by which sushy finds it.
func readRegistry(t *testing.T, s http.Handler, name string) map[string]any {
	t.Helper()
	require.Equal(t, registries, jsonAt(t, decodeOK(t, serve(s, get("", "/redfish/v1/"))), "Registries", "@odata.id"))
	require.Contains(t, decodeOK(t, serve(s, get("reader", registries)))["Members"], map[string]any{"@odata.id": registries + "/" + name})
	file := decodeOK(t, serve(s, get("reader", registries+"/"+name)))
	location := file["Location"].([]any)[0].(map[string]any)
	require.Equal(t, "en", location["Language"])
	registry := decodeOK(t, serve(s, get("reader", location["Uri"].(string))))
	require.Equal(t, name, registry["Id"])
	require.Equal(t, name[:strings.LastIndexByte(name, '.')], file["Registry"])
	return registry
}

func TestBiosRegistryDescribesEveryAttribute(t *testing.T) {
	s := redfish.New(options(newBackend()))
	bios := decodeOK(t, serve(s, get("operator", node0+"/Bios")))
	require.Contains(t, bios, "AttributeRegistry")
	current := bios["Attributes"].(map[string]any)
	var names []string
	for _, entry := range jsonAt(t, readRegistry(t, s, bios["AttributeRegistry"].(string)), "RegistryEntries", "Attributes").([]any) {
		attribute := entry.(map[string]any)
		name := attribute["AttributeName"].(string)
		names = append(names, name)
		set := func(value string) *http.Request {
			return patch(node0+"/Bios/Settings", `{"Attributes":{"`+name+`":`+value+`}}`)
		}
		if attribute["ReadOnly"] == true {
			require.Equal(t, "Integer", attribute["Type"])
			require.IsType(t, 0.0, current[name])
			require.Equal(t, []string{"PropertyNotWritable", name}, parseFailure(t, serve(s, set("99"))).messages[0])
			continue
		}
		require.Equal(t, "Enumeration", attribute["Type"])
		require.Contains(t, attribute["Value"], map[string]any{"ValueName": current[name], "ValueDisplayName": current[name]})
		for _, value := range attribute["Value"].([]any) {
			require.Equal(t, http.StatusOK, serve(s, set(`"`+value.(map[string]any)["ValueName"].(string)+`"`)).Code)
		}
	}
	require.ElementsMatch(t, slices.Collect(maps.Keys(current)), names)
}
