package redfish

import "net/http"

const (
	vendor  = "KubeVirt"
	product = "KubeVirt Redfish"

	// redfishVersion is the version of DSP0266 that the service conforms to.
	redfishVersion = "1.22.0"
)

type serviceRoot struct {
	head
	RedfishVersion string           `json:"RedfishVersion"`
	UUID           *string          `json:"UUID"`
	Vendor         string           `json:"Vendor"`
	Product        string           `json:"Product"`
	Features       protocolFeatures `json:"ProtocolFeaturesSupported"`
	Systems        link             `json:"Systems"`
	Managers       link             `json:"Managers"`
	Chassis        link             `json:"Chassis"`
	SessionService link             `json:"SessionService"`
	AccountService link             `json:"AccountService"`
	Certificates   *link            `json:"CertificateService,omitempty"`
	UpdateService  link             `json:"UpdateService"`
	Tasks          link             `json:"Tasks"`
	JSONSchemas    link             `json:"JsonSchemas"`
	Registries     link             `json:"Registries"`
	EventService   link             `json:"EventService"`
	Links          serviceRootLinks `json:"Links"`
}

// protocolFeatures advertises the supported query parameters.
type protocolFeatures struct {
	Excerpt          bool           `json:"ExcerptQuery"`
	Expand           expandFeatures `json:"ExpandQuery"`
	Filter           bool           `json:"FilterQuery"`
	FilterComparison bool           `json:"FilterQueryComparisonOperations"`
	FilterCompound   bool           `json:"FilterQueryCompoundOperations"`
	OnlyMember       bool           `json:"OnlyMemberQuery"`
	Select           bool           `json:"SelectQuery"`
	TopSkip          bool           `json:"TopSkipQuery"`
	Parallel         bool           `json:"MultipleHTTPRequests"`
}

type expandFeatures struct {
	All       bool `json:"ExpandAll"`
	Levels    bool `json:"Levels"`
	Links     bool `json:"Links"`
	MaxLevels int  `json:"MaxLevels"`
	NoLinks   bool `json:"NoLinks"`
}

type serviceRootLinks struct {
	Sessions link `json:"Sessions"`
}

// serviceRootResource is the only resource whose URI ends in a slash (DSP0266, section "Resource URI patterns").
func serviceRootResource(s *Service) resource {
	body := serviceRoot{
		head:           newHead(rootURI, schemaServiceRoot, "Root Service"),
		RedfishVersion: redfishVersion, UUID: optional(s.UUID), Vendor: vendor, Product: product,
		Features: protocolFeatures{
			Expand: expandFeatures{All: true, Levels: true, Links: true, MaxLevels: maxLevels, NoLinks: true},
			Filter: true, FilterComparison: true, FilterCompound: true, OnlyMember: true, Select: true, TopSkip: true, Parallel: true,
		},
		Systems: link{systemsURI}, Managers: link{managersURI}, Chassis: link{chassisURI},
		SessionService: link{sessionServiceURI}, AccountService: link{accountServiceURI}, UpdateService: link{updateServiceURI}, Tasks: link{taskServiceURI},
		JSONSchemas: link{jsonSchemasURI}, Registries: link{registriesURI}, EventService: link{eventServiceURI},
		Links: serviceRootLinks{Sessions: link{sessionsURI}},
	}
	body.ODataID, body.ID = rootURI+"/", "RootService"
	if s.Certificates != nil {
		body.Certificates = &link{certificateServiceURI}
	}
	return body
}

// serveVersions handles /redfish.
func serveVersions(req *request) error {
	req.Header()["Allow"] = req.route.allow
	req.sendJSON(http.StatusOK, map[string]string{"v1": rootURI + "/"})
	return nil
}
