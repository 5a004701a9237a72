package console

import (
	"bytes"
	"encoding/binary"
	"image/png"
	"io"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func newTerminal(output string) *Terminal {
	t := new(Terminal)
	t.Update(output, true)
	return t
}

type client struct {
	*stream
	t *testing.T
}

func dial(t *testing.T, serve http.HandlerFunc) client {
	t.Helper()
	server := httptest.NewServer(serve)
	t.Cleanup(server.Close)
	conn, resp, err := websocket.DefaultDialer.DialContext(t.Context(), "ws"+strings.TrimPrefix(server.URL, "http"), nil)
	require.NoError(t, err)
	require.NoError(t, resp.Body.Close())
	t.Cleanup(func() { _ = conn.Close() })
	require.NoError(t, conn.SetReadDeadline(time.Now().Add(poll.Timeout)))
	return client{&stream{conn: conn}, t}
}

func (c client) write(b ...byte) { require.NoError(c.t, c.send(b)) }

func (c client) read(n int) []byte {
	b := make([]byte, n)
	_, err := io.ReadFull(c, b)
	require.NoError(c.t, err)
	return b
}

func TestInputIsEchoedLikeATerminal(t *testing.T) {
	for name, tc := range map[string]struct{ input, want string }{
		"text":                        {"rôot", "rôot"},
		"enter repeats the prompt":    {"a\r", "a\r\n$ "},
		"erasing stops at the prompt": {"ô\x7f\b", "ô" + erase},
		"control characters":          {"\x03\x1b[A", "^C^[[A"},
	} {
		t.Run(name, func(t *testing.T) {
			terminal := newTerminal("up\n$ ")
			terminal.input([]byte(tc.input)...)
			terminal.Update("", false)
			terminal.input('x')
			require.Equal(t, "up\r\n$ "+tc.want, string(terminal.snapshot().history))
		})
	}
}

func TestLongPasteIsEchoedInFull(t *testing.T) {
	terminal := newTerminal("")
	c := dial(t, terminal.ServeSerial)
	paste := bytes.Repeat([]byte("0123456789"), historySize)
	c.write(paste...)
	require.True(t, bytes.Equal(paste, c.read(len(paste))))
	require.LessOrEqual(t, len(terminal.snapshot().history), 2*historySize+1)
}

func TestLastOutputArrivesBeforeTheConnectionEnds(t *testing.T) {
	terminal := newTerminal("first\n")
	c := dial(t, terminal.ServeSerial)
	terminal.Update("last\n", false)
	terminal.Close()
	got, err := io.ReadAll(c)
	require.Equal(t, "first\r\nlast\r\n", string(got))
	require.True(t, websocket.IsCloseError(err, websocket.CloseAbnormalClosure), err)
}

func TestScreenWrapsAndScrolls(t *testing.T) {
	long := strings.Repeat("x", columns)
	require.Equal(t, &screen{"a", long, "yz_"}, layOut([]byte("a\r\n"+long+"y!"+erase+"z")))
	require.Equal(t, &screen{0: "kept", rows - 1: "_"}, layOut([]byte("gone\r\nkept"+strings.Repeat("\r\n", rows-1))))
}

func TestFormFeedClearsOnlyTheScreen(t *testing.T) {
	long := strings.Repeat("x", 3*historySize)
	for name, tc := range map[string]struct {
		outputs        []string
		screen, serial string
	}{
		"within an output":           {[]string{"old\n", "down\n\fnew\n$ "}, "new\r\n$ ", "old\r\ndown\r\nnew\r\n$ "},
		"twice":                      {[]string{"a\n\fb\n\fc"}, "c", "a\r\nb\r\nc"},
		"after the history is full":  {[]string{long, "\fnew"}, "new", long[:historySize] + "new"},
		"before the history is full": {[]string{"old\f" + long, "!"}, long[:historySize] + "!", long[:historySize] + "!"},
	} {
		t.Run(name, func(t *testing.T) {
			terminal := new(Terminal)
			for _, output := range tc.outputs {
				terminal.Update(output, true)
			}
			screenshot := httptest.NewRecorder()
			terminal.ServeScreenshot(screenshot, nil)
			picture, err := png.Decode(screenshot.Body)
			require.NoError(t, err)
			require.True(t, reflect.DeepEqual(layOut([]byte(tc.screen)).draw(), picture), "the screen differs")

			terminal.Close()
			serial, _ := io.ReadAll(dial(t, terminal.ServeSerial)) // ends without a close frame
			require.Equal(t, tc.serial, string(serial))
		})
	}
}

func dialVNC(t *testing.T, terminal *Terminal) client {
	t.Helper()
	c := dial(t, terminal.ServeVNC)
	c.write(c.read(len(rfbVersion))...)
	require.Equal(t, []byte{1, securityNone}, c.read(2))
	c.write(securityNone)
	require.Equal(t, []byte{0, 0, 0, 0}, c.read(4))
	c.write(1)
	require.Equal(t, []byte{2, 128, 1, 144, 32, 24, 0, 1, 0, 255, 0, 255, 0, 255, 16, 8, 0, 0, 0, 0}, c.read(20))
	require.Equal(t, desktopName, string(c.read(int(binary.BigEndian.Uint32(c.read(4))))))
	return c
}

func (c client) request(incremental byte) {
	c.write(updateRequest, incremental, 0, 0, 0, 0, 2, 128, 1, 144)
}

// apply reads an update with one byte per pixel into picture and returns its number of rows.
func (c client) apply(picture []byte) int {
	header := c.read(16)
	top, n := int(binary.BigEndian.Uint16(header[6:])), int(binary.BigEndian.Uint16(header[10:]))
	copy(picture[top*width:], c.read(n*width))
	return n
}

func TestVNCSendsOnlyChangesAndEchoesKeys(t *testing.T) {
	c := dialVNC(t, newTerminal("up\n$ "))
	c.write(setPixelFormat, 0, 0, 0, 8, 8, 0, 1, 0, 255, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0) // grey levels
	c.write(setEncodings, 0, 0, 1, 0, 0, 0, 7, clientCutText, 0, 0, 0, 0, 0, 0, 1, 'x', pointerEvent, 0, 0, 0, 0, 0)
	picture := make([]byte, width*height)
	c.request(1)
	require.Equal(t, height, c.apply(picture))
	require.NotEqual(t, make([]byte, width*height), picture)

	for _, step := range []struct {
		keysyms []uint32
		want    string
	}{{[]uint32{'a'}, "$ a"}, {[]uint32{keyBackspace}, "$ "}, {[]uint32{keyLeftControl, 'c'}, "$ ^C"}} {
		c.request(1) // an answer to this alone would lack the key
		for _, keysym := range step.keysyms {
			c.write(binary.BigEndian.AppendUint32([]byte{keyEvent, 1, 0, 0}, keysym)...)
		}
		require.LessOrEqual(t, c.apply(picture), rowHeight)
		require.True(t, bytes.Equal(layOut([]byte("up\n"+step.want)).draw().Pix, picture), step.want)
	}
	c.request(0)
	require.Equal(t, height, c.apply(picture))
}

func TestVNCDropsAClientThatItCannotServe(t *testing.T) {
	for name, message := range map[string][]byte{
		"unknown message":   {99},
		"colour map":        {setPixelFormat, 0, 0, 0, 8, 8, 0, 0, 19: 0},
		"24 bits per pixel": {setPixelFormat, 0, 0, 0, 24, 24, 0, 1, 19: 0},
	} {
		t.Run(name, func(t *testing.T) {
			c := dialVNC(t, newTerminal(""))
			c.write(message...)
			_, err := io.ReadAll(c)
			require.True(t, websocket.IsCloseError(err, websocket.CloseAbnormalClosure), err)
		})
	}
}

func TestPixelsAreInTheClientsFormat(t *testing.T) {
	require.Equal(t, []byte{0x80, 0x80, 0x80, 0}, defaultFormat.appendPixels(nil, []byte{0x80}))
	rgb565 := pixelFormat{BitsPerPixel: 16, BigEndian: true, Max: [3]uint16{31, 63, 31}, Shift: [3]uint8{11, 5, 0}}
	require.Equal(t, []byte{0x7b, 0xef, 0xff, 0xff}, rgb565.appendPixels(nil, []byte{0x80, 0xff}))
}

func FuzzVNCMessages(f *testing.F) {
	f.Add([]byte{keyEvent, 1, 0, 0, 0, 0, 0, 'a', updateRequest, 0, 17: 0})
	f.Add([]byte{setPixelFormat, 0, 0, 0, 16, 16, 1, 1, 255, 255, 14: 200, 20: updateRequest, 29: 0})
	f.Fuzz(func(t *testing.T, input []byte) {
		v := &viewer{terminal: newTerminal("$ "), format: defaultFormat}
		for r := bytes.NewReader(input); ; {
			if message, err := readMessage(r); err != nil || v.handle(message) != nil {
				return
			}
			require.LessOrEqual(t, len(v.update(v.terminal.snapshot().onScreen)), 16+4*width*height)
		}
	})
}
