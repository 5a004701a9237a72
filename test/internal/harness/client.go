package harness

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Client sends requests to Redfish, or to another HTTP API. A request is a method and what follows URL, as in "GET /redfish/v1/".
// A body is nil, [Raw], or a value to encode as JSON.
type Client struct {
	URL string
	// Header is sent with every request.
	Header http.Header
	// HTTP defaults to a new connection for each request, without a proxy or a check of the certificate.
	HTTP *http.Client
}

// Raw is a body that is sent as it is. Its type is JSON, unless the client's header has another.
type Raw string

// Response is an HTTP response.
type Response struct {
	Status int
	Header http.Header
	// Body is Text decoded, if its type is JSON.
	Body map[string]any
	Text string
}

var defaultHTTP = &http.Client{Timeout: Timeout, Transport: &http.Transport{
	TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true,
}}

// KeepAlive returns the client with connections of its own, which stay open until the test ends.
func (c Client) KeepAlive(t testing.TB) Client {
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, MaxIdleConnsPerHost: 100}
	t.Cleanup(transport.CloseIdleConnections)
	c.HTTP = &http.Client{Timeout: Timeout, Transport: transport}
	return c
}

// At returns the client with path appended to its URL.
func (c Client) At(path string) Client {
	c.URL += path
	return c
}

// With returns the client with more headers.
func (c Client) With(header http.Header) Client {
	merged := http.Header{}
	maps.Copy(merged, c.Header)
	maps.Copy(merged, header)
	c.Header = merged
	return c
}

// As returns the client with Basic authentication.
func (c Client) As(user, password string) Client { return c.With(Basic(user, password)) }

// Basic returns the header of Basic authentication.
func Basic(user, password string) http.Header {
	request := http.Request{Header: http.Header{}}
	request.SetBasicAuth(user, password)
	return request.Header
}

// Open sends a request and leaves the response unread, as a stream needs.
func (c Client) Open(ctx context.Context, request string, body any) (*http.Response, error) {
	content, err := encode(body)
	if err != nil {
		return nil, err
	}
	method, path, _ := strings.Cut(request, " ")
	r, err := http.NewRequestWithContext(ctx, method, c.URL+path, content)
	if err != nil {
		return nil, err
	}
	if body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	maps.Copy(r.Header, c.Header)
	r.Host = cmp.Or(c.Header.Get("Host"), r.Host)
	return cmp.Or(c.HTTP, defaultHTTP).Do(r)
}

func encode(body any) (io.Reader, error) {
	switch body := body.(type) {
	case nil:
		return http.NoBody, nil
	case Raw:
		return strings.NewReader(string(body)), nil
	default:
		text, err := json.Marshal(body)
		return bytes.NewReader(text), err
	}
}

// Send sends a request and reads the response. Unlike the methods that take a test, it may run on any goroutine.
func (c Client) Send(ctx context.Context, request string, body any) (Response, error) {
	response, err := c.Open(ctx, request, body)
	if err != nil {
		return Response{}, err
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	r := Response{Status: response.StatusCode, Header: response.Header, Text: string(text)}
	isJSON := len(text) > 0 && response.Header.Get("Content-Type") == "application/json"
	if err == nil && isJSON {
		err = json.Unmarshal(text, &r.Body)
	}
	return r, err
}

// Try is for a server that may be down. Without a response, the status is 0 and the text is the error.
func (c Client) Try(t testing.TB, request string, body any) Response {
	t.Helper()
	r, err := c.Send(lastingContext(t), request, body)
	if r.Status == 0 {
		return Response{Text: err.Error()}
	}
	require.NoError(t, err, request)
	return r
}

// Do requires a response, with any status.
func (c Client) Do(t testing.TB, request string, body any) Response {
	t.Helper()
	r := c.Try(t, request, body)
	require.NotZero(t, r.Status, "%s: %s", request, r.Text)
	return r
}

// Must requires a status of success.
func (c Client) Must(t testing.TB, request string, body any) Response {
	t.Helper()
	r := c.Do(t, request, body)
	require.Equal(t, 2, r.Status/100, "%s: %d %s", request, r.Status, r.Text)
	return r
}

// Get requires status 200.
func (c Client) Get(t testing.TB, path string) Response {
	t.Helper()
	r := c.Do(t, "GET "+path, nil)
	require.Equal(t, http.StatusOK, r.Status, "GET %s: %s", path, r.Text)
	return r
}
