package imagesource

import (
	"context"
	"crypto/tls"
	"encoding/pem"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

var image = strings.Repeat("\x00", 4000) + "CD001"

func serveImage(w http.ResponseWriter, r *http.Request) {
	http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader(image))
}

func probeWithTimeout(t *testing.T, p *Prober, s Source) (Found, error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	return p.Probe(ctx, s)
}

func TestProbeClassifiesResponses(t *testing.T) {
	tests := map[string]struct {
		path          string
		serve         http.HandlerFunc
		size          int64
		wantPermanent string // part of the reason; empty for none
		wantTransient bool
	}{
		"usual server": {serve: serveImage, size: int64(len(image))},
		"HEAD is forbidden": {size: int64(len(image)), serve: func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodHead {
				w.WriteHeader(http.StatusForbidden)
				return
			}
			serveImage(w, r)
		}},
		"only HEAD has the length": {size: int64(len(image)), serve: func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodGet {
				_, _ = io.WriteString(w, image)
				return
			}
			serveImage(w, r)
		}},
		"ranges are rejected": {size: int64(len(image)), serve: func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Range") != "" {
				w.WriteHeader(http.StatusNotImplemented)
				return
			}
			serveImage(w, r)
		}},
		"no ranges": {size: int64(len(image)), serve: func(w http.ResponseWriter, r *http.Request) {
			r.Header.Del("Range")
			if r.Method == http.MethodHead {
				w.WriteHeader(http.StatusMethodNotAllowed)
				return
			}
			serveImage(w, r)
		}},
		"chunked without a length": {serve: func(w http.ResponseWriter, r *http.Request) {
			for range 10 {
				_, _ = w.Write([]byte(image))
				w.(http.Flusher).Flush()
			}
		}},
		"redirect":                  {path: "/moved", serve: serveImage, size: int64(len(image))},
		"redirect loop":             {path: "/loop", serve: serveImage, wantPermanent: "too often"},
		"redirect to a denied host": {path: "/denied", serve: serveImage, wantPermanent: "localhost is not allowed"},
		"redirect to a file":        {path: "/file", serve: serveImage, wantPermanent: "begin with"},
		"redirect with credentials": {path: "/userinfo", serve: serveImage, wantPermanent: "Credentials"},
		"compressed":                {path: "/a.iso.xz", serve: serveImage},
		"missing":                   {serve: http.NotFound, wantPermanent: "404"},
		"gone":                      {serve: func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusGone) }, wantPermanent: "410"},
		"server error":              {serve: func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) }, wantTransient: true},
		"credentials required":      {serve: func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) }, wantPermanent: "UserName and Password"},
		"connection closed":         {serve: func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, wantTransient: true},
		"web page": {wantPermanent: "web page", serve: func(w http.ResponseWriter, r *http.Request) {
			http.ServeContent(w, r, "index.html", time.Time{}, strings.NewReader("\n<!DOCTYPE html><p>Please log in."+strings.Repeat(" ", 2048)))
		}},
		"empty file": {wantPermanent: "empty", serve: func(w http.ResponseWriter, r *http.Request) {
			http.ServeContent(w, r, "a.iso", time.Time{}, strings.NewReader(""))
		}},
		"empty file, which has no first bytes": {wantPermanent: "empty", serve: func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Range") != "" {
				w.Header().Set("Content-Range", "bytes */0")
				w.WriteHeader(http.StatusRequestedRangeNotSatisfiable)
			}
		}},
		"image served as text/html": {size: int64(len(image)), serve: func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "text/html")
			serveImage(w, r)
		}},
	}
	redirects := map[string]string{
		"/moved": "/a.iso", "/loop": "/loop", "/denied": "http://localhost:PORT/", "/file": "file:///etc/passwd", "/userinfo": "http://a:b@127.0.0.1:PORT/",
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if to := redirects[r.URL.Path]; to != "" {
					_, port, _ := net.SplitHostPort(r.Host)
					http.Redirect(w, r, strings.Replace(to, "PORT", port, 1), http.StatusFound)
					return
				}
				tc.serve(w, r)
			}))
			defer server.Close()
			found, err := probeWithTimeout(t, NewProber(Options{Policy: Policy{Networks: networks("127.0.0.1/32")}}), Source{URL: server.URL + tc.path + "?token=s3cret"})
			var permanent *Unusable
			switch {
			case tc.wantPermanent != "":
				require.ErrorAs(t, err, &permanent)
				require.Contains(t, permanent.Error(), tc.wantPermanent)
			case tc.wantTransient:
				require.Error(t, err)
				require.NotErrorAs(t, err, &permanent)
				require.NotContains(t, err.Error(), "s3cret")
			default:
				require.NoError(t, err)
				require.Equal(t, tc.size, found.Size)
			}
		})
	}
}

