package console

import (
	"image"
	"image/color"
	"image/png"
	"net/http"

	"golang.org/x/image/font"
	"golang.org/x/image/font/inconsolata"
	"golang.org/x/image/math/fixed"
)

// The screen is in text mode, with characters of 8 by 16 pixels.
const (
	columns, rows = 80, 25
	rowHeight     = 16
	width, height = columns * 8, rows * rowHeight
)

// screen is the visible text, top row first.
type screen [rows]string

// ServeScreenshot responds with a PNG image of the screen.
func (t *Terminal) ServeScreenshot(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "image/png")
	_ = png.Encode(w, layOut(t.snapshot().onScreen).draw()) // fails only if the client has left
}

// layOut wraps and scrolls output, and appends a cursor.
func layOut(output []byte) *screen {
	var lines []string
	var line []rune
	for _, r := range string(output) + "_" {
		switch {
		case r == '\r':
		case r == '\b':
			line = line[:max(0, len(line)-1)]
		case r == '\n':
			lines, line = append(lines, string(line)), nil
		case len(line) == columns:
			lines, line = append(lines, string(line)), []rune{r}
		default:
			line = append(line, r)
		}
	}
	lines = append(lines, string(line))
	var s screen
	copy(s[:], lines[max(0, len(lines)-rows):])
	return &s
}

func (s *screen) draw() *image.Gray {
	picture := image.NewGray(image.Rect(0, 0, width, height))
	face := inconsolata.Regular8x16
	pen := font.Drawer{Dst: picture, Src: image.NewUniform(color.Gray{Y: 0xe0}), Face: face}
	for i, line := range s {
		pen.Dot = fixed.P(0, (i+1)*rowHeight-face.Descent)
		pen.DrawString(line)
	}
	return picture
}
