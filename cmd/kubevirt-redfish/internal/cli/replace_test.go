package cli

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

func TestReplaceValidatesArgumentsBeforeConnecting(t *testing.T) {
	const replace = "replace prod-0 --iso http://images.test/a.iso "
	for line, want := range map[string]string{
		"replace":                      "one member's VM",
		"replace prod-0 prod-1":        "one member's VM",
		"replace prod-0 --iso a.iso":   "serve a local file over HTTP",
		"replace prod-0 --iso=":        "--iso is required",
		"replace prod-0 --insecure":    "--iso is required",
		"replace prod-0 --timeout 0":   "must be positive",
		replace + "--bmc-url bmc.test": "--bmc-url",
		replace + "--ca-file doc.go":   "no PEM certificate",
	} {
		var stderr strings.Builder
		require.Equal(t, ExitUsage, Run(t.Context(), strings.Fields(line), Streams{Err: &stderr}, Commands{}), line)
		require.Contains(t, stderr.String(), want)
	}
}

func TestOnlyTheMembersNameConfirmsAReplacement(t *testing.T) {
	ask := func(ctx context.Context, in io.Reader) error {
		var cmd cobra.Command
		cmd.SetIn(in)
		cmd.SetErr(io.Discard)
		return askForName(ctx, &cmd, "prod-0")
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
