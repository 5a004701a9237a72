package imagesource

import (
	"fmt"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
)

// Policy restricts image sources. The zero value allows http and https to any host without a restricted address:
// loopback, link-local, multicast, unspecified or cloud metadata.
type Policy struct {
	// Schemes lists the allowed schemes in lower case. Empty means http and https.
	Schemes []string
	// Hosts lists allowed names, addresses and wildcards ("*.example.test"). A restricted address must also be in
	// Networks.
	Hosts []string
	// Networks lists allowed addresses, even restricted ones. If it and Hosts are empty, any host is allowed.
	Networks []netip.Prefix
	// Loopback lifts the restriction on loopback addresses, for the simulator and tests.
	Loopback bool
	// DenyAll allows no host, whatever the other fields say.
	DenyAll bool `json:",omitempty"`
	// Key, if set, is the section of the configuration that holds this policy. Errors name it.
	Key string `json:",omitempty"`
}

// Unusable is a permanent failure of a source.
type Unusable remedy.Failure

// Error returns the reason and the remedy.
func (e *Unusable) Error() string { return remedy.Failure(*e).String() }

func unusable(format string, args ...any) error {
	return &Unusable{Reason: fmt.Sprintf(format, args...)}
}

// maxURLLength bounds what is stored in annotations. Servers accept at most 8 KiB.
const maxURLLength = 4096

// Check validates a URL without resolving its host. Its error is an [Unusable].
func (p *Policy) Check(raw string) error {
	_, err := p.parse(raw)
	return err
}

func (p *Policy) parse(raw string) (*url.URL, error) {
	if len(raw) > maxURLLength {
		return nil, unusable("The URL is longer than %d bytes.", maxURLLength)
	}
	u, err := url.Parse(raw)
	if err != nil {
		return nil, unusable("The URL is malformed.") // the cause quotes the URL
	}
	if !slices.Contains(p.schemes(), u.Scheme) {
		return nil, unusable("The URL must begin with %s.", strings.Join(p.schemes(), ": or ")+":")
	}
	if u.Opaque != "" || u.Hostname() == "" {
		return nil, unusable("The URL must include a host.")
	}
	if port, err := strconv.ParseUint(u.Port(), 10, 16); u.Port() != "" && (err != nil || port == 0) {
		return nil, unusable("The URL's port must be between 1 and 65535.")
	}
	if u.User != nil {
		return nil, unusable("Credentials are not allowed in the URL. Send them as separate properties.")
	}
	return u, p.checkHost(u.Hostname())
}

func (p *Policy) schemes() []string {
	if len(p.Schemes) == 0 {
		return []string{"http", "https"}
	}
	return p.Schemes
}

// checkHost validates a host name or IP literal.
func (p *Policy) checkHost(host string) error {
	if p.DenyAll {
		return p.unlistedError(host)
	}
	if address, err := netip.ParseAddr(host); err == nil {
		return p.checkAddress(host, address)
	}
	name := canonical(host)
	last := name[strings.LastIndexByte(name, '.')+1:]
	switch {
	case last == "localhost" && !p.Loopback, name == "metadata.google.internal":
		return p.restrictedError(host, "use its IP address and add that")
	case isNumber(last):
		return unusable("The URL's host is an IP address in an unsupported notation.")
	case p.isListed(host), len(p.Networks) > 0, len(p.Hosts) == 0: // checked once resolved
		return nil
	default:
		return p.unlistedError(host)
	}
}

func (p *Policy) checkAddress(host string, address netip.Addr) error {
	address = normalize(address)
	switch {
	case slices.ContainsFunc(p.Networks, func(n netip.Prefix) bool { return n.Contains(address) }):
		return nil
	case address.IsLoopback() && !p.Loopback, isReserved(address):
		return p.restrictedError(host, "add the address")
	case p.isListed(host), len(p.Hosts) == 0 && len(p.Networks) == 0:
		return nil
	default:
		return p.unlistedError(host)
	}
}

// needsAddress reports whether only Networks can allow host, so that it must resolve.
func (p *Policy) needsAddress(host string) bool { return len(p.Networks) > 0 && !p.isListed(host) }

func (p *Policy) isListed(host string) bool { return hasName(p.Hosts, host) }

func (p *Policy) restrictedError(host, fix string) error {
	const reason = "%s is not allowed: it has a loopback, link-local or other restricted address."
	if p.Key == "" {
		return unusable(reason, host)
	}
	return unusable(reason+" To allow it, %s to %s.networks in the service's configuration.", host, fix, p.Key)
}

func (p *Policy) unlistedError(host string) error {
	const reason = "%s is not allowed by the service's configuration."
	if p.Key == "" {
		return unusable(reason, host)
	}
	return unusable(reason+" To allow it, add it to %s.hosts.", host, p.Key)
}

func canonical(host string) string { return strings.ToLower(strings.TrimSuffix(host, ".")) }

// isNumber reports whether a name with this last label may be parsed as an address, like 127.1 or 0x7f000001.
func isNumber(label string) bool {
	if hex, ok := strings.CutPrefix(label, "0x"); ok {
		return strings.Trim(hex, "0123456789abcdef") == ""
	}
	return label != "" && strings.Trim(label, "0123456789") == ""
}

// nat64Prefix embeds IPv4 addresses (RFC 6052).
var nat64Prefix = netip.MustParsePrefix("64:ff9b::/96")

// normalize removes the zone and unwraps IPv4-mapped and NAT64 addresses.
func normalize(address netip.Addr) netip.Addr {
	address = address.Unmap().WithZone("")
	if nat64Prefix.Contains(address) {
		bytes := address.As16()
		return netip.AddrFrom4([4]byte(bytes[12:]))
	}
	return address
}

// metadataAddresses are the cloud metadata services besides the link-local 169.254.169.254.
var metadataAddresses = []netip.Addr{
	netip.MustParseAddr("fd00:ec2::254"), netip.MustParseAddr("168.63.129.16"), netip.MustParseAddr("100.100.100.200"),
}

// isReserved reports whether no image server can have the address.
func isReserved(a netip.Addr) bool {
	return a.IsUnspecified() || a.IsLinkLocalUnicast() || a.IsMulticast() || a == netip.AddrFrom4([4]byte{255, 255, 255, 255}) ||
		slices.Contains(metadataAddresses, a) || a.Is4() && a.As4()[0] == 0
}
