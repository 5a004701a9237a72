package target

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"strings"
	"sync/atomic"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// Limits on the memory and time that a hostile target can consume.
const (
	queryTimeout     = 5 * time.Second
	maxResponseBytes = 2 << 20
	maxValues        = 30_000
)

// queryError has a text that is safe to show to the tenant and stable across retries.
type queryError struct {
	text string
	// remedy is for a connected control plane, so [Verify] leaves it out.
	remedy string
	// needsConnect is true if the remedy goes on with the command that connects the target cluster.
	needsConnect bool
	status       int
	cause        error
}

func (f *queryError) Error() string { return f.text }
func (f *queryError) Unwrap() error { return f.cause }

// statusOf returns the HTTP status of a failed request, or 0.
func statusOf(err error) int {
	if f, ok := errors.AsType[*queryError](err); ok {
		return f.status
	}
	return 0
}

// queryProblem returns every member's problem after a failed poll.
func queryProblem(err error, connectCommand string) problem.Problem {
	var remedy string
	if f, ok := errors.AsType[*queryError](err); ok {
		remedy = f.remedy
		if f.needsConnect {
			remedy += " " + connectCommand
		}
	}
	return problem.New(problem.TargetQueryFailed, err.Error(), remedy)
}

func (c *cluster) get(ctx context.Context, path string, into any) error {
	var connected atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }})
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.url+path, nil)
	if err != nil {
		return &queryError{text: "target API server URL is invalid"}
	}
	status, body, err := c.do(request)
	path, _, _ = strings.Cut(path, "?")
	switch {
	case err != nil && connected.Load():
		return &queryError{text: "target API server did not answer", remedy: checkServers, cause: errors.Unwrap(err)}
	case err != nil:
		return connectionError(errors.Unwrap(err))
	case status != http.StatusOK:
		return &queryError{
			text: fmt.Sprintf("target API server returned %d for %s", status, path), status: status,
			remedy: remedyFor(status, body), needsConnect: status == http.StatusUnauthorized || status == http.StatusForbidden,
		}
	case len(body) == maxResponseBytes || bytes.Count(body, []byte(",")) > maxValues:
		return &queryError{text: "target response for " + path + " is too large"}
	case into != nil && json.Unmarshal(body, into) != nil:
		return &queryError{text: "target response for " + path + " is malformed"}
	default:
		return nil
	}
}

func (c *cluster) do(request *http.Request) (status int, body []byte, err error) {
	if c.token != "" {
		request.Header.Set("Authorization", "Bearer "+c.token)
	}
	response, err := c.client.Do(request)
	if err != nil {
		return 0, nil, err
	}
	defer func() { _ = response.Body.Close() }()
	if response.TLS != nil && len(response.TLS.PeerCertificates) > 0 {
		leaf := response.TLS.PeerCertificates[0]
		c.certificate = quorum.Certificate{NotBefore: leaf.NotBefore.Unix(), NotAfter: leaf.NotAfter.Unix()}
	}
	body, err = io.ReadAll(io.LimitReader(response.Body, maxResponseBytes))
	return response.StatusCode, body, err
}

const (
	connectAgain = "connect it again with"
	checkServers = "check the target cluster's etcd and API servers"
)

// connectionError does not tell a closed port from a filtered one, because a tenant chooses the address.
func connectionError(cause error) error {
	if _, ok := errors.AsType[x509.UnknownAuthorityError](cause); ok {
		return &queryError{
			text:   "target API server's certificate is from another CA",
			remedy: "if its CA has changed, " + connectAgain, needsConnect: true, cause: cause,
		}
	}
	if _, ok := errors.AsType[*tls.CertificateVerificationError](cause); ok {
		return &queryError{
			text: "target API server's certificate has expired or is not valid for its address", cause: cause,
			remedy: "renew that certificate, or use an address that it names",
		}
	}
	return &queryError{
		text: "target API server is unreachable", cause: cause,
		remedy: "check the network from the controller, the load balancer or VIP, and that an API server runs",
	}
}

func remedyFor(status int, body []byte) string {
	switch {
	case status == http.StatusUnauthorized:
		return "it does not accept the token, so " + connectAgain
	case status == http.StatusForbidden:
		return "the token lacks a permission, so " + connectAgain
	case bytes.Contains(body, []byte("[-]etcd")): // /readyz marks each failed check like this
		return "it cannot use its etcd, so check the target cluster's etcd members"
	case status >= http.StatusInternalServerError, status == http.StatusTooManyRequests:
		return checkServers
	default:
		return "check the server's address in the kubeconfig Secret"
	}
}
