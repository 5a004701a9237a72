package snippets

import (
	"go.yaml.in/yaml/v3"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy/network"
)

// bootInterface is the name that snippets give the boot interface. The guest may name it differently.
const bootInterface = "enp1s0"

type nmState struct {
	Interfaces  []nmInterface `yaml:"interfaces"`
	DNSResolver struct {
		Config struct {
			Server []quoted `yaml:"server,flow"`
		} `yaml:"config"`
	} `yaml:"dns-resolver"`
	Routes struct {
		Config rows[nmRoute] `yaml:"config"`
	} `yaml:"routes"`
}

type nmInterface struct {
	Name       string `yaml:"name"`
	Type       string `yaml:"type"`
	State      string `yaml:"state"`
	Identifier string `yaml:"identifier,omitempty"`
	MACAddress quoted `yaml:"mac-address"`
	IPs        []nmIP `yaml:"-"`
}

// MarshalYAML adds the keys ipv4 and ipv6 in the order of IPs, which begins with the cluster's primary family.
func (i nmInterface) MarshalYAML() (any, error) {
	type fields nmInterface // without this method
	var node yaml.Node
	if err := node.Encode(fields(i)); err != nil {
		return nil, err
	}
	for _, ip := range i.IPs {
		var field yaml.Node
		if err := field.Encode(map[network.Family]nmIP{ip.Family: ip}); err != nil {
			return nil, err
		}
		node.Content = append(node.Content, field.Content...)
	}
	return &node, nil
}

type nmIP struct {
	Family   network.Family  `yaml:"-"`
	Enabled  bool            `yaml:"enabled"`
	DHCP     bool            `yaml:"dhcp"`
	Autoconf *bool           `yaml:"autoconf,omitempty"`
	Address  rows[nmAddress] `yaml:"address"`
}

type nmAddress struct {
	IP           quoted `yaml:"ip"`
	PrefixLength int    `yaml:"prefix-length"`
}

type nmRoute struct {
	Destination      quoted `yaml:"destination"`
	NextHopAddress   quoted `yaml:"next-hop-address"`
	NextHopInterface string `yaml:"next-hop-interface"`
}

// nmState returns nil if the host uses DHCP.
func (s *snippet) nmState(h *host) *nmState {
	if h.Static == nil {
		return nil
	}
	nic := nmInterface{Name: bootInterface, Type: "ethernet", State: "up", MACAddress: quoted(h.BootMAC)}
	if s.For("ipi", "baremetalhost", "capm3") { // Metal3 has no interface mappings
		nic.Identifier = "mac-address"
	}
	var state nmState
	for _, a := range h.Static.Addresses {
		ip := nmIP{Family: a.Family.Name, Enabled: true, DHCP: false, Address: rows[nmAddress]{{IP: quoted(a.IP.String()), PrefixLength: a.Bits}}}
		if a.IP.Is6() {
			ip.Autoconf = new(false)
		}
		nic.IPs = append(nic.IPs, ip)
		state.Routes.Config = append(state.Routes.Config, nmRoute{
			Destination:      quoted(a.Family.Any.String() + "/0"),
			NextHopAddress:   quoted(a.Gateway.String()),
			NextHopInterface: bootInterface,
		})
	}
	state.Interfaces = []nmInterface{nic}
	state.DNSResolver.Config.Server = quoteAll(h.Static.Nameservers)
	return &state
}

// interfaceMapping tells the assisted installer which of the guest's interfaces a name stands for.
type interfaceMapping struct {
	Name       string `yaml:"name"`
	MACAddress quoted `yaml:"macAddress"`
}

func (h *host) interfaceMappings() rows[interfaceMapping] {
	return rows[interfaceMapping]{{Name: bootInterface, MACAddress: quoted(h.BootMAC)}}
}

type nmStateConfigSpec struct {
	Interfaces rows[interfaceMapping] `yaml:"interfaces"`
	Config     *nmState               `yaml:"config"`
}

// nmStateConfigSpec returns nil if the host uses DHCP.
func (s *snippet) nmStateConfigSpec(h *host) *nmStateConfigSpec {
	if h.Static == nil {
		return nil
	}
	return &nmStateConfigSpec{Interfaces: h.interfaceMappings(), Config: s.nmState(h)}
}

func (s *snippet) nmStateConfig(h *host) manifest {
	meta := s.metadata(h.Name)
	meta.Labels = hostLabels{InfraEnv: quoted(s.InfraEnv)}
	meta.LabelsNote = "must match nmStateConfigLabelSelector of the InfraEnv"
	return manifest{APIVersion: "agent-install.openshift.io/v1beta1", Kind: "NMStateConfig", Metadata: meta, Spec: s.nmStateConfigSpec(h)}
}
