package console

import (
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"
)

// LogContainer is the container of a launcher pod whose log is the guest's serial output.
const LogContainer = "guest-console-log"

// maxLogLines bounds the log of a guest in a boot loop. A full log starts anew, as after a rotation.
const maxLogLines = 10_000

// Log is the log of [LogContainer]. The zero value is ready to use, and it is safe for concurrent use.
type Log struct {
	mu      sync.Mutex
	lines   []logLine // append-only, so that readers can keep a slice
	rotated int       // lines before those
	// unfinished is the text after the last line end. KubeVirt logs whole lines only.
	unfinished string
	closed     bool
	changed    chan struct{} // nil while nobody waits
}

type logLine struct {
	at   time.Time
	text string
}

// Append adds the text that the guest has written.
func (l *Log) Append(now time.Time, text string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	text, l.unfinished = l.unfinished+text, ""
	for line := range strings.Lines(text) {
		if !strings.HasSuffix(line, "\n") {
			l.unfinished = line
			return
		}
		if len(l.lines) == maxLogLines {
			l.lines = nil
			l.rotated += maxLogLines
		}
		l.lines = append(l.lines, logLine{now, line})
		l.notify()
	}
}

// Close ends the requests that follow the log.
func (l *Log) Close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.closed = true
	l.notify()
}

func (l *Log) notify() {
	if l.changed != nil {
		close(l.changed)
		l.changed = nil
	}
}

// readFrom returns the lines from an offset, the offset after them, and a channel that is closed when there is more. The
// channel is nil once the log is closed.
func (l *Log) readFrom(offset int) ([]logLine, int, <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.changed == nil && !l.closed {
		l.changed = make(chan struct{})
	}
	return l.lines[max(offset-l.rotated, 0):], l.rotated + len(l.lines), l.changed
}

// Serve responds like a kubelet, to the parameters follow, timestamps and sinceSeconds. now is the node's time.
func (l *Log) Serve(w http.ResponseWriter, r *http.Request, now time.Time) {
	query := r.URL.Query()
	var since time.Time
	if seconds, err := strconv.Atoi(query.Get("sinceSeconds")); err == nil {
		since = now.Add(-time.Duration(seconds) * time.Second)
	}
	w.Header().Set("Content-Type", "text/plain")
	for offset := 0; ; {
		lines, next, changed := l.readFrom(offset)
		writeLines(w, lines, since, query.Get("timestamps") == "true")
		if query.Get("follow") != "true" || changed == nil || http.NewResponseController(w).Flush() != nil {
			return
		}
		select {
		case <-changed:
			offset = next
		case <-r.Context().Done():
			return
		}
	}
}

// writeLines ignores errors, which the flush that follows reports too.
func writeLines(w io.Writer, lines []logLine, since time.Time, timestamps bool) {
	for _, line := range lines {
		if line.at.Before(since) {
			continue
		}
		if timestamps {
			_, _ = io.WriteString(w, line.at.UTC().Format(time.RFC3339Nano)+" ")
		}
		_, _ = io.WriteString(w, line.text)
	}
}
