package redfish

import (
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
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
	sub, found := req.subrequest(string(uri))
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
	req.auditAttrs = append(req.auditAttrs, slog.String("subject", truncate(leaf.Subject.String(), maxShownPath)), slog.Time("until", leaf.NotAfter))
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
