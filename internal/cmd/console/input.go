package console

import (
	"bytes"
	"context"
	"slices"
)

const (
	detachKey    = 0x1d // Ctrl-]
	interruptKey = 0x03 // Ctrl-C
)

// inputGate says whether input may be sent. A change replaces it.
type inputGate struct {
	isOpen   bool
	replaced chan struct{}
}

func (s *session) allowInput(isOpen bool) {
	if previous := s.gate.Swap(&inputGate{isOpen: isOpen, replaced: make(chan struct{})}); previous != nil {
		close(previous.replaced)
	}
}

func (s *session) readInput(ctx context.Context) {
	for ctx.Err() == nil {
		keys := make([]byte, 4096)
		n, err := s.In.Read(keys)
		keys, detached := keys[:n], false
		if s.Interactive {
			keys, _, detached = bytes.Cut(keys, []byte{detachKey})
		}
		if len(keys) > 0 {
			s.deliver(ctx, keys)
		}
		if detached || (s.Interactive && err != nil) { // a terminal fails only when it is gone
			s.detach()
		}
		if detached || err != nil {
			return
		}
	}
}

// deliver passes input to the connection. While the gate is closed, piped input waits. Typed input is discarded
// instead, which keeps the detach keys working, and keeps keys from reaching a screen that the user has not seen.
func (s *session) deliver(ctx context.Context, keys []byte) {
	for {
		gate := s.gate.Load()
		if s.Interactive && !gate.isOpen {
			if slices.Contains(keys, interruptKey) {
				s.detach()
			}
			return
		}
		var connection chan<- []byte // blocks while it is nil
		if gate.isOpen {
			connection = s.input
		}
		select {
		case connection <- keys:
			return
		case <-ctx.Done():
			return
		case <-gate.replaced:
		}
	}
}
