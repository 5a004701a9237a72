package serve

import (
	"net/http"
	"net/netip"
	"slices"
	"strings"
)

// withForwardedFor sets RemoteAddr, which logs, login queues and lockouts use, from the X-Forwarded-For header of a
// trusted proxy. No other peer or header is trusted.
func withForwardedFor(next http.Handler, proxies []netip.Prefix) http.Handler {
	if len(proxies) == 0 {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if client, ok := forwardedClient(r, proxies); ok {
			r.RemoteAddr = netip.AddrPortFrom(client, 0).String()
		}
		next.ServeHTTP(w, r)
	})
}

// forwardedClient returns the last hop before the trusted proxies, or false if the peer is untrusted or a hop is
// invalid.
func forwardedClient(r *http.Request, proxies []netip.Prefix) (netip.Addr, bool) {
	isTrusted := func(a netip.Addr) bool {
		return slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(a) })
	}
	peer, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil || !isTrusted(peer.Addr().Unmap()) {
		return netip.Addr{}, false
	}
	hops := strings.Split(strings.Join(r.Header["X-Forwarded-For"], ","), ",")
	for _, hop := range slices.Backward(hops) {
		address, err := netip.ParseAddr(strings.TrimSpace(hop))
		if err != nil {
			return netip.Addr{}, false
		}
		if address = address.Unmap().WithZone(""); !isTrusted(address) {
			return address, true
		}
	}
	return netip.Addr{}, false
}
