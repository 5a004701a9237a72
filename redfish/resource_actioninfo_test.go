package redfish_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

type parameterInfo struct {
	Name, DataType  string
	Required        bool
	AllowableValues []string
}

// readAction returns an action and the parameters in its ActionInfo.
func readAction(t *testing.T, s http.Handler, uri, name string) (map[string]any, []parameterInfo) {
	t.Helper()
	action, _ := jsonAt(t, decodeOK(t, serve(s, get("operator", uri))), "Actions", "#"+name).(map[string]any)
	info, _ := action["@Redfish.ActionInfo"].(string)
	var body struct{ Parameters []parameterInfo }
	require.NoError(t, json.Unmarshal(serve(s, get("operator", info)).Body.Bytes(), &body))
	require.NotEmpty(t, body.Parameters)
	return action, body.Parameters
}

func TestResetActionInfoMatchesAction(t *testing.T) {
	s := redfish.New(options(newBackend()))
	action, parameters := readAction(t, s, node0, "ComputerSystem.Reset")
	require.Len(t, parameters, 2)
	require.True(t, parameters[0].Required)
	require.Equal(t, "Oem", parameters[1].Name)
	require.False(t, parameters[1].Required)
	var allowed []any
	for _, value := range parameters[0].AllowableValues {
		allowed = append(allowed, value)
		require.Equal(t, http.StatusNoContent, serve(s, post("operator", node0+reset, `{"ResetType":"`+value+`"}`)).Code)
	}
	require.Equal(t, action["ResetType@Redfish.AllowableValues"], allowed)
}

// Every advertised value is accepted, and only Image is required.
func TestInsertMediaActionInfoIsAccurate(t *testing.T) {
	for _, uri := range []string{emptyCD, manager + "cp1.node-0/VirtualMedia/Cd", manager + "cp1.node-0/VirtualMedia/USBStick"} {
		s := redfish.New(options(newBackend()))
		action, parameters := readAction(t, s, uri, "VirtualMedia.InsertMedia")
		require.Equal(t, []any{"HTTP", "HTTPS"}, action["TransferProtocolType@Redfish.AllowableValues"], "Ironic does not read ActionInfo")
		for _, parameter := range parameters {
			for _, value := range sampleValues(parameter) {
				body := map[string]any{"Image": "http://img.example.test/a.iso", "UserName": "reader", "Password": "x"}
				if parameter.Name != "Image" {
					body[parameter.Name] = value
				}
				text, err := json.Marshal(body)
				require.NoError(t, err)
				resp := serve(s, post("operator", uri+"/Actions/VirtualMedia.InsertMedia", string(text)))
				require.Less(t, resp.Code, 300, "%s: %s", text, resp.Body)
			}
			require.Equal(t, parameter.Name == "Image", parameter.Required)
		}
		missing := parseFailure(t, serve(s, post("operator", uri+"/Actions/VirtualMedia.InsertMedia", `{}`)))
		require.Equal(t, []string{"ActionParameterMissing", "VirtualMedia.InsertMedia", "Image"}, missing.messages[0])
	}
}

// sampleValues returns values that the ActionInfo allows.
func sampleValues(p parameterInfo) []any {
	switch {
	case p.Name == "VerifyCertificate":
		return []any{true, false}
	case p.DataType == "Boolean":
		return []any{true}
	case p.AllowableValues == nil:
		return []any{"x"}
	}
	values := make([]any, len(p.AllowableValues))
	for i, value := range p.AllowableValues {
		values[i] = value
	}
	return values
}

// walkWriteable visits each object that has @Redfish.WriteableProperties.
func walkWriteable(path []string, object map[string]any, visit func(path []string, object map[string]any, names []any)) {
	if names, ok := object["@Redfish.WriteableProperties"].([]any); ok {
		visit(path, object, names)
	}
	for name, value := range object {
		if child, ok := value.(map[string]any); ok {
			walkWriteable(append(slices.Clip(path), name), child, visit)
		}
	}
}

func TestWriteablePropertiesAreAccurate(t *testing.T) {
	uris := []string{
		node0, emptyCD, node0 + "/SecureBoot", node0 + "/Bios/Settings", node0 + "/BootOptions/Boot7B1B", manager + "cp1.node-0/VirtualMedia/Cd", sessionService,
		accounts + "/reader", accounts + "/created",
	}
	for _, uri := range uris {
		s := redfish.New(options(newBackend()))
		require.Equal(t, http.StatusCreated, serve(s, post("admin", accounts, `{"UserName":"created","Password":"long enough","RoleId":"ReadOnly"}`)).Code)
		seen := 0
		walkWriteable(nil, decodeOK(t, serve(s, get("admin", uri))), func(path []string, object map[string]any, names []any) {
			for name, value := range object {
				if _, deeper := value.(map[string]any); deeper || strings.Contains(name, "@") {
					continue
				}
				var body any = map[string]any{name: map[string]any{"no": "value of any property"}}
				for _, step := range slices.Backward(path) {
					body = map[string]any{step: body}
				}
				text, err := json.Marshal(body)
				require.NoError(t, err)
				resp := serve(s, request(http.MethodPatch, uri, "admin", string(text)))
				require.Equal(t, http.StatusBadRequest, resp.Code)
				message := parseFailure(t, resp).messages[0]
				want := "PropertyNotWritable"
				for _, writeable := range names {
					if writeable == name {
						want, seen = "PropertyValueTypeError", seen+1
					}
				}
				require.Equal(t, want, message[0], "%s of %s", name, uri)
			}
			seen -= len(names)
		})
		require.Zero(t, seen, "%s names properties that it does not have", uri)
	}
}

// Each action accepts exactly the parameters in its ActionInfo. EjectMedia has none.
func TestEveryActionDescribesItsParameters(t *testing.T) {
	s := redfish.New(options(newBackend()))
	seen := 0
	for uri, body := range crawl(t, s, "admin") {
		var holder struct {
			Actions map[string]map[string]any
		}
		require.NoError(t, json.Unmarshal([]byte(body), &holder))
		for name, action := range holder.Actions["Oem"] {
			holder.Actions[name] = action.(map[string]any)
		}
		delete(holder.Actions, "Oem")
		for name, action := range holder.Actions {
			if name == "#VirtualMedia.EjectMedia" {
				continue
			}
			info, _ := action["@Redfish.ActionInfo"].(string)
			var described struct{ Parameters []parameterInfo }
			require.NoError(t, json.Unmarshal(serve(s, get("admin", info)).Body.Bytes(), &described), "%s of %s", name, uri)
			require.NotEmpty(t, described.Parameters, "%s of %s", name, uri)
			seen++
			for _, parameter := range described.Parameters {
				require.True(t, parameter.DataType == "String" || parameter.AllowableValues == nil, "Ansible compares %s with strings", parameter.Name)
			}
			for _, parameter := range append(described.Parameters, parameterInfo{Name: "Nonsense"}) {
				rejected := serve(s, post("admin", action["target"].(string), `{"`+parameter.Name+`":{"no":"value of any parameter"}}`)).Body.String()
				unknown := strings.Contains(rejected, "ParameterUnknown") || strings.Contains(rejected, "PropertyUnknown")
				require.Equal(t, parameter.Name == "Nonsense", unknown, "%s of %s: %s", parameter.Name, name, rejected)
			}
		}
	}
	require.Greater(t, seen, 50)
}
