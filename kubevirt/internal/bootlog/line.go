package bootlog

import (
	"bufio"
	"errors"
	"io"
	"slices"
	"strings"
	"time"
)

// Line is a line of a container's log. At is from the node's clock.
type Line struct {
	At   time.Time
	Text string
}

func (l Line) has(messages []string) bool {
	return slices.ContainsFunc(messages, func(message string) bool { return strings.Contains(l.Text, message) })
}

// maxLine bounds the memory for a guest that prints no line breaks.
const maxLine = 16 << 10

// Scan calls handle for each line of a log with timestamps, until the log ends. It splits very long lines.
func Scan(log io.Reader, handle func(Line)) error {
	reader := bufio.NewReaderSize(log, maxLine)
	var at time.Time
	for continued := false; ; {
		data, more, err := reader.ReadLine()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		text := string(data)
		if !continued {
			at, text = cutTimestamp(text)
		}
		if !at.IsZero() {
			handle(Line{at, text})
		}
		continued = more
	}
}

// Tail returns the text of a log's last lines, as many as fit both limits.
func Tail(log io.Reader, maxLines, maxBytes int) ([]string, error) {
	var lines []string
	size := 0
	err := Scan(log, func(line Line) {
		lines = append(lines, line.Text)
		size += len(line.Text)
		for len(lines) > maxLines || size > maxBytes {
			size -= len(lines[0])
			lines = lines[1:]
		}
	})
	return lines, err
}

// cutTimestamp returns the zero time for a line without one, such as an error message of the kubelet.
func cutTimestamp(line string) (time.Time, string) {
	stamp, text, _ := strings.Cut(line, " ")
	at, err := time.Parse(time.RFC3339Nano, stamp)
	if err != nil {
		return time.Time{}, line
	}
	return at, text
}
