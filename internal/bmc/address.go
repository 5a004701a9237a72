package bmc

import (
	"errors"
	"net/url"
	"strconv"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const (
	// ServiceRoot is the path that needs no credentials.
	ServiceRoot = "/redfish/v1/"
	systemsPath = ServiceRoot + "Systems/"
)

// schemes maps the schemes of Metal3's BMC addresses, and plain ones, to the scheme of the service.
var schemes = map[string]string{
	"https": "https", "redfish": "https", "redfish+https": "https", "redfish-virtualmedia": "https", "redfish-virtualmedia+https": "https",
	"http": "http", "redfish+http": "http", "redfish-virtualmedia+http": "http",
}

// Service is the URL of a Redfish server in the form https://HOST[:PORT], or the same with http.
type Service string

// DefaultService is the server's Kubernetes Service in the namespace of an installation.
func DefaultService(namespace string) Service {
	return Service("https://" + markers.Product + "." + namespace + ".svc:8443")
}

// ParseService also accepts the URL of the service root, and Metal3's schemes. The error completes a sentence about
// the flag or field. It does not quote the input, which could hold a password.
func ParseService(text string) (Service, error) {
	service, path, err := parseURL(text)
	if err != nil || (path != "" && path+"/" != ServiceRoot) {
		return "", errors.New("must have the form https://HOST[:PORT]")
	}
	return service, nil
}

// URL returns the URL of a path on the server. It has no host if s is empty or malformed.
func (s Service) URL(path string) *url.URL {
	u, err := url.Parse(string(s))
	if err != nil {
		u = &url.URL{}
	}
	u.Path = path
	return u
}

// Hostname returns the host without its port.
func (s Service) Hostname() string { return s.URL("").Hostname() }

// UsesTLS reports whether the scheme is https.
func (s Service) UsesTLS() bool { return strings.HasPrefix(string(s), "https://") }

// IsInCluster reports whether host is the name of a Kubernetes Service, which only pods can resolve.
func IsInCluster(host string) bool {
	host = strings.TrimSuffix(strings.ToLower(host), ".")
	return strings.HasSuffix(host, ".svc") || strings.Contains(host, ".svc.cluster.")
}

// Address locates one ComputerSystem.
type Address struct {
	Service  Service
	SystemID string
}

// AddressOf returns the address of a VM.
func AddressOf(service Service, namespace, name string) Address {
	return Address{Service: service, SystemID: SystemID(namespace, name)}
}

// ParseAddress reads a BMC address in Metal3's format, or the URL of a ComputerSystem. Errors do not quote the input,
// which could hold a password.
func ParseAddress(text string) (Address, error) {
	service, path, err := parseURL(text)
	if err != nil {
		return Address{}, err
	}
	id, found := strings.CutPrefix(path, systemsPath)
	if !found || !IsSystemID(id) {
		return Address{}, errors.New("the path of the BMC address must be " + systemsPath + "ID")
	}
	return Address{Service: service, SystemID: id}, nil
}

// Path returns the path of the ComputerSystem.
func (a Address) Path() string { return systemsPath + a.SystemID }

// String returns the address in Metal3's format.
func (a Address) String() string {
	return "redfish-virtualmedia+" + string(a.Service) + (&url.URL{Path: a.Path()}).EscapedPath()
}

// parseURL returns the path without a trailing slash, and drops a query.
func parseURL(text string) (service Service, path string, err error) {
	u, err := url.Parse(strings.TrimSpace(text))
	switch {
	case err != nil || u.Hostname() == "":
		return "", "", errors.New("the BMC address is not a valid URL")
	case u.Port() != "" && !isPort(u.Port()):
		return "", "", errors.New("the port of the BMC address must be between 1 and 65535")
	case u.User != nil:
		return "", "", errors.New("the BMC address must not contain credentials")
	case schemes[u.Scheme] == "":
		return "", "", errors.New("the scheme of the BMC address must be https, http, redfish or redfish-virtualmedia")
	}
	server := url.URL{Scheme: schemes[u.Scheme], Host: u.Host}
	return Service(server.String()), strings.TrimRight(u.Path, "/"), nil
}

func isPort(text string) bool {
	port, err := strconv.ParseUint(text, 10, 16)
	return err == nil && port != 0
}
