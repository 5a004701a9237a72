package upload

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"golang.org/x/term"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const (
	barWidth       = 20
	redrawInterval = 100 * time.Millisecond
	// plainStep is the percentage between two lines of a log.
	plainStep = 25
	clearLine = "\r\x1b[K"
)

// Progress shows how much has been sent: as a bar on a terminal, and otherwise as a line for each quarter. It prints
// nothing before the first Set, and is safe for concurrent use.
type Progress struct {
	out   io.Writer
	label string
	total int64
	// columns returns the terminal's width. It is nil if out is no terminal.
	columns func() int

	mu      sync.Mutex
	sent    int64
	started time.Time
	drawn   time.Time // zero unless the cursor is at the end of a bar
	logged  int64     // percent
	closed  bool
}

// NewProgress returns a display for total bytes, with a label such as "uploading agent.iso".
func NewProgress(out io.Writer, label string, total int64) *Progress {
	p := &Progress{out: out, label: text.Printable(label), total: max(total, 1)}
	if file, ok := out.(*os.File); ok && term.IsTerminal(int(file.Fd())) {
		p.columns = func() int {
			width, _, err := term.GetSize(int(file.Fd()))
			if err != nil || width == 0 {
				return 80
			}
			return width
		}
	}
	return p
}

// Set reports the bytes sent so far. A smaller number than before means that the upload has started again.
func (p *Progress) Set(sent int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	sent = min(max(sent, 0), p.total)
	if p.closed || sent == p.sent {
		return
	}
	if p.started.IsZero() || sent < p.sent {
		p.started = time.Now()
	}
	p.sent = sent
	if p.columns == nil {
		p.log()
		return
	}
	if sent == p.total || time.Since(p.drawn) >= redrawInterval {
		_, _ = io.WriteString(p.out, clearLine+p.bar())
		p.drawn = time.Now()
	}
	if sent == p.total {
		p.endLine()
	}
}

// Write prints whole lines in place of the bar, which the next Set draws again below them.
func (p *Progress) Write(lines []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.drawn.IsZero() {
		_, _ = io.WriteString(p.out, clearLine)
		p.drawn = time.Time{}
	}
	return p.out.Write(lines)
}

// Close ends the line of an unfinished bar. Later calls of Set do nothing.
func (p *Progress) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closed = true
	p.endLine()
}

func (p *Progress) endLine() {
	if !p.drawn.IsZero() {
		_, _ = io.WriteString(p.out, "\n")
		p.drawn = time.Time{}
	}
}

func (p *Progress) log() {
	reached := p.sent * 100 / p.total / plainStep * plainStep
	if reached > p.logged {
		_, _ = fmt.Fprintf(p.out, "%s: %d%% of %s\n", p.label, reached, formatBytes(p.total))
	}
	p.logged = reached
}

// bar fits the terminal, because a line that wraps cannot be redrawn. No character has more columns than bytes.
func (p *Progress) bar() string {
	filled := strings.Repeat("=", int(p.sent*barWidth/p.total))
	figures := fmt.Sprintf(" %3d%% [%-*s] %s", p.sent*100/p.total, barWidth, filled, formatBytes(p.total))
	width := p.columns() - 1
	const estimateWidth = len(", 59m59s left")
	line := text.Truncate(p.label, max(width-len(figures)-estimateWidth-len(text.Ellipsis), 0)) + figures
	if elapsed := time.Since(p.started); elapsed >= time.Second && p.sent > 0 && p.sent < p.total {
		left := time.Duration(float64(elapsed) * float64(p.total-p.sent) / float64(p.sent))
		line += fmt.Sprintf(", %s left", left.Round(time.Second))
	}
	return text.Prefix(line, width)
}

func formatBytes(n int64) string {
	switch {
	case n >= 1<<30:
		return fmt.Sprintf("%.1f GiB", float64(n)/(1<<30))
	case n >= 1<<20:
		return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20))
	}
	return fmt.Sprintf("%.1f KiB", float64(n)/(1<<10))
}
