package node

import (
	"encoding/binary"
	"image"
	"image/png"
	"io"
	"net/http"
	"slices"

	v1 "kubevirt.io/api/core/v1"
)

func (f *Fleet) serveScreenshot(w http.ResponseWriter, _ *http.Request, vmi *v1.VirtualMachineInstance) {
	w.Header().Set("Content-Type", "image/png")
	_ = png.Encode(w, f.renderScreen(vmi))
}

// serveVNC is a minimal RFB 3.8 server (RFC 6143): no authentication, raw encoding, the whole screen each time.
func (f *Fleet) serveVNC(w http.ResponseWriter, r *http.Request, vmi *v1.VirtualMachineInstance) {
	conn, err := upgrader.Upgrade(w, r, nil)
	if err != nil {
		return // Upgrade has written the error response
	}
	defer func() { _ = conn.Close() }()
	s := &rfb{s: &stream{Conn: conn}}
	s.handshake(vmi.Namespace + "/" + vmi.Name)
	for s.err == nil {
		s.handleMessage(func() *image.RGBA { return f.renderScreen(vmi) })
	}
}

// rfb is an RFB connection. After the first error, reads and writes do nothing.
type rfb struct {
	s   *stream
	err error
}

func (r *rfb) write(b ...byte) {
	if r.err == nil {
		_, r.err = r.s.Write(b)
	}
}

func (r *rfb) read(n int) []byte {
	b := make([]byte, n)
	if r.err == nil {
		_, r.err = io.ReadFull(r.s, b)
	}
	return b
}

func (r *rfb) handshake(name string) {
	r.write([]byte("RFB 003.008\n")...)
	r.read(12)
	r.write(1, 1) // one security type: None
	r.read(1)
	r.write(0, 0, 0, 0) // security result: OK
	r.read(1)
	format := []byte{32, 24, 0, 1, 0, 255, 0, 255, 0, 255, 16, 8, 0, 0, 0, 0}
	hello := append([]byte{width >> 8, width & 0xff, height >> 8, height & 0xff}, format...)
	hello = binary.BigEndian.AppendUint32(hello, uint32(len(name))) //nolint:gosec // a Kubernetes name
	r.write(append(hello, name...)...)
}

// handleMessage reads one client message and responds to framebuffer update requests.
func (r *rfb) handleMessage(screen func() *image.RGBA) {
	switch t := r.read(1)[0]; t {
	case 0: // SetPixelFormat
		r.read(19)
	case 2: // SetEncodings
		r.read(4 * int(binary.BigEndian.Uint16(r.read(3)[1:])))
	case 3: // FramebufferUpdateRequest
		r.read(9)
		update := []byte{0, 0, 0, 1, 0, 0, 0, 0, width >> 8, width & 0xff, height >> 8, height & 0xff, 0, 0, 0, 0}
		for pixel := range slices.Chunk(screen().Pix, 4) { // RGBA
			update = append(update, pixel[2], pixel[1], pixel[0], 0)
		}
		r.write(update...)
	case 4: // KeyEvent
		r.read(7)
	case 5: // PointerEvent
		r.read(5)
	case 6: // ClientCutText
		r.read(int(min(binary.BigEndian.Uint32(r.read(7)[3:]), 1<<20)))
	}
}
