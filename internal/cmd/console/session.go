package console

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/gorilla/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const (
	detachKey    = 0x1d // Ctrl-]
	interruptKey = 0x03 // Ctrl-C
	closeTimeout = time.Second
)

// Options configures [Attach].
type Options struct {
	In  io.Reader
	Out io.Writer
	// Notify receives one line of plain text for each change of the connection.
	Notify func(string)
	// Interactive means that a person types In: Ctrl-] detaches. While there is no connection, Ctrl-C does too, and
	// other input is discarded.
	Interactive bool
	// SilenceLimit is how long the server may send nothing, not even a ping. The default is 20 s, four of its pings.
	SilenceLimit time.Duration
	// RetryDelay is the first delay before reconnecting; the default is 500 ms. It doubles up to 32 times that.
	RetryDelay time.Duration
}

type session struct {
	Options
	client  *bmc.Client
	address bmc.Address
	input   chan []byte
	detach  func()
}

// Attach copies between the streams and the console, and reconnects when the server's close code allows it. It returns
// nil when the user detaches or ctx ends; the end of o.In does not detach. A Read of o.In may outlast the call.
func Attach(ctx context.Context, c *bmc.Client, address bmc.Address, o Options) error {
	o.SilenceLimit, o.RetryDelay = cmp.Or(o.SilenceLimit, 20*time.Second), cmp.Or(o.RetryDelay, 500*time.Millisecond)
	ctx, detach := context.WithCancel(ctx)
	defer detach()
	s := &session{Options: o, client: c, address: address, input: make(chan []byte), detach: detach}
	go s.readInput(ctx)
	conn, err := s.connect(ctx, 0)
	for delay := o.RetryDelay; err == nil; {
		started := time.Now()
		err = s.relay(ctx, conn)
		if time.Since(started) > o.SilenceLimit {
			delay = o.RetryDelay
		}
		for reported := ""; err != nil && cmdutil.IsTransient(err) && ctx.Err() == nil; delay = min(2*delay, 32*o.RetryDelay) {
			if err.Error() != reported {
				reported = err.Error()
				s.Notify("reconnecting: " + text.Printable(reported))
			}
			conn, err = s.connect(ctx, delay)
		}
	}
	if ctx.Err() != nil {
		return nil // detaching is the normal end
	}
	return err
}

func (s *session) readInput(ctx context.Context) {
	for {
		keys := make([]byte, 4096)
		n, err := s.In.Read(keys)
		keys, detached := keys[:n], false
		if s.Interactive {
			keys, _, detached = bytes.Cut(keys, []byte{detachKey})
		}
		if len(keys) > 0 {
			select {
			case s.input <- keys:
			case <-ctx.Done():
				return
			}
		}
		if detached || (s.Interactive && err != nil) { // a terminal fails only when it is gone
			s.detach()
		}
		if detached || err != nil {
			return
		}
	}
}

// connect opens the console after a delay.
func (s *session) connect(ctx context.Context, delay time.Duration) (*websocket.Conn, error) {
	stopDiscarding := s.discardTypedInput()
	select {
	case <-time.After(delay):
	case <-ctx.Done():
	}
	conn, off, err := s.open(ctx)
	stopDiscarding()
	if err != nil {
		return nil, err
	}
	notice := "connected to " + s.address.SystemID
	if s.Interactive {
		notice += "; press Ctrl-] to detach"
	}
	s.Notify(notice)
	if off {
		s.Notify("the system is off; the console starts when it is powered on")
	}
	return conn, nil
}

// discardTypedInput keeps the detach key working, and keeps keys from reaching a screen that the user has not seen.
func (s *session) discardTypedInput() (stop func()) {
	if !s.Interactive {
		return func() {}
	}
	stopped := make(chan struct{})
	go func() {
		for {
			select {
			case keys := <-s.input:
				if slices.Contains(keys, interruptKey) {
					s.detach()
				}
			case <-stopped:
				return
			}
		}
	}()
	return func() { stopped <- struct{}{} }
}

// relay copies in both directions until the connection or ctx ends. It never returns nil.
func (s *session) relay(ctx context.Context, conn *websocket.Conn) error {
	defer func() { _ = conn.Close() }()
	sending, stop := context.WithCancel(ctx)
	defer stop()
	go s.copyInput(sending, conn)
	ended := make(chan error, 1)
	go func() { ended <- s.copyOutput(conn) }()
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
	}
	select { // either direction may be blocked for good
	case <-ended: //nolint:errcheck // the reply to the close frame
	case <-time.After(closeTimeout):
	}
	return ctx.Err()
}

// copyInput ignores errors, because copyOutput reports a broken connection.
func (s *session) copyInput(ctx context.Context, conn *websocket.Conn) {
	for {
		select {
		case keys := <-s.input:
			if conn.WriteMessage(websocket.BinaryMessage, keys) != nil {
				return
			}
		case <-ctx.Done():
			_ = conn.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(websocket.CloseNormalClosure, ""))
			return
		}
	}
}

func (s *session) copyOutput(conn *websocket.Conn) error {
	extendDeadline := func() { _ = conn.SetReadDeadline(time.Now().Add(s.SilenceLimit)) } // the next read fails too
	pong := conn.PingHandler()
	conn.SetPingHandler(func(data string) error {
		extendDeadline()
		return pong(data)
	})
	conn.SetReadLimit(bmc.MaxResponseBytes)
	for {
		extendDeadline()
		_, output, err := conn.ReadMessage()
		if err != nil {
			return closeError(err)
		}
		if _, err := s.Out.Write(output); err != nil {
			return fmt.Errorf("failed to write the output: %w", err)
		}
	}
}

// transientCodes are the close codes after which the client reconnects. The server sends 1000 to a client that has
// missed its pings.
var transientCodes = []int{websocket.CloseNormalClosure, websocket.CloseGoingAway, websocket.CloseServiceRestart, websocket.CloseTryAgainLater}

func closeError(err error) error {
	closed, ok := errors.AsType[*websocket.CloseError](err)
	if !ok || closed.Code == websocket.CloseAbnormalClosure {
		return cmdutil.Transient(errors.New("the connection was lost"))
	}
	err = fmt.Errorf("the BMC closed the console: %s", cmp.Or(text.Printable(closed.Text), fmt.Sprint("code ", closed.Code)))
	if slices.Contains(transientCodes, closed.Code) {
		return cmdutil.Transient(err)
	}
	return err
}
