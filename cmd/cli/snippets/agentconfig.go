package snippets

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/text"

const (
	agentConfigPath = "agent-config.yaml"
	nodesConfigPath = "nodes-config.yaml"
	bmcCAPath       = "openshift/bmc-verify-ca.yaml"
)

// machineAPINamespace holds the BareMetalHosts of a cluster from openshift-install.
const machineAPINamespace = "openshift-machine-api"

func (s *snippet) abiDocuments() []document {
	if !s.NewCluster() {
		return []document{{
			file:   nodesConfigPath,
			header: []string{nodesConfigPath + ", for: oc adm node-image create"},
			body:   nodesConfig{CPUArchitecture: quoted(s.WorkerArchitecture()), Hosts: s.agentHosts()},
		}}
	}
	documents := []document{
		{file: installConfigPath, header: []string{installConfigPath}, body: s.installConfig()},
		{file: agentConfigPath, header: []string{agentConfigPath}, body: s.agentConfig()},
	}
	documents = append(documents, s.etcdDocuments()...)
	if len(s.CAs) > 0 && s.HasBMC() {
		// The Agent-based Installer drops bmcVerifyCA. This is the object that ipi makes of that field.
		documents = append(documents, document{
			file:   bmcCAPath,
			header: []string{bmcCAPath + ", in the installation directory; for OpenShift 4.21 or later"},
			body:   newConfigMap(metadata{Name: "bmc-verify-ca", Namespace: machineAPINamespace}, "verify_ca.crt", s.caBundle()),
		})
	}
	return documents
}

type nodesConfig struct {
	CPUArchitecture quoted      `yaml:"cpuArchitecture"`
	Hosts           []agentHost `yaml:"hosts"`
}

type agentConfig struct {
	APIVersion     string   `yaml:"apiVersion"`
	Kind           string   `yaml:"kind"`
	Metadata       metadata `yaml:"metadata"`
	RendezvousIP   quoted   `yaml:"rendezvousIP,omitempty"`
	RendezvousNote missing
	TimeNote       comment
	Hosts          []agentHost `yaml:"hosts,omitempty"`
	HostsNote      comment
}

func (s *snippet) agentConfig() agentConfig {
	config := agentConfig{APIVersion: "v1beta1", Kind: "AgentConfig", Metadata: metadata{Name: quoted(s.ClusterName)}}
	first := s.Hosts[0]
	switch {
	case first.Static != nil:
		config.RendezvousIP = quoted(first.Static.Addresses[0].IP.String())
		config.TimeNote = timeNote
	case len(first.Addresses) > 0:
		config.RendezvousIP = quoted(first.Addresses[0])
	default:
		config.RendezvousNote = missing("Add rendezvousIP: the address that " + text.Printable(first.Name) + " will have.")
	}
	if s.HasBMC() {
		config.HostsNote = "hosts is omitted: it would override the hosts in install-config.yaml."
	} else {
		config.Hosts = s.agentHosts()
	}
	return config
}

type agentHost struct {
	Hostname        quoted                 `yaml:"hostname"`
	Role            role                   `yaml:"role,omitempty"`
	RootDeviceHints rootDeviceHints        `yaml:"rootDeviceHints"`
	Interfaces      rows[interfaceMapping] `yaml:"interfaces"`
	NetworkConfig   *nmState               `yaml:"networkConfig,omitempty"`
}

func (s *snippet) agentHosts() (hosts []agentHost) {
	for _, h := range s.Hosts {
		entry := agentHost{Hostname: quoted(h.Name), RootDeviceHints: h.RootDeviceHint, Interfaces: h.interfaceMappings(), NetworkConfig: s.nmState(h)}
		if s.NewCluster() {
			entry.Role = h.Role
		}
		hosts = append(hosts, entry)
	}
	return hosts
}
