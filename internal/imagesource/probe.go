package imagesource

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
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

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
)

// Options configures a [Prober].
type Options struct {
	Policy Policy
	// Proxy is like http.Transport.Proxy. The policy does not apply to the proxy's address.
	Proxy func(*http.Request) (*url.URL, error)
	// Resolve returns the addresses of a host. The default is the system resolver.
	Resolve func(ctx context.Context, host string) ([]netip.Addr, error)
}

// Prober probes and downloads images.
type Prober struct{ Options }

// NewProber returns a Prober.
func NewProber(opts Options) *Prober {
	if opts.Resolve == nil {
		opts.Resolve = func(ctx context.Context, host string) ([]netip.Addr, error) {
			return net.DefaultResolver.LookupNetIP(ctx, "ip", host)
		}
	}
	return &Prober{opts}
}

// Source locates an image.
type Source struct {
	URL                string
	UserName, Password string // optional
	// Unverified skips TLS certificate verification.
	Unverified bool
	// Roots are PEM certificates to trust in addition to the system's.
	Roots []byte
}

// Found is the result of a probe.
type Found struct {
	Size         int64 // in bytes; 0 if unknown or compressed
	ETag         string
	LastModified string
	// PackedSize is the length of the download of an image that the importer unpacks or converts; 0 otherwise.
	PackedSize int64
}

func (f Found) packed() Found {
	f.Size, f.PackedSize = 0, max(f.Size, f.PackedSize)
	return f
}

// Identified reports whether the image can be distinguished from another of the same size.
func (f Found) Identified() bool { return f.Size > 0 && (f.ETag != "" || f.LastModified != "") }

// Fingerprint distinguishes images at the same URL. It is empty if the source sent no metadata.
func (f Found) Fingerprint() string {
	if f == (Found{PackedSize: f.PackedSize}) {
		return ""
	}
	sum := sha256.Sum256([]byte(strconv.FormatInt(f.Size, 10) + "\n" + f.ETag + "\n" + f.LastModified))
	return hex.EncodeToString(sum[:8])
}

// maxRedirects matches the default of net/http, which the importer uses.
const maxRedirects = 10

// Probe inspects the source until ctx ends. An [Unusable] is permanent. Any other error means only that the probe failed
// from this process. It is a [crypto/tls.CertificateVerificationError] if the source was reached without a proxy and its
// certificate failed verification.
func (p *Prober) Probe(ctx context.Context, s Source) (Found, error) {
	seen, err := p.Inspect(ctx, s)
	if err != nil {
		return Found{}, err
	}
	return seen.Found, nil
}

// isWithoutTLS reports whether the source answered the handshake in another protocol. net/http recognizes only an answer
// that begins with a status line, and Python's http.server sends none.
func isWithoutTLS(err error) bool {
	if _, ok := errors.AsType[*net.OpError](err); ok {
		return false // the answer came from the proxy
	}
	header, ok := errors.AsType[tls.RecordHeaderError](err)
	isFirstRecord := ok && header.Conn != nil
	return isFirstRecord || errors.Is(err, http.ErrSchemeMismatch)
}

// checkSource applies the policy to the source's URL, and to the addresses of its host.
func (p *Prober) checkSource(ctx context.Context, s Source) error {
	u, err := p.Policy.parse(s.URL)
	if err != nil {
		return err
	}
	host := u.Hostname()
	if _, err := netip.ParseAddr(host); err == nil {
		return nil // checked with the URL
	}
	addresses, err := p.Resolve(ctx, host)
	if err != nil && p.Policy.needsAddress(host) {
		return unusable("%s is not allowed by the service's configuration: it does not resolve.", host)
	}
	for _, address := range addresses {
		if err := p.Policy.checkAddress(host, address); err != nil {
			return err
		}
	}
	return nil
}

type probeResponse struct {
	status int
	header http.Header
	length int64  // of the body, -1 when unknown
	prefix []byte // of the body
	// bodyErr is why the prefix is shorter than both the image and the requested range.
	bodyErr error
	// sentAuth is whether the final request had credentials. A redirect to another host drops them.
	sentAuth bool
	url      *url.URL // of the final request
}

// check returns an error unless the response has an image.
func (r probeResponse) check(s Source) error {
	if err := r.checkAuth(s); err != nil {
		return err
	}
	if r.isEmpty() {
		return unusable("The source returned an empty image.")
	}
	if err := checkStatus(r.status); err != nil {
		return err
	}
	return checkNotText(r.header, r.prefix)
}

// size returns that of the whole image, or 0 if the response does not tell.
func (r probeResponse) size() int64 {
	switch r.status {
	case http.StatusOK:
		return max(r.length, 0)
	case http.StatusPartialContent:
		return max(parseTotalSize(r.header.Get("Content-Range")), 0)
	default:
		return 0
	}
}

