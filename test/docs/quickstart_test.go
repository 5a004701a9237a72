package docs

import (
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

// openTerminal returns a shell with the banner's export lines, and with a kubeconfig that the commands must leave alone.
func (s server) openTerminal(t *testing.T) tutorial.Shell {
	t.Helper()
	require.NoError(t, os.WriteFile(s.Dir+"/kubeconfig", []byte(exampleKubeconfig), 0o600))
	shell := tutorial.Shell{Dir: s.Dir, Variables: s.Dir + "/variables", Env: s.With("KUBECONFIG=kubeconfig", "BROWSER=true").Env}
	shell.Run(t, tutorial.Step{Script: s.exports(t)})
	return shell
}

func (s server) followQuickStart(t *testing.T) {
	steps := tutorial.Parse(t, "README.md", readSection(t, "README.md", "Quick start"))
	require.Len(t, steps, 5)
	require.Regexp(t, "^make run ", steps[0].Script)
	install, refusal, console, ui := steps[1], steps[2], steps[3], steps[4]
	shell := s.openTerminal(t)

	install.Ignore = regexp.MustCompile(`127\.0\.0\.1:\d+`)
	shell.Run(t, install)
	shell.RunWithExitCode(t, refusal, 1)
	console.Output = "...\nBooting from disk root...\n...\nguest login:\n"
	shell.Watch(t, console)
	ui.Output, ui.Ignore = "...\nhttp://127.0.0.1:1/login/#CODE\n", regexp.MustCompile(`:\d+|#\w+`)
	shell.Watch(t, ui)
}

// followBanner leaves out the last command, which does not end.
func (s server) followBanner(t *testing.T) {
	commands := s.awaitOutput(t, `(?s)(  bin/kubevirt-redfish .*)  bin/kubevirt-redfish ui\n`)
	output := s.runScript(t, commands+"bin/kubevirt-redfish list -o wide")
	require.Regexp(t, `(?s)blank: started with the image.*\nprod-2 +On.*"PowerState":"On"`, output)
	require.NotRegexp(t, "warning:| Warning | Critical ", output)
	require.NotRegexp(t, `"(WARN|ERROR)"`, s.process.Text())
}
