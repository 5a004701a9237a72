package redfish

import "strings"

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
