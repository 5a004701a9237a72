package console

import (
	"context"
	"net/http"
)

// inputChunk is small enough that the echo of a chunk fits in the history.
const inputChunk = 512

// ServeSerial serves the serial console and drops its previous client. Unlike a real serial port, it starts with the
// output so far.
func (t *Terminal) ServeSerial(w http.ResponseWriter, r *http.Request) {
	input := make(chan []byte)
	t.serial.serve(w, r, func(ctx context.Context, client *stream) {
		for {
			keys := make([]byte, inputChunk)
			if n, err := client.Read(keys); err != nil || !deliver(ctx, input, keys[:n]) {
				return
			}
		}
	}, func(ctx context.Context, client *stream) { t.sendOutput(ctx, client, input) })
}

// sendOutput accepts input only between writes, so that a long paste cannot overrun its own echo.
func (t *Terminal) sendOutput(ctx context.Context, client *stream, input <-chan []byte) {
	for sent := 0; ; {
		s := t.snapshot()
		if unsent := s.history[max(0, sent-s.dropped):]; len(unsent) > 0 && client.send(unsent) != nil {
			return
		}
		if sent = s.dropped + len(s.history); s.closed {
			return
		}
		select {
		case keys := <-input:
			t.input(keys...)
		case <-s.changed:
		case <-ctx.Done():
			return
		}
	}
}
