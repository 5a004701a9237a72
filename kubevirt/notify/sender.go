package notify

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"sync/atomic"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Sender posts events. It implements [redfish.Sender]. Its policy can be replaced while it is in use.
type Sender struct {
	policy             atomic.Pointer[imagesource.Policy]
	proxy              func(*http.Request) (*url.URL, error)
	verified, insecure http.Client
}

var _ redfish.Sender = (*Sender)(nil)

// New returns a Sender. proxy is like http.Transport.Proxy; the policy does not apply to the proxy's address.
func New(policy imagesource.Policy, proxy func(*http.Request) (*url.URL, error)) *Sender {
	s := &Sender{proxy: proxy}
	s.SetPolicy(policy)
	s.verified, s.insecure = s.newClient(false), s.newClient(true)
	return s
}

// SetPolicy replaces the policy, also for existing subscriptions.
func (s *Sender) SetPolicy(policy imagesource.Policy) { s.policy.Store(&policy) }

// newClient returns a client that follows no redirects, so only the subscribed URL gets events.
func (s *Sender) newClient(insecure bool) http.Client {
	tlsConfig := &tls.Config{InsecureSkipVerify: insecure} //nolint:gosec // what the subscriber asks for
	direct := &http.Transport{TLSClientConfig: tlsConfig, DisableKeepAlives: true}
	direct.DialContext = func(ctx context.Context, network, target string) (net.Conn, error) {
		return s.policy.Load().Dial(ctx, network, target)
	}
	proxied := &http.Transport{TLSClientConfig: tlsConfig, DisableKeepAlives: true, Proxy: s.proxy}
	return http.Client{
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport: roundTripper(func(r *http.Request) (*http.Response, error) {
			if s.proxy != nil {
				if proxy, err := s.proxy(r); proxy != nil || err != nil {
					return proxied.RoundTrip(r)
				}
			}
			return direct.RoundTrip(r)
		}),
	}
}

// Check implements [redfish.Sender]. Resolved addresses are checked on each delivery.
func (s *Sender) Check(destination string) error {
	if err := s.policy.Load().Check(destination); err != nil {
		return &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: err.Error()}
	}
	return nil
}

const maxResponseBytes = 4 << 10

// Send implements [redfish.Sender]. Any 2xx status counts as delivered.
func (s *Sender) Send(ctx context.Context, d redfish.Delivery) error {
	if err := s.Check(d.URL); err != nil {
		return errors.New("the destination is no longer allowed")
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, d.URL, bytes.NewReader(d.Body))
	if err != nil {
		return errors.New("the destination is not a valid URL")
	}
	for name, value := range d.Headers {
		r.Header.Set(name, value)
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("OData-Version", "4.0")
	if r.Header.Get("User-Agent") == "" {
		r.Header.Set("User-Agent", "kubevirt-redfish")
	}
	client := &s.insecure
	if d.Verify {
		client = &s.verified
	}
	response, err := client.Do(r)
	if err != nil {
		return scrubError(err)
	}
	defer func() { _ = response.Body.Close() }()
	_, _ = io.CopyN(io.Discard, response.Body, maxResponseBytes)
	if response.StatusCode < http.StatusOK || response.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("the destination returned HTTP %d", response.StatusCode)
	}
	return nil
}

// scrubError returns an error for clients, without the URL or the policy's wording about images.
func scrubError(err error) error {
	if denied := (*imagesource.Unusable)(nil); errors.As(err, &denied) {
		return errors.New("the destination has an address that is not allowed")
	}
	if urlErr := (*url.Error)(nil); errors.As(err, &urlErr) {
		err = urlErr.Err
	}
	return errors.New(imagesource.Scrub(err.Error()))
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }
