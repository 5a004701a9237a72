package redfish

import (
	"log/slog"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

type manager struct {
	head
	ManagerType        string            `json:"ManagerType"`
	Manufacturer       string            `json:"Manufacturer"`
	Model              string            `json:"Model"`
	FirmwareVersion    *string           `json:"FirmwareVersion"`
	UUID               *string           `json:"UUID"`
	ServiceUUID        *string           `json:"ServiceEntryPointUUID"`
	Identification     *string           `json:"ServiceIdentification"` // always null, but Ansible fails without it
	PowerState         PowerState        `json:"PowerState"`
	Status             statusBody        `json:"Status"`
	EthernetInterfaces link              `json:"EthernetInterfaces"`
	NetworkProtocol    link              `json:"NetworkProtocol"`
	VirtualMedia       link              `json:"VirtualMedia"` // deprecated by the standard, needed by clients
	LogServices        link              `json:"LogServices"`
	Links              managerLinks      `json:"Links"`
	Actions            map[string]action `json:"Actions"`

	clock managerClock
}

// managerClock holds the volatile properties.
type managerClock struct {
	DateTime string `json:"DateTime"`
	Offset   string `json:"DateTimeLocalOffset"`
}

type managerLinks struct {
	Servers []link `json:"ManagerForServers"`
	Chassis []link `json:"ManagerForChassis"`
	Inside  link   `json:"ManagerInChassis"`
	Active  link   `json:"ActiveSoftwareImage"`
	Images  []link `json:"SoftwareImages"`
}

func (m manager) volatileMembers() any { return m.clock }

func managerURI(id SystemID) string { return managersURI + "/" + string(id) }

func managerCollection(req *request) (content, error) {
	return req.machineCollection(managersURI, schemaManagerCollection, "Managers")
}

// managerResource renders a VM's BMC, which shares the system's Id.
func managerResource(s *Service, m *System, _ map[string]string) (resource, error) {
	uri, chassis, image := managerURI(m.ID), link{chassisURI + "/" + string(m.ID)}, link{managerFirmwareURI}
	return manager{
		head:        newHead(uri, schemaManager, "Manager of "+string(m.ID)),
		ManagerType: "BMC", Manufacturer: vendor, Model: product, FirmwareVersion: optional(s.Version),
		UUID: s.managerUUID(m.ID), ServiceUUID: optional(s.UUID), PowerState: PowerOn, Status: statusOK,
		EthernetInterfaces: link{uri + "/EthernetInterfaces"}, NetworkProtocol: link{networkProtocolURI(m.ID)},
		VirtualMedia: link{uri + "/VirtualMedia"}, LogServices: link{uri + "/LogServices"},
		Links:   managerLinks{Servers: []link{{systemURI(m.ID)}}, Chassis: []link{chassis}, Inside: chassis, Active: image, Images: []link{image}},
		Actions: map[string]action{"#" + managerResetAction: {Target: uri + "/Actions/" + managerResetAction, Info: uri + resetInfo, ResetTypes: managerResets}},
		clock:   managerClock{DateTime: s.Now().UTC().Format(time.RFC3339), Offset: "+00:00"},
	}, nil
}

// managerUUID derives a stable per-VM UUID from the service's, or returns nil if that is unset.
func (s *Service) managerUUID(id SystemID) *string {
	space, err := uuid.Parse(s.UUID)
	if err != nil {
		return nil
	}
	return optional(uuid.NewSHA1(space, []byte(id)).String())
}

const managerResetAction = "Manager.Reset"

// managerResets are both graceful: all managers share one service, and other users' requests must finish.
var managerResets = []ResetType{ResetGracefulRestart, ResetForceRestart}

var managerResetParameters = []actionParameter{{Name: "ResetType", DataType: typeString, Allowed: text.Strings(managerResets)}}

func managerResetInfo(_ *Service, m *System, _ map[string]string) (resource, error) {
	return newActionInfo(managerURI(m.ID)+resetInfo, "Parameters of Reset", managerResetParameters), nil
}

// resetManager handles Manager.Reset: it responds, then restarts this replica. Clients often omit the type or body.
func resetManager(req *request) error {
	if _, err := req.machine(); err != nil {
		return err
	}
	p, err := req.parseParameters(managerResetAction, "ResetType")
	if err != nil {
		return err
	}
	resetType := ResetGracefulRestart
	if err := p.optional("ResetType", &resetType); err != nil {
		return err
	}
	if !slices.Contains(managerResets, resetType) {
		return p.notInList("ResetType", text.Strings(managerResets)...)
	}
	req.auditAttrs = append(req.auditAttrs, slog.String("reset", string(resetType)))
	audit.NoteWrite(req.r.Context()) // or its audit entry would say that it has changed nothing
	req.sendNoContent()
	req.service.Restart()
	return nil
}

// managerInterface is the Id of a manager's only interface, which shows the service's addresses.
const managerInterface = "eth0"

func managerInterfaceCollection(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := managerURI(m.ID) + "/EthernetInterfaces"
	return newCollection(uri, schemaEthernetInterfaceCollection, "Manager Ethernet Interfaces", linksTo(uri, []string{managerInterface})), nil
}

func managerInterfaceResource(s *Service, m *System, vars map[string]string) (resource, error) {
	if vars["EthernetInterfaceId"] != managerInterface {
		return nil, ErrNotFound
	}
	v4, v6 := addressBodies(s.Host.Addresses)
	return ethernetInterface{
		head:    newHead(managerURI(m.ID)+"/EthernetInterfaces/"+managerInterface, schemaEthernetInterface, "Manager Ethernet Interface"),
		Enabled: true, LinkStatus: "LinkUp", HostName: optional(s.Host.shortName()), FQDN: optional(s.Host.fqdn()),
		IPv4: v4, IPv6: v6, Status: statusOK,
	}, nil
}

func (h Host) shortName() string {
	name, _, _ := strings.Cut(h.Name, ".")
	return name
}

// fqdn returns "" if the name has no domain.
func (h Host) fqdn() string {
	if !strings.Contains(h.Name, ".") {
		return ""
	}
	return h.Name
}

type networkProtocol struct {
	head
	HostName *string      `json:"HostName"`
	FQDN     *string      `json:"FQDN"`
	HTTP     protocolBody `json:"HTTP"`
	HTTPS    httpsBody    `json:"HTTPS"`
	Status   statusBody   `json:"Status"`
}

type protocolBody struct {
	Enabled bool `json:"ProtocolEnabled"`
	Port    *int `json:"Port"`
}

type httpsBody struct {
	protocolBody
	Certificates *link `json:"Certificates,omitempty"`
}

func networkProtocolURI(id SystemID) string { return managerURI(id) + "/NetworkProtocol" }

func networkProtocolResource(s *Service, m *System, _ map[string]string) (resource, error) {
	body := networkProtocol{
		head:     newHead(networkProtocolURI(m.ID), schemaManagerNetworkProtocol, "Manager Network Protocol"),
		HostName: optional(s.Host.shortName()), FQDN: optional(s.Host.fqdn()), Status: statusOK,
	}
	served := protocolBody{Enabled: true, Port: optional(s.Host.Port)}
	if s.Certificates != nil {
		body.HTTPS = httpsBody{served, &link{certificatesURI(m.ID)}}
	} else {
		body.HTTP = served
	}
	return body, nil
}
