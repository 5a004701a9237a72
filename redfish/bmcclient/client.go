package bmcclient

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strings"
	"time"

	"github.com/gorilla/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/trace"
)

const (
	requestTimeout = time.Minute
	// browserConnections are kept open for the command ui, because a forwarded one is slow to open.
	browserConnections = 6
	// MaxResponseBytes limits a response body or a WebSocket message.
	MaxResponseBytes = 1 << 20
	// maxExpandedBytes limits a response with the members of a collection.
	maxExpandedBytes = 64 << 20
)

// Transport says how to reach a server. The zero value connects directly and trusts the system's CAs.
type Transport struct {
	// TLS holds the CAs and the client certificate.
	TLS   *tls.Config
	Proxy func(*http.Request) (*url.URL, error)
	Dial  func(ctx context.Context, network, address string) (net.Conn, error)
	// Explain, if set, gets the error of a request that had no response, and may wrap it with the user's remedy.
	Explain func(error) error
}

// Client sends Redfish requests to one server. It follows no redirect: its credentials must reach no other host, and a
// redirect would turn a POST into a GET.
//
// Its errors are a [*StatusError] if the server refused, and a [*url.Error] if there was no valid response.
type Client struct {
	// BeforeChange, if set, runs before a WebSocket and before each request other than GET. Its error prevents them.
	BeforeChange func(context.Context, *Client) error

	service       bmc.Service
	authorization string
	sessionToken  string
	transport     *http.Transport
	explain       func(error) error
	// pool is nil if the client has connections of its own.
	pool *Pool
}

// NewClient returns a client with connections of its own. It makes no request. authorization is the value of that header, or empty.
func NewClient(service bmc.Service, authorization string, t Transport) *Client {
	transport := &http.Transport{TLSClientConfig: t.TLS, Proxy: t.Proxy, DialContext: t.Dial, MaxIdleConnsPerHost: browserConnections}
	return &Client{service: service, authorization: authorization, transport: transport, explain: t.Explain}
}

// CloseIdleConnections ends the connections that the client keeps so that its requests reach the same replica.
func (c *Client) CloseIdleConnections() { c.transport.CloseIdleConnections() }

// Service returns the server's URL.
func (c *Client) Service() bmc.Service { return c.service }

// Transport sends requests over the client's connections, without its login.
func (c *Client) Transport() http.RoundTripper {
	if c.pool != nil {
		return trace.Transport(c.pool)
	}
	return trace.Transport(c.transport)
}

// Get is [Client.Send] for a GET.
func (c *Client) Get(ctx context.Context, path string, into any) error {
	return c.Send(ctx, http.MethodGet, path, nil, into)
}

// GetExpanded reads a resource together with that many levels of the resources below it. query may be nil.
func (c *Client) GetExpanded(ctx context.Context, path string, levels int, query url.Values, into any) error {
	target := c.service.URL(path)
	target.RawQuery = strings.TrimSuffix(fmt.Sprintf("$expand=.($levels=%d)&%s", levels, query.Encode()), "&")
	_, err := c.send(ctx, http.MethodGet, target, nil, into)
	return err
}

// Send sends one request with body as JSON, and decodes a response that has a body. Both body and into may be nil.
func (c *Client) Send(ctx context.Context, method, path string, body, into any) error {
	_, err := c.Exchange(ctx, method, path, body, into)
	return err
}

// Exchange is [Client.Send] that also returns the header of a successful response.
func (c *Client) Exchange(ctx context.Context, method, path string, body, into any) (http.Header, error) {
	ctx, release := c.Reserve(ctx) // so that a change does not wait for its turn again after its check
	defer release()
	if method != http.MethodGet {
		if err := c.checkChange(ctx); err != nil {
			return nil, err
		}
	}
	return c.send(ctx, method, c.service.URL(path), body, into)
}

func (c *Client) checkChange(ctx context.Context) error {
	if c.BeforeChange == nil {
		return nil
	}
	return c.BeforeChange(ctx, c)
}

