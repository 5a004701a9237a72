package e2e

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// CrashingProduct is a [Product] with crash injection. It crashes once, at a numbered point, and restarts on the next
// use. There is a crash point before and after each API write and at each watch event. As after kill -9, a crashed server
// makes no more API requests and sends no responses.
type CrashingProduct struct {
	t        testing.TB
	config   Config
	crashAt  int64
	points   atomic.Int64
	mu       sync.Mutex
	current  *serverRun
	stopping sync.WaitGroup
}

// serverRun is one server from start to crash.
type serverRun struct {
	product *Product
	crashed atomic.Bool
	onCrash chan struct{}
}

// StartCrashing starts a server that crashes at the given point, counted from 1. With 0, it never does.
func StartCrashing(t testing.TB, c Config, at int) *CrashingProduct {
	t.Helper()
	p := &CrashingProduct{t: t, config: c, crashAt: int64(at)}
	t.Cleanup(p.stopping.Wait)
	p.start()
	return p
}

func (p *CrashingProduct) start() {
	run := &serverRun{onCrash: make(chan struct{})}
	c := p.config
	c.Wrap = func(next http.RoundTripper) http.RoundTripper {
		return &crashTransport{next: next, product: p, run: run}
	}
	c.Unready = true // it may crash before it is ready
	run.product = Start(p.t, c)
	p.current = run
	harness.Eventually(p.t, func() bool { return run.product.Backend.Ready() || run.crashed.Load() }, "the VM cache did not sync")
}

// Points returns the number of crash points passed so far.
func (p *CrashingProduct) Points() int { return int(p.points.Load()) }

// passCrashPoint counts a point, crashes if it is the chosen one, and reports whether run has crashed.
func (p *CrashingProduct) passCrashPoint(run *serverRun) bool {
	if p.points.Add(1) == p.crashAt && run.crashed.CompareAndSwap(false, true) {
		close(run.onCrash)
	}
	return run.crashed.Load()
}

// ensureRunning restarts the server if it has crashed.
func (p *CrashingProduct) ensureRunning() *serverRun {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.current.crashed.Load() {
		p.stopping.Go(p.current.product.Stop) // in the background, because its requests may hang until their deadline
		p.start()
	}
	return p.current
}

// Do retries a request until a running server responds with a status below 500.
func (p *CrashingProduct) Do(method, path string, body any) Response {
	p.t.Helper()
	var resp Response
	harness.Eventually(p.t, func() bool {
		run := p.ensureRunning()
		ctx, cancel := context.WithCancel(p.t.Context())
		defer cancel()
		go func() {
			select {
			case <-run.onCrash:
				cancel()
			case <-ctx.Done():
			}
		}()
		var err error
		resp, err = run.product.with(BasicHeader(Admin)).Send(ctx, method+" "+path, body)
		return err == nil && !run.crashed.Load() && resp.Status < http.StatusInternalServerError
	}, "%s %s: %+v", method, path, &resp)
	return resp
}

// Becomes waits until the resource satisfies condition.
func (p *CrashingProduct) Becomes(path string, condition func(body map[string]any) bool) {
	p.t.Helper()
	var last Response
	harness.Eventually(p.t, func() bool {
		last = p.Do(http.MethodGet, path, nil)
		return last.Status == http.StatusOK && condition(last.Body)
	}, "last response for %s: %+v", path, &last)
}

type crashTransport struct {
	next    http.RoundTripper
	product *CrashingProduct
	run     *serverRun
}

var errCrashed = errors.New("the server has crashed")

func (f *crashTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if f.run.crashed.Load() {
		return nil, errCrashed
	}
	if isWrite(r) && f.product.passCrashPoint(f.run) {
		return nil, errCrashed
	}
	response, err := f.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	if isWrite(r) && f.product.passCrashPoint(f.run) {
		_ = response.Body.Close()
		return nil, errCrashed
	}
	if r.URL.Query().Get("watch") != "" {
		response.Body = &watchBody{ReadCloser: response.Body, transport: f}
	}
	return response, nil
}

// watchBody passes a crash point for each event, which is one line.
type watchBody struct {
	io.ReadCloser
	transport *crashTransport
}

func (e *watchBody) Read(b []byte) (int, error) {
	n, err := e.ReadCloser.Read(b)
	for range bytes.Count(b[:n], []byte("\n")) {
		e.transport.product.passCrashPoint(e.transport.run)
	}
	if e.transport.run.crashed.Load() {
		return 0, errCrashed
	}
	return n, err
}

// Kill crashes the server now.
func (p *CrashingProduct) Kill() {
	run := p.ensureRunning()
	if run.crashed.CompareAndSwap(false, true) {
		close(run.onCrash)
	}
}
