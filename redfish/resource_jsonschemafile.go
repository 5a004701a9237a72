package redfish

import (
	"net/http"

	"github.com/kubevirt-redfish/kubevirt-redfish/schemas"
)

// oemSchema is the only schema that the service hosts itself.
const oemSchema schema = "KubeVirt.v1_0_0"

const (
	jsonSchemasURI   = rootURI + "/JsonSchemas"
	oemSchemaURI     = jsonSchemasURI + "/" + string(oemSchema)
	oemSchemaTextURI = oemSchemaURI + "/" + string(oemSchema) + ".json"
	oemCSDLURI       = rootURI + "/Schemas/KubeVirt_v1.xml"
)

// oemType returns the @odata.type of an OEM object.
func oemType(definition string) string { return "#" + string(oemSchema) + "." + definition }

type jsonSchemaFile struct {
	head
	Languages []string       `json:"Languages"`
	Schema    string         `json:"Schema"`
	Location  []fileLocation `json:"Location"`
}

const english = "en"

// fileLocation is where the service hosts a schema or registry.
type fileLocation struct {
	Language string `json:"Language"`
	URI      string `json:"Uri"`
}

func jsonSchemaCollection(*Service) resource {
	return newCollection(jsonSchemasURI, schemaJSONSchemaFileCollection, "JSON Schemas", []link{{oemSchemaURI}})
}

func jsonSchemaResource(*Service) resource {
	return jsonSchemaFile{
		head:      newHead(oemSchemaURI, schemaJSONSchemaFile, "Schema of the OEM objects"),
		Languages: []string{english}, Schema: "#" + oemSchema.kind() + "." + oemSchema.kind(),
		Location: []fileLocation{{english, oemSchemaTextURI}},
	}
}

func serveOemSchema(req *request) error { return req.sendFile(headerJSON, schemas.Oem) }

func serveOemCSDL(req *request) error { return req.sendFile(headerXML, schemas.OemCSDL) }

func (req *request) sendFile(contentType []string, text []byte) error {
	req.Header()["Allow"] = req.route.allow
	req.send(http.StatusOK, contentType, text)
	return nil
}
