package cli

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

// refusals has what the commands say about a server that lacks each property.
var refusals = map[string]string{
	"Risks":      "no change is sent to this server, because it does not publish the risks of a change; upgrade it",
	"UID":        "no change is sent to this server, because it does not publish the VM's UID; upgrade it",
	"Activities": "no change is sent to this server, because it does not publish the changes that are under way; upgrade it",
}

func TestNoCommandChangesAnythingThroughAServerWithoutRisks(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	acceptAll := " --accept-risk ImageUnchecked," + strings.Join(text.Strings(risk.All()), ",")
	for property, refusal := range refusals {
		s.omitted.Store(property)
		for command, uses := range changeThroughBMC {
			for _, arguments := range uses {
				line := command + " " + arguments
				t.Run(property+"/"+line, func(t *testing.T) {
					if command != "console" {
						line += acceptAll
					}
					out, exitCode := s.run(t, addresses{member: s.secure, installation: s.secure, flag: s.secure}, line)
					require.Zero(t, s.changes.Swap(0), out)
					require.Contains(t, out, refusal)
					require.Equal(t, cmdutil.ExitFailure, exitCode)
				})
			}
		}
		t.Run(property+"/without Kubernetes", func(t *testing.T) {
			f := variablesFor(s.secure.URL).withoutCluster(errConnected)
			require.Contains(t, requireLine(t, f, "power off vm/node-0 -n cp1", cmdutil.ExitFailure), refusal)
			require.Zero(t, s.changes.Swap(0))
		})
	}
}

func TestAServerWithoutRisksCanBeRead(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for property, refusal := range refusals {
		s.omitted.Store(property)
		for _, line := range []string{"list", "power status prod"} {
			out, exitCode := s.run(t, addresses{member: s.secure}, line)
			require.Equal(t, cmdutil.ExitOK, exitCode, out)
			require.Regexp(t, "prod-0 +Off", out)
			out = requireLine(t, variablesFor(s.secure.URL).withoutCluster(errConnected), line+" -n cp1", cmdutil.ExitOK)
			require.Regexp(t, "prod-0 +Off", out)
		}
		out, _ := s.run(t, addresses{member: s.secure}, "preflight -f -")
		require.Regexp(t, "NotChecked +bmc: Member prod-0: "+refusal, out)
	}
}

func TestUIOnlyViewsAServerWithoutRisks(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for _, line := range []string{"ui", "ui vm/node-0 -n cp1"} {
		for omitted, want := range map[string]string{"Risks": refusals["Risks"], "nothing": changeArrived} {
			t.Run(line+" without "+omitted, func(t *testing.T) {
				s.omitted.Store(omitted)
				r := startLine(t, variablesFor(s.secure.URL).withoutCluster(errConnected), line+" --no-browser")
				r.out.waitFor(t, "/login/#")
				proxy := e2e.Client{URL: regexp.MustCompile(`http://[\d.:]+`).FindString(r.out.String()), HTTP: http.DefaultClient}
				send := func(request string) string {
					response, err := proxy.Send(t.Context(), e2e.BasicHeader(e2e.Admin), request, nil)
					require.NoError(t, err)
					return response.Text
				}
				require.Contains(t, send("GET "+systems+"cp1.node-0"), `"PowerState"`)
				require.Empty(t, send("POST "+sessions))
				require.Contains(t, send("POST "+systems+"cp1.node-0/Actions/ComputerSystem.Reset"), want)
				require.Equal(t, want == changeArrived, s.changes.Swap(0) > 0)
				require.Equal(t, want != changeArrived, strings.Contains(r.out.String(), "warning: "+refusals["Risks"]))
			})
		}
	}
}
