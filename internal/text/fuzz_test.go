package text

import (
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

func FuzzExcerptIsShortAndPrintable(f *testing.F) {
	f.Add("a\x1b[2J\r\n\x9b\u202e b")
	f.Add("a" + strings.Repeat("ä", maxExcerptBytes))
	f.Fuzz(func(t *testing.T, s string) {
		excerpt := Excerpt(s)
		require.LessOrEqual(t, len(excerpt), maxExcerptBytes+len(Ellipsis))
		require.True(t, utf8.ValidString(excerpt))
		require.False(t, strings.ContainsFunc(excerpt, func(r rune) bool { return !unicode.IsPrint(r) }))
		require.Equal(t, excerpt, Printable(excerpt))
	})
}
