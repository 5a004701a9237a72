package redfish

import (
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

var historyLines = map[string]string{
	"[\x1b[0;32m  OK  \x1b[0m] grüß\t<b>\r":        "[  OK  ] grüß\t<b>",
	"a\x1b[6n\x1b[>c\x1bZ\x05b":                    "ab",
	"a\x1b]11;?\ab\x1bP$qm\x1b\\c":                 "abc",
	"\x1bc\x1b[2J\x1b[01;01Hfirst\x1b[2;1Hsecond":  "first\nsecond",
	"waiting for a job\r\x1b[Kdone":                "done",
	"\blx\b \bs":                                   "ls",
	"nested \x1b\x1b[m[6n, 8-bit \u009b6n, \x9b6n": "nested [6n, 8-bit 6n, \ufffd6n",
}

func TestSerialHistoryIsPlainText(t *testing.T) {
	for line, want := range historyLines {
		require.Equal(t, want, plainText(line))
	}
}

func FuzzSerialHistoryCannotQueryATerminal(f *testing.F) {
	for line := range historyLines {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		plain := plainText(line)
		require.True(t, utf8.ValidString(plain))
		require.False(t, strings.ContainsFunc(plain, func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' }))
	})
}
