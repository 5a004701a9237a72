package redfish

import (
	"encoding/json"
	"net"
	"net/netip"
	"strconv"
)

type processor struct {
	head
	Socket       string     `json:"Socket"`
	Type         string     `json:"ProcessorType"`
	Architecture *string    `json:"ProcessorArchitecture"`
	Instructions *string    `json:"InstructionSet"`
	Model        *string    `json:"Model"`
	Cores        *int       `json:"TotalCores"`
	EnabledCores *int       `json:"TotalEnabledCores"`
	Threads      *int       `json:"TotalThreads"`
	Status       statusBody `json:"Status"`
}

// instructionSets maps KubeVirt architectures to Redfish names.
var instructionSets = map[string]struct{ architecture, instructions string }{
	"amd64": {"x86", "x86-64"},
	"arm64": {"ARM", "ARM-A64"},
	"s390x": {"OEM", "OEM"},
}

// processorIDs returns one ID per socket, and at least CPU0, from which installers read the architecture.
func processorIDs(m *System) []string {
	ids := make([]string, max(m.Processors.Sockets, 1))
	for i := range ids {
		ids[i] = "CPU" + strconv.Itoa(i)
	}
	return ids
}

func processorCollection(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := systemURI(m.ID) + "/Processors"
	return newCollection(uri, schemaProcessorCollection, "Processors", linksTo(uri, processorIDs(m))), nil
}

func processorResource(_ *Service, m *System, vars map[string]string) (resource, error) {
	for socket, id := range processorIDs(m) {
		if id != vars["ProcessorId"] {
			continue
		}
		p := m.Processors
		named := instructionSets[p.Architecture]
		return processor{
			head:   newHead(systemURI(m.ID)+"/Processors/"+id, schemaProcessor, "Processor "+strconv.Itoa(socket)),
			Socket: id, Type: "CPU", Architecture: optional(named.architecture), Instructions: optional(named.instructions),
			Model: optional(p.Model), Cores: optional(p.CoresPerSocket), EnabledCores: optional(p.CoresPerSocket),
			Threads: optional(p.CoresPerSocket * p.ThreadsPerCore), Status: statusOK,
		}, nil
	}
	return nil, ErrNotFound
}

type memory struct {
	head
	MemoryType  string     `json:"MemoryType"`
	CapacityMiB *int64     `json:"CapacityMiB"`
	VolatileMiB *int64     `json:"VolatileSizeMiB"`
	Status      statusBody `json:"Status"`
}

// memoryModule is the Id of a VM's only module.
const memoryModule = "DIMM0"

func memoryCollection(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := systemURI(m.ID) + "/Memory"
	return newCollection(uri, schemaMemoryCollection, "Memory", linksTo(uri, []string{memoryModule})), nil
}

func memoryResource(_ *Service, m *System, vars map[string]string) (resource, error) {
	id := vars["MemoryId"]
	if id != memoryModule && id != legacyHardwareID {
		return nil, ErrNotFound
	}
	return memory{
		head:       newHead(systemURI(m.ID)+"/Memory/"+id, schemaMemory, "Memory"),
		MemoryType: "DRAM", CapacityMiB: optional(m.MemoryMiB), VolatileMiB: optional(m.MemoryMiB), Status: statusOK,
	}, nil
}

type ethernetInterface struct {
	head
	Enabled      bool                    `json:"InterfaceEnabled"`
	MAC          *string                 `json:"MACAddress"`
	PermanentMAC *string                 `json:"PermanentMACAddress"`
	LinkStatus   string                  `json:"LinkStatus"`
	HostName     *string                 `json:"HostName"`
	FQDN         *string                 `json:"FQDN,omitempty"`
	IPv4         []ipv4Address           `json:"IPv4Addresses"`
	IPv6         []ipv6Address           `json:"IPv6Addresses"`
	Status       statusBody              `json:"Status"`
	Links        *ethernetInterfaceLinks `json:"Links,omitempty"`
}

type ethernetInterfaceLinks struct {
	Chassis link `json:"Chassis"`
}

// ipv4Address and ipv6Address have null for what the service cannot know. Clients expect those properties anyway.
type ipv4Address struct {
	Address    string  `json:"Address"`
	SubnetMask *string `json:"SubnetMask"`
	Origin     *string `json:"AddressOrigin"`
	// Gateway belongs in the first address only.
	Gateway json.RawMessage `json:"Gateway,omitempty"`
}

type ipv6Address struct {
	Address      string  `json:"Address"`
	PrefixLength *int    `json:"PrefixLength"`
	Origin       *string `json:"AddressOrigin"`
	State        *string `json:"AddressState"`
}

// ethernetInterfaceCollection lists the interfaces in VM spec order.
func ethernetInterfaceCollection(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := systemURI(m.ID) + "/EthernetInterfaces"
	members := make([]link, len(m.Interfaces))
	for i := range m.Interfaces {
		members[i].ODataID = uri + "/" + m.Interfaces[i].ID
	}
	return newCollection(uri, schemaEthernetInterfaceCollection, "Ethernet Interfaces", members), nil
}

// ethernetInterfaceResource is enabled and healthy even when the VM is off; installers skip it otherwise.
func ethernetInterfaceResource(_ *Service, m *System, vars map[string]string) (resource, error) {
	for i := range m.Interfaces {
		nic := &m.Interfaces[i]
		if nic.ID != vars["EthernetInterfaceId"] {
			continue
		}
		status := "LinkDown"
		if nic.Connected {
			status = "LinkUp"
		}
		v4, v6 := addressBodies(nic.Addresses)
		return ethernetInterface{
			head:    newHead(systemURI(m.ID)+"/EthernetInterfaces/"+nic.ID, schemaEthernetInterface, "Ethernet Interface "+nic.ID),
			Enabled: true, MAC: optional(nic.MAC), PermanentMAC: optional(nic.MAC), LinkStatus: status,
			HostName: optional(m.HostName), IPv4: v4, IPv6: v6, Status: statusOK,
			Links: &ethernetInterfaceLinks{Chassis: link{chassisURI + "/" + string(m.ID)}},
		}, nil
	}
	return nil, ErrNotFound
}

// addressBodies splits IPs and CIDRs by family, skipping invalid and unspecified addresses.
func addressBodies(texts []string) (v4 []ipv4Address, v6 []ipv6Address) {
	v4, v6 = []ipv4Address{}, []ipv6Address{}
	for _, text := range texts {
		prefix, err := netip.ParsePrefix(text)
		address := prefix.Addr()
		if err != nil {
			if address, err = netip.ParseAddr(text); err != nil {
				continue
			}
		}
		address = address.Unmap().WithZone("")
		switch {
		case address.IsUnspecified():
		case address.Is4():
			v4 = append(v4, ipv4Address{Address: address.String(), SubnetMask: subnetMask(prefix.Bits())})
		default:
			v6 = append(v6, ipv6Address{Address: address.String(), PrefixLength: optional(max(prefix.Bits(), 0))})
		}
	}
	if len(v4) > 0 {
		v4[0].Gateway = json.RawMessage("null")
	}
	return v4, v6
}

// subnetMask returns nil if bits is not the length of an IPv4 prefix.
func subnetMask(bits int) *string {
	mask := net.CIDRMask(bits, 8*net.IPv4len)
	if mask == nil {
		return nil
	}
	return new(net.IP(mask).String())
}
