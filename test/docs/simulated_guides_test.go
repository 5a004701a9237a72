package docs

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

// followSimulatedGuides gives each guide its own simulator, so that one can be skipped for a missing tool.
func followSimulatedGuides(t *testing.T) {
	for page, follow := range map[string]func(guideReader, *testing.T, tutorial.Guide){
		"install-from-iso": guideReader.installFromISO,
		"power-and-fence":  guideReader.powerAndFence,
		"web-ui":           guideReader.useWebUI,
		"script":           guideReader.scriptWithRedfish,
	} {
		t.Run(page, func(t *testing.T) {
			t.Parallel()
			fleet := readFile(t, "test/docs/testdata/fleet.yaml")
			if page == "script" { // it installs only on blank disks
				fleet = regexp.MustCompile(`source: .*`).ReplaceAllString(fleet, "source: {blank: {}}")
			}
			r := newGuideReader(t, harness.File(t, fleet))
			follow(r, t, tutorial.Guide{Path: root + "/docs/guides/" + page + ".md", Replace: r.localURLs(t)})
		})
	}
}

func (r guideReader) installFromISO(t *testing.T, g tutorial.Guide) {
	skipWithout(t, "kubectl", "jq")
	r.write(t, "installer.iso", iso.Image("GUEST-CONTENT installer after=5s then=reboot")) // long enough for boot to see it run
	r.write(t, "rescue.iso", iso.Image("GUEST-CONTENT live"))
	g.Watch = []string{" console "}
	g.Before = map[string]func(){
		" eject ":      func() { r.awaitSystem(t, "vm-1", `all(.Oem.KubeVirt.Risks[]; .Id != "InstallerNeedsImage")`) },
		"boot vm/vm-3": func() { r.awaitSystem(t, "vm-3", ".Id") },
	}
	r.terminal.Follow(t, g)
}

func (r guideReader) powerAndFence(t *testing.T, g tutorial.Guide) {
	skipWithout(t, "kubectl")
	credentials := codeBlocks(readSection(t, "docs/guides/users.md", "Give a VM its own password"), "sh")[0]
	g.Before = map[string]func(){"runStrategy": func() { r.terminal.Run(t, tutorial.Step{Script: credentials, Output: "..."}) }}
	g.Skip = map[string]string{"fence_redfish --ip": "test/clients runs it", "pcs ": "needs Pacemaker", "trust anchor": "changes the host"}
	r.terminal.Follow(t, g)
	// This is what the agent reads, with the guide's new login.
	r.await(t, `curl -sk -u "vm-1:$BMC_PASSWORD" "$SERVER/redfish/v1/Systems/cp1.vm-1" | grep '"PowerState":"On"'`)
}

func (r guideReader) useWebUI(t *testing.T, g tutorial.Guide) {
	r.terminal.Run(t, tutorial.Step{Script: "kubevirt-redfish power on vm/vm-1 -n cp1\n", Output: "..."})
	g.Watch = []string{"kubevirt-redfish ui", " console "}
	g.Ignore = regexp.MustCompile(`:\d+/login/#\w+`)
	r.terminal.Follow(t, g)
}

// keepPoweringOff repeats the event, because nothing tells when the reader's stream is open.
const keepPoweringOff = `while kubevirt-redfish power off vm/vm-1 -n cp1 --force; do
  kubevirt-redfish power on vm/vm-1 -n cp1
done > /dev/null 2>&1 &
`

func (r guideReader) scriptWithRedfish(t *testing.T, g tutorial.Guide) {
	skipWithout(t, "jq")
	g.Watch = []string{"/SSE"}
	g.Before = map[string]func(){"/SSE": func() {
		r.requireNoSecondInstallation(t, g)
		r.terminal.Run(t, tutorial.Step{Script: keepPoweringOff})
	}}
	g.Ignore = regexp.MustCompile(`\.[0-9a-f]{12}"`) // the end of a task's ID
	r.terminal.Follow(t, g)
	r.awaitOutput(t, `("name":"vm-1","did":"boot=1 from=kubevirt-redfish-cd )`)
}

// requireNoSecondInstallation repeats the steps that would boot an installer, now that their VMs have been started.
func (r guideReader) requireNoSecondInstallation(t *testing.T, g tutorial.Guide) {
	step := func(part, output string) tutorial.Step {
		return tutorial.Step{Script: g.Replace.Replace(firstScriptWith(t, "docs/guides/script.md", part)), Output: output}
	}
	r.terminal.RunWithExitCode(t, step("-X PATCH", "false\n"), 1)
	bootImage := step("KubeVirt.BootImage", "409\n")
	bootImage.Script, _, _ = strings.Cut(bootImage.Script, "MONITOR=") // a refusal has no task
	r.terminal.Run(t, bootImage)
}

// guideReader has a terminal with a kubeconfig, and a server for the VMs of testdata/fleet.yaml.
type guideReader struct {
	server
	url      string
	terminal tutorial.Shell
}

// programWithLogin adds the flags whose values the commands would find in an installation.
const programWithLogin = `#!/bin/sh
[ "$1" = generate-password ] || set -- "$@" --bmc-url "$SERVER" --ca-file bmc.crt --username admin
exec bin/kubevirt-redfish "$@"
`

func newGuideReader(t *testing.T, fleet string) guideReader {
	skipWithout(t, "bash")
	s := startServer(t, "--simulate="+fleet, "--kubeconfig-out=kubeconfig")
	address, password := s.awaitOutput(t, `"address":"(.+?)"`), s.awaitOutput(t, `  password +(\S+)\n`)
	r := guideReader{server: s, url: "https://" + address}
	r.terminal = tutorial.Shell{Dir: s.Dir, Variables: s.Dir + "/variables", Env: []string{
		"HOME=" + s.Dir, "PATH=" + s.Dir + ":" + os.Getenv("PATH"), "KUBECONFIG=kubeconfig", "BROWSER=true",
		"SERVER=" + r.url, "BMC_PASSWORD=" + password, "KUBEVIRT_REDFISH_PASSWORD=" + password,
	}}
	r.write(t, "bmc.crt", pki.Served(t, address))
	r.write(t, "kubevirt-redfish", []byte(programWithLogin))
	return r
}

func (r guideReader) write(t *testing.T, name string, content []byte) {
	require.NoError(t, os.WriteFile(filepath.Join(r.Dir, name), content, 0o700))
}

func (r guideReader) localURLs(t *testing.T) *strings.Replacer {
	sample := r.awaitOutput(t, `Sample ISO: (\S+)\n`)
	// The name of any ISO becomes a query, which the sample's server ignores.
	return strings.NewReplacer("https://redfish.example.com", r.url, "https://images.example.com/", sample+"?")
}

// await repeats a script, with the terminal's variables, until it succeeds.
func (r guideReader) await(t *testing.T, script string) {
	t.Helper()
	succeeds := func() bool { return r.Command(t.Context(), "bash", "-c", "source ./variables; "+script).Run() == nil }
	poll.Until(t, succeeds, harness.Timeout, 100*time.Millisecond, "%s keeps failing", script)
}

// awaitSystem waits until a jq condition is true of a VM's System.
func (r guideReader) awaitSystem(t *testing.T, vm, condition string) {
	t.Helper()
	r.await(t, `curl -sk -u "admin:$BMC_PASSWORD" "$SERVER/redfish/v1/Systems/cp1.`+vm+`" | jq -e '`+condition+`'`)
}
