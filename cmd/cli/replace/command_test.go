package replace

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

func TestOnlyTheMembersNameConfirmsAReplacement(t *testing.T) {
	ask := func(ctx context.Context, in io.Reader) error {
		var cmd cobra.Command
		cmd.SetIn(in)
		cmd.SetErr(io.Discard)
		return askForNames(ctx, &cmd, "prod-0")
	}
	require.NoError(t, ask(t.Context(), strings.NewReader("prod-0\r\n")))
	for _, answer := range []string{"", "\n", "yes\n", "prod-1\n"} {
		require.ErrorContains(t, ask(t.Context(), strings.NewReader(answer)), "not confirmed")
	}

	silent, keyboard := io.Pipe()
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	require.ErrorIs(t, ask(interrupted, silent), context.Canceled)
	require.NoError(t, keyboard.Close())
}
