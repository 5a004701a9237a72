package soak

import (
	"context"
	"crypto/tls"
	"net/http"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// connectionKind is how a client uses its connections.
type connectionKind string

const (
	keepAlive connectionKind = "HTTP/1.1 keep-alive"
	fresh     connectionKind = "HTTP/1.1, a connection per request"
	http2     connectionKind = "HTTP/2"
)

// connection sends one request at a time. Unlike http.Transport, it never repeats one. It reconnects only after a failure
// or if the server has announced the end, so closing an idle HTTP/1.1 connection always loses the next request.
type connection struct {
	kind    connectionKind
	address string
	conn    *http.ClientConn
	closing bool
}

func (c *connection) RoundTrip(r *http.Request) (*http.Response, error) {
	goAway := c.kind == http2 && c.conn != nil && c.conn.Available() == 0
	if c.conn == nil || c.closing || goAway {
		if err := c.connect(r.Context()); err != nil {
			return nil, err
		}
	}
	response, err := c.conn.RoundTrip(r)
	c.closing = err != nil || response.Close || c.kind == fresh
	return response, err
}

func (c *connection) connect(ctx context.Context) (err error) {
	c.close()
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, Protocols: new(http.Protocols)}
	transport.Protocols.SetHTTP1(c.kind != http2)
	transport.Protocols.SetHTTP2(c.kind == http2)
	c.conn, err = transport.NewClientConn(ctx, "https", c.address)
	return err
}

func (c *connection) close() {
	if c.conn != nil {
		_ = c.conn.Close()
	}
}

// connectionPool holds the idle connections of all kinds, which take turns.
type connectionPool chan *connection

func newConnectionPool(address string) connectionPool {
	const each = 30
	kinds := []connectionKind{keepAlive, fresh, http2}
	pool := make(connectionPool, each*len(kinds))
	for i := range cap(pool) {
		pool <- &connection{kind: kinds[i%len(kinds)], address: address}
	}
	return pool
}

func (p connectionPool) send(ctx context.Context, header http.Header, request string, body any) (connectionKind, harness.Response, error) {
	c := <-p
	defer func() { p <- c }()
	client := harness.Client{URL: "https://" + c.address, Header: header, HTTP: &http.Client{Transport: c, Timeout: time.Minute}}
	response, err := client.Send(ctx, request, body)
	return c.kind, response, err
}

func (p connectionPool) close() {
	for range cap(p) {
		(<-p).close()
	}
}
