package audit

import (
	"context"
	"sync/atomic"
)

// Writes tells a request that may have changed something from one that has only read. It travels in the context, because
// the methods of redfish.Machine have no result for it.
type Writes struct{ noted atomic.Bool }

type writesKey struct{}

// TrackWrites returns a context in which [NoteWrite] reports to the returned Writes.
func TrackWrites(ctx context.Context) (context.Context, *Writes) {
	writes := new(Writes)
	return context.WithValue(ctx, writesKey{}, writes), writes
}

// NoteWrite is called before a write is sent, since one that fails may still have taken effect.
func NoteWrite(ctx context.Context) {
	if writes, ok := ctx.Value(writesKey{}).(*Writes); ok {
		writes.noted.Store(true)
	}
}

// None reports whether no write has been noted. It is false for nil, which has tracked nothing.
func (w *Writes) None() bool { return w != nil && !w.noted.Load() }
