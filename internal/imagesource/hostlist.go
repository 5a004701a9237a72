package imagesource

import (
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

// HostList lists host names, wildcards ("*.example.test"), IP addresses and networks in CIDR notation.
type HostList []string

// HasHostOf reports whether the list has the host of a URL, as it is written there. A name is never resolved, so that
// nobody can move it into a listed network through DNS.
func (l HostList) HasHostOf(rawURL string) bool {
	u, err := url.Parse(rawURL)
	if err != nil {
		return false
	}
	address, err := netip.ParseAddr(u.Hostname())
	if err != nil {
		return hasName(l, u.Hostname())
	}
	return slices.ContainsFunc(l, func(entry string) bool {
		network, ok := ParseNetwork(entry)
		return ok && network.Contains(address.Unmap())
	})
}

// ParseNetwork returns the network of an entry of a [HostList], which may be a single address. It returns false for a name.
func ParseNetwork(entry string) (netip.Prefix, bool) {
	if address, err := netip.ParseAddr(entry); err == nil {
		return netip.PrefixFrom(address, address.BitLen()), true
	}
	network, err := netip.ParsePrefix(entry)
	return network, err == nil
}

// hasName reports whether one of the names and wildcards matches the host.
func hasName(patterns []string, host string) bool {
	name := canonical(host)
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		pattern = canonical(pattern)
		if suffix, ok := strings.CutPrefix(pattern, "*"); ok {
			return strings.HasSuffix(name, suffix) && name != suffix
		}
		return name == pattern
	})
}
