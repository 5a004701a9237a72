package snippets

import (
	"fmt"
	"strconv"
	"strings"
)

const installConfigPath = "install-config.yaml"

func (s *snippet) ipiDocuments() []document {
	if !s.NewCluster() {
		header := fmt.Sprintf("Add these to platform.baremetal in install-config.yaml, and raise the replicas of compute by %d.", len(s.newHosts()))
		return []document{{header: []string{header}, body: s.platformHosts()}}
	}
	header := []string{
		installConfigPath,
		"Ironic serves its ISO from the members' subnet, with a certificate that the installer generates.",
		"To accept that, the BMC server needs this in datavolume of its configuration:",
		"  insecure_hosts: " + s.ironicNetworks(),
	}
	return append([]document{{file: installConfigPath, header: header, body: s.installConfig()}}, s.etcdDocuments()...)
}

// ironicNetworks returns the members' subnets as a YAML list. Ironic runs there on the bootstrap VM, and later on a member.
func (s *snippet) ironicNetworks() string {
	if len(s.Network.Subnets) == 0 {
		return "[THE_SUBNET]"
	}
	var networks []string
	for _, subnet := range s.Network.Subnets {
		networks = append(networks, strconv.Quote(subnet.String()))
	}
	return "[" + strings.Join(networks, ", ") + "]"
}

type installConfig struct {
	APIVersion     string       `yaml:"apiVersion"`
	Metadata       metadata     `yaml:"metadata"`
	Domain         domainFields `yaml:",inline"`
	Networking     *networking  `yaml:"networking,omitempty"`
	NetworkingNote missing
	ControlPlane   machinePool   `yaml:"controlPlane"`
	Compute        []machinePool `yaml:"compute"`
	Platform       platform      `yaml:"platform"`
	PullSecret     quoted        `yaml:"pullSecret,omitempty"`
	PullSecretNote missing
	SSHKey         quoted `yaml:"sshKey,omitempty"`
	SSHKeyNote     missing
}

type machinePool struct {
	Name         role `yaml:"name"`
	Replicas     int  `yaml:"replicas"`
	ReplicasNote lineComment
	Architecture quoted `yaml:"architecture"`
}

type platform struct {
	BareMetal *bareMetalPlatform `yaml:"baremetal,omitempty"`
	None      *struct{}          `yaml:"none,omitempty"`
}

func (s *snippet) installConfig() installConfig {
	config := installConfig{
		APIVersion:   "v1",
		Metadata:     metadata{Name: quoted(s.ClusterName)},
		Domain:       s.domainFields(),
		Networking:   s.networking(),
		ControlPlane: machinePool{Name: master, Replicas: int(s.Spec.Replicas), Architecture: quoted(s.Hosts[0].Architecture)},
		Compute: []machinePool{{
			Name:         worker,
			Replicas:     len(s.Workers),
			ReplicasNote: "raise it for each worker that you add to the hosts",
			Architecture: quoted(s.WorkerArchitecture()),
		}},
		PullSecret: quoted(s.PullSecret),
		SSHKey:     quoted(s.SSHKey),
	}
	if s.PullSecret == "" {
		config.PullSecretNote = "Add pullSecret, or use --pull-secret."
	}
	if s.SSHKey == "" {
		config.SSHKeyNote = "Add sshKey, or use --ssh-key."
	}
	if config.Networking == nil {
		config.NetworkingNote = "Add networking, or set spec.cluster.machineNetworks."
	}
	if s.HasBMC() {
		config.Platform.BareMetal = s.bareMetalPlatform()
	} else {
		config.Platform.None = &struct{}{}
	}
	return config
}

type bareMetalPlatform struct {
	ProvisioningNetwork string       `yaml:"provisioningNetwork"`
	VIPs                vipFields    `yaml:",inline"`
	LoadBalancer        loadBalancer `yaml:"loadBalancer,omitempty"`
	BootstrapNote       comment
	Hosts               platformHosts `yaml:",inline"`
}

type loadBalancer struct {
	Type string `yaml:"type"`
}

// bootstrapNote is a comment because the spec has no address for the bootstrap VM, which may still use DHCP.
const bootstrapNote = `Without a DHCP server, uncomment these and give the bootstrap VM a free address in the members' subnet.
bootstrapExternalStaticIP: ""
bootstrapExternalStaticGateway: %q
bootstrapExternalStaticDNS: %q`

func (s *snippet) bareMetalPlatform() *bareMetalPlatform {
	p := &bareMetalPlatform{ProvisioningNetwork: "Disabled", VIPs: s.vipFields(), Hosts: s.platformHosts()}
	if s.UserManaged() {
		p.LoadBalancer.Type = "UserManaged"
	}
	if static := s.Hosts[0].Static; static != nil && s.For("ipi") {
		p.BootstrapNote = comment(fmt.Sprintf(bootstrapNote, static.Addresses[0].Gateway, static.Nameservers[0]))
	}
	return p
}

// platformHosts is the part of platform.baremetal that is also printed alone, for workers.
type platformHosts struct {
	BMCVerifyCA string `yaml:"bmcVerifyCA,omitempty"`
	CANote      lineComment
	Hosts       []platformHost `yaml:"hosts"`
}

type platformHost struct {
	Name          quoted      `yaml:"name"`
	Role          role        `yaml:"role"`
	Boot          bootFields  `yaml:",inline"`
	BMC           platformBMC `yaml:"bmc"`
	NetworkConfig *nmState    `yaml:"networkConfig,omitempty"`
}

type platformBMC struct {
	Address      quoted      `yaml:"address"`
	Credentials  credentials `yaml:",inline"`
	Insecure     bool        `yaml:"disableCertificateVerification"`
	InsecureNote lineComment
}

func (s *snippet) platformHosts() (p platformHosts) {
	if len(s.CAs) > 0 && s.For("ipi") {
		p.BMCVerifyCA = s.caBundle()
		p.CANote = "OpenShift 4.21 or later"
	}
	for _, h := range s.newHosts() {
		p.Hosts = append(p.Hosts, platformHost{
			Name:          quoted(h.Name),
			Role:          h.Role,
			Boot:          h.bootFields(),
			BMC:           platformBMC{Address: quoted(h.BMCAddress), Credentials: h.credentials(), Insecure: s.Insecure, InsecureNote: s.insecureNote()},
			NetworkConfig: s.nmState(h),
		})
	}
	return p
}
