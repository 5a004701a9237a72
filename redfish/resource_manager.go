package redfish

import (
	"time"

	"github.com/google/uuid"
)

type manager struct {
	head
	ManagerType        string            `json:"ManagerType"`
	Manufacturer       string            `json:"Manufacturer"`
	Model              string            `json:"Model"`
	FirmwareVersion    *string           `json:"FirmwareVersion"`
	UUID               *string           `json:"UUID"`
	ServiceUUID        *string           `json:"ServiceEntryPointUUID"`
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
