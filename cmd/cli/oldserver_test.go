package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

const oldServerRefusal = "the server is too old: its version is 0.7.0 or earlier"

func TestNoCommandChangesAnythingThroughAnOldServer(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.isOld.Store(true)
	acceptAll := " --accept-risk ImageUnchecked," + strings.Join(text.Strings(risk.All()), ",")
	for command, uses := range changeThroughBMC {
		for _, arguments := range uses {
			line := command + " " + arguments
			t.Run(line, func(t *testing.T) {
				if command != "console" {
					line += acceptAll
				}
				out, exitCode := s.run(t, addresses{member: s.secure, installation: s.secure, flag: s.secure}, line)
				require.Zero(t, s.changes.Swap(0), out)
				require.Contains(t, out, oldServerRefusal)
				require.Equal(t, cmdutil.ExitFailure, exitCode)
			})
		}
	}
	for _, line := range []string{"power off vm/node-0 -n cp1", "console cp1.node-0", "ui --no-browser", "ui vm/node-0 -n cp1 --no-browser"} {
		t.Run(line+" without Kubernetes", func(t *testing.T) {
			f := variablesFor(s.secure.URL).withoutCluster(errConnected)
			require.Contains(t, requireLine(t, f, line, cmdutil.ExitFailure), oldServerRefusal)
			require.Zero(t, s.changes.Swap(0))
		})
	}
}

func TestAnOldServerCanBeRead(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.isOld.Store(true)
	for _, line := range []string{"list", "power status prod"} {
		out, exitCode := s.run(t, addresses{member: s.secure}, line)
		require.Equal(t, cmdutil.ExitOK, exitCode, out)
		require.Regexp(t, "prod-0 +Off", out)
		out = requireLine(t, variablesFor(s.secure.URL).withoutCluster(errConnected), line+" -n cp1", cmdutil.ExitOK)
		require.Regexp(t, "prod-0 +Off", out)
	}
	out, _ := s.run(t, addresses{member: s.secure}, "preflight -f -")
	require.Regexp(t, "NotChecked +bmc: Member prod-0: "+oldServerRefusal, out)
}