func (c *Client) send(ctx context.Context, method string, target *url.URL, body, into any) (http.Header, error) {
	ctx, release := c.Reserve(ctx)
	defer release()
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	request, err := c.newRequest(ctx, method, target, body)
	if err != nil {
		return nil, err
	}
	withoutQuery := c.service.URL(target.Path).String()
	response, err := c.Transport().RoundTrip(request)
	if err != nil {
		return nil, c.noResponse(method, withoutQuery, err)
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode >= http.StatusMultipleChoices {
		return nil, c.statusError(response)
	}
	var limit int64 = MaxResponseBytes
	if isExpanded := target.RawQuery != ""; isExpanded {
		limit = maxExpandedBytes
	}
	content, err := io.ReadAll(io.LimitReader(response.Body, limit))
	if err == nil && into != nil && response.StatusCode != http.StatusNoContent {
		err = json.Unmarshal(content, into)
	}
	if err != nil {
		return nil, &url.Error{Op: method, URL: withoutQuery, Err: fmt.Errorf("invalid Redfish response: %w", err)}
	}
	return response.Header, nil
}

func (c *Client) noResponse(method, target string, cause error) error {
	if c.explain != nil {
		cause = c.explain(cause)
	}
	return &url.Error{Op: method, URL: target, Err: cause}
}

func (c *Client) newRequest(ctx context.Context, method string, target *url.URL, body any) (*http.Request, error) {
	var content bytes.Buffer
	header := c.header()
	if body != nil {
		if err := json.NewEncoder(&content).Encode(body); err != nil {
			return nil, err
		}
		header.Set("Content-Type", "application/json")
	}
	request, err := http.NewRequestWithContext(ctx, method, target.String(), &content)
	if err != nil {
		return nil, err
	}
	request.Header = header
	return request, nil
}

func (c *Client) header() http.Header {
	if c.sessionToken != "" {
		return http.Header{TokenHeader: {c.sessionToken}}
	}
	if c.authorization == "" {
		return http.Header{}
	}
	return http.Header{"Authorization": {c.authorization}}
}

// DialWebSocket opens uri, which the resource at path has given. It refuses a URI on another host. It adds query to the
// URI's own.
func (c *Client) DialWebSocket(ctx context.Context, path, uri string, query url.Values) (*websocket.Conn, error) {
	base := c.service.URL(path)
	target, err := base.Parse(uri)
	if err != nil || !strings.EqualFold(target.Host, base.Host) {
		return nil, fmt.Errorf("refusing the BMC's ConsoleURI %q, which is not on %s", uri, base.Host)
	}
	target.Scheme = strings.Replace(base.Scheme, "http", "ws", 1)
	parameters := target.Query()
	maps.Copy(parameters, query)
	target.RawQuery = parameters.Encode()
	if err := c.checkChange(ctx); err != nil {
		return nil, err
	}

	stop := func() bool { return false }
	defer func() { stop() }()
	hooks := &httptrace.ClientTrace{GotConn: func(info httptrace.GotConnInfo) { // the dialer ignores cancellation after this
		stop = context.AfterFunc(ctx, func() { _ = info.Conn.Close() })
	}}
	dialer := websocket.Dialer{TLSClientConfig: c.transport.TLSClientConfig, Proxy: c.transport.Proxy, NetDialContext: c.transport.DialContext}
	traced := trace.Start(ctx, http.MethodGet, target)                                                            //nolint:bodyclose // it returns no response
	conn, response, err := dialer.DialContext(httptrace.WithClientTrace(ctx, hooks), target.String(), c.header()) //nolint:bodyclose // the body is in memory
	traced(response, err)
	if errors.Is(err, websocket.ErrBadHandshake) {
		return nil, c.statusError(response)
	}
	if err != nil {
		return nil, c.noResponse(http.MethodGet, target.String(), err)
	}
	return conn, nil
}