func TestFingerprintChangesWithImage(t *testing.T) {
	one := Found{Size: 1, ETag: `"a"`}
	require.NotEmpty(t, one.Fingerprint())
	require.Equal(t, one.Fingerprint(), Found{Size: 1, ETag: `"a"`}.Fingerprint())
	for _, other := range []Found{{Size: 2, ETag: `"a"`}, {Size: 1, ETag: `"b"`}, {Size: 1, ETag: `"a"`, LastModified: "now"}} {
		require.NotEqual(t, one.Fingerprint(), other.Fingerprint())
	}
	require.Empty(t, Found{}.Fingerprint())
}

func TestCredentialsAndCertificates(t *testing.T) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "me" || password != "s3cret" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		serveImage(w, r)
	}))
	defer server.Close()
	roots := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	tests := map[string]struct {
		source Source
		size   int64
	}{
		"trusted by the bundle": {Source{UserName: "me", Password: "s3cret", Roots: roots}, int64(len(image))},
		"unverified":            {Source{UserName: "me", Password: "s3cret", Unverified: true}, int64(len(image))},
		"not trusted":           {Source{UserName: "me", Password: "s3cret"}, 0},
		"wrong password":        {Source{UserName: "me", Password: "guess", Roots: roots}, 0},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			tc.source.URL = server.URL + "/a.iso"
			found, err := probeWithTimeout(t, NewProber(Options{Policy: Policy{Loopback: true}}), tc.source)
			require.Equal(t, tc.size == 0, err != nil, "%v", err)
			require.Equal(t, tc.size, found.Size)
		})
	}
}

// A proxy may present a certificate of its own, which says nothing about the source's.
func TestCertificateErrorIsTypedOnlyWithoutAProxy(t *testing.T) {
	server := httptest.NewTLSServer(http.HandlerFunc(serveImage))
	defer server.Close()
	source := Source{URL: server.URL + "/a.iso?token=s3cret"}
	_, err := probeWithTimeout(t, NewProber(Options{Policy: Policy{Loopback: true}}), source)
	require.ErrorAs(t, err, new(*tls.CertificateVerificationError))
	require.NotErrorAs(t, err, new(*Unusable), "the caller may not have the importer's CAs")
	require.NotContains(t, err.Error(), "s3cret")

	proxy := func(*http.Request) (*url.URL, error) { return url.Parse(server.URL) }
	_, err = probeWithTimeout(t, NewProber(Options{Policy: Policy{Loopback: true}, Proxy: proxy}), source)
	require.ErrorContains(t, err, "x509")
	require.NotErrorAs(t, err, new(*tls.CertificateVerificationError))
}

func TestRejectedCredentialsArePermanent(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/elsewhere" {
			w.Header().Set("Location", "http://"+strings.Replace(r.Host, "127.0.0.1", "localhost", 1)+"/a.iso")
			w.WriteHeader(http.StatusFound)
			return
		}
		w.WriteHeader(http.StatusUnauthorized)
	}))
	defer server.Close()
	for path, want := range map[string]string{"/a.iso": "rejected the login", "/elsewhere": "redirects to localhost"} {
		_, err := probeWithTimeout(t, NewProber(Options{Policy: Policy{Loopback: true}}), Source{URL: server.URL + path, UserName: "me", Password: "guess"})
		require.ErrorAs(t, err, new(*Unusable))
		require.ErrorContains(t, err, want)
	}
}

func TestResolvedAddressesAreChecked(t *testing.T) {
	tests := map[string]struct {
		policy        Policy
		resolved      []netip.Addr
		wantPermanent bool
	}{
		"a loopback address":                    {Policy{}, []netip.Addr{netip.MustParseAddr("127.0.0.1")}, true},
		"one of two is a metadata address":      {Policy{}, []netip.Addr{netip.MustParseAddr("192.0.2.1"), netip.MustParseAddr("169.254.169.254")}, true},
		"listed host with a loopback address":   {Policy{Hosts: []string{"img.invalid", "img.invalid"}}, []netip.Addr{netip.MustParseAddr("::1")}, true},
		"outside of the networks":               {Policy{Networks: networks("10.0.0.0/8")}, []netip.Addr{netip.MustParseAddr("192.0.2.1")}, true},
		"no address, only networks are allowed": {Policy{Networks: networks("10.0.0.0/8")}, nil, true},
		"no address":                            {Policy{}, nil, false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			neverDial := func(*http.Request) (*url.URL, error) { return nil, errors.New("unreachable") }
			p := NewProber(Options{Policy: tc.policy, Proxy: neverDial, Resolve: func(context.Context, string) ([]netip.Addr, error) {
				if tc.resolved == nil {
					return nil, errors.New("no such host")
				}
				return tc.resolved, nil
			}})
			_, err := probeWithTimeout(t, p, Source{URL: "http://img.invalid/a.iso"})
			var permanent *Unusable
			require.Error(t, err)
			require.Equal(t, tc.wantPermanent, errors.As(err, &permanent), err)
		})
	}
}

