package v1alpha1

// Cluster describes the target cluster for preflight and snippets. It does not affect the VMs.
//
// +kubebuilder:validation:XValidation:rule="!has(self.staticAddresses) || has(self.machineNetworks)",message="staticAddresses requires machineNetworks"
type Cluster struct {
	// Domain is CLUSTER.BASEDOMAIN. Preflight resolves api, api-int and *.apps under it.
	// +kubebuilder:validation:MaxLength=230
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Domain string `json:"domain,omitempty"`
	// APIVIPs are the addresses of api and api-int.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	APIVIPs []IP `json:"apiVIPs,omitempty"`
	// IngressVIPs are the addresses of *.apps.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	IngressVIPs []IP `json:"ingressVIPs,omitempty"`
	// MachineNetworks are the members' subnets, at most one for each IP family.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	MachineNetworks []CIDR `json:"machineNetworks,omitempty"`
	// WorkerNetworks are the workers' subnets. They default to machineNetworks.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	WorkerNetworks []CIDR `json:"workerNetworks,omitempty"`
	// LoadBalancer says who serves the VIPs. The default is ClusterManaged.
	LoadBalancer LoadBalancer `json:"loadBalancer,omitempty"`
	// StaticAddresses replaces DHCP in the installer's configuration.
	StaticAddresses *StaticAddresses `json:"staticAddresses,omitempty"`
}

// StaticAddresses configures the interface by which installers identify each host.
type StaticAddresses struct {
	// Hosts lists every member, and the worker VMs that do not use DHCP.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=256
	Hosts []HostAddresses `json:"hosts"`
	// Gateways lists the default gateway of each subnet. A link-local address serves the IPv6 subnets that have no other.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=18
	Gateways []IP `json:"gateways"`
	// Nameservers are the DNS servers of all hosts.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=3
	Nameservers []IP `json:"nameservers"`
}

// HostAddresses are the static addresses of one VM.
type HostAddresses struct {
	// Name of the VirtualMachine.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`
	// Addresses has one address for each IP family. The prefix length comes from machineNetworks or workerNetworks.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=2
	Addresses []IP `json:"addresses"`
}

// LoadBalancer says who serves the API and ingress VIPs.
//
// +kubebuilder:validation:Enum=ClusterManaged;UserManaged
type LoadBalancer string

// LoadBalancer values.
const (
	// ClusterManaged VIPs move between the target cluster's own nodes.
	ClusterManaged LoadBalancer = "ClusterManaged"
	// UserManaged VIPs belong to an external load balancer, and can be in any subnet.
	UserManaged LoadBalancer = "UserManaged"
)

// CIDR is an IPv4 or IPv6 address with a prefix length, such as 192.0.2.0/24.
//
// +kubebuilder:validation:MaxLength=49
// +kubebuilder:validation:Format=cidr
type CIDR string

// IP is an IPv4 or IPv6 address.
//
// +kubebuilder:validation:MaxLength=45
// +kubebuilder:validation:XValidation:rule="isIP(self)",message="must be an IP address"
type IP string
