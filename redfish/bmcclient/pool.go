package bmcclient

import (
	"context"
	"net/http"
	"net/http/httptrace"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

const (
	// maxConnections matters only behind a proxy without HTTP/2. Otherwise one connection carries all requests.
	maxConnections = 16
	// A connection that stays silent is replaced after pingAfter plus pingTimeout, because its replica may be on a node that
	// has gone down. A timeout of a request does not end an HTTP/2 connection.
	pingAfter   = 15 * time.Second
	pingTimeout = 15 * time.Second
)

// Pool is the connection that the clients of many VMs share, whatever their logins. It has at most [parallel.Limit]
// requests in flight, and further ones wait their turn.
//
// If its first request cannot connect, all others get that error. The address is then probably wrong, and a timeout for
// each turn would add up to many minutes. Once it has connected, it outlasts outages.
type Pool struct {
	service   bmc.Service
	transport *http.Transport
	explain   func(error) error
	slots     chan struct{}
	pollTurns chan struct{}

	// The first request dials, and the others wait for dialed. They would otherwise open a connection each, because
	// net/http cannot know yet that the server speaks HTTP/2.
	isDialing  atomic.Bool
	dialed     chan struct{}
	markDialed func()
	// unreachable is set before dialed is closed.
	unreachable atomic.Pointer[error]
}

// NewPool makes no request.
func NewPool(service bmc.Service, t Transport) *Pool {
	p := &Pool{
		service: service, explain: t.Explain, dialed: make(chan struct{}),
		slots: make(chan struct{}, parallel.Limit), pollTurns: make(chan struct{}, parallel.Limit),
	}
	p.markDialed = sync.OnceFunc(func() { close(p.dialed) })
	p.transport = &http.Transport{
		TLSClientConfig: t.TLS.Clone(), // net/http adds HTTP/2 to it, which a WebSocket cannot use
		Proxy:           t.Proxy, DialContext: t.Dial, ForceAttemptHTTP2: true,
		MaxConnsPerHost: maxConnections, MaxIdleConnsPerHost: maxConnections,
		HTTP2: &http.HTTP2Config{SendPingTimeout: pingAfter, PingTimeout: pingTimeout},
	}
	return p
}

// Client is [NewClient] on the pool's connection. It is for short requests, and not for streams or WebSockets.
func (p *Pool) Client(authorization string) *Client {
	return &Client{service: p.service, authorization: authorization, transport: p.transport, explain: p.explain, pool: p}
}

// Close ends the connections that are not in use.
func (p *Pool) Close() { p.transport.CloseIdleConnections() }

// reservationKey marks a context that holds a slot of the pool. Its value is true for the request that dials.
type reservationKey struct{ pool *Pool }

// Reserve waits for the client's turn, or until ctx ends. Until release is called, the requests that use the returned
// context are sent at once, and must follow one another. Call it before a timeout begins that must not include the wait.
func (c *Client) Reserve(ctx context.Context) (_ context.Context, release func()) {
	p := c.pool
	if p == nil || ctx.Value(reservationKey{p}) != nil {
		return ctx, func() {}
	}
	select {
	case p.slots <- struct{}{}:
	case <-ctx.Done():
		return ctx, func() {}
	}
	isFirst := p.isDialing.CompareAndSwap(false, true)
	ctx = context.WithValue(ctx, reservationKey{p}, isFirst)
	if isFirst {
		hooks := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { p.markDialed() }}
		return httptrace.WithClientTrace(ctx, hooks), func() { p.markDialed(); <-p.slots }
	}
	select {
	case <-p.dialed:
	case <-ctx.Done():
	}
	return ctx, func() { <-p.slots }
}

// AwaitPollTurn waits until fewer than [parallel.Limit] of the pool's clients have a turn, or until ctx ends. Clients get
// their turns in the order in which they have asked. The client must be one of a pool.
func (c *Client) AwaitPollTurn(ctx context.Context) (end func()) {
	select {
	case c.pool.pollTurns <- struct{}{}:
		return func() { <-c.pool.pollTurns }
	case <-ctx.Done():
		return func() {}
	}
}

// RoundTrip sends a request that has a reservation.
func (p *Pool) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := p.unreachable.Load(); err != nil {
		return nil, *err
	}
	response, err := p.transport.RoundTrip(r)
	select {
	case <-p.dialed:
	default:
		if isFirst, _ := r.Context().Value(reservationKey{p}).(bool); isFirst && err != nil {
			p.unreachable.Store(&err)
		}
	}
	return response, err
}
