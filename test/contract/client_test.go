package contract

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"

	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// client is a raw HTTP client for one user, because the rows assert status codes, reasons and messages.
type client struct{ api harness.Client }

func newClient(config *rest.Config) (*client, error) {
	c, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, fmt.Errorf("client: %w", err)
	}
	header := http.Header{"Accept": {"*/*"}} // virt-api rejects application/json for verbs without a response body
	return &client{harness.Client{URL: strings.TrimSuffix(config.Host, "/"), Header: header, HTTP: c}}, nil
}

// Patch content types. An empty content type means plain JSON.
const (
	jsonPatch      = "application/json-patch+json"
	mergePatch     = "application/merge-patch+json"
	strategicPatch = "application/strategic-merge-patch+json"
)

type response struct {
	code     int
	warnings []string
	body     object
	raw      string
}

// String returns the status code and, for errors, the reason and message.
func (r response) String() string {
	if r.code < http.StatusMultipleChoices {
		return fmt.Sprint(r.code)
	}
	if r.body == nil {
		return fmt.Sprintf("%d %s", r.code, strings.TrimSpace(r.raw))
	}
	return fmt.Sprintf("%d %s: %s", r.code, r.body.text("reason"), r.body.text("message"))
}

// do sends a request. A string body is sent verbatim, and any other non-nil body as JSON.
func (c *client) do(ctx context.Context, method, path, contentType string, body any) (response, error) {
	resp, err := c.send(ctx, method, path, contentType, body) //nolint:bodyclose // readResponse closes it
	if err != nil {
		return response{}, err
	}
	return readResponse(resp)
}

func readResponse(resp *http.Response) (response, error) {
	defer func() { _ = resp.Body.Close() }()
	raw, err := io.ReadAll(resp.Body)
	if err != nil {
		return response{}, fmt.Errorf("%s %s: %w", resp.Request.Method, resp.Request.URL.Path, err)
	}
	result := response{code: resp.StatusCode, warnings: resp.Header.Values("Warning"), raw: string(raw)}
	_ = json.Unmarshal(raw, &result.body) // not every response is JSON
	return result, nil
}

// send returns the response with its body unread, as watches need.
func (c *client) send(ctx context.Context, method, path, contentType string, body any) (*http.Response, error) {
	if text, isText := body.(string); isText {
		body = harness.Raw(text)
	}
	header := http.Header{"Content-Type": {cmp.Or(contentType, "application/json")}}
	return c.api.With(header).Open(ctx, method+" "+path, body)
}
