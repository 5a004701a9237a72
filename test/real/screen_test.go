package real

import (
	"bytes"
	"encoding/binary"
	"image"
	"image/color"
	"image/png"
	"slices"

	"github.com/stretchr/testify/require"
)

// vnc is as much of an RFB client (RFC 6143) as it takes to read a screen.
type vnc struct {
	*socket
	screen *image.RGBA
}

const (
	rfbVersion     = "RFB 003.008\n"
	rfbNoSecurity  = "\x01"
	rfbRaw         = 0
	rfbDesktopSize = -223
	// rfbSetPixelFormat asks for the bytes red, green, blue and one that is unused.
	rfbSetPixelFormat = "\x00\x00\x00\x00" + "\x20\x18\x00\x01" + "\x00\xff\x00\xff\x00\xff" + "\x00\x08\x10" + "\x00\x00\x00"
	// rfbSetEncodings lists rfbRaw and rfbDesktopSize.
	rfbSetEncodings = "\x02\x00\x00\x02" + "\x00\x00\x00\x00" + "\xff\xff\xff\x21"
	// rfbRequestUpdate asks for the whole screen.
	rfbRequestUpdate = "\x03\x00" + "\x00\x00\x00\x00" + "\xff\xff\xff\xff"
)

// startVNC makes the handshake.
func startVNC(s *socket) *vnc {
	s.t.Helper()
	c := &vnc{socket: s}
	require.Equal(s.t, rfbVersion, string(c.take(len(rfbVersion))))
	c.send(rfbVersion)
	require.Contains(s.t, string(c.take(c.number(1))), rfbNoSecurity)
	c.send(rfbNoSecurity)
	require.Zero(s.t, c.number(4), "security result")
	c.send("\x01") // shared
	c.screen = image.NewRGBA(image.Rect(0, 0, c.number(2), c.number(2)))
	c.take(16)          // pixel format
	c.take(c.number(4)) // name
	c.send(rfbSetPixelFormat + rfbSetEncodings)
	return c
}

// number reads a big-endian integer, which is signed if it has four bytes.
func (c *vnc) number(size int) int {
	return int(int32(binary.BigEndian.Uint32(append(make([]byte, 4-size), c.take(size)...))))
}

// readScreen requests and applies one update.
func (c *vnc) readScreen() image.Image {
	c.t.Helper()
	c.send(rfbRequestUpdate)
	require.Zero(c.t, c.take(2)[0], "message type")
	for range c.number(2) {
		left, top, width, height, encoding := c.number(2), c.number(2), c.number(2), c.number(2), c.number(4)
		if encoding == rfbDesktopSize {
			c.screen = image.NewRGBA(image.Rect(0, 0, width, height))
			continue
		}
		require.Equal(c.t, rfbRaw, encoding)
		for y := range height {
			copy(c.screen.Pix[c.screen.PixOffset(left, top+y):], c.take(4*width))
		}
	}
	return c.screen
}

// readScreenshot decodes the next message.
func (s *socket) readScreenshot() image.Image {
	s.t.Helper()
	screen, err := png.Decode(bytes.NewReader(s.receive()))
	require.NoError(s.t, err)
	return screen
}

// VGA's text mode has 25 rows of cells of 9 by 16 pixels.
const rows, cellWidth, cellHeight = 25, 9, 16

// glyph has the lit pixels of a cell.
type glyph [cellHeight][cellWidth]bool

func glyphAt(screen image.Image, column, row int) (g glyph) {
	for y := range cellHeight {
		for x := range cellWidth {
			g[y][x] = color.GrayModel.Convert(screen.At(column*cellWidth+x, row*cellHeight+y)).(color.Gray).Y > 0x40
		}
	}
	return g
}

// showsLines reports whether each text starts a row of a screen in text mode. It needs no font: spaces must be blank,
// and two cells must look the same exactly if their characters are the same, within and across the texts.
func showsLines(screen image.Image, texts ...string) bool {
	return matchLines(screen, texts, " ", []glyph{{}})
}

// matchLines continues from characters whose glyphs are known.
func matchLines(screen image.Image, texts []string, characters string, glyphs []glyph) bool {
	if len(texts) == 0 {
		return true
	}
	characters += texts[0]
	for row := range rows {
		seen := slices.Clone(glyphs)
		for column := range len(texts[0]) {
			seen = append(seen, glyphAt(screen, column, row))
		}
		if slices.Equal(firstIndexes(seen), firstIndexes([]byte(characters))) && matchLines(screen, texts[1:], characters, seen) {
			return true
		}
	}
	return false
}

// firstIndexes replaces each item with the index of its first occurrence.
func firstIndexes[T comparable](items []T) (indexes []int) {
	for _, item := range items {
		indexes = append(indexes, slices.Index(items, item))
	}
	return indexes
}
