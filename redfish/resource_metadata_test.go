package redfish_test

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// fetchOemSchema follows links from the root, as a client would.
func fetchOemSchema(t *testing.T, s http.Handler) []byte {
	t.Helper()
	root := decodeOK(t, serve(s, get("reader", "/redfish/v1/")))
	all := decodeOK(t, serve(s, get("reader", jsonAt(t, root, "JsonSchemas", "@odata.id").(string))))
	file := decodeOK(t, serve(s, get("reader", jsonAt(t, all, "Members", 0, "@odata.id").(string))))
	text := serve(s, get("reader", jsonAt(t, file, "Location", 0, "Uri").(string)))
	require.Equal(t, http.StatusOK, text.Code)
	return text.Body.Bytes()
}

// oemObjects returns all nested objects with a KubeVirt type.
func oemObjects(value any) []map[string]any {
	var found []map[string]any
	switch value := value.(type) {
	case map[string]any:
		if kind, _ := value["@odata.type"].(string); strings.HasPrefix(kind, "#KubeVirt.") {
			found = append(found, value)
		}
		for _, child := range value {
			found = append(found, oemObjects(child)...)
		}
	case []any:
		for _, child := range value {
			found = append(found, oemObjects(child)...)
		}
	}
	return found
}

func TestOemObjectsAreValid(t *testing.T) {
	s := redfish.New(options(newBackend()))
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(fetchOemSchema(t, s)))
	require.NoError(t, err)
	compiler := jsonschema.NewCompiler()
	require.NoError(t, compiler.AddResource("oem.json", doc))
	seen := map[string]int{}
	for uri, body := range crawl(t, s, "admin") {
		value, err := jsonschema.UnmarshalJSON(strings.NewReader(body))
		require.NoError(t, err)
		for _, object := range oemObjects(value) {
			kind, _ := object["@odata.type"].(string)
			definition, ours := strings.CutPrefix(kind, "#KubeVirt.v1_0_0.")
			require.True(t, ours, kind)
			schema, err := compiler.Compile("oem.json#/definitions/" + definition)
			require.NoError(t, err)
			require.NoError(t, schema.Validate(object), uri)
			seen[definition]++
		}
	}
	require.Equal(t, []string{"AccountService", "ComputerSystem", "ManagerAccount", "Task"}, slices.Sorted(maps.Keys(seen)))
}

func TestOemJSONSchemaMatchesCSDL(t *testing.T) {
	s := redfish.New(options(newBackend()))
	var doc struct {
		Definitions map[string]struct{ Properties map[string]any }
	}
	require.NoError(t, json.Unmarshal(fetchOemSchema(t, s), &doc))
	inJSON := map[string][]string{}
	for name, definition := range doc.Definitions {
		for property := range definition.Properties {
			if !strings.HasPrefix(property, "@") {
				inJSON[name] = append(inJSON[name], property)
			}
		}
		slices.Sort(inJSON[name])
	}

	metadata := serve(s, get("", "/redfish/v1/$metadata")).Body.String()
	const uri = "/redfish/v1/Schemas/KubeVirt_v1.xml"
	require.Contains(t, metadata, `Uri="`+uri+`"`)
	text := serve(s, get("reader", uri))
	require.Equal(t, "application/xml", text.Header().Get("Content-Type"))
	var csdl struct {
		Schemas []struct {
			Types []struct {
				Name       string `xml:",attr"`
				Properties []struct {
					Name string `xml:",attr"`
				} `xml:"Property"`
			} `xml:"ComplexType"`
		} `xml:"DataServices>Schema"`
	}
	require.NoError(t, xml.Unmarshal(text.Body.Bytes(), &csdl))
	inXML := map[string][]string{}
	for _, kind := range csdl.Schemas[1].Types {
		for _, property := range kind.Properties {
			inXML[kind.Name] = append(inXML[kind.Name], property.Name)
		}
		slices.Sort(inXML[kind.Name])
	}
	require.Equal(t, inJSON, inXML)
}

func TestSchemasThatMetadataRefersToArePublic(t *testing.T) {
	s := redfish.New(options(newBackend()))
	local := regexp.MustCompile(`Uri="(/[^"]+)"`).FindAllStringSubmatch(serve(s, get("", "/redfish/v1/$metadata")).Body.String(), -1)
	require.NotEmpty(t, local)
	for _, match := range local {
		require.Equal(t, http.StatusOK, serve(s, get("", match[1])).Code, match[1])
	}
}
