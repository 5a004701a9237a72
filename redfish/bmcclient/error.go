package bmcclient

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// StatusError is a response that is no success.
type StatusError struct {
	Status int
	// MessageKey is the last part of the Redfish MessageId, such as ResourceInUse. Message is safe for a terminal. Both
	// are empty if the body was no Redfish error, as from a proxy.
	MessageKey, Message string
	// Remedy follows Message if the server has identified one. A caller may replace it with the same in its own terms.
	RemedyID remedy.ID
	Remedy   string
	// Risks are those that the request has not accepted, if the server has listed them. Their texts are as it sent them.
	Risks []risk.Risk
	// isRefusal is true if Message says all about a request that is invalid or comes at the wrong time.
	isRefusal bool
}

func (e *StatusError) Error() string {
	status := fmt.Sprintf("BMC returned %d %s", e.Status, http.StatusText(e.Status))
	message := strings.TrimSpace(e.Message + " " + e.Remedy)
	switch {
	case message == "":
		return status
	case e.isRefusal:
		return message
	default:
		return status + ": " + message
	}
}

// errorBody is a Redfish error. Oem is absent if there is only the registry's sentence.
type errorBody struct {
	Code, Message string
	Info          []struct {
		Oem oem.Object[oem.Refusal]
	} `json:"@Message.ExtendedInfo"`
}

func (c *Client) statusError(response *http.Response) error {
	var body struct{ Error errorBody }
	_ = json.NewDecoder(io.LimitReader(response.Body, MaxResponseBytes)).Decode(&body) // a proxy may respond with HTML
	code := body.Error.Code
	err := &StatusError{
		Status:     response.StatusCode,
		MessageKey: code[strings.LastIndexByte(code, '.')+1:],
		Message:    text.Printable(body.Error.Message),
	}
	if info := body.Error.Info; len(info) > 0 && info[0].Oem.KubeVirt.Detail != "" {
		own := info[0].Oem.KubeVirt
		err.Message, err.Remedy, err.RemedyID = text.Printable(own.Detail), text.Printable(own.Remedy), own.RemedyID
		err.Risks = own.Risks
		err.isRefusal = err.Status == http.StatusBadRequest || err.Status == http.StatusConflict
	}
	if err.Status == http.StatusBadRequest && code == "" && !c.service.UsesTLS() {
		return fmt.Errorf("%w (if the server uses TLS, the address needs https)", err)
	}
	return err
}

// HasStatus reports whether the server has refused with this HTTP status.
func HasStatus(err error, status int) bool {
	refusal, ok := errors.AsType[*StatusError](err)
	return ok && refusal.Status == status
}

// IsUntrusted reports whether the client has rejected the server's certificate.
func IsUntrusted(err error) bool {
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	return untrusted
}

// IsForAnotherName reports whether the server's certificate does not cover the host name. Trusting a CA does not cure that.
func IsForAnotherName(err error) bool {
	_, isMismatch := errors.AsType[x509.HostnameError](err)
	return isMismatch
}

// FixCertificateName is the remedy for such a certificate. The steps depend on who has issued it, which doctor finds out.
const FixCertificateName = "the server needs a certificate that also covers this name; run kubevirt-redfish doctor, which prints the steps"

// IsHandshakeRefused reports whether the server has sent a TLS alert. It usually wants a client certificate, or another.
func IsHandshakeRefused(err error) bool {
	failure, ok := errors.AsType[*net.OpError](err)
	return ok && failure.Op == "remote error" // crypto/tls does not export the type of alerts
}
