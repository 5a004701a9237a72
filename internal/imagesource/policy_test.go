package imagesource

import (
	"net/netip"
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func networks(texts ...string) []netip.Prefix {
	var all []netip.Prefix
	for _, text := range texts {
		all = append(all, netip.MustParsePrefix(text))
	}
	return all
}

func TestPolicyAllowsOnlyPermittedURLs(t *testing.T) {
	open := Policy{}
	hosts := Policy{Hosts: []string{"img.example.test", "*.cdn.example.test", "192.0.2.7"}}
	nets := Policy{Networks: networks("10.1.0.0/16", "2001:db8::/32", "127.0.0.0/8")}
	both := Policy{Hosts: hosts.Hosts, Networks: networks("10.1.0.0/16")}
	tests := map[string]struct {
		policy Policy
		url    string
		ok     bool
	}{
		"http":                             {open, "http://img.example.test/a.iso", true},
		"https with port and query":        {open, "https://img.example.test:8443/a.iso?api_key=x&type=minimal-iso", true},
		"without a suffix":                 {open, "http://img.example.test/images/42", true},
		"600 characters with a token":      {open, "http://img.example.test/" + strings.Repeat("t", 580), true},
		"percent-encoded spaces":           {open, "http://img.example.test/my%20images/a%20b.iso", true},
		"IPv6 address with port":           {open, "http://[2001:db8::10]:8080/a.iso", true},
		"private address":                  {open, "http://10.0.0.1/a.iso", true},
		"no host":                          {open, "http:///a.iso", false},
		"no scheme":                        {open, "img.example.test/a.iso", false},
		"file":                             {open, "file:///etc/passwd", false},
		"nfs":                              {open, "nfs://img.example.test/a.iso", false},
		"opaque":                           {open, "http:img.example.test", false},
		"port out of range":                {open, "http://images.example.com:99999/a.iso", false},
		"port 0":                           {open, "http://images.example.com:0/a.iso", false},
		"malformed":                        {open, "http://[::1", false},
		"empty":                            {open, "", false},
		"too long":                         {open, "http://img.example.test/" + strings.Repeat("t", 5000), false},
		"credentials in the URL":           {open, "http://me:secret@img.example.test/a.iso", false},
		"loopback":                         {open, "http://127.0.0.1/a.iso", false},
		"loopback, other notation":         {open, "http://127.1/a.iso", false},
		"loopback as a number":             {open, "http://2130706433/a.iso", false},
		"loopback in hexadecimal":          {open, "http://0x7f000001/a.iso", false},
		"loopback, IPv6":                   {open, "http://[::1]/a.iso", false},
		"loopback, mapped":                 {open, "http://[::ffff:127.0.0.1]/a.iso", false},
		"loopback, NAT64":                  {open, "http://[64:ff9b::7f00:1]/a.iso", false},
		"loopback by name":                 {open, "http://localhost:8080/a.iso", false},
		"loopback by name, dot":            {open, "http://LOCALHOST./a.iso", false},
		"below localhost":                  {open, "http://a.localhost/a.iso", false},
		"unspecified":                      {open, "http://0.0.0.0/a.iso", false},
		"this network":                     {open, "http://0.1.2.3/a.iso", false},
		"link-local":                       {open, "http://169.254.10.10/a.iso", false},
		"link-local with zone":             {open, "http://[fe80::1%25eth0]/a.iso", false},
		"multicast":                        {open, "http://224.0.0.1/a.iso", false},
		"broadcast":                        {open, "http://255.255.255.255/a.iso", false},
		"metadata":                         {open, "http://169.254.169.254/latest/meta-data", false},
		"metadata, IPv6":                   {open, "http://[fd00:ec2::254]/", false},
		"metadata by name":                 {open, "http://metadata.google.internal/", false},
		"simulator: loopback":              {Policy{Loopback: true}, "http://127.0.0.1:1/a.iso", true},
		"simulator: localhost":             {Policy{Loopback: true}, "http://localhost:1/a.iso", true},
		"simulator: metadata stays denied": {Policy{Loopback: true}, "http://169.254.169.254/", false},
		"scheme":                           {Policy{Schemes: []string{"https"}}, "https://img.example.test/a.iso", true},
		"other scheme":                     {Policy{Schemes: []string{"https"}}, "http://img.example.test/a.iso", false},
		"listed host":                      {hosts, "http://IMG.example.test./a.iso", true},
		"below a listed domain":            {hosts, "http://a.b.cdn.example.test/a.iso", true},
		"the domain itself":                {hosts, "http://cdn.example.test/a.iso", false},
		"a longer name":                    {hosts, "http://evilcdn.example.test/a.iso", false},
		"host that is not listed":          {hosts, "http://example.test/a.iso", false},
		"listed address":                   {hosts, "http://192.0.2.7/a.iso", true},
		"address that is not listed":       {hosts, "http://192.0.2.8/a.iso", false},
		"listed network":                   {nets, "http://10.1.2.3/a.iso", true},
		"listed network, IPv6":             {nets, "http://[2001:db8::10]:8080/a.iso", true},
		"other network":                    {nets, "http://10.2.2.3/a.iso", false},
		"listed loopback":                  {nets, "http://127.0.0.1/a.iso", true},
		"name is checked once resolved":    {nets, "http://img.example.test/a.iso", true},
		"host or network: host":            {both, "http://img.example.test/a.iso", true},
		"host or network: network":         {both, "http://10.1.2.3/a.iso", true},
		"host or network: neither":         {both, "http://10.2.2.3/a.iso", false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			err := tc.policy.Check(tc.url)
			if tc.ok {
				require.NoError(t, err)
				return
			}
			var permanent *Unusable
			require.ErrorAs(t, err, &permanent)
			require.NotContains(t, err.Error(), "secret")
		})
	}
}

