package redfish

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
