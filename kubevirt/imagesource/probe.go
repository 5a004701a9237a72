package imagesource

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"path"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// Options configures a [Prober].
type Options struct {
	Policy Policy
	// Proxy chooses the proxy of a request, as http.ProxyFromEnvironment; default none. A proxy may have any address.
	Proxy func(*http.Request) (*url.URL, error)
	// Resolve finds the addresses of a name; default the system's resolver.
	Resolve func(ctx context.Context, host string) ([]netip.Addr, error)
}

// Prober looks at sources.
type Prober struct{ Options }

// NewProber makes a prober.
func NewProber(opts Options) *Prober {
	if opts.Resolve == nil {
		opts.Resolve = func(ctx context.Context, host string) ([]netip.Addr, error) {
			return net.DefaultResolver.LookupNetIP(ctx, "ip", host)
		}
	}
	return &Prober{opts}
}

// Source is where an image is.
type Source struct {
	URL                string
	UserName, Password string // empty without
	// Unverified leaves the server's certificate unverified.
	Unverified bool
	// Roots are certificates in PEM that are trusted besides the system's.
	Roots []byte
}

// Found is what a source says of its image.
type Found struct {
	Size         int64 // bytes of the image; 0 when unknown, also for a compressed one
	ETag         string
	LastModified string
	// PackedSize is the length of the download of an image that the importer unpacks or converts; 0 otherwise.
	PackedSize int64
}

func (f Found) packed() Found {
	f.Size, f.PackedSize = 0, max(f.Size, f.PackedSize)
	return f
}

// Identified reports whether the source tells one image from another of the same size.
func (f Found) Identified() bool { return f.Size > 0 && (f.ETag != "" || f.LastModified != "") }

// Fingerprint tells one image from another at the same URL; empty when the source says nothing of it.
func (f Found) Fingerprint() string {
	if f == (Found{PackedSize: f.PackedSize}) {
		return ""
	}
	sum := sha256.Sum256([]byte(strconv.FormatInt(f.Size, 10) + "\n" + f.ETag + "\n" + f.LastModified))
	return hex.EncodeToString(sum[:8])
}

// mostRedirects is the limit of Go's own client, which the importer uses.
const mostRedirects = 10

// Look asks the source for its image until ctx ends. An [Unusable] is definite; other errors say nothing but that
// the source could not be looked at from here.
func (p *Prober) Look(ctx context.Context, s Source) (Found, error) {
	u, err := p.Policy.parse(s.URL)
	if err != nil {
		return Found{}, err
	}
	if err := p.resolve(ctx, u.Hostname()); err != nil {
		return Found{}, err
	}
	client, closeIdle := p.client(s)
	defer closeIdle()
	found, err := look(ctx, client, s)
	if isCompressed(u.Path) {
		found = found.packed()
	}
	if err != nil {
		return Found{}, scrubbed(err)
	}
	return found, nil
}

// resolve judges the addresses of a name.
func (p *Prober) resolve(ctx context.Context, host string) error {
	if _, err := netip.ParseAddr(host); err == nil {
		return nil // judged with the URL
	}
	addresses, err := p.Resolve(ctx, host)
	if err != nil && p.Policy.needsAddress(host) {
		return unusable("%s is not allowed by the service's configuration: it has no known address.", host)
	}
	for _, address := range addresses {
		if err := p.Policy.address(host, address); err != nil {
			return err
		}
	}
	return nil
}

// client is an HTTP client that stays within the policy.
func (p *Prober) client(s Source) (client *http.Client, closeIdle func()) {
	secure := &tls.Config{InsecureSkipVerify: s.Unverified} //nolint:gosec // what the client or the configuration asks for
	if len(s.Roots) > 0 {
		if secure.RootCAs, _ = x509.SystemCertPool(); secure.RootCAs == nil {
			secure.RootCAs = x509.NewCertPool()
		}
		secure.RootCAs.AppendCertsFromPEM(s.Roots)
	}
	direct := &http.Transport{TLSClientConfig: secure, DialContext: p.Policy.Dial, DisableCompression: true, DisableKeepAlives: true}
	proxied := &http.Transport{TLSClientConfig: secure, Proxy: p.Proxy, DisableCompression: true, DisableKeepAlives: true}
	client = &http.Client{
		Transport: roundTripper(func(r *http.Request) (*http.Response, error) {
			if p.Proxy != nil {
				if proxy, err := p.Proxy(r); proxy != nil || err != nil {
					return proxied.RoundTrip(r) //nolint:wrapcheck // a transport passes errors on as they are
				}
			}
			return direct.RoundTrip(r) //nolint:wrapcheck // likewise
		}),
		CheckRedirect: func(r *http.Request, via []*http.Request) error {
			if len(via) >= mostRedirects {
				return unusable("The source redirects too often.")
			}
			if _, err := p.Policy.parse(r.URL.String()); err != nil {
				return err
			}
			return p.resolve(r.Context(), r.URL.Hostname())
		},
	}
	return client, func() { direct.CloseIdleConnections(); proxied.CloseIdleConnections() }
}

// Dial connects to addresses that the policy allows, whatever the name meant when it was looked up before. It is for a
// transport without a proxy.
func (p *Policy) Dial(ctx context.Context, network, target string) (net.Conn, error) {
	host, _, err := net.SplitHostPort(target)
	if err != nil {
		return nil, err //nolint:wrapcheck // never happens: the target is made by the transport
	}
	dialer := net.Dialer{Control: func(_, address string, _ syscall.RawConn) error {
		reached, err := netip.ParseAddrPort(address)
		if err != nil {
			return err //nolint:wrapcheck // never happens: the address is made by the dialer
		}
		return p.address(host, reached.Addr())
	}}
	return dialer.DialContext(ctx, network, target) //nolint:wrapcheck // scrubbed by the caller
}

