package console

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

const closeTimeout = time.Second

// Options configures [Attach].
type Options struct {
	In  io.Reader
	Out io.Writer
	// Notify receives one line of plain text for each change of the connection.
	Notify func(string)
	// Interactive means that a person types In: Ctrl-] detaches. While the guest is not reached, Ctrl-C does too,
	// and other input is discarded. Input that is not interactive waits for a guest that runs.
	Interactive bool
	// SilenceLimit is how long the server may send nothing, not even a ping. The default is 20 s, four of its pings.
	SilenceLimit time.Duration
	// RetryDelay is the first delay before reconnecting; the default is 500 ms. It doubles up to 32 times that.
	RetryDelay time.Duration
}

type session struct {
	Options
	client  *bmcclient.Client
	address bmc.Address
	input   chan []byte
	gate    atomic.Pointer[inputGate]
	detach  func()
	// status is what the user was last told. It belongs to copyOutput while that runs.
	status oem.ConsoleStatus
}

// Attach copies between the streams and the console, and reconnects when the server's close code allows it. It returns
// nil when the user detaches or ctx ends; the end of o.In does not detach. A Read of o.In may outlast the call.
func Attach(ctx context.Context, c *bmcclient.Client, address bmc.Address, o Options) error {
	o.SilenceLimit, o.RetryDelay = cmp.Or(o.SilenceLimit, 20*time.Second), cmp.Or(o.RetryDelay, 500*time.Millisecond)
	ctx, detach := context.WithCancel(ctx)
	defer detach()
	s := &session{Options: o, client: c, address: address, input: make(chan []byte), detach: detach}
	s.setGate(oem.ConsoleConnecting)
	go s.readInput(ctx)
	conn, err := s.connect(ctx, 0)
	for delay := o.RetryDelay; err == nil; {
		started := time.Now()
		err = s.relay(ctx, conn)
		if time.Since(started) > o.SilenceLimit {
			delay = o.RetryDelay
		}
		for err != nil && cmdutil.IsTransient(err) && ctx.Err() == nil {
			s.setStatus(oem.ConsoleStatus{State: oem.ConsoleReconnecting, Detail: err.Error()})
			conn, err = s.connect(ctx, delay)
			delay = min(2*delay, 32*o.RetryDelay)
		}
	}
	if ctx.Err() != nil {
		return nil // detaching is the normal end
	}
	return err
}

// connect opens the console after a delay.
func (s *session) connect(ctx context.Context, delay time.Duration) (*websocket.Conn, error) {
	select {
	case <-time.After(delay):
	case <-ctx.Done():
	}
	return s.open(ctx)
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
	conn.SetReadLimit(bmcclient.MaxResponseBytes)
	for {
		extendDeadline()
		messageType, message, err := conn.ReadMessage()
		if err != nil {
			return closeError(err)
		}
		if err := s.handleMessage(messageType, message); err != nil {
			return err
		}
	}
}

// handleMessage takes a text message as the server's status, and a binary one as the guest's output.
func (s *session) handleMessage(messageType int, message []byte) error {
	if messageType == websocket.TextMessage {
		var status oem.ConsoleStatus
		if err := json.Unmarshal(message, &status); err != nil {
			return fmt.Errorf("the BMC sent an invalid console status: %w", err)
		}
		s.setStatus(status)
		return nil
	}
	if _, err := s.Out.Write(message); err != nil {
		return fmt.Errorf("failed to write the output: %w", err)
	}
	return nil
}

// transientCodes are the close codes after which the client reconnects. The server sends 1000 to a client that has
// missed its pings.
var transientCodes = []int{websocket.CloseNormalClosure, websocket.CloseGoingAway, websocket.CloseServiceRestart, websocket.CloseTryAgainLater}

func closeError(err error) error {
	closed, ok := errors.AsType[*websocket.CloseError](err)
	if !ok || closed.Code == websocket.CloseAbnormalClosure {
		return cmdutil.Transient(errors.New("the connection was lost"))
	}
	reason := text.Printable(closed.Text)
	err = fmt.Errorf("the BMC closed the console: %s", cmp.Or(reason, fmt.Sprint("code ", closed.Code)))
	if !slices.Contains(transientCodes, closed.Code) {
		return err
	}
	if reason != "" {
		// A server that gives up repeats the cause of its last status. In the same words, the user gets it only once.
		err = errors.New(reason)
	}
	return cmdutil.Transient(err)
}
