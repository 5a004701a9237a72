package console

import (
	"errors"
	"net/url"
	"strings"
)

const systemsPath = "/redfish/v1/Systems/"

// schemes maps the schemes of Metal3's BMC addresses, and plain ones, to the scheme of the service.
var schemes = map[string]string{
	"https": "https", "redfish": "https", "redfish+https": "https", "redfish-virtualmedia": "https", "redfish-virtualmedia+https": "https",
	"http": "http", "redfish+http": "http", "redfish-virtualmedia+http": "http",
}

// ParseSystem returns the URL of a ComputerSystem, given either its BMC address or its ID and the service's URL. Errors
// do not quote the input, which could hold a password.
func ParseSystem(system, service string) (*url.URL, error) {
	isAddress := strings.Contains(system, "://")
	switch {
	case isAddress && service != "":
		return nil, errors.New("a BMC address and --url are mutually exclusive")
	case isAddress:
		return parseAddress(system)
	case service == "" || !isID(system):
		return nil, errors.New("SYSTEM must be a BMC address such as https://HOST" + systemsPath + "ID, or an ID such as NAMESPACE.NAME together with --url")
	}
	u, err := parseURL(service)
	if err != nil || (u.Path != "" && u.Path != "/redfish/v1") {
		return nil, errors.New("--url must have the form https://HOST[:PORT]")
	}
	u.Path = systemsPath + system
	return u, nil
}

func parseAddress(address string) (*url.URL, error) {
	u, err := parseURL(address)
	if err != nil {
		return nil, err
	}
	if id, ok := strings.CutPrefix(u.Path, systemsPath); !ok || !isID(id) {
		return nil, errors.New("the path of the BMC address must be " + systemsPath + "ID")
	}
	return u, nil
}

// parseURL returns only the scheme, the host and the path without a trailing slash.
func parseURL(text string) (*url.URL, error) {
	u, err := url.Parse(strings.TrimSpace(text))
	switch {
	case err != nil || u.Hostname() == "":
		return nil, errors.New("the BMC address is not a valid URL")
	case u.User != nil:
		return nil, errors.New("the BMC address must not contain credentials; use --username")
	case schemes[u.Scheme] == "":
		return nil, errors.New("the scheme of the BMC address must be https, http, redfish or redfish-virtualmedia")
	}
	return &url.URL{Scheme: schemes[u.Scheme], Host: u.Host, Path: strings.TrimRight(u.Path, "/")}, nil
}

func isID(text string) bool { return strings.Trim(text, ".") != "" && !strings.Contains(text, "/") }
