package console

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
)

// The server speaks RFB 3.8 (RFC 6143) without authentication, in the raw encoding.
const (
	rfbVersion   = "RFB 003.008\n"
	securityNone = 1
	desktopName  = "Simulated guest"
)

// Client message types (RFC 6143, 7.5).
const (
	setPixelFormat = 0
	setEncodings   = 2
	updateRequest  = 3
	keyEvent       = 4
	pointerEvent   = 5
	clientCutText  = 6
)

// messageSizes are the fixed sizes of client messages, after the type.
var messageSizes = map[byte]int{setPixelFormat: 19, setEncodings: 3, updateRequest: 9, keyEvent: 7, pointerEvent: 5, clientCutText: 7}

// ServeVNC serves the display and drops its previous client. With the query parameter preserveSession, it responds with
// 503 instead if there is one.
func (t *Terminal) ServeVNC(w http.ResponseWriter, r *http.Request) {
	if t.RefusesVNC(r) {
		http.Error(w, "Active VNC connection. Request denied.", http.StatusServiceUnavailable)
		return
	}
	v := &viewer{terminal: t, format: defaultFormat, messages: make(chan []byte)}
	t.vnc.serve(w, r, v.receive, v.send)
}

// RefusesVNC reports whether ServeVNC would keep its current client and refuse r.
func (t *Terminal) RefusesVNC(r *http.Request) bool {
	preserve, _ := strconv.ParseBool(r.URL.Query().Get("preserveSession")) // KubeVirt reads an invalid value as false
	return preserve && t.vnc.inUse()
}

// viewer is the state of one VNC client.
type viewer struct {
	terminal *Terminal
	messages chan []byte

	format    pixelFormat
	requested bool   // an update request is unanswered
	shown     []byte // the client's picture, one grey level per pixel; nil if it has none
	control   bool   // a Control key is down
}

func (v *viewer) receive(ctx context.Context, client *stream) {
	if handshake(client) != nil {
		return
	}
	for {
		if message, err := readMessage(client); err != nil || !deliver(ctx, v.messages, message) {
			return
		}
	}
}

func handshake(client *stream) error {
	for _, step := range []struct{ send, expect string }{
		{rfbVersion, rfbVersion},
		{string([]byte{1, securityNone}), string([]byte{securityNone})},
	} {
		reply := make([]byte, len(step.expect))
		if err := exchange(client, []byte(step.send), reply); err != nil {
			return err
		}
		if string(reply) != step.expect {
			return errors.New("unsupported RFB version or security type")
		}
	}
	securityOK, sharedFlag := make([]byte, 4), make([]byte, 1)
	if err := exchange(client, securityOK, sharedFlag); err != nil {
		return err
	}
	serverInit, err := binary.Append(nil, binary.BigEndian, struct {
		Width, Height uint16
		Format        pixelFormat
		NameLength    uint32
	}{width, height, defaultFormat, uint32(len(desktopName))})
	if err != nil {
		return err
	}
	return client.send(append(serverInit, desktopName...))
}

func exchange(client *stream, message, reply []byte) error {
	if err := client.send(message); err != nil {
		return err
	}
	_, err := io.ReadFull(client, reply)
	return err
}

// readMessage returns the fixed part of the next client message and discards the rest.
func readMessage(r io.Reader) ([]byte, error) {
	message := make([]byte, 1)
	if _, err := io.ReadFull(r, message); err != nil {
		return nil, err
	}
	size, ok := messageSizes[message[0]]
	if !ok {
		return nil, fmt.Errorf("unknown RFB message type %d", message[0])
	}
	message = append(message, make([]byte, size)...)
	if _, err := io.ReadFull(r, message[1:]); err != nil {
		return nil, err
	}
	var rest int64
	switch message[0] {
	case setEncodings:
		rest = 4 * int64(binary.BigEndian.Uint16(message[2:]))
	case clientCutText:
		rest = int64(binary.BigEndian.Uint32(message[4:]))
	}
	_, err := io.CopyN(io.Discard, r, rest)
	return message, err
}

func (v *viewer) send(ctx context.Context, client *stream) {
	for {
		s := v.terminal.snapshot()
		if update := v.update(s.onScreen); (update != nil && client.send(update) != nil) || s.closed {
			return
		}
		select {
		case message := <-v.messages:
			if v.handle(message) != nil {
				return
			}
		case <-s.changed:
		case <-ctx.Done():
			return
		}
	}
}

func (v *viewer) handle(message []byte) (err error) {
	switch message[0] {
	case setPixelFormat:
		v.format, err = parsePixelFormat(message[4:])
	case updateRequest:
		if v.requested = true; message[1] == 0 { // not incremental
			v.shown = nil
		}
	case keyEvent:
		v.key(binary.BigEndian.Uint32(message[4:]), message[1] != 0)
	}
	return err
}

// X11 keysyms. Those of printable Latin-1 characters equal their code points.
const (
	keyBackspace, keyTab, keyReturn, keyEscape, keyKeypadEnter = 0xff08, 0xff09, 0xff0d, 0xff1b, 0xff8d
	keyLeftControl, keyRightControl                            = 0xffe3, 0xffe4
)

var controlKeys = map[uint32]byte{keyBackspace: '\b', keyTab: '\t', keyReturn: '\r', keyKeypadEnter: '\r', keyEscape: 0x1b}

func (v *viewer) key(keysym uint32, down bool) {
	switch {
	case keysym == keyLeftControl || keysym == keyRightControl:
		v.control = down
	case !down:
	case controlKeys[keysym] != 0:
		v.terminal.input(controlKeys[keysym])
	case v.control && keysym >= '@' && keysym <= 'z':
		v.terminal.input(byte(keysym) & 0x1f)
	case keysym <= 0xff:
		v.terminal.input([]byte(string(rune(keysym)))...)
	}
}

// update returns a FramebufferUpdate with the pixel rows that have changed, or nil if none is due.
func (v *viewer) update(output []byte) []byte {
	if !v.requested {
		return nil
	}
	picture := layOut(output).draw().Pix
	top, bottom := changedRows(v.shown, picture)
	if top == bottom {
		return nil
	}
	v.requested, v.shown = false, picture
	message := []byte{0, 0, 0, 1}                                // one rectangle
	for _, n := range []int{0, top, width, bottom - top, 0, 0} { // position, size, raw encoding
		message = binary.BigEndian.AppendUint16(message, uint16(n)) //nolint:gosec // within the screen
	}
	return v.format.appendPixels(message, picture[top*width:bottom*width])
}

func changedRows(old, picture []byte) (top, bottom int) {
	same := func(y int) bool {
		return old != nil && bytes.Equal(old[y*width:][:width], picture[y*width:][:width])
	}
	bottom = height
	for top < bottom && same(top) {
		top++
	}
	for top < bottom && same(bottom-1) {
		bottom--
	}
	return top, bottom
}
