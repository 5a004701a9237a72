package redfish

import (
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

type certificateService struct {
	head
	Locations link              `json:"CertificateLocations"`
	Actions   map[string]action `json:"Actions"`
}

const (
	generateCSRAction        = "CertificateService.GenerateCSR"
	replaceCertificateAction = "CertificateService.ReplaceCertificate"

	generateCSRInfo        = "/GenerateCSRActionInfo"
	replaceCertificateInfo = "/ReplaceCertificateActionInfo"
)

func certificateServiceResource(*Service) resource {
	const actions = certificateServiceURI + "/Actions/"
	return certificateService{
		head:      newHead(certificateServiceURI, schemaCertificateService, "Certificate Service"),
		Locations: link{certificateLocationsURI},
		Actions: map[string]action{
			"#" + generateCSRAction:        {Target: actions + generateCSRAction, Info: certificateServiceURI + generateCSRInfo},
			"#" + replaceCertificateAction: {Target: actions + replaceCertificateAction, Info: certificateServiceURI + replaceCertificateInfo},
		},
	}
}

type certificate struct {
	head
	Description   string                `json:"Description"`
	String        string                `json:"CertificateString"`
	Type          string                `json:"CertificateType"`
	UsageTypes    []string              `json:"CertificateUsageTypes"`
	Subject       certificateIdentifier `json:"Subject"`
	Issuer        certificateIdentifier `json:"Issuer"`
	NotBefore     string                `json:"ValidNotBefore"`
	NotAfter      string                `json:"ValidNotAfter"`
	KeyUsage      []string              `json:"KeyUsage"`
	SerialNumber  string                `json:"SerialNumber"`
	Fingerprint   string                `json:"Fingerprint"`
	HashAlgorithm string                `json:"FingerprintHashAlgorithm"`
	Oem           certificateOem        `json:"Oem,omitzero"`
}

// certificateOem marks a certificate that the actions of the CertificateService cannot replace.
type certificateOem struct {
	KubeVirt certificateKubeVirt `json:"KubeVirt"`
}

type certificateKubeVirt struct {
	ODataType string             `json:"@odata.type"`
	Blocker   replacementBlocker `json:"ReplacementBlocker"`
}

// replacementBlocker is why the actions cannot replace a certificate.
type replacementBlocker string

const (
	blockerFromFile   replacementBlocker = "FromFile"
	blockerNoKeyStore replacementBlocker = "NoKeyStore"
)

type certificateIdentifier struct {
	CommonName         string   `json:"CommonName,omitempty"`
	Organization       string   `json:"Organization,omitempty"`
	OrganizationalUnit string   `json:"OrganizationalUnit,omitempty"`
	City               string   `json:"City,omitempty"`
	State              string   `json:"State,omitempty"`
	Country            string   `json:"Country,omitempty"`
	DisplayString      string   `json:"DisplayString,omitempty"`
	AlternativeNames   []string `json:"AlternativeNames,omitempty"`
}

// Values of CertificateType.
const (
	typePEM      = "PEM"
	typePEMChain = "PEMchain"
)

// certificateID is the Id of the one certificate, which all managers share.
const certificateID = "1"

type certificateLocations struct {
	head
	Links certificateLinks `json:"Links"`
}

type certificateLinks struct {
	Certificates []link `json:"Certificates"`
	Count        int    `json:"Certificates@odata.count"`
}

func certificatesURI(id SystemID) string { return networkProtocolURI(id) + "/HTTPS/Certificates" }

// withTLS hides a resource when TLS is off.
func withTLS(read reader) reader {
	return func(req *request) (content, error) {
		if req.service.Certificates == nil {
			return content{}, ErrNotFound
		}
		return read(req)
	}
}

func certificateCollection(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := certificatesURI(m.ID)
	return newCollection(uri, schemaCertificateCollection, "HTTPS Certificates", linksTo(uri, []string{certificateID})), nil
}

// certificateByID is not cached, because the VM's version does not cover the certificate.
func certificateByID(req *request) (content, error) {
	m, err := req.machine()
	if err != nil {
		return content{}, err
	}
	if req.vars["CertificateId"] != certificateID {
		return content{}, ErrNotFound
	}
	uri := certificatesURI(m.ID()) + "/" + certificateID
	return content{build: func() (resource, error) { return certificateResource(uri, req.service.Certificates), nil }}, nil
}

func certificateResource(uri string, certs *tlscert.Certificates) certificate {
	leaf, chain := certs.Current()
	hash := sha256.Sum256(leaf.Raw)
	body := certificate{
		head:        newHead(uri, schemaCertificate, "HTTPS Certificate"),
		Description: "Shared by all managers. Replace it through CertificateService.",
		String:      string(chain), Type: typePEM, UsageTypes: []string{"Web"}, Subject: newIdentifier(&leaf.Subject), Issuer: newIdentifier(&leaf.Issuer),
		NotBefore: timestamp(leaf.NotBefore), NotAfter: timestamp(leaf.NotAfter), KeyUsage: keyUsages(leaf),
		SerialNumber: colonHex(leaf.SerialNumber.Bytes()), Fingerprint: colonHex(hash[:]), HashAlgorithm: "TPM_ALG_SHA256",
	}
	switch {
	case certs.Given():
		body.Description = "Shared by all managers. To replace it, update the file that server.tls.cert_file names."
		body.Oem.KubeVirt = certificateKubeVirt{ODataType: oemType("Certificate"), Blocker: blockerFromFile}
	case certs.InMemory():
		body.Description = "Shared by all managers. It cannot be replaced, because the service cannot store a private key."
		body.Oem.KubeVirt = certificateKubeVirt{ODataType: oemType("Certificate"), Blocker: blockerNoKeyStore}
	}
	if strings.Count(body.String, "-----BEGIN") > 1 {
		body.Type = typePEMChain
	}
	body.Subject.AlternativeNames = alternativeNames(leaf)
	return body
}

func newIdentifier(name *pkix.Name) certificateIdentifier {
	join := func(values []string) string { return strings.Join(values, ", ") }
	return certificateIdentifier{
		CommonName: name.CommonName, Organization: join(name.Organization), OrganizationalUnit: join(name.OrganizationalUnit),
		City: join(name.Locality), State: join(name.Province), Country: join(name.Country), DisplayString: name.String(),
	}
}

func alternativeNames(c *x509.Certificate) []string {
	names := append([]string{}, c.DNSNames...)
	for _, address := range c.IPAddresses {
		names = append(names, address.String())
	}
	return names
}

// keyUsageNames is indexed by key usage bit.
var keyUsageNames = []string{
	"DigitalSignature", "NonRepudiation", "KeyEncipherment", "DataEncipherment", "KeyAgreement", "KeyCertSign", "CRLSigning", "EncipherOnly", "DecipherOnly",
}

var extendedUsageNames = map[x509.ExtKeyUsage]string{
	x509.ExtKeyUsageServerAuth: "ServerAuthentication", x509.ExtKeyUsageClientAuth: "ClientAuthentication", x509.ExtKeyUsageCodeSigning: "CodeSigning",
	x509.ExtKeyUsageEmailProtection: "EmailProtection", x509.ExtKeyUsageTimeStamping: "Timestamping", x509.ExtKeyUsageOCSPSigning: "OCSPSigning",
}

func keyUsages(c *x509.Certificate) []string {
	usages := []string{}
	for bit, name := range keyUsageNames {
		if c.KeyUsage&(1<<bit) != 0 {
			usages = append(usages, name)
		}
	}
	for _, usage := range c.ExtKeyUsage {
		if name, known := extendedUsageNames[usage]; known {
			usages = append(usages, name)
		}
	}
	return usages
}

func colonHex(bytes []byte) string {
	texts := make([]string, len(bytes))
	for i, b := range bytes {
		texts[i] = strings.ToUpper(hex.EncodeToString([]byte{b}))
	}
	return strings.Join(texts, ":")
}

// certificateLocationList links to the certificate under each visible manager.
func certificateLocationList(req *request) (content, error) {
	certs, err := req.service.Backend.Machines(req.principal)
	if err != nil {
		return content{}, err
	}
	return content{key: certificateLocationsURI + "\x00" + req.principal.Grants.Key(), version: certs.Version, build: func() (resource, error) {
		links := make([]link, len(certs.IDs))
		for i, id := range certs.IDs {
			links[i].ODataID = certificatesURI(id) + "/" + certificateID
		}
		return certificateLocations{
			head:  newHead(certificateLocationsURI, schemaCertificateLocations, "Certificate Locations"),
			Links: certificateLinks{Certificates: links, Count: len(links)},
		}, nil
	}}, nil
}

var replaceParameters = []actionParameter{
	{Name: "CertificateUri", Required: true, DataType: typeObject},
	{Name: "CertificateType", Required: true, DataType: typeString, Allowed: []string{typePEM, typePEMChain}},
	{Name: "CertificateString", Required: true, DataType: typeString},
}

func csrActionInfo(*Service) resource {
	return newActionInfo(certificateServiceURI+generateCSRInfo, "Parameters of GenerateCSR", csrParameters)
}

func replaceActionInfo(*Service) resource {
	return newActionInfo(certificateServiceURI+replaceCertificateInfo, "Parameters of ReplaceCertificate", replaceParameters)
}

// generatedCSR is GenerateCSRResponse.
type generatedCSR struct {
	Collection link   `json:"CertificateCollection"`
	CSR        string `json:"CSRString"`
}

// generateCSR stores a new private key and responds with its CSR.
func generateCSR(req *request) error {
	if req.service.Certificates == nil {
		return ErrNotFound
	}
	p, err := req.parseParameters(generateCSRAction, append(parameterNames(csrParameters), "ChallengePassword")...)
	if err != nil {
		return err
	}
	collection, err := req.resolveLink(p, "CertificateCollection", schemaCertificateCollection)
	if err != nil {
		return err
	}
	template, err := p.csrTemplate()
	if err != nil {
		return err
	}
	kind, err := p.keyKind()
	if err != nil {
		return err
	}
	req.auditAttrs = append(req.auditAttrs, slog.String("commonName", template.Subject.CommonName), slog.String("key", string(kind)))
	csr, err := req.service.Certificates.Request(req.r.Context(), template, kind)
	if err != nil {
		return certificateError(generateCSRAction, "CertificateCollection", err)
	}
	req.sendJSON(http.StatusOK, generatedCSR{Collection: collection, CSR: string(csr)})
	return nil
}

// resolveLink returns the canonical form of a parameter that links to a visible resource of type typ.
func (req *request) resolveLink(p parameters, name string, typ schema) (link, error) {
	raw, ok := p.values[name]
	if !ok {
		return link{}, p.missing(name, "")
	}
	var uri linkValue
	if json.Unmarshal(raw, &uri) != nil {
		return link{}, p.typeError(name, name+` must be a link, like {"@odata.id": "/redfish/v1/..."}.`)
	}
	sub, found := req.subrequest(string(uri), nil)
	if found == nil || sub.route.schema != typ {
		return link{}, p.invalid(name, name+" must link to a "+typ.kind()+" of this service.")
	}
	return link{memberURI(found.body)}, nil
}

// replaceCertificate installs the certificate issued for a CSR. Password is ignored: no private key is read.
func replaceCertificate(req *request) error {
	if req.service.Certificates == nil {
		return ErrNotFound
	}
	p, err := req.parseParameters(replaceCertificateAction, append(parameterNames(replaceParameters), "Password")...)
	if err != nil {
		return err
	}
	certificate, err := req.resolveLink(p, "CertificateUri", schemaCertificate)
	if err != nil {
		return err
	}
	if _, err := p.oneOf("CertificateType", typePEM, typePEMChain); err != nil {
		return err
	}
	chain, err := p.required("CertificateString")
	if err != nil {
		return err
	}
	if err := req.service.Certificates.Replace(req.r.Context(), []byte(chain)); err != nil {
		return certificateError(replaceCertificateAction, "CertificateUri", err)
	}
	leaf, _ := req.service.Certificates.Current()
	req.auditAttrs = append(req.auditAttrs, slog.String("subject", text.Truncate(leaf.Subject.String(), maxShownPath)), slog.Time("until", leaf.NotAfter))
	req.Header()["Location"] = []string{certificate.ODataID} // required by the action's schema
	req.sendNoContent()
	return nil
}

// certificateError maps a tlscert error. parameter is the one that names the certificate.
func certificateError(action, parameter string, err error) error {
	var certErr *tlscert.CertificateError
	switch {
	case errors.As(err, &certErr) && certErr.Malformed:
		return &Error{
			Status: http.StatusBadRequest, Message: MsgActionParameterValueFormat, Args: []string{redacted, "CertificateString", action},
			Detail: certErr.Reason, Err: err,
		}
	case errors.As(err, &certErr):
		return &Error{
			Status: http.StatusBadRequest, Message: MsgActionParameterValueError, Args: []string{"CertificateString", action},
			Detail: certErr.Reason, Err: err,
		}
	case errors.Is(err, tlscert.ErrGivenCertificate):
		return &Error{
			Status: http.StatusConflict, Message: MsgActionParameterValueError, Args: []string{parameter, action},
			Detail: "To replace the certificate, update the file that server.tls.cert_file names.", Err: err,
		}
	case errors.Is(err, tlscert.ErrNoPairStore):
		return &Error{
			Status: http.StatusNotImplemented, Message: MsgGeneralError,
			Detail: "Cannot store a private key. Grant the service access to Secrets in its own namespace.", Err: err,
		}
	case errors.Is(err, tlscert.ErrNoPair):
		return unavailableError(err)
	default:
		return err
	}
}
