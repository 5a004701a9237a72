package snippets

import (
	"fmt"
	"strings"
)

// networkSecretData has a host's static addresses twice. OpenShift reads nmstate. Upstream Metal3 reads networkData,
// also for the installed system.
type networkSecretData struct {
	NMState     yamlFile `yaml:"nmstate"`
	NetworkData string   `yaml:"networkData"`
}

func (h *host) networkSecretName() string { return h.Name + "-network" }

func (s *snippet) networkSecret(h *host) manifest {
	return newSecret(s.metadata(h.networkSecretName()), networkSecretData{NMState: yamlFile{s.nmState(h)}, NetworkData: h.networkData()})
}

// These are the parts of OpenStack's network_data.json. encoding/json would print it on one line, or one for each value.
const (
	networkDataFormat = `{
  "links": [{"id": %q, "type": "phy", "ethernet_mac_address": %q}],
  "networks": [%s
  ],
  "services": [%s]
}
`
	networkFormat = `
    {"id": %[1]q, "network_id": %[1]q, "type": %[1]q, "link": %q, "ip_address": %q, "netmask": %q,
     "routes": [%s]}`
	routeFormat   = `{"network": %[1]q, "netmask": %[1]q, "gateway": %q}`
	serviceFormat = `{"type": "dns", "address": %q}`
)

func (h *host) networkData() string {
	var networks, services []string
	for _, a := range h.Static.Addresses {
		route := fmt.Sprintf(routeFormat, a.Family.Any, a.Gateway)
		networks = append(networks, fmt.Sprintf(networkFormat, a.Family.Name, bootInterface, a.IP, a.Netmask(), route))
	}
	for _, server := range h.Static.Nameservers {
		services = append(services, fmt.Sprintf(serviceFormat, server))
	}
	return fmt.Sprintf(networkDataFormat, bootInterface, h.BootMAC, strings.Join(networks, ","), strings.Join(services, ", "))
}
