package docs

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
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
	require.Regexp(t, "^make run .*\nmake test .*\n$", codeBlocks(readFile(t, "README.md"), "sh")[0])
	steps := tutorial.Parse(t, "README.md", readSection(t, "README.md", "Try the simulator"))
	require.Len(t, steps, 4)
	install, refusal, console, ui := steps[0], steps[1], steps[2], steps[3]
	shell := s.openTerminal(t)

	install.Ignore = regexp.MustCompile(`127\.0\.0\.1:\d+`)
	shell.Run(t, install)
	shell.RunWithExitCode(t, refusal, 1)
	console.Output = "...\nBooting from disk root...\n...\nguest login:\n"
	shell.Watch(t, console)
	ui.Output, ui.Ignore = "...\nhttp://127.0.0.1:1/login/#CODE\n", regexp.MustCompile(`:\d+|#\w+`)
	shell.Watch(t, ui)
}

// make test-lab-guides compares the guide with what a cluster prints.
func TestREADMEShowsAValidControlPlaneAndTheGuidesWaitingDrain(t *testing.T) {
	section := readSection(t, "README.md", "A control plane, and a drain that waits")
	require.NoError(t, yaml.UnmarshalStrict([]byte(codeBlocks(section, "yaml")[0]), &v1alpha1.VirtualizedControlPlane{}))

	command, output, _ := strings.Cut(strings.TrimPrefix(codeBlocks(section, "console")[0], "$ "), "\n")
	require.Contains(t, tutorial.Read(t, root+"/docs/guides/maintain-nodes.md"), tutorial.Step{Script: command + "\n", Output: output})
}

// followBanner leaves out the last command, which does not end.
func (s server) followBanner(t *testing.T) {
	commands := s.awaitOutput(t, `(?s)(  bin/kubevirt-redfish .*)  bin/kubevirt-redfish ui\n`)
	output := s.runScript(t, commands+"bin/kubevirt-redfish list -o wide")
	require.Regexp(t, `(?s)blank: started with the image.*\nprod-2 +On.*"PowerState":"On"`, output)
	require.NotRegexp(t, "warning:| Warning | Critical ", output)
	require.NotRegexp(t, `"(WARN|ERROR)"`, s.process.Text())
}
