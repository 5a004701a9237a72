package snippets

import "fmt"

const bareMetalHostsPath = "baremetalhosts.yaml"

// bareMetalHostDocuments begins with a document that has only the header, so that each object follows a separator.
func (s *snippet) bareMetalHostDocuments(header []string) []document {
	documents := []document{{file: bareMetalHostsPath, header: append(header, s.caHeader()...)}}
	documents = append(documents, s.bmcSecrets()...)
	for _, h := range s.Hosts {
		if h.Static != nil && s.For("hosted") {
			documents = append(documents, document{file: bareMetalHostsPath, body: s.nmStateConfig(h)})
		} else if h.Static != nil {
			documents = append(documents, document{file: bareMetalHostsPath, body: s.networkSecret(h)})
		}
		documents = append(documents, document{file: bareMetalHostsPath, body: s.bareMetalHost(h)})
	}
	return documents
}

func (s *snippet) hostedHeader() []string {
	return []string{fmt.Sprintf("These hosts boot the image of the InfraEnv %q in their namespace and register as its Agents.", s.InfraEnv)}
}

type bareMetalHostSpec struct {
	Online                bool `yaml:"online"`
	ExternallyProvisioned bool `yaml:"externallyProvisioned,omitempty"`
	ProvisionedNote       lineComment
	AutomatedCleaningMode string           `yaml:"automatedCleaningMode,omitempty"`
	Architecture          string           `yaml:"architecture,omitempty"`
	Boot                  bootFields       `yaml:",inline"`
	NetworkDataName       quoted           `yaml:"preprovisioningNetworkDataName,omitempty"`
	BMC                   bareMetalHostBMC `yaml:"bmc"`
}

type bareMetalHostBMC struct {
	Address         quoted `yaml:"address"`
	CredentialsName quoted `yaml:"credentialsName"`
	Insecure        bool   `yaml:"disableCertificateVerification"`
}

func (s *snippet) bareMetalHost(h *host) manifest {
	spec := bareMetalHostSpec{
		Online: true,
		Boot:   h.bootFields(),
		BMC:    bareMetalHostBMC{Address: quoted(h.BMCAddress), CredentialsName: quoted(h.credentialsName()), Insecure: s.Insecure},
	}
	if h.Used {
		spec.ExternallyProvisioned = true
		spec.ProvisionedNote = "it may hold a cluster; prevents a restart and reprovisioning"
	}
	if h.Used || s.For("hosted") {
		spec.AutomatedCleaningMode = "disabled"
	}
	if h.Architecture == "arm64" {
		spec.Architecture = "aarch64"
	}
	if h.Static != nil && !s.For("hosted") {
		spec.NetworkDataName = quoted(h.networkSecretName())
	}
	return manifest{APIVersion: "metal3.io/v1alpha1", Kind: "BareMetalHost", Metadata: s.bareMetalHostMetadata(h), Spec: spec}
}

type hostLabels struct {
	Cluster  quoted `yaml:"vcp-cluster,omitempty"`
	Worker   quoted `yaml:"vcp-worker,omitempty"`
	InfraEnv quoted `yaml:"infraenvs.agent-install.openshift.io,omitempty"`
}

type agentAnnotations struct {
	Inspect  string `yaml:"inspect.metal3.io"`
	Hostname quoted `yaml:"bmac.agent-install.openshift.io/hostname"`
	Role     role   `yaml:"bmac.agent-install.openshift.io/role,omitempty"`
}

func (s *snippet) bareMetalHostMetadata(h *host) metadata {
	meta := s.metadata(h.Name)
	labels := hostLabels{Cluster: quoted(s.Name)}
	if h.Role == worker {
		labels = hostLabels{Worker: quoted(s.Name)}
	}
	if s.For("hosted") {
		labels.InfraEnv = quoted(s.InfraEnv)
		annotations := agentAnnotations{Inspect: "disabled", Hostname: quoted(h.Name)}
		if h.Role == worker {
			annotations.Role = worker
		}
		meta.Annotations = annotations
	}
	meta.Labels = labels
	return meta
}
