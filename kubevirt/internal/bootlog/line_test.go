package bootlog

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTailKeepsTheEndWithinBothLimits(t *testing.T) {
	const at = "2026-01-02T03:04:05Z "
	const log = at + "one\r\n" + at + "two\n" + at + "three"
	for _, limit := range []struct{ lines, bytes int }{{2, 100}, {100, 8}} {
		lines, err := Tail(strings.NewReader(log), limit.lines, limit.bytes)
		require.NoError(t, err)
		require.Equal(t, []string{"two", "three"}, lines)
	}
}
