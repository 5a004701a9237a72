package redfish_test

import (
	"maps"
	"net/http"
	"regexp"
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

// Every message with our prefix is in the registry, and the registry has no message that is never sent.
func TestOemMessagesResolve(t *testing.T) {
	f := newBackend()
	s := redfish.New(options(f))
	serve(s, post("admin", node0+reset, resetOn))
	serve(s, post("admin", node0+reset, "{}"))
	known := readRegistry(t, s, "KubeVirt.1.0.0")["Messages"].(map[string]any)

	messages := decodeOK(t, serve(s, get("admin", manager+"cp1.node-0"+auditEntries)))["Members"].([]any)
	sent := map[string]bool{}
	for _, element := range messages {
		message := element.(map[string]any)
		key, isOurs := strings.CutPrefix(message["MessageId"].(string), "KubeVirt.1.0.")
		require.True(t, isOurs, key)
		require.Contains(t, known, key)
		sent[key] = true
		entry := known[key].(map[string]any)
		require.Len(t, message["MessageArgs"], int(entry["NumberOfArgs"].(float64)))
		require.Equal(t, entry["MessageSeverity"], message["Severity"])
		text := regexp.MustCompile(`%\d`).ReplaceAllStringFunc(entry["Message"].(string), func(arg string) string {
			return message["MessageArgs"].([]any)[arg[1]-'1'].(string)
		})
		require.Equal(t, text, message["Message"])
	}
	require.Len(t, sent, len(known))
}