// look asks for the headers, and for the first bytes where these do not tell enough: servers refuse HEAD, leave out
// the length, or answer with a page that says that there is no such image.
func look(ctx context.Context, client *http.Client, s Source) (Found, error) {
	half, cancel := ctx, func() {}
	if deadline, ok := ctx.Deadline(); ok {
		half, cancel = context.WithTimeout(ctx, time.Until(deadline)/2)
	}
	defer cancel()
	head, err := ask(half, client, http.MethodHead, s)
	if definite := (*Unusable)(nil); errors.As(err, &definite) {
		return Found{}, definite
	}
	if err == nil && head.status == http.StatusOK && head.length > 0 && !head.isText() {
		head.begin = sniff(ctx, client, s)
		return head.found(head.length), nil
	}
	answer, err := ask(ctx, client, http.MethodGet, s)
	if err != nil {
		return Found{}, err
	}
	if err := cmp.Or(answer.admits(s), judge(answer.status)); err != nil {
		return Found{}, err
	}
	if isPage(answer.begin) {
		return Found{}, unusable("The source answers with a web page, not with an image.")
	}
	size := answer.length
	if answer.status == http.StatusPartialContent {
		size = total(answer.header.Get("Content-Range"))
	}
	return answer.found(size), nil
}

// sniffTimeout bounds a request that only refines what HEAD has said.
const sniffTimeout = time.Second

// sniff returns the first bytes of the image, or none if the source does not send them soon.
func sniff(ctx context.Context, client *http.Client, s Source) []byte {
	ctx, cancel := context.WithTimeout(ctx, sniffTimeout)
	defer cancel()
	response, _ := ask(ctx, client, http.MethodGet, s)
	return response.begin
}

// answer is what is looked at of a response.
type answer struct {
	status int
	header http.Header
	length int64  // of the body, -1 when unknown
	begin  []byte // of the body
	// credited says that its request had credentials. They are not sent to another server, to which a redirect leads.
	credited bool
}

// admits is an error when the source is known to want other credentials.
func (a answer) admits(s Source) error {
	switch {
	case a.status != http.StatusUnauthorized:
		return nil
	case s.UserName == "":
		return unusable("The source asks for credentials: UserName and Password are needed.")
	case a.credited && s.Password != "": // there is none in a device that a client writes back
		return unusable("The source refuses UserName and Password.")
	default:
		return nil
	}
}

func (a answer) found(size int64) Found {
	f := Found{Size: max(size, 0), ETag: a.header.Get("ETag"), LastModified: a.header.Get("Last-Modified")}
	if formatOf(a.begin) != "" {
		return f.packed()
	}
	return f
}

func (a answer) isText() bool { return strings.HasPrefix(a.header.Get("Content-Type"), "text/") }

// looked is how many bytes of an image are read.
const looked = 512

// request is a request for the image.
func (s Source) request(ctx context.Context, method string) (*http.Request, error) {
	request, err := http.NewRequestWithContext(ctx, method, s.URL, nil)
	if err != nil {
		return nil, err //nolint:wrapcheck // scrubbed by the caller
	}
	if s.UserName != "" || s.Password != "" {
		request.SetBasicAuth(s.UserName, s.Password)
	}
	request.Header.Set("User-Agent", "kubevirt-redfish")
	request.Header.Set("Accept-Encoding", "identity")
	return request, nil
}

// ask makes one request and reads the beginning of its answer.
func ask(ctx context.Context, client *http.Client, method string, s Source) (answer, error) {
	request, err := s.request(ctx, method)
	if err != nil {
		return answer{}, err
	}
	if method == http.MethodGet {
		request.Header.Set("Range", "bytes=0-"+strconv.Itoa(looked-1))
	}
	response, err := client.Do(request)
	if err != nil {
		return answer{}, err //nolint:wrapcheck // scrubbed by the caller
	}
	defer func() { _ = response.Body.Close() }() // the rest of the image is not wanted
	begin, err := io.ReadAll(io.LimitReader(response.Body, looked))
	_, _, credited := response.Request.BasicAuth()
	return answer{response.StatusCode, response.Header, response.ContentLength, begin, credited}, err //nolint:wrapcheck // scrubbed by the caller
}

// total is the size in a Content-Range as "bytes 0-511/4096"; 0 when it says none.
func total(contentRange string) int64 {
	_, text, _ := strings.Cut(contentRange, "/")
	size, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
	if err != nil {
		return 0
	}
	return size
}

// isPage reports whether the bytes are the beginning of an HTML page.
func isPage(begin []byte) bool {
	text := bytes.ToLower(bytes.TrimLeft(bytes.TrimPrefix(begin, []byte("\ufeff")), " \t\r\n"))
	return bytes.HasPrefix(text, []byte("<!doctype html")) || bytes.HasPrefix(text, []byte("<html"))
}

// isCompressed reports whether the importer will unpack the image, so that its length says nothing of its size.
func isCompressed(urlPath string) bool {
	switch strings.ToLower(path.Ext(urlPath)) {
	case ".gz", ".xz", ".zst":
		return true
	default:
		return false
	}
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }
