package kubevirt

import (
	"context"
	"math"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// finish takes the next step of a held power-on. Each step tests that the power-on is still held as it was
// read, so that a reset in between cancels it, and a step that another replica takes too is taken once.
func (b *Backend) finish(ctx context.Context, m *machine) error {
	if !m.hold.waiting() || m.hold.Version > powerOnVersion || !m.vm.deleted.IsZero() {
		return nil
	}
	c, ok := holdStep(m, b.Now())
	if !ok {
		return b.expireHold(ctx, m)
	}
	if c.starts() && m.configured() {
		c = c.arranged(m, b.arranging(ctx, m))
	}
	s := step{key: m.key, kind: string(c.do), from: m.vm.annotations.PowerOn + string(c.to)}
	if b.worker.waits(s) {
		return nil
	}
	err := b.actor.act(ctx, m, c)
	switch {
	case err == nil:
		b.patience.took(s)
		b.Logger.Info("held power-on", "system", m.enhanced(), "namespace", m.namespace, "step", string(c.do), "strategy", string(c.to))
		return nil
	case apierrors.IsNotFound(err):
		return nil
	case overtaken(err), b.known.wrong(err):
		return err //nolint:wrapcheck // only retried
	case apierrors.IsInvalid(err), apierrors.IsForbidden(err):
		return b.failHold(ctx, m, reasonOf(err))
	default:
		return err //nolint:wrapcheck // only retried
	}
}

// arranged is the next call for a held start whose template lacks e.
func (c call) arranged(m *machine, e edit) call {
	switch {
	case c.arranges() && e.empty():
		c.edit.spec = []operation{sameSpec(m)} // the template is right as it was read
	case c.arranges():
		c.edit = e
	case !e.empty():
		return call{do: arrange, edit: e} // the start is the step after
	}
	return c
}

// expireHold fails a pending start whose previous VMI does not go away. Imports have a timeout of their own.
func (b *Backend) expireHold(ctx context.Context, m *machine) error {
	if m.importing() {
		return nil
	}
	timeout := shutdownTimeout
	if m.vmi != nil {
		timeout += time.Duration(min(max(m.vmi.hardware.grace, 0), math.MaxInt32)) * time.Second
	}
	if left := m.hold.Since.Add(timeout).Sub(b.Now()); left > 0 {
		b.worker.queue.AddAfter(m.key, left)
		return nil
	}
	return b.failHold(ctx, m, "The previous VMI did not end within "+timeout.String()+". Check its node, then power on again.")
}

// shutdownTimeout is how long a pending start waits beyond the grace period of the previous VMI.
const shutdownTimeout = 30 * time.Minute

// failHold ends a held power-on that the cluster refuses.
func (b *Backend) failHold(ctx context.Context, m *machine, why string) error {
	if err := b.actor.act(ctx, m, call{do: annotate, hold: m.hold.ended(holdFailed, why, b.Now())}); err != nil {
		return err //nolint:wrapcheck // only retried
	}
	b.holdFailed(m, why)
	return nil
}

// holdFailed leaves a record of a power-on that was promised and will not come.
func (b *Backend) holdFailed(m *machine, why string) {
	b.Logger.Warn("the held power-on failed", "system", m.enhanced(), "namespace", m.namespace, "reset", m.hold.Reset, "reason", why)
}

// holdStep is the next call of a held power-on; none while it has to wait. A call that writes the hold tests it
// too, also where it stays as it is.
func holdStep(m *machine, now time.Time) (call, bool) {
	done := m.hold.ended(holdDone, "", now)
	switch to := m.startStrategy(); {
	case m.live() && !m.ending(), !m.live() && m.wanted(): // it is on, or will be
		return call{do: annotate, hold: done}, true
	case m.live(), m.blocked(), m.importing(), m.vm.strategy == waitAsReceiver:
		return call{}, false
	case m.vm.strategy == once: // somebody gave it back while the ended instance was in the way
		return call{do: setStrategy, to: halted, keep: once, hold: m.hold}, true
	case m.vm.strategy == halted && m.startsByRequest(to): // then a request, see below
		return call{do: setStrategy, to: to, hold: m.hold}, true
	case m.vm.strategy == halted:
		return call{do: setStrategy, to: to, hold: done}, true
	default:
		return call{do: request}, true
	}
}
