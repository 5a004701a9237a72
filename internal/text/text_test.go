package text

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPrintableLeavesNothingThatATerminalInterprets(t *testing.T) {
	for input, want := range map[string]string{
		"plain,  with grün": "plain,  with grün",
		"a\x1b[2Jb":         "a [2Jb",
		"a:\r\n    b\n":     "a: b",
		"a\x9b2Jb":          "a 2Jb",
		"a\u009bb\u202ec":   "a b c",
		"\t":                "",
	} {
		require.Equal(t, want, Printable(input))
	}
}

func TestLimitsNeverSplitACharacter(t *testing.T) {
	require.Equal(t, "grün", Truncate("grün", 5))
	require.Equal(t, "gr…", Truncate("grün", 3))
	require.Equal(t, "gr", Prefix("grün", 3))
	require.Equal(t, "a "+strings.Repeat("ü", 149)+"…", Excerpt("a\n"+strings.Repeat("ü", 200)))
}

func TestJoinCountsWhatItLeavesOut(t *testing.T) {
	items := []string{"a", "b", "c"}
	require.Equal(t, "a, and 2 more", Join(items, ", ", 1))
	require.Equal(t, "a, b, c", Join(items, ", ", 3))
}
