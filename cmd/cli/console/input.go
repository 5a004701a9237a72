package console

import (
	"bytes"
	"context"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

const (
	detachKey    = 0x1d // Ctrl-]
	interruptKey = 0x03 // Ctrl-C
)

// inputGate holds the state that decides what becomes of input. A change replaces it.
type inputGate struct {
	state    oem.ConsoleState
	replaced chan struct{}
}

func (s *session) setGate(state oem.ConsoleState) {
	if previous := s.gate.Swap(&inputGate{state: state, replaced: make(chan struct{})}); previous != nil {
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

// deliver passes input to the connection. Until the guest is reached, typed input is discarded, which keeps the detach keys
// working, and keeps keys from reaching a screen that the user has not seen. Piped input waits, but only for a guest that
// runs: the firmware or the login prompt of a later one must not get it.
func (s *session) deliver(ctx context.Context, keys []byte) {
	for {
		gate := s.gate.Load()
		isOpen := gate.state == oem.ConsoleConnected
		if s.Interactive && !isOpen {
			if slices.Contains(keys, interruptKey) {
				s.detach()
			}
			return
		}
		if gate.state == oem.ConsoleWaiting {
			return
		}
		var connection chan<- []byte // blocks while it is nil
		if isOpen {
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
