package app

import (
	"net/http"
	"net/netip"
	"slices"
	"strings"
)

// forwarded makes requests that come through a trusted proxy those of the client that the proxy names in
// X-Forwarded-For: for the log, and for what addresses share (log-ins, lockouts). From everybody else the header says
// nothing; nor does any other header, ever.
func forwarded(next http.Handler, proxies []netip.Prefix) http.Handler {
	if len(proxies) == 0 {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if client, ok := clientOf(r, proxies); ok {
			r.RemoteAddr = netip.AddrPortFrom(client, 0).String()
		}
		next.ServeHTTP(w, r)
	})
}

// clientOf is the last address before the trusted proxies; false when the peer is none, or what they say is no address.
func clientOf(r *http.Request, proxies []netip.Prefix) (netip.Addr, bool) {
	trusted := func(a netip.Addr) bool {
		return slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(a) })
	}
	peer, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil || !trusted(peer.Addr().Unmap()) {
		return netip.Addr{}, false
	}
	hops := strings.Split(strings.Join(r.Header["X-Forwarded-For"], ","), ",")
	for _, hop := range slices.Backward(hops) {
		address, err := netip.ParseAddr(strings.TrimSpace(hop))
		if err != nil {
			return netip.Addr{}, false
		}
		if address = address.Unmap().WithZone(""); !trusted(address) {
			return address, true
		}
	}
	return netip.Addr{}, false
}
