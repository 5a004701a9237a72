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
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// Mortal is a [Product] with crash injection. It crashes once, at a numbered point, and restarts on the next use. There
// is a crash point before and after each API write and at each watch event. As after kill -9, a crashed server makes no
// more API requests and sends no responses.
type Mortal struct {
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

// StartMortal starts a server that crashes at the given point, counted from 1. With 0, it never does.
func StartMortal(t testing.TB, c Config, at int) *Mortal {
	t.Helper()
	m := &Mortal{t: t, config: c, crashAt: int64(at)}
	t.Cleanup(m.stopping.Wait)
	m.start()
	return m
}

func (m *Mortal) start() {
	run := &serverRun{onCrash: make(chan struct{})}
	c := m.config
	c.Wrap = func(next http.RoundTripper) http.RoundTripper {
		return &crashTransport{next: next, mortal: m, run: run}
	}
	c.Unready = true // it may crash before it is ready
	run.product = Start(m.t, c)
	m.current = run
	poll.Until(m.t, func() bool { return run.product.Backend.Ready() || run.crashed.Load() }, waitTimeout, 5*time.Millisecond, "the VM cache did not sync")
}

// Points returns the number of crash points passed so far.
func (m *Mortal) Points() int { return int(m.points.Load()) }

// passCrashPoint counts a point, crashes if it is the chosen one, and reports whether run has crashed.
func (m *Mortal) passCrashPoint(run *serverRun) bool {
	if m.points.Add(1) == m.crashAt && run.crashed.CompareAndSwap(false, true) {
		close(run.onCrash)
	}
	return run.crashed.Load()
}

// ensureRunning restarts the server if it has crashed.
func (m *Mortal) ensureRunning() *serverRun {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.current.crashed.Load() {
		m.stopping.Go(m.current.product.Stop) // in the background, because its requests may hang until their deadline
		m.start()
	}
	return m.current
}

// Do retries a request until a running server responds with a status below 500.
func (m *Mortal) Do(method, path string, body any) Answer {
	m.t.Helper()
	var resp Answer
	poll.Until(m.t, func() bool {
		run := m.ensureRunning()
		ctx, cancel := context.WithCancel(m.t.Context())
		defer cancel()
		go func() {
			select {
			case <-run.onCrash:
				cancel()
			case <-ctx.Done():
			}
		}()
		var err error
		resp, err = run.product.try(ctx, Admin, method, path, body)
		return err == nil && !run.crashed.Load() && resp.Status < http.StatusInternalServerError
	}, waitTimeout, 5*time.Millisecond, "%s %s: %+v", method, path, &resp)
	return resp
}

// Becomes waits until the resource satisfies condition.
func (m *Mortal) Becomes(path string, condition func(body map[string]any) bool) {
	m.t.Helper()
	var last Answer
	poll.Until(m.t, func() bool {
		last = m.Do(http.MethodGet, path, nil)
		return last.Status == http.StatusOK && condition(last.Body)
	}, waitTimeout, 10*time.Millisecond, "last response for %s: %+v", path, &last)
}

type crashTransport struct {
	next   http.RoundTripper
	mortal *Mortal
	run    *serverRun
}

var errCrashed = errors.New("the server has crashed")

func (f *crashTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if f.run.crashed.Load() {
		return nil, errCrashed
	}
	if r.Method != http.MethodGet && f.mortal.passCrashPoint(f.run) {
		return nil, errCrashed
	}
	response, err := f.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	if r.Method != http.MethodGet && f.mortal.passCrashPoint(f.run) {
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
		e.transport.mortal.passCrashPoint(e.transport.run)
	}
	if e.transport.run.crashed.Load() {
		return 0, errCrashed
	}
	return n, err
}

// Kill crashes the server now.
func (m *Mortal) Kill() {
	run := m.ensureRunning()
	if run.crashed.CompareAndSwap(false, true) {
		close(run.onCrash)
	}
}