func TestScrubKeepsOnlySchemeAndHost(t *testing.T) {
	tests := map[string]struct{ text, want string }{
		"query":              {`Get "http://h.test/a.iso?token=s3": EOF`, `Get "http://h.test": EOF`},
		"fragment":           {`http://h.test/a.iso#s3 failed`, `http://h.test failed`},
		"credentials":        {`Head "https://me:s3@h.test/a": refused`, `Head "https://h.test": refused`},
		"& in the password":  {`proxy http://me:s3&a=b@h.test/a failed`, `proxy http://h.test failed`},
		"both, twice":        {`http://u:s3@a.test/?x=s3 and http://u:s3@b.test/?x=s3`, `http://a.test and http://b.test`},
		"apostrophes":        {`Get "http://h.test/bob's.iso?a='&token=s3": EOF`, `Get "http://h.test": EOF`},
		"key in the path":    {`Get "https://h.test:6183/byapikey/s3/4.21/full.iso": EOF`, `Get "https://h.test:6183": EOF`},
		"space in the query": {`Get "http://h.test/a.iso?name=a b&key=s3": EOF`, `Get "http://h.test": EOF`},
		"relative redirect":  {`Get "/a.iso?key=s3": stopped after 10 redirects`, `Get "/a.iso": stopped after 10 redirects`},
		"no URL":             {"what? no URL#1", "what? no URL#1"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) { require.Equal(t, tc.want, Scrub(tc.text)) })
	}
}

func FuzzPolicy(f *testing.F) {
	for _, seed := range []string{
		"http://img.example.test/a.iso", "http://127.1/", "http://[::ffff:7f00:1]/", "http://a:b@h/", "http://0x7f.1/", "file:///x", "http://[fe80::1%25a]/", "http://h/?q#f",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, raw string) {
		if (&Policy{}).Check(raw) != nil {
			return
		}
		u, err := url.Parse(raw)
		require.NoError(t, err)
		require.Contains(t, []string{"http", "https"}, u.Scheme)
		require.Nil(t, u.User)
		if address, err := netip.ParseAddr(u.Hostname()); err == nil {
			require.False(t, address.Unmap().IsLoopback() || address.IsLinkLocalUnicast() || address.IsMulticast(), raw)
		}
		require.NotContains(t, Scrub(raw), "?")
	})
}
