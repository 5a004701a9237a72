package auth

import (
	"context"
	"errors"
	"net/http"
	"net/netip"
	"slices"
	"sync"
)

// ErrBusy means that a client address has too many logins queued.
var ErrBusy = errors.New("too many concurrent logins")

// clientAddr returns the peer's IPv4 address or IPv6 /64, within which a client can pick any address. It ignores
// headers, which the client controls.
func clientAddr(r *http.Request) netip.Addr {
	from, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil {
		return netip.Addr{}
	}
	address := from.Addr().Unmap().WithZone("")
	if address.Is4() {
		return address
	}
	const prefixBits = 64
	return netip.PrefixFrom(address, prefixBits).Masked().Addr()
}

// fairQueue is a semaphore that serves client addresses round-robin, so that one cannot starve the others.
type fairQueue struct {
	mu      sync.Mutex
	free    int
	waiters map[netip.Addr][]chan struct{}
	order   []netip.Addr // keys of waiters, next first
}

// maxWaiters applies per client address.
const maxWaiters = 64

func newFairQueue(slots int) *fairQueue {
	return &fairQueue{free: slots, waiters: map[netip.Addr][]chan struct{}{}}
}

// acquire waits for a slot, which the caller must release. The error is ErrBusy or ctx's.
func (q *fairQueue) acquire(ctx context.Context, from netip.Addr) error {
	ready, err := q.enqueue(from)
	if err != nil || ready == nil {
		return err
	}
	select {
	case <-ready:
		return nil
	case <-ctx.Done():
		if !q.cancel(from, ready) {
			q.release() // granted concurrently
		}
		return ctx.Err()
	}
}

// enqueue returns a channel that closes when a slot is granted, or nil if one was free.
func (q *fairQueue) enqueue(from netip.Addr) (chan struct{}, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.free > 0 {
		q.free--
		return nil, nil
	}
	waiters := q.waiters[from]
	if len(waiters) == maxWaiters {
		return nil, ErrBusy
	}
	if len(waiters) == 0 {
		q.order = append(q.order, from)
	}
	ready := make(chan struct{})
	q.waiters[from] = append(waiters, ready)
	return ready, nil
}

func (q *fairQueue) release() {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.order) == 0 {
		q.free++
		return
	}
	from := q.order[0]
	q.order = q.order[1:]
	waiters := q.waiters[from]
	close(waiters[0])
	q.waiters[from] = waiters[1:]
	if len(waiters) == 1 {
		delete(q.waiters, from)
		return
	}
	q.order = append(q.order, from)
}

// cancel removes a waiter. It returns false if the slot was already granted.
func (q *fairQueue) cancel(from netip.Addr, ready chan struct{}) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	waiters := q.waiters[from]
	i := slices.Index(waiters, ready)
	if i < 0 {
		return false
	}
	q.waiters[from] = slices.Delete(waiters, i, i+1)
	if len(waiters) == 1 {
		delete(q.waiters, from)
		q.order = slices.DeleteFunc(q.order, func(s netip.Addr) bool { return s == from })
	}
	return true
}