// finalSource returns where the redirects have led. It has the login only if that host has got it.
func (r probeResponse) finalSource(s Source) Source {
	s.URL = r.url.String()
	if !r.sentAuth {
		s.UserName = ""
		s.Password = ""
	}
	return s
}

// checkAuth returns an error if the credentials are certainly missing or wrong.
func (r probeResponse) checkAuth(s Source) error {
	switch {
	case r.status != http.StatusUnauthorized:
		return nil
	case s.UserName == "":
		return &Unusable{Reason: "The source requires authentication.", Remedy: remedy.SetImageLogin}
	case !r.sentAuth:
		return unusable("The source redirects to %s, which requires authentication, and a login is never passed to another host. Use the URL on that host.", r.url.Host)
	case s.Password == "":
		return ErrNoPassword
	default:
		return &Unusable{Reason: "The source rejected the login.", Remedy: remedy.CorrectImageLogin}
	}
}

func (r probeResponse) found(size int64) Found {
	f := Found{Size: size, ETag: r.header.Get("ETag"), LastModified: r.header.Get("Last-Modified")}
	if detectFormat(r.prefix) != "" {
		return f.packed()
	}
	return f
}

// isEmpty reports whether the response to the ranged GET shows a file without content. Some servers reject the range.
func (r probeResponse) isEmpty() bool {
	if r.status == http.StatusRequestedRangeNotSatisfiable {
		return r.header.Get("Content-Range") == "bytes */0"
	}
	return r.status == http.StatusOK && r.length == 0
}

// rejectsRange reports whether the same request may succeed without a range.
func (r probeResponse) rejectsRange() bool {
	return r.status == http.StatusBadRequest || r.status == http.StatusRequestedRangeNotSatisfiable || r.status == http.StatusNotImplemented
}

// isBusy reports whether the status asks for another attempt.
func (r probeResponse) isBusy() bool {
	return r.status >= http.StatusInternalServerError || r.status == http.StatusTooManyRequests || r.status == http.StatusRequestTimeout
}

// sniffLength is how many bytes a probe reads.
const sniffLength = 512

func (s Source) newRequest(ctx context.Context, method string) (*http.Request, error) {
	request, err := http.NewRequestWithContext(ctx, method, s.URL, nil)
	if err != nil {
		return nil, err
	}
	if s.UserName != "" || s.Password != "" {
		request.SetBasicAuth(s.UserName, s.Password)
	}
	request.Header.Set("User-Agent", "kubevirt-redfish")
	request.Header.Set("Accept-Encoding", "identity")
	return request, nil
}

// fetch gets the first bytes of the image. It sends a second request only to a server that rejects the range.
func fetch(ctx context.Context, client *http.Client, s Source, length int) (probeResponse, error) {
	request, err := s.newRequest(ctx, http.MethodGet)
	if err != nil {
		return probeResponse{}, err
	}
	ranged := request.Clone(ctx)
	setRange(ranged, 0, length)
	response, err := send(client, ranged, length)
	if response.rejectsRange() && !response.isEmpty() {
		return send(client, request, length)
	}
	return response, err
}

// fetchSize asks a server that streams its downloads for the size. It returns 0 if HEAD does not tell either.
func fetchSize(ctx context.Context, client *http.Client, s Source) int64 {
	request, err := s.newRequest(ctx, http.MethodHead)
	if err != nil {
		return 0
	}
	response, _ := send(client, request, 0)
	if strings.HasPrefix(response.header.Get("Content-Type"), "text/") { // an error page
		return 0
	}
	return response.size()
}

// send reads at most length bytes of the response's body.
func send(client *http.Client, request *http.Request, length int) (probeResponse, error) {
	response, err := client.Do(request)
	if err != nil {
		return probeResponse{}, err
	}
	defer func() { _ = response.Body.Close() }()
	r := probeResponse{status: response.StatusCode, header: response.Header, length: response.ContentLength, url: response.Request.URL}
	_, _, r.sentAuth = response.Request.BasicAuth()
	prefix := make([]byte, length)
	n, err := readBody(response, prefix, 0)
	r.prefix = prefix[:n]
	if !errors.Is(err, io.EOF) {
		r.bodyErr = err
	}
	return r, nil
}

// parseTotalSize returns the size in a Content-Range such as "bytes 0-511/4096", or 0.
func parseTotalSize(contentRange string) int64 {
	_, text, _ := strings.Cut(contentRange, "/")
	size, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
	if err != nil {
		return 0
	}
	return size
}

// isCompressed reports whether the importer will unpack the image, so that its final size is unknown.
func isCompressed(imageURL string) bool {
	u, err := url.Parse(imageURL)
	if err != nil {
		return false
	}
	switch strings.ToLower(path.Ext(u.Path)) {
	case ".gz", ".xz", ".zst":
		return true
	default:
		return false
	}
}
