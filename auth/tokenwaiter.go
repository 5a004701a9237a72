package auth

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
)

// tokenWaiter delays requests whose token another replica may have just issued. To limit abuse, it has few slots and
// waits for each token only once.
type tokenWaiter struct {
	slots   chan struct{}
	unknown *lru.Cache[TokenHash, struct{}]
	// reads counts the reads of the store that have begun.
	reads atomic.Uint64
	// reading is held during a read. It guards lastSuccess, the number of the last read that succeeded.
	reading     chan struct{}
	lastSuccess uint64
}

const (
	maxTokenWaiters  = 64
	maxUnknownTokens = 1024
	refreshTimeout   = 5 * time.Second
)

func newTokenWaiter() *tokenWaiter {
	unknown, err := lru.New[TokenHash, struct{}](maxUnknownTokens)
	if err != nil {
		panic(err) // only for a size below one
	}
	return &tokenWaiter{slots: make(chan struct{}, maxTokenWaiters), unknown: unknown, reading: make(chan struct{}, 1)}
}

// await returns the token's session once it appears, or nil if the store does not have it either after s.Lag. An error
// means that this could not be determined.
func (w *tokenWaiter) await(ctx context.Context, s *Sessions, token TokenHash) (*liveSession, error) {
	if w.unknown.Contains(token) {
		return nil, nil
	}
	select {
	case w.slots <- struct{}{}:
		defer func() { <-w.slots }()
	default:
		return nil, ErrBusy
	}
	arrival, timer := w.reads.Load(), time.NewTimer(s.Lag)
	defer timer.Stop()
	for {
		index := s.index.Load()
		if l := index.byToken[token]; l != nil {
			return l, nil
		}
		select {
		case <-index.replaced:
		case <-timer.C:
			if err := w.refresh(ctx, s.Store, arrival); err != nil {
				return nil, fmt.Errorf("failed to check the session token: %w", err)
			}
			l := s.index.Load().byToken[token]
			if l == nil {
				w.unknown.Add(token, struct{}{})
			}
			return l, nil
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// refresh reads the store, unless a read with a number above arrival has succeeded. Waiters thus share one read per Lag.
func (w *tokenWaiter) refresh(ctx context.Context, store SessionStore, arrival uint64) error {
	ctx, cancel := context.WithTimeout(ctx, refreshTimeout)
	defer cancel()
	select {
	case w.reading <- struct{}{}:
		defer func() { <-w.reading }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if w.lastSuccess > arrival {
		return nil
	}
	read := w.reads.Add(1)
	if err := store.Refresh(ctx); err != nil {
		return err
	}
	w.lastSuccess = read
	return nil
}
