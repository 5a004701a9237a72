package serve

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyTrustedProxiesNameTheClient(t *testing.T) {
	const proxy, untrusted = "10.0.0.1:1234", "192.0.2.1:1234"
	tests := map[string]struct {
		peer string
		sent []string
		want string
	}{
		"a client without a proxy":       {untrusted, nil, untrusted},
		"spoofed header":                 {untrusted, []string{"198.51.100.7"}, untrusted},
		"through a proxy":                {proxy, []string{"198.51.100.7"}, "198.51.100.7:0"},
		"through two proxies":            {proxy, []string{"198.51.100.7, 10.0.0.2"}, "198.51.100.7:0"},
		"in two headers":                 {proxy, []string{"198.51.100.7", "10.0.0.2"}, "198.51.100.7:0"},
		"spoofed header through a proxy": {proxy, []string{"203.0.113.9, 198.51.100.7"}, "198.51.100.7:0"},
		"IPv6":                           {"[2001:db8::1]:1", []string{"2001:db8:1::7"}, "[2001:db8:1::7]:0"},
		"IPv4 in IPv6":                   {"[::ffff:10.0.0.1]:1", []string{"::ffff:198.51.100.7"}, "198.51.100.7:0"},
		"proxy without header":           {proxy, nil, proxy},
		"invalid header":                 {proxy, []string{"unknown"}, proxy},
		"invalid earlier hop":            {proxy, []string{"unknown, 198.51.100.7"}, "198.51.100.7:0"},
		"a proxy's own request":          {proxy, []string{"10.0.0.3"}, proxy},
		"invalid peer address":           {"@", []string{"198.51.100.7"}, "@"},
	}
	proxies := []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8"), netip.MustParsePrefix("2001:db8::/64")}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil)
			r.RemoteAddr = test.peer
			if test.sent != nil {
				r.Header["X-Forwarded-For"] = test.sent
			}
			var got string
			withForwardedFor(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { got = r.RemoteAddr }), proxies).ServeHTTP(nil, r)
			require.Equal(t, test.want, got)
		})
	}
}

// No header can make a trusted proxy's address the client's.
func FuzzForwardedFor(f *testing.F) {
	for _, sent := range []string{"198.51.100.7", "10.0.0.1", "::1%eth0, 10.0.0.1", ",", "1.2.3.4:80", "\x00", "2001:db8::2, 198.51.100.7"} {
		f.Add(sent)
	}
	proxies := []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8"), netip.MustParsePrefix("2001:db8::/64")}
	f.Fuzz(func(t *testing.T, sent string) {
		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil)
		r.RemoteAddr = "10.0.0.1:1"
		r.Header["X-Forwarded-For"] = []string{sent}
		client, ok := forwardedClient(r, proxies)
		require.Equal(t, ok, client.IsValid())
		for _, proxy := range proxies {
			require.False(t, proxy.Contains(client))
		}
	})
}
