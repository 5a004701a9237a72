package kubevirt

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// handle is a machine in the hands of a caller who may see it. It implements [redfish.Machine].
type handle struct {
	found
	backend *Backend
	now     time.Time
	// caller is nil for one whose role decides.
	caller *auth.Identity
}

// ID is part of [redfish.Machine].
func (h *handle) ID() redfish.SystemID { return h.id }

// Identity is part of [redfish.Machine].
func (h *handle) Identity() string { return h.vm.uid }

// Events is part of [redfish.Machine].
func (h *handle) Events() ([]redfish.PlatformEvent, error) {
	events, readable := h.backend.events.of(h.machine)
	if !readable {
		return nil, redfish.ErrForbidden
	}
	return events, nil
}

// Version is part of [redfish.Machine]. The top byte of Object changes when the status does by time alone.
func (h *handle) Version() redfish.Version {
	return redfish.Version{Object: h.version | h.deadlinesPassed(h.now)<<56, Service: h.epoch}
}

// Describe is part of [redfish.Machine].
func (h *handle) Describe() *redfish.System { return h.describe() }

const (
	// attempts bounds how often a reset is decided anew after others have changed the machine.
	attempts = 5
	// settle is how long a decision waits for the change that made the one before it fail.
	settle = 500 * time.Millisecond
)

// Reset is part of [redfish.Machine].
func (h *handle) Reset(ctx context.Context, how redfish.ResetType) (redfish.TaskID, error) {
	if err := h.permit(ctx, resetRights[how]...); err != nil {
		return "", err
	}
	h, err := h.owning(ctx, true)
	if err != nil {
		return "", err
	}
	done, err := h.backend.protect(h.key, how)
	if err != nil {
		return "", err
	}
	task, err := h.reset(ctx, how)
	done(err)
	return task, err
}

func (h *handle) reset(ctx context.Context, how redfish.ResetType) (redfish.TaskID, error) {
	m, id := h.machine, h.backend.NewID()
	var last error
	for range attempts {
		var err error
		if m, err = h.backend.caughtUp(ctx, m, how); err != nil {
			return "", err
		}
		if m == nil || m.vm == nil || m.vm.uid != h.vm.uid {
			return "", redfish.ErrNotFound
		}
		if restarts(how) && restarted(h.machine, m) {
			return "", nil
		}
		p := decide(m, how, moment{
			may: h.backend.rights.forPower(m.namespace), now: h.backend.Now(), id: id, arranging: h.backend.arranging(ctx, m),
		})
		if p.refused != "" {
			return "", &redfish.Refusal{Kind: redfish.ErrConflict, Reason: p.refused}
		}
		if len(p.calls) == 0 && h.backend.cut() {
			return "", &redfish.Refusal{Kind: redfish.ErrUnavailable, Reason: "The cluster's API does not tell what the machine does."}
		}
		again, err := h.backend.carryOut(ctx, m, p.calls)
		if err == nil {
			return h.backend.shown(ctx, m, p), nil
		}
		if !again {
			return "", err
		}
		if last = err; errors.Is(err, redfish.ErrForbidden) {
			m = h.backend.store.get(m.key) // the fallback needs no change of the VM
		} else {
			m = h.backend.after(ctx, m)
		}
	}
	return "", last
}

// cut reports whether the cluster's API has been away for some time, so that memory may have been overtaken.
func (b *Backend) cut() bool { return !b.store.lostSince().IsZero() }

// caughtUp is the machine with what the watches are about to tell of it, as far as the reset depends on that.
func (b *Backend) caughtUp(ctx context.Context, m *machine, how redfish.ResetType) (*machine, error) {
	m, err := b.certain(ctx, m)
	if err != nil {
		return nil, err
	}
	if m != nil && m.vm != nil && m.ahead() {
		m = b.after(ctx, m)
	}
	if m != nil && m.vm != nil && m.spent() {
		m = b.spend(ctx, m)
	}
	if m != nil && m.vm != nil && restarts(how) && m.awaitsOverride() {
		m = b.successor(ctx, m)
	}
	return m, nil
}

// restarts reports whether the reset is to give a machine another instance.
func restarts(how redfish.ResetType) bool {
	return how == redfish.ResetGracefulRestart || how == redfish.ResetForceRestart || how == redfish.ResetPowerCycle
}

// restarted reports whether a restart has been reached meanwhile: another instance runs or starts, and boots as is
// asked now. It comes of a held power-on, or followed on the one before by itself.
func restarted(before, now *machine) bool {
	switch {
	case !now.live() || now.ending():
		return false
	case before.live():
		return now.vmi.uid != before.vmi.uid
	default:
		return before.awaitsOverride() && slices.Equal(now.vmi.hardware.tries(), now.vm.template.tries())
	}
}

// awaitsOverride reports whether the machine is between two instances, of which the next may have been made, unseen,
// before its boot override was written.
func (m *machine) awaitsOverride() bool { return !m.live() && m.wanted() && m.override().armed() }

