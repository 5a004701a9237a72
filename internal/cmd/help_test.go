package cmd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

func TestEveryCommandHasAGroupAndExamplesWithItsFlags(t *testing.T) {
	for _, c := range newRoot(Streams{}, cmdutil.Factory{Env: noEnv}).Commands() {
		if c.Hidden || c.Name() == "version" {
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

func TestYAMLOutputKeepsTextAsText(t *testing.T) {
	var out strings.Builder
	require.NoError(t, cmdutil.YAML.Write(&out, map[string]string{"a": "yes", "b": "0123", "c": "<x>: y"}, nil))
	require.Equal(t, []string{`a: "yes"`, `b: "0123"`, `c: '<x>: y'`, ""}, strings.Split(out.String(), "\n"))
}
