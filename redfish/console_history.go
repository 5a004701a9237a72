package redfish

import (
	"context"
	"net/http"
	"regexp"
	"strings"
	"unicode"
)

var (
	mediaText  = []string{"text/plain", "text/*", "*/*"}
	headerText = []string{"text/plain; charset=utf-8"}
)

// serveSerialHistory sends what the guest has printed. That can include secrets, so it is authorized and audited like
// the console.
func serveSerialHistory(req *request) error {
	req.auditAction()
	m, err := req.authorizeConsole(SerialConsole)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(req.r.Context(), writeTimeout)
	defer cancel()
	lines, err := m.SerialHistory(ctx)
	if err != nil {
		return err
	}
	req.change = &acceptedChange{reason: reasonConsoleHistoryRead, text: "read the history of the " + string(SerialConsole), console: SerialConsole}
	var body []byte
	for _, line := range lines {
		body = append(body, plainText(line)+"\n"...)
	}
	req.Header().Set("Cache-Control", "no-store")
	req.Header().Set("X-Content-Type-Options", "nosniff")
	req.send(http.StatusOK, headerText, body)
	return nil
}

var (
	// cursorJump is how firmware and menus begin a row.
	cursorJump = regexp.MustCompile(`\x1b\[[0-9;]*[Hf]`)
	// escapeSequence matches a control sequence, a control string or another escape sequence of ECMA-48.
	escapeSequence = regexp.MustCompile(`\x1b(\[[0-?]*[ -/]*[@-~]|[\]PX^_][^\a\x1b]*|[ -/]*[0-~])`)
)

// plainText reduces a line of a terminal's output to text whose only control characters are tabs and line feeds. A
// terminal would answer a replayed query, and the guest would take that answer for input.
func plainText(line string) string {
	var rows []string
	for _, part := range cursorJump.Split(line, -1) {
		if row := overtype(escapeSequence.ReplaceAllString(part, "")); row != "" {
			rows = append(rows, row)
		}
	}
	return strings.Join(rows, "\n")
}

// overtype applies carriage returns and backspaces, and drops the other control characters except tabs.
func overtype(output string) string {
	var row []rune
	column := 0
	for _, char := range output {
		switch {
		case char == '\r':
			column = 0
		case char == '\b':
			column = max(column-1, 0)
		case char == '\t' || !unicode.IsControl(char):
			row = append(row[:column], char) // programs erase the rest of a row that they draw again
			column++
		}
	}
	return string(row)
}
