package console

import (
	"strings"
	"sync"
	"unicode/utf8"
)

// historySize is how many bytes of output a Terminal keeps, at least.
const historySize = 32 << 10

const (
	erase = "\b \b"
	del   = 0x7f
)

// Terminal holds a guest's output and echoes its input. The zero value is ready to use, and it is safe for concurrent
// use.
type Terminal struct {
	mu         sync.Mutex
	history    []byte // append-only, so that readers can keep a slice
	dropped    int    // bytes of output before history
	clearedAt  int    // bytes of output before the screen was last cleared
	prompt     string // the guest's unfinished last line
	typed      int    // columns echoed after the prompt
	responsive bool
	closed     bool
	changed    chan struct{} // nil while nobody waits

	serial, vnc slot
}

// Update prints the guest's new output, if any, and sets whether input is echoed or discarded. A form feed in the
// output clears the screen, and is not sent to the serial console.
func (t *Terminal) Update(output string, responsive bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.responsive = responsive
	if output == "" || t.closed {
		return
	}
	t.prompt, t.typed = output[strings.LastIndexAny(output, "\n\f")+1:], 0
	for i, page := range strings.Split(output, "\f") {
		if i > 0 {
			t.clearedAt = t.dropped + len(t.history)
		}
		t.write(strings.ReplaceAll(page, "\n", "\r\n"))
	}
}

// Close ends all connections once they have sent the remaining output.
func (t *Terminal) Close() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.closed = true
	t.notify()
}

// input echoes keys like a terminal in canonical mode. Enter repeats the prompt.
func (t *Terminal) input(keys ...byte) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.responsive || t.closed {
		return
	}
	for _, key := range keys {
		t.write(t.echo(key))
	}
}

func (t *Terminal) echo(key byte) string {
	switch {
	case key == '\r' || key == '\n':
		t.typed = 0
		return "\r\n" + t.prompt
	case key == '\b' || key == del:
		if t.typed == 0 {
			return ""
		}
		t.typed--
		return erase
	case key < ' ':
		t.typed += 2
		return string([]byte{'^', key + '@'})
	case utf8.RuneStart(key):
		t.typed++
	}
	return string([]byte{key})
}

func (t *Terminal) write(text string) {
	if excess := len(t.history) - historySize; excess > historySize {
		t.history, t.dropped = t.history[excess:], t.dropped+excess
	}
	t.history = append(t.history, text...)
	t.notify()
}

func (t *Terminal) notify() {
	if t.changed != nil {
		close(t.changed)
		t.changed = nil
	}
}

// snapshot is a Terminal's output at one moment.
type snapshot struct {
	history  []byte
	onScreen []byte // the end of history, since the screen was last cleared
	dropped  int
	closed   bool
	changed  <-chan struct{} // closed when the snapshot is out of date
}

func (t *Terminal) snapshot() snapshot {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.changed == nil {
		t.changed = make(chan struct{})
	}
	onScreen := t.history[max(0, t.clearedAt-t.dropped):]
	return snapshot{history: t.history, onScreen: onScreen, dropped: t.dropped, closed: t.closed, changed: t.changed}
}
