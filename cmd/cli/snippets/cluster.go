package snippets

// This file has the fields that install-config.yaml and ClusterInstance share.

type domainFields struct {
	BaseDomain quoted `yaml:"baseDomain,omitempty"`
	DomainNote missing
}

func (s *snippet) domainFields() domainFields {
	if s.BaseDomain == "" {
		return domainFields{DomainNote: "Add baseDomain, or set spec.cluster.domain."}
	}
	return domainFields{BaseDomain: quoted(s.BaseDomain)}
}

type vipFields struct {
	API         []quoted `yaml:"apiVIPs,flow,omitempty"`
	APINote     missing
	Ingress     []quoted `yaml:"ingressVIPs,flow,omitempty"`
	IngressNote missing
}

func (s *snippet) vipFields() vipFields {
	vips := vipFields{API: quoteAll(s.Spec.Cluster.APIVIPs), Ingress: quoteAll(s.Spec.Cluster.IngressVIPs)}
	if len(vips.API) == 0 {
		vips.APINote = "Add apiVIPs, or set spec.cluster.apiVIPs."
	}
	if len(vips.Ingress) == 0 {
		vips.IngressNote = "Add ingressVIPs, or set spec.cluster.ingressVIPs."
	}
	return vips
}

type networking struct {
	MachineNetwork []networkEntry     `yaml:"machineNetwork"`
	ClusterNetwork rows[networkEntry] `yaml:"clusterNetwork"`
	// ServiceNetwork has entries in a ClusterInstance, and bare CIDRs in install-config.yaml.
	ServiceNetwork []any `yaml:"serviceNetwork"`
}

type networkEntry struct {
	CIDR       quoted `yaml:"cidr"`
	HostPrefix int    `yaml:"hostPrefix,omitempty"`
}

// networking returns nil if the subnets are unknown.
func (s *snippet) networking() *networking {
	if len(s.Network.Subnets) == 0 {
		return nil
	}
	var n networking
	for _, subnet := range s.Network.Subnets {
		n.MachineNetwork = append(n.MachineNetwork, networkEntry{CIDR: quoted(subnet.String())})
	}
	for _, name := range s.Network.Families {
		f := families[name]
		n.ClusterNetwork = append(n.ClusterNetwork, networkEntry{CIDR: quoted(f.Pods.String()), HostPrefix: f.HostPrefix})
		services := quoted(f.Services.String())
		if s.For("ztp") {
			n.ServiceNetwork = append(n.ServiceNetwork, networkEntry{CIDR: services})
		} else {
			n.ServiceNetwork = append(n.ServiceNetwork, services)
		}
	}
	return &n
}
