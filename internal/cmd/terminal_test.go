package cmd

import (
	"io"
	"strings"
	"testing"

	"github.com/creack/pty"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

// startOnTerminal runs a command with all its streams on a pseudo-terminal.
func startOnTerminal(t *testing.T, f cmdutil.Factory, line string) (keyboard io.Writer, screen *transcript, exitCode <-chan int) {
	t.Helper()
	user, terminal, err := pty.Open()
	require.NoError(t, err)
	t.Cleanup(func() { _, _ = user.Close(), terminal.Close() })
	screen = &transcript{}
	go func() { _, _ = io.Copy(screen, user) }()
	code := make(chan int, 1)
	go func() {
		code <- Run(t.Context(), strings.Fields(line), Streams{In: terminal, Out: terminal, Err: terminal}, f)
	}()
	return user, screen, code
}

func TestOnATerminalEnterDeclinesARiskAndYesAcceptsIt(t *testing.T) {
	t.Parallel()
	p, _ := startServer(t)
	f := variablesFor(p.URL).withoutCluster(errConnected)
	boot := "boot cp1.node-1 --iso " + serveLiveImage(t)
	for _, c := range []struct {
		answer, want string
		code         int
	}{{"\n", "nothing was changed", cmdutil.ExitFailure}, {"y\n", "node-1: started with the image", cmdutil.ExitOK}} {
		keyboard, screen, exitCode := startOnTerminal(t, f, boot)
		screen.waitFor(t, "Overwrite any data on the disks? [y/N] ")
		_, err := io.WriteString(keyboard, c.answer)
		require.NoError(t, err)
		screen.waitFor(t, c.want)
		require.Equal(t, c.code, <-exitCode)
		require.Equal(t, 1, strings.Count(screen.String(), "The disks may contain data"))
	}
}

func TestOnATerminalWithoutArgumentsOrAConfigurationTheHelpIsPrinted(t *testing.T) {
	_, screen, exitCode := startOnTerminal(t, cmdutil.Factory{Env: noEnv}, "")
	screen.waitFor(t, "Use VMs:")
	require.Zero(t, <-exitCode)
}
