package snippets

import (
	"encoding/pem"
	"strings"
)

// secretsPath is apart from the other objects, so that those can be committed.
const secretsPath = "secrets.yaml"

type credentials struct {
	Username quoted `yaml:"username"`
	Password quoted `yaml:"password"`
}

func (h *host) credentials() credentials {
	return credentials{Username: quoted(h.Username), Password: quoted(h.Password)}
}

// credentialsSuffix follows the host's name in that of its Secret.
const credentialsSuffix = "-bmc-secret"

func (h *host) credentialsName() string { return h.Name + credentialsSuffix }

// bmcSecret returns a copy of the VM's Secret, because Metal3 deletes it with the BareMetalHost.
func (s *snippet) bmcSecret(h *host) manifest {
	return newSecret(s.metadata(h.credentialsName()), h.credentials())
}

func (s *snippet) bmcSecrets(hosts []*host) (documents []document) {
	for _, h := range hosts {
		documents = append(documents, document{file: secretsPath, body: s.bmcSecret(h)})
	}
	return documents
}

// caBundle returns the CAs as PEM.
func (s *snippet) caBundle() string {
	var bundle strings.Builder
	for _, ca := range s.CAs {
		bundle.Write(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: ca.Raw}))
	}
	return bundle.String()
}

// caHeader is for the formats that have no field for the CA.
func (s *snippet) caHeader() []string {
	if len(s.CAs) == 0 {
		return nil
	}
	return []string{
		"Add the BMC's CA to Ironic: in OpenShift to the ConfigMap openshift-machine-api/bmc-verify-ca, and with the",
		"Ironic Standalone Operator to the Secret in spec.tls.bmcCAName of the Ironic object.",
	}
}

// insecureNote tells a later reader of the file why the BMC is not verified.
func (s *snippet) insecureNote() lineComment {
	if !s.Insecure {
		return ""
	}
	return "from --insecure, for an Ironic that cannot be given the BMC's CA"
}
