package text

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLongMessageLosesTextButNotItsCommand(t *testing.T) {
	const remedy = "; if it is dead, run `fence a`"
	long := strings.Repeat("x", 100)
	for message, want := range map[string]string{
		"short" + remedy:    "short" + remedy,
		long + remedy:       long[:20] + Ellipsis + remedy,
		long + " `fence a`": long[:41] + Ellipsis + "`fence a`",
		long:                long[:50] + Ellipsis,
		"`" + long + "`":    "`" + long[:49] + Ellipsis,
	} {
		require.Equal(t, want, Shorten(message, 50))
	}
}

func TestJoinedMessagesHaveOneCommandAtTheEnd(t *testing.T) {
	require.Equal(t, "a; b", JoinMessages("a", "", "b"))
	joined := JoinMessages("a is lost; run `fence a`", "b is lost; run `fence b`", "drains wait")
	require.Equal(t, "b is lost; drains wait; a is lost; run `fence a`", joined)
	require.Equal(t, "b is lost; drains wait; a is lost; run fence a", Unquoted(joined))
	require.Equal(t, "a `b` c", Unquoted("a `b` c"))
}
