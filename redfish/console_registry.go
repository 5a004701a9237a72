package redfish

import (
	"cmp"
	"net/http"
	"sync"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
)

// ConsoleOptions configures access to the guests' consoles. The zero value turns it off.
type ConsoleOptions struct {
	Enabled bool
	// MaxConnections limits this replica's connections; default 100. A tenant may open one only while it holds fewer
	// than remain free.
	MaxConnections int
	// MaxConnectionsPerUser is also per replica; default 10.
	MaxConnectionsPerUser int
}

// SetConsoles replaces [Options].Consoles. Turning consoles off closes the open ones; lower limits close none.
func (s *Service) SetConsoles(o ConsoleOptions) { s.consoles.configure(o) }

// consoleRegistry tracks and limits this replica's console connections.
type consoleRegistry struct {
	// switches counts how often consoles were turned on or off, so it is odd while they are on. It is part of the
	// version of cached responses.
	switches atomic.Uint64
	gauge    *prometheus.GaugeVec
	running  sync.WaitGroup

	mu     sync.Mutex
	quota  quota
	relays map[*relay]struct{}
	closed bool
}

func newConsoleRegistry(o *Options) *consoleRegistry {
	c := &consoleRegistry{relays: map[*relay]struct{}{}, gauge: prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "kubevirt_redfish_console_connections", Help: "Open console connections, by kind of console.",
	}, []string{"console"})}
	o.Metrics.MustRegister(c.gauge)
	for _, kind := range consoleKinds {
		c.gauge.WithLabelValues(string(kind))
	}
	c.configure(o.Consoles)
	return c
}

func (c *consoleRegistry) isEnabled() bool { return c.switches.Load()%2 == 1 }

func (c *consoleRegistry) configure(o ConsoleOptions) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.quota = quota{total: cmp.Or(o.MaxConnections, 100), perUser: cmp.Or(o.MaxConnectionsPerUser, 10)}
	if o.Enabled != c.isEnabled() {
		c.switches.Add(1)
	}
}

// replaces reports whether r takes the console from other.
func (r *relay) replaces(other *relay) bool {
	return r != other && !r.preserveSession && r.kind.isExclusive() && r.kind == other.kind && r.machine.Identity() == other.machine.Identity()
}

// checkLimits returns the error that add would return.
func (c *consoleRegistry) checkLimits(r *relay) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.admit(r)
}

// admit does not count the connection that r replaces. The caller holds mu.
func (c *consoleRegistry) admit(r *relay) error {
	if c.closed {
		return unavailableError(errShuttingDown)
	}
	var used usage
	for other := range c.relays {
		if r.replaces(other) && r.yieldsTo(other.use) {
			return consoleInUseError(other.use)
		}
		if !r.replaces(other) {
			used.count(r.holder, other.holder)
		}
	}
	if !c.quota.hasRoom(used) {
		return &Error{
			Status: http.StatusServiceUnavailable, Message: MsgGeneralError, RetryAfter: retrySeconds,
			Detail: "Too many consoles are open for this user or tenant. Close one and try again.",
		}
	}
	return nil
}

// add registers a relay. The caller must call remove.
func (c *consoleRegistry) add(r *relay) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.admit(r); err != nil {
		return err
	}
	c.relays[r] = struct{}{}
	c.running.Add(1)
	c.gauge.WithLabelValues(string(r.kind)).Inc()
	return nil
}

// takeOver closes the relay that r replaces. Of two that start together, one survives.
func (c *consoleRegistry) takeOver(r *relay) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, active := c.relays[r]; !active {
		return
	}
	for other := range c.relays {
		if r.replaces(other) {
			other.cancel(other.takenOverBy(r.use))
			delete(c.relays, other)
		}
	}
}

func (c *consoleRegistry) remove(r *relay) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.relays, r)
	c.gauge.WithLabelValues(string(r.kind)).Dec()
	c.running.Done()
}

// close rejects new connections, closes the open ones and waits for their audit records.
func (c *consoleRegistry) close() {
	c.mu.Lock()
	c.closed = true
	for r := range c.relays {
		r.cancel(closeShutdown)
	}
	c.mu.Unlock()
	c.running.Wait()
}
