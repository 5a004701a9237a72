package redfish

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

const (
	// consoleCheckInterval is how soon a relay notices a new VMI or the end of its access. Checks read only caches.
	consoleCheckInterval = 200 * time.Millisecond
	// consoleGrace is how long KubeVirt may take to serve the console of a new VMI, and to report the end of an old one.
	consoleGrace = 10 * time.Second
)

// instance identifies where a guest runs. It is zero while no VMI is running.
type instance struct{ uid, node string }

func instanceOf(m Machine) instance {
	if vmi := m.Describe().KubeVirt; vmi.Phase == "Running" {
		return instance{string(vmi.InstanceUID), string(vmi.Node)}
	}
	return instance{}
}

// follow attaches to one VMI after the other. RFB cannot start over on a connection, so its client must reconnect.
func (r *relay) follow(ctx context.Context) error {
	for {
		guest, at, err := r.attach(ctx)
		if err != nil {
			return err
		}
		r.report(ctx, oem.ConsoleConnected, "")
		if err := r.forward(ctx, guest, at); err != nil {
			return err
		}
		if r.kind == GraphicalConsole {
			return closeRestarted
		}
	}
}

// attach waits for a running VMI and opens its console. Input waits while it connects, and is discarded while the
// system is off.
func (r *relay) attach(ctx context.Context) (Console, instance, error) {
	ticker := time.NewTicker(consoleCheckInterval)
	defer ticker.Stop()
	var last instance
	var attempts consoleAttempts
	preserve := r.kind == GraphicalConsole && !r.use.TakesOver // KubeVirt also knows of clients such as virtctl
	for {
		m, err := r.check()
		if err != nil {
			return nil, instance{}, err
		}
		at, discard := instanceOf(m), r.input
		if at == (instance{}) {
			// The client may have waited for long, and has no claim before one that has just come.
			last, preserve = at, r.kind == GraphicalConsole
			r.report(ctx, oem.ConsoleWaiting, "")
		} else {
			if at != last {
				last, attempts = at, consoleAttempts{first: time.Now(), preserve: preserve}
				r.report(ctx, oem.ConsoleConnecting, "")
			}
			if guest, err := attempts.open(ctx, m, r.kind); guest != nil || err != nil {
				return guest, at, err
			}
			r.report(ctx, oem.ConsoleReconnecting, attempts.failure)
			discard = nil
		}
		select {
		case <-ctx.Done():
			return nil, instance{}, context.Cause(ctx)
		case <-discard:
		case <-ticker.C:
		}
	}
}

// consoleAttempts spaces the attempts to open one VMI's console.
type consoleAttempts struct {
	first, next time.Time
	preserve    bool   // leave the screen to a client that has it
	failure     string // why the last attempt has failed
}

// open returns neither a console nor an error if it should be called again.
func (a *consoleAttempts) open(ctx context.Context, m Machine, kind ConsoleKind) (Console, error) {
	if time.Now().Before(a.next) {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	guest, err := a.connect(ctx, m, kind)
	inUse := a.preserve && errors.Is(err, ErrConflict) // possibly by this client's previous connection, which is closing
	if waited := time.Since(a.first); (inUse || errors.Is(err, ErrUnavailable)) && waited < consoleGrace {
		a.next, a.failure = time.Now().Add(waited/2), explainUnavailable(err)
		return nil, nil
	}
	if inUse {
		return nil, closeInUse
	}
	return guest, err
}

func (a *consoleAttempts) connect(ctx context.Context, m Machine, kind ConsoleKind) (Console, error) {
	if a.preserve {
		return m.OpenFreeScreen(ctx)
	}
	return m.OpenConsole(ctx, kind)
}

// forward copies in both directions. It returns nil if the relay should attach again.
func (r *relay) forward(ctx context.Context, guest Console, at instance) error {
	copying, stop := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer func() { stop(); _ = guest.Close() }()
	lost := make(chan struct{})
	wg.Go(func() { defer close(lost); r.copyOutput(ctx, guest) })
	wg.Go(func() { r.copyInput(copying, guest) })
	return r.supervise(ctx, guest, at, lost)
}

func (r *relay) copyOutput(ctx context.Context, guest Console) {
	for {
		output, err := guest.Receive()
		if err != nil || !r.write(ctx, websocket.BinaryMessage, output) {
			return
		}
	}
}

func (r *relay) copyInput(ctx context.Context, guest Console) {
	for {
		select {
		case <-ctx.Done():
			return
		case message := <-r.input:
			_ = guest.Send(message) // Receive reports a broken connection
		}
	}
}

// supervise returns nil once the VMI has ended or moved.
func (r *relay) supervise(ctx context.Context, guest Console, at instance, lost <-chan struct{}) error {
	ticker := time.NewTicker(consoleCheckInterval)
	defer ticker.Stop()
	var graceOver <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-lost:
			lost, graceOver = nil, time.After(r.kind.gracePeriod())
			r.report(ctx, oem.ConsoleReconnecting, closeInterrupted.reason)
		case <-graceOver:
			return r.explainLoss(ctx, guest, at)
		case <-ticker.C:
			m, err := r.check()
			if err != nil {
				r.cancel(err)
			} else if instanceOf(m) != at {
				return nil
			}
		}
	}
}

// gracePeriod is how long to wait for the end of the VMI after its console has closed.
func (k ConsoleKind) gracePeriod() time.Duration {
	if k.isExclusive() {
		return consoleGrace
	}
	return time.Second
}

// explainLoss reads the VM live, because the cache may be lagging or cut off. If the VMI runs on, it takes evidence of an
// interruption to attach again. Otherwise another client may have the console, and the two would fight for it.
func (r *relay) explainLoss(ctx context.Context, guest Console, at instance) error {
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	m, err := r.check()
	if err == nil {
		m, err = m.Refresh(ctx)
	}
	if err != nil || !r.kind.isExclusive() || instanceOf(m) != at {
		return err
	}
	if takenOver := r.successor(ctx); takenOver != nil {
		return takenOver
	}
	if !guest.WasInterrupted(ctx) {
		return closeLost
	}
	if r.kind == GraphicalConsole {
		return closeInterrupted
	}
	return nil
}
