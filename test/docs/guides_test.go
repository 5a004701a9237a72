package docs

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// make test-lab-guides runs the commands. This keeps the outline without a lab.
func TestGuidesLeadFromTheChartToAConnectedAndEjectedCluster(t *testing.T) {
	for _, page := range []string{"agent.md", "ipi.md", "ztp.md"} {
		t.Run(page, func(t *testing.T) {
			const common = "docs/installers/openshift.md"
			install := readSection(t, "docs/installers/"+page, "Install")
			require.Contains(t, install, "(openshift.md#finish-the-installation)")
			steps := readSection(t, common, "Install the chart") + readSection(t, common, "Create the members") +
				install + readSection(t, common, "Finish the installation")
			commands := findAll(`(?m)^ *(?:helm|kubevirt-redfish) (upgrade|preflight|snippets|connect|eject) `, strings.Join(codeBlocks(steps, "sh"), ""))
			require.Equal(t, []string{"upgrade", "preflight", "snippets", "connect", "eject"}, commands)
		})
	}
}

func TestMembersAreInTheAgentsISOAfterTenCommands(t *testing.T) {
	prepare, _, _ := strings.Cut(readFile(t, "docs/installers/openshift.md"), "\n## Finish the installation")
	script := strings.Join(codeBlocks(prepare+readSection(t, "docs/installers/agent.md", "Install"), "sh"), "")
	before, _, found := strings.Cut(strings.ReplaceAll(script, "\\\n", ""), "kubevirt-redfish boot ")
	require.True(t, found)
	require.LessOrEqual(t, strings.Count(before, "\n")+1, 10, before)
}

// Nothing of ours fails without these steps, so only the manual can tell users about them.
func TestProceduresNameWhatMetal3NeedsOrUndoes(t *testing.T) {
	for name, c := range map[string]struct{ page, section, want string }{
		"a stopped member is started again":  {"docs/guides/replace-member.md", "Replace a member of any other cluster", "`online: false`"},
		"a rotated password is copied":       {"docs/guides/rotate-credentials.md", "A member's BMC login", "`snippets --secrets-only`"},
		"subscriptions need another login":   {"docs/installers/metal3.md", "Problems", "`BMCEventSubscription`"},
		"an added host is used by a Machine": {"docs/installers/openshift.md", "Install a new member", "kind: Machine\n"},
	} {
		t.Run(name, func(t *testing.T) { require.Contains(t, readSection(t, c.page, c.section), c.want) })
	}
}
