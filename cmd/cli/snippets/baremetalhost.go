package snippets

import (
	"fmt"
	"slices"
)

const (
	bareMetalHostsPath = "baremetalhosts.yaml"
	bareMetalHostKind  = "BareMetalHost"
)

func (s *snippet) bareMetalHostDocuments() []document {
	hosts := s.newHosts()
	return slices.Concat([]document{s.bareMetalHostHeader()}, s.bmcSecrets(hosts), s.hostDocuments(hosts))
}

// bareMetalHostHeader is a document of its own, so that each object follows a separator.
func (s *snippet) bareMetalHostHeader() document {
	var header []string
	switch s.Options.Kind {
	case "capm3":
		header = s.clusterAPIHeader()
	case "hosted":
		header = s.hostedHeader()
	}
	return document{header: append(header, s.caHeader()...)}
}

// hostDocuments returns each BareMetalHost, after the object with its static addresses.
func (s *snippet) hostDocuments(hosts []*host) (documents []document) {
	for _, h := range hosts {
		if h.Static != nil && s.For("hosted") {
			documents = append(documents, document{body: s.nmStateConfig(h)})
		} else if h.Static != nil {
			documents = append(documents, document{body: s.networkSecret(h)})
		}
		documents = append(documents, document{body: s.bareMetalHost(h)})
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
	InsecureNote    lineComment
}

func (s *snippet) bareMetalHostBMC(h *host) bareMetalHostBMC {
	return bareMetalHostBMC{Address: quoted(h.BMCAddress), CredentialsName: quoted(h.credentialsName()), Insecure: s.Insecure, InsecureNote: s.insecureNote()}
}

// bareMetalHost is online even for a spare, because applying false again would stop the worker once it is claimed.
func (s *snippet) bareMetalHost(h *host) manifest {
	spec := bareMetalHostSpec{Online: true, Boot: h.bootFields(), BMC: s.bareMetalHostBMC(h)}
	if h.Used {
		spec.ExternallyProvisioned = true
		spec.ProvisionedNote = "it may hold a cluster; prevents a restart and reprovisioning"
		spec.AutomatedCleaningMode = "disabled"
	}
	if h.Architecture == "arm64" {
		spec.Architecture = "aarch64"
	}
	if h.Static != nil && !s.For("hosted") {
		spec.NetworkDataName = quoted(h.networkSecretName())
	}
	return manifest{APIVersion: "metal3.io/v1alpha1", Kind: bareMetalHostKind, Metadata: s.bareMetalHostMetadata(h), Spec: spec}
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

// infraEnvLabel is empty for the kinds that have no InfraEnv.
func (s *snippet) infraEnvLabel() quoted {
	if !s.For("hosted") {
		return ""
	}
	return quoted(s.InfraEnv)
}

func (s *snippet) bareMetalHostMetadata(h *host) metadata {
	meta := s.metadata(h.Name)
	labels := hostLabels{Cluster: quoted(s.Name)}
	if h.Role == worker {
		labels = hostLabels{Worker: quoted(s.Name)}
	}
	labels.InfraEnv = s.infraEnvLabel()
	meta.Labels = labels
	if s.For("hosted") {
		annotations := agentAnnotations{Inspect: "disabled", Hostname: quoted(h.Name)}
		if h.Role == worker {
			annotations.Role = worker
		}
		meta.Annotations = annotations
	}
	return meta
}