// successor is the machine once its next instance is there, or as it is after a while: one that has not been made by
// then will be made of the template as it is now.
func (b *Backend) successor(ctx context.Context, m *machine) *machine {
	ctx, cancel := context.WithTimeout(ctx, b.ShowTimeout)
	defer cancel()
	b.store.await(ctx, m.key, func(now *machine) bool { return now == nil || now.vm == nil || now.live() || !now.wanted() })
	return b.store.get(m.key)
}

// carryOut makes the calls of a plan in order. It reports whether a failure calls for a new decision.
func (b *Backend) carryOut(ctx context.Context, m *machine, calls []call) (again bool, err error) {
	for i, c := range calls {
		if i > 0 && calls[i-1].do != unpause { // unpause leaves the VM as it was read
			m = b.store.get(m.key) // with what the calls before have changed
			if m == nil || m.vm == nil {
				return false, redfish.ErrNotFound
			}
		}
		if c.do == kill && m.vmi == nil {
			continue
		}
		if err := b.actor.act(ctx, m, c); err != nil {
			if again, err := b.judge(m, c, err); err != nil {
				return again, err
			}
		} else if r, ok := rightFor[c.do]; ok {
			b.rights.gained(r, m.namespace)
		}
	}
	return false, nil
}

// judge says what a failed call means: nil when its purpose is reached all the same.
func (b *Backend) judge(m *machine, c call, err error) (again bool, told error) {
	switch {
	case refusedByRBAC(err):
		r, fallback := rightFor[c.do]
		if fallback {
			b.rights.lacks(r, m.namespace)
		}
		return fallback, &redfish.Refusal{Kind: redfish.ErrForbidden, Reason: lackedRight(err), Err: err}
	case reached(c, err.Error()):
		return false, nil
	case overtaken(err):
		if c.do == stop {
			b.store.doubt(m.key) // one that does not run may be about to
		}
		return true, &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "KubeVirt refuses this at the moment: " + reasonOf(err), Err: err}
	case apierrors.IsNotFound(err) && (c.do == pause || c.do == unpause):
		return true, &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "The machine is not running.", Err: err}
	case apierrors.IsNotFound(err):
		return false, redfish.ErrNotFound
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		return b.known.wrong(err), &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "KubeVirt refuses this: " + reasonOf(err), Err: err}
	default:
		b.store.doubt(m.key) // it may have been done all the same
		return false, &redfish.Refusal{Kind: redfish.ErrUnavailable, Reason: outcomeOf(err, "The cluster's API did not carry out the action."), Err: err}
	}
}

// reached reports whether KubeVirt refuses the call because the machine is as it would make it. One that does not run may
// be without an instance for a moment only.
func reached(c call, refusal string) bool {
	switch c.do {
	case stop:
		return strings.Contains(refusal, "shorter graceperiod")
	case pause:
		return strings.Contains(refusal, "already paused")
	case unpause:
		return strings.Contains(refusal, "not paused")
	default:
		return false
	}
}

// overtaken reports whether a call failed because the machine is no longer as it was read: a conflict, a
// failed test of a JSON patch, which the API server calls invalid and virt-api an internal error, or a request
// that is still being served.
func overtaken(err error) bool {
	text := err.Error()
	return apierrors.IsConflict(err) || strings.Contains(text, "already underway") ||
		strings.Contains(text, "the server rejected our request due to an error in our request")
}

// rightFor is the right whose absence has a fallback.
var rightFor = map[verb]right{start: rightStart, stop: rightStop, restart: rightRestart, kill: rightKill}

// reasonOf is the API server's own message, which names objects and fields of the machine only.
func reasonOf(err error) string {
	var status apierrors.APIStatus
	if errors.As(err, &status) {
		return status.Status().Message
	}
	return "no reason given"
}

// shown waits until reads show what the plan did, for a bounded time, and names its task.
func (b *Backend) shown(ctx context.Context, m *machine, p plan) redfish.TaskID {
	if len(p.calls) > 0 && p.shown != nil {
		began := b.Now()
		b.awaitEffect(ctx, m, func(m *machine) bool { return m == nil || m.vm == nil || p.shown(m) })
		b.metrics.lag.Observe(b.Now().Sub(began).Seconds())
	}
	if !p.held {
		return ""
	}
	if now := b.store.get(m.key); now != nil && now.hold != nil {
		return taskID(now)
	}
	return ""
}

// awaitEffect waits until the machine is as a call makes it. Watches that are late are not waited for: the cluster is
// asked, and if it does not answer either, the next reset will ask again.
func (b *Backend) awaitEffect(ctx context.Context, m *machine, as func(*machine) bool) {
	ctx, cancel := context.WithTimeout(ctx, b.ShowTimeout)
	defer cancel()
	soon, cancel := context.WithTimeout(ctx, lookAfter)
	defer cancel()
	if b.store.await(soon, m.key, as) {
		return
	}
	b.store.doubt(m.key)
	if b.look(ctx, m) == nil {
		b.store.await(ctx, m.key, as)
	}
}

// after is the machine once it has changed from what a failed decision was made on, or as it is after a while.
func (b *Backend) after(ctx context.Context, m *machine) *machine {
	ctx, cancel := context.WithTimeout(ctx, settle)
	defer cancel()
	b.store.await(ctx, m.key, func(now *machine) bool { return now == nil || now.version != m.version })
	return b.store.get(m.key)
}
