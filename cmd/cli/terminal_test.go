package cli

import (
	"context"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/creack/pty"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

type pseudoTerminal struct {
	// device is the program's end.
	device   *os.File
	keyboard io.Writer
	screen   *transcript
}

func openTerminal(t *testing.T) pseudoTerminal {
	t.Helper()
	user, device, err := pty.Open()
	require.NoError(t, err)
	t.Cleanup(func() { _, _ = user.Close(), device.Close() })
	screen := &transcript{}
	go func() { _, _ = io.Copy(screen, user) }()
	return pseudoTerminal{device: device, keyboard: user, screen: screen}
}

// startOnTerminal runs a command with all its streams on a pseudo-terminal.
func startOnTerminal(t *testing.T, f cmdutil.Factory, line string) (keyboard io.Writer, screen *transcript, exitCode <-chan int) {
	t.Helper()
	terminal := openTerminal(t)
	code := make(chan int, 1)
	go func() {
		code <- Run(t.Context(), strings.Fields(line), Streams{In: terminal.device, Out: terminal.device, Err: terminal.device}, f)
	}()
	return terminal.keyboard, terminal.screen, code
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
		screen.waitFor(t, "Continue? [y/N] ")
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

func TestOnATerminalTheSimulatorLogsNoRequestsUnlessAsked(t *testing.T) {
	// The server stores its certificate in the user's configuration directory.
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	for name, c := range map[string]struct {
		env                variables
		isTerminal, isLoud bool
	}{
		"terminal":          {nil, true, false},
		"LOG_LEVEL":         {variables{"LOG_LEVEL": "info"}, true, true},
		"REDFISH_LOG_LEVEL": {variables{"REDFISH_LOG_LEVEL": "info"}, true, true},
		"pipe":              {nil, false, true},
	} {
		t.Run(name, func(t *testing.T) {
			screen := &transcript{}
			var out io.Writer = screen
			if c.isTerminal {
				terminal := openTerminal(t)
				out, screen = terminal.device, terminal.screen
			}
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			code := make(chan int, 1)
			go func() {
				args := strings.Fields("serve --simulate --listen 127.0.0.1:0 --metrics-listen 127.0.0.1:0")
				code <- Run(ctx, args, Streams{Out: out, Err: out}, cmdutil.Factory{Env: c.env.lookup})
			}()
			screen.waitFor(t, "power status prod")
			interrupt()
			require.Zero(t, <-code)
			_, _ = io.WriteString(out, "the end")
			screen.waitFor(t, "the end")
			require.Equal(t, c.isLoud, strings.Contains(screen.String(), `"level":"INFO"`), screen.String())
			require.Equal(t, !c.isLoud, strings.Contains(screen.String(), "LOG_LEVEL=info"), screen.String())
		})
	}
}
