package cli

import (
	"strings"
	"testing"

	"github.com/creack/pty"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

func TestEveryCommandHasAGroupAndExamplesWithItsFlags(t *testing.T) {
	for _, c := range newRoot(Streams{}, cmdutil.Factory{Env: noEnv}).Commands() {
		if c.Hidden && c.GroupID == "" || c.Name() == "version" {
			continue
		}
		require.NotEmpty(t, c.GroupID, c.Name())
		if c.HasSubCommands() {
			c = c.Commands()[0]
		}
		require.Contains(t, c.Example, c.CommandPath())
		for line := range strings.Lines(c.Example) {
			if words, ok := strings.CutPrefix(strings.TrimSpace(line), c.CommandPath()); ok {
				require.NoError(t, c.ParseFlags(strings.Fields(words)), line)
			}
		}
	}
}

func TestHelpPutsConnectionFlagsApartAndHidesWhatOnlyPodsRun(t *testing.T) {
	help := func(line string) string {
		var out strings.Builder
		require.Zero(t, Run(t.Context(), strings.Fields(line+" --help"), Streams{Out: &out, Err: &out}, cmdutil.Factory{Env: noEnv}))
		return out.String()
	}
	own, connection, _ := strings.Cut(help("boot"), "\nConnection flags:\n")
	for _, flag := range []string{" --kubeconfig FILE", " --bmc-url URL", " --ca-file FILE"} {
		require.NotContains(t, own, flag)
		require.Contains(t, connection, flag)
	}
	require.Contains(t, own, "--iso URL|FILE")
	own, _, _ = strings.Cut(help("snippets"), "\nConnection flags:\n")
	require.Contains(t, own, "--ca-file FILE", "it goes into the output")
	require.NotRegexp(t, `\n  (fsync-probe|controller) |--listen`, help(""))
	require.Contains(t, help("serve"), "--listen")
}

func TestYAMLOutputKeepsTextAsText(t *testing.T) {
	var out strings.Builder
	require.NoError(t, cmdutil.YAML.Write(&out, map[string]string{"a": "yes", "b": "0123", "c": "<x>: y"}, nil))
	require.Equal(t, []string{`a: "yes"`, `b: "0123"`, `c: '<x>: y'`, ""}, strings.Split(out.String(), "\n"))
}

func TestEveryFlagIsShownAndDescribedInSentences(t *testing.T) {
	for _, c := range newRoot(Streams{}, cmdutil.Factory{Env: noEnv}).Commands() {
		c.Flags().VisitAll(func(flag *pflag.Flag) {
			require.Regexp(t, `^[A-Z].*\.$`, flag.Usage, "%s --%s", c.Name(), flag.Name)
			isRefused := c.Name() == "ui" && flag.Name == "token-file"
			require.Equal(t, isRefused, flag.Hidden, "%s --%s", c.Name(), flag.Name)
		})
	}
}

func TestOnATerminalFlagsAreWrappedToItsWidth(t *testing.T) {
	terminal := openTerminal(t)
	require.NoError(t, pty.Setsize(terminal.device, &pty.Winsize{Rows: 24, Cols: 100}))
	require.Zero(t, Run(t.Context(), []string{"boot", "--help"}, Streams{Out: terminal.device, Err: terminal.device}, cmdutil.Factory{Env: noEnv}))
	terminal.screen.waitFor(t, "--verbose")
	_, flags, found := strings.Cut(terminal.screen.String(), "\nFlags:")
	require.True(t, found)
	require.NotRegexp(t, `[^\r\n]{101}`, flags)
}

func TestHelpShowsABooleanFlagWithoutAValue(t *testing.T) {
	for _, c := range append(newRoot(Streams{}, cmdutil.Factory{Env: noEnv}).Commands(), nil) {
		args := []string{"--help"}
		if c != nil {
			args = []string{c.Name(), "--help"}
		}
		var out strings.Builder
		require.Zero(t, Run(t.Context(), args, Streams{Out: &out, Err: &out}, cmdutil.Factory{Env: noEnv}))
		require.Contains(t, out.String(), "-h, --help  ", args)
		require.NotRegexp(t, `\[=true|\(default false\)`, out.String(), args)
	}
}