// With DNS rebinding, a name resolves to an allowed address for the check and to another for the connection.
func TestDialChecksAddressAgain(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("unexpected connection") }))
	defer server.Close()
	p := NewProber(Options{Resolve: func(context.Context, string) ([]netip.Addr, error) { return nil, nil }})
	_, err := p.Policy.Dial(t.Context(), "tcp", server.Listener.Addr().String())
	var permanent *Unusable
	require.ErrorAs(t, err, &permanent)
}

func TestPolicyAppliesToSourceButNotProxy(t *testing.T) {
	var requested []string
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requested = append(requested, r.URL.Host)
		serveImage(w, r)
	}))
	defer proxy.Close()
	proxyURL, err := url.Parse(proxy.URL)
	require.NoError(t, err)
	p := NewProber(Options{Proxy: http.ProxyURL(proxyURL), Resolve: func(context.Context, string) ([]netip.Addr, error) { return nil, errors.New("only the proxy knows") }})
	found, err := probeWithTimeout(t, p, Source{URL: "http://img.invalid/a.iso"})
	require.NoError(t, err)
	require.Equal(t, int64(len(image)), found.Size)
	require.Equal(t, []string{"img.invalid"}, requested)
	_, err = probeWithTimeout(t, p, Source{URL: proxy.URL})
	require.Error(t, err)
	require.Len(t, requested, 1)
}

func TestProbeDetectsCompressionWithoutAnExtension(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Time{}, strings.NewReader("\x1f\x8b"+image))
	}))
	defer server.Close()
	found, err := probeWithTimeout(t, NewProber(Options{Policy: Policy{Loopback: true}}), Source{URL: server.URL})
	require.NoError(t, err)
	require.Zero(t, found.Size, "the unpacked size is unknown")
}

func TestProbeHonorsDeadline(t *testing.T) {
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer func() { _ = listener.Close() }()
	ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
	defer cancel()
	_, err = NewProber(Options{Policy: Policy{Loopback: true}}).Probe(ctx, Source{URL: "http://" + listener.Addr().String() + "/a.iso?token=s3cret"})
	var permanent *Unusable
	require.Error(t, err)
	require.NotErrorAs(t, err, &permanent)
	require.NotContains(t, err.Error(), "s3cret")

	// The exact time, on a fake clock: the requests stall in the choice of a proxy, before any socket is opened.
	synctest.Test(t, func(t *testing.T) {
		stall := func(r *http.Request) (*url.URL, error) { <-r.Context().Done(); return nil, r.Context().Err() }
		ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
		defer cancel()
		start := time.Now()
		_, err := NewProber(Options{Policy: Policy{Loopback: true}, Proxy: stall}).Probe(ctx, Source{URL: "http://" + listener.Addr().String()})
		require.Error(t, err)
		require.Equal(t, 200*time.Millisecond, time.Since(start))
	})
}

func TestHTTPSOnAPlainPortIsUnusable(t *testing.T) {
	for name, reply := range map[string]string{
		"with a status line":        "HTTP/1.1 400 Bad Request\r\n\r\n",
		"like Python's http.server": "<!DOCTYPE HTML>\n",
	} {
		t.Run(name, func(t *testing.T) {
			address := serveReply(t, reply)
			_, err := probeWithTimeout(t, NewProber(Options{Policy: Policy{Loopback: true}}), Source{URL: "https://" + address + "/a.iso"})
			require.ErrorAs(t, err, new(*Unusable))
			require.ErrorContains(t, err, "http:")

			// The same mistake in the proxy's URL says nothing about the source.
			options := Options{Policy: Policy{Loopback: true}, Proxy: http.ProxyURL(&url.URL{Scheme: "https", Host: address})}
			_, err = probeWithTimeout(t, NewProber(options), Source{URL: "https://127.0.0.1:1/a.iso"})
			require.ErrorContains(t, err, "TLS handshake")
			require.NotErrorAs(t, err, new(*Unusable))
		})
	}
}

// serveReply sends reply on every connection, and returns the address.
func serveReply(t *testing.T, reply string) string {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			_, _ = io.WriteString(conn, reply)
			_, _ = io.Copy(io.Discard, conn) // closing with unread data would reset the connection
			_ = conn.Close()
		}
	}()
	return listener.Addr().String()
}
