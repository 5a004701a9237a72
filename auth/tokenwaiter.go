package auth

import (
	"context"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
)

// tokenWaiter delays requests whose token another replica may have just issued. To limit abuse, it has few slots and
// waits for each token only once.
type tokenWaiter struct {
	slots   chan struct{}
	unknown *lru.Cache[TokenHash, struct{}]
}

const (
	maxTokenWaiters  = 64
	maxUnknownTokens = 1024
)

func newTokenWaiter() *tokenWaiter {
	unknown, err := lru.New[TokenHash, struct{}](maxUnknownTokens)
	if err != nil {
		panic(err) // only for a size below one
	}
	return &tokenWaiter{slots: make(chan struct{}, maxTokenWaiters), unknown: unknown}
}

// await returns the token's session once it appears, or nil after s.Lag.
func (w *tokenWaiter) await(ctx context.Context, s *Sessions, token TokenHash) *liveSession {
	if w.unknown.Contains(token) {
		return nil
	}
	select {
	case w.slots <- struct{}{}:
		defer func() { <-w.slots }()
	default:
		return nil
	}
	timer := time.NewTimer(s.Lag)
	defer timer.Stop()
	for {
		index := s.index.Load()
		if l := index.byToken[token]; l != nil {
			return l
		}
		select {
		case <-index.replaced:
		case <-timer.C:
			w.unknown.Add(token, struct{}{})
			return nil
		case <-ctx.Done():
			return nil
		}
	}
}
