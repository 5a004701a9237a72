package redfish

import (
	"encoding/xml"
	"fmt"
	"net/http"

	"github.com/kubevirt-redfish/kubevirt-redfish/schemas"
)

// edmx is the OData metadata document. The entity container must be in the first schema (DSP0266, section "OData
// metadata").
type edmx struct {
	XMLName    xml.Name        `xml:"edmx:Edmx"`
	Namespace  string          `xml:"xmlns:edmx,attr"`
	Version    string          `xml:"Version,attr"`
	References []edmxReference `xml:"edmx:Reference"`
	Schema     edmxSchema      `xml:"edmx:DataServices>Schema"`
}

type edmxReference struct {
	URI     string        `xml:"Uri,attr"`
	Include []edmxInclude `xml:"edmx:Include"`
}

type edmxInclude struct {
	Namespace string `xml:"Namespace,attr"`
}

type edmxSchema struct {
	XMLNS     string        `xml:"xmlns,attr"`
	Namespace string        `xml:"Namespace,attr"`
	Container edmxContainer `xml:"EntityContainer"`
}

type edmxContainer struct {
	Name    string `xml:"Name,attr"`
	Extends string `xml:"Extends,attr"`
}

// serviceContainer is the newest entity container in the ServiceRoot schema.
const serviceContainer = "ServiceRoot.v1_19_0.ServiceContainer"

func metadataDocument() edmx {
	doc := edmx{
		Namespace: "http://docs.oasis-open.org/odata/ns/edmx", Version: "4.0",
		Schema: edmxSchema{
			XMLNS: "http://docs.oasis-open.org/odata/ns/edm", Namespace: "Service",
			Container: edmxContainer{Name: "Service", Extends: serviceContainer},
		},
	}
	for _, s := range publishedSchemas {
		ref := edmxReference{URI: s.baseURL() + s.kind() + "_v1.xml", Include: []edmxInclude{{s.kind()}}}
		if s.kind() != string(s) {
			ref.Include = append(ref.Include, edmxInclude{string(s)})
		}
		doc.References = append(doc.References, ref)
	}
	doc.References = append(doc.References, edmxReference{URI: oemCSDLURI, Include: []edmxInclude{{oemSchema.kind()}, {string(oemSchema)}}})
	return doc
}

func serveMetadata(req *request) error {
	text, err := xml.MarshalIndent(metadataDocument(), "", "  ")
	if err != nil {
		return fmt.Errorf("failed to encode $metadata: %w", err)
	}
	return req.sendFile(headerXML, append([]byte(xml.Header), text...))
}

type odataService struct {
	Context string        `json:"@odata.context"`
	Value   []odataMember `json:"value"`
}

type odataMember struct {
	Name string `json:"name"`
	Kind string `json:"kind"`
	URL  string `json:"url"`
}

// serveOData sends the service document (DSP0266, section "OData service document").
func serveOData(req *request) error {
	body := odataService{Context: metadataURI}
	members := []odataMember{
		{Name: "Service", URL: rootURI + "/"}, {Name: "Systems", URL: systemsURI}, {Name: "Managers", URL: managersURI},
		{Name: "Chassis", URL: chassisURI}, {Name: "SessionService", URL: sessionServiceURI}, {Name: "AccountService", URL: accountServiceURI},
		{Name: "EventService", URL: eventServiceURI}, {Name: "UpdateService", URL: updateServiceURI}, {Name: "Tasks", URL: taskServiceURI},
		{Name: "JsonSchemas", URL: jsonSchemasURI}, {Name: "Registries", URL: registriesURI}, {Name: "Sessions", URL: sessionsURI},
	}
	if req.service.Certificates != nil {
		members = append(members, odataMember{Name: "CertificateService", URL: certificateServiceURI})
	}
	for _, m := range members {
		m.Kind = "Singleton"
		body.Value = append(body.Value, m)
	}
	req.Header()["Allow"] = req.route.allow
	req.sendJSON(http.StatusOK, body)
	return nil
}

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
