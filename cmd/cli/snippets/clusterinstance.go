package snippets

import corev1 "k8s.io/api/core/v1"

const (
	clusterInstancePath = "clusterinstance.yaml"
	pullSecretName      = "pull-secret"
)

func (s *snippet) ztpDocuments() []document {
	header := s.caHeader()
	if len(s.CAs) > 0 {
		header = append(header, "The default node templates disable verification; use a copy that enables it.")
	}
	if !s.NewCluster() {
		header = append(header, "Add these to spec.nodes of the ClusterInstance, and apply the Secrets.")
		nodes := document{header: header, body: map[string][]clusterNode{"nodes": s.clusterNodes()}}
		return append([]document{nodes}, s.bmcSecrets(s.newHosts())...)
	}
	documents := []document{{file: clusterInstancePath, header: header, body: s.clusterInstance()}}
	if device := s.EtcdDevice(); device != "" {
		configMap := newConfigMap(s.metadata(s.etcdConfigMapName()), etcdMachineConfigFile, yamlFile{etcdMachineConfig(device)})
		documents = append(documents, document{file: clusterInstancePath, body: configMap})
	}
	if s.PullSecret != "" {
		secret := newSecret(s.metadata(pullSecretName), map[string]quoted{corev1.DockerConfigJsonKey: quoted(s.PullSecret)})
		secret.Type = string(corev1.SecretTypeDockerConfigJson)
		documents = append(documents, document{file: secretsPath, body: secret})
	}
	return append(documents, s.bmcSecrets(s.Hosts)...)
}

func (s *snippet) etcdConfigMapName() string { return s.ClusterName + "-etcd-disk" }

type clusterInstanceSpec struct {
	ClusterName        quoted       `yaml:"clusterName"`
	Domain             domainFields `yaml:",inline"`
	Inputs             inputFields  `yaml:",inline"`
	Networking         *networking  `yaml:",inline"`
	NetworkingNote     missing
	TimeNote           comment
	CPUArchitecture    string    `yaml:"cpuArchitecture,omitempty"`
	ClusterType        string    `yaml:"clusterType"`
	PlatformType       string    `yaml:"platformType,omitempty"`
	VIPs               vipFields `yaml:",inline"`
	TemplateNote       comment
	TemplateRefs       rows[templateRef] `yaml:"templateRefs"`
	ExtraManifestsRefs []localRef        `yaml:"extraManifestsRefs,omitempty"`
	Nodes              []clusterNode     `yaml:"nodes"`
}

// inputFields come from the user's flags.
type inputFields struct {
	ImageSet       quoted `yaml:"clusterImageSetNameRef,omitempty"`
	ImageSetNote   missing
	PullSecret     localRef `yaml:"pullSecretRef,omitempty"`
	PullSecretNote missing
	SSHKey         quoted `yaml:"sshPublicKey,omitempty"`
	SSHKeyNote     missing
}

func (s *snippet) inputFields() inputFields {
	fields := inputFields{ImageSet: quoted(s.ImageSet), SSHKey: quoted(s.SSHKey)}
	if s.ImageSet == "" {
		fields.ImageSetNote = "Add clusterImageSetNameRef, or use --image-set."
	}
	if s.PullSecret == "" {
		fields.PullSecretNote = "Add pullSecretRef, or use --pull-secret."
	} else {
		fields.PullSecret.Name = pullSecretName
	}
	if s.SSHKey == "" {
		fields.SSHKeyNote = "Add sshPublicKey, or use --ssh-key."
	}
	return fields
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
		Inputs:       s.inputFields(),
		Networking:   s.networking(),
		ClusterType:  "SNO",
		TemplateRefs: rows[templateRef]{{Name: "ai-cluster-templates-v1", Namespace: templateNamespace}},
		Nodes:        s.clusterNodes(),
	}
	if spec.Networking == nil {
		spec.NetworkingNote = "Add machineNetwork, or set spec.cluster.machineNetworks."
	}
	if s.Hosts[0].Static != nil {
		spec.TimeNote = timeNote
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
	for _, h := range s.newHosts() {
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
