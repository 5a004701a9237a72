package snippets

func (s *snippet) ztpDocuments() []document {
	header := s.caHeader()
	if len(s.CAs) > 0 {
		header = append(header, "The default node templates disable verification; use a copy that enables it.")
	}
	if !s.NewCluster() {
		header = append(header, "Add these to spec.nodes of the ClusterInstance, and apply the Secrets.")
		nodes := document{header: header, body: map[string][]clusterNode{"nodes": s.clusterNodes()}}
		return append([]document{nodes}, s.bmcSecrets()...)
	}
	header = append(header, "Add clusterImageSetNameRef, pullSecretRef and sshPublicKey to spec.")
	documents := []document{{header: header, body: s.clusterInstance()}}
	if device := s.EtcdDevice(); device != "" {
		configMap := newConfigMap(s.metadata(s.etcdConfigMapName()), etcdMachineConfigFile, yamlFile{etcdMachineConfig(device)})
		documents = append(documents, document{body: configMap})
	}
	return append(documents, s.bmcSecrets()...)
}

func (s *snippet) etcdConfigMapName() string { return s.ClusterName + "-etcd-disk" }

type clusterInstanceSpec struct {
	ClusterName        quoted       `yaml:"clusterName"`
	Domain             domainFields `yaml:",inline"`
	Networking         *networking  `yaml:",inline"`
	NetworkingNote     comment
	CPUArchitecture    string    `yaml:"cpuArchitecture,omitempty"`
	ClusterType        string    `yaml:"clusterType"`
	PlatformType       string    `yaml:"platformType,omitempty"`
	VIPs               vipFields `yaml:",inline"`
	TemplateNote       comment
	TemplateRefs       rows[templateRef] `yaml:"templateRefs"`
	ExtraManifestsRefs []localRef        `yaml:"extraManifestsRefs,omitempty"`
	Nodes              []clusterNode     `yaml:"nodes"`
}

type templateRef struct {
	Name      string `yaml:"name"`
	Namespace string `yaml:"namespace"`
}

// templateNamespace holds the hub's default templates.
const templateNamespace = "open-cluster-management"

type localRef struct {
	Name quoted `yaml:"name"`
}

func (s *snippet) clusterInstance() manifest {
	spec := clusterInstanceSpec{
		ClusterName:  quoted(s.ClusterName),
		Domain:       s.domainFields(),
		Networking:   s.networking(),
		ClusterType:  "SNO",
		TemplateRefs: rows[templateRef]{{Name: "ai-cluster-templates-v1", Namespace: templateNamespace}},
		Nodes:        s.clusterNodes(),
	}
	if spec.Networking == nil {
		spec.NetworkingNote = "Add machineNetwork, or set spec.cluster.machineNetworks."
	}
	if s.Hosts[0].Architecture == "arm64" {
		spec.CPUArchitecture = "aarch64"
	}
	if s.Spec.Replicas > 1 {
		spec.ClusterType = "HighlyAvailable"
		spec.PlatformType = "BareMetal"
		spec.VIPs = s.vipFields()
		if s.UserManaged() {
			spec.TemplateNote = "Refer to a copy of this template that sets spec.loadBalancer.type to UserManaged in the AgentClusterInstall."
		}
	}
	if s.EtcdDevice() != "" {
		spec.ExtraManifestsRefs = []localRef{{Name: quoted(s.etcdConfigMapName())}}
	}
	return manifest{APIVersion: "siteconfig.open-cluster-management.io/v1alpha1", Kind: "ClusterInstance", Metadata: s.metadata(s.ClusterName), Spec: spec}
}

type clusterNode struct {
	HostName              quoted             `yaml:"hostName"`
	Role                  role               `yaml:"role"`
	CPUArchitecture       string             `yaml:"cpuArchitecture,omitempty"`
	BMCAddress            quoted             `yaml:"bmcAddress"`
	BMCCredentialsName    localRef           `yaml:"bmcCredentialsName"`
	Boot                  bootFields         `yaml:",inline"`
	AutomatedCleaningMode string             `yaml:"automatedCleaningMode"`
	NodeNetwork           *nmStateConfigSpec `yaml:"nodeNetwork,omitempty"`
	TemplateRefs          rows[templateRef]  `yaml:"templateRefs"`
}

func (s *snippet) clusterNodes() (nodes []clusterNode) {
	for _, h := range s.Hosts {
		node := clusterNode{
			HostName:              quoted(h.Name),
			Role:                  h.Role,
			BMCAddress:            quoted(h.BMCAddress),
			BMCCredentialsName:    localRef{Name: quoted(h.credentialsName())},
			Boot:                  h.bootFields(),
			AutomatedCleaningMode: "disabled",
			NodeNetwork:           s.nmStateConfigSpec(h),
			TemplateRefs:          rows[templateRef]{{Name: "ai-node-templates-v1", Namespace: templateNamespace}},
		}
		if h.Architecture == "arm64" {
			node.CPUArchitecture = "aarch64"
		} else if s.Hosts[0].Architecture == "arm64" { // the node would inherit the cluster's
			node.CPUArchitecture = "x86_64"
		}
		nodes = append(nodes, node)
	}
	return nodes
}
