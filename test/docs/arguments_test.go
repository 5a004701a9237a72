package docs

import (
	"crypto/x509"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

func TestEveryExamplePassesTheArgumentParser(t *testing.T) {
	tree := newCommandTree()
	scripts := map[string]string{}
	for _, c := range append(leafCommands(tree), tree) {
		scripts[c.CommandPath()+" --help"] = c.Example
	}
	for name, text := range readPages(t) {
		scripts[name] = examplesOf(text)
	}
	enterReadersDirectory(t)
	var count int
	for source, script := range scripts {
		for _, args := range invocations(script) {
			count++
			if err := validateArguments(args); err != nil {
				t.Errorf("%s: kubevirt-redfish %s: %v", source, strings.Join(args, " "), err)
			}
		}
	}
	require.Greater(t, count, 150)
}

func TestMistakesInExamplesAreFound(t *testing.T) {
	for page, want := range map[string]string{
		"Use `kubevirt-redfish boot prod --member prod-0 --dry-run`.":     "--iso",
		"```sh\nbin/kubevirt-redfish status \\\n  --wach # comment\n```":  "--wach",
		"```sh\ntrue && kubevirt-redfish stats > file\n```":               "unknown command",
		"```console\n$ kubevirt-redfish lint --boot-mode 'U EFI'\n```":    "--boot-mode",
		"\n    echo | timeout 5 kubevirt-redfish drain host-1 2> log &\n": "check-drain",
	} {
		found := invocations(examplesOf(page))
		require.Len(t, found, 1, page)
		require.ErrorContains(t, validateArguments(found[0]), want)
	}
}

// examplesOf returns a page's shell code. Inline code counts unless it only names a command or shows its syntax.
func examplesOf(page string) string {
	prose := fencedBlock.ReplaceAllString(page, "")
	inline := slices.DeleteFunc(findAll("`(kubevirt-redfish [^`]+)`", prose), func(code string) bool {
		_, rest, err := newCommandTree().Find(strings.Fields(code)[1:])
		return err == nil && len(rest) == 0 || strings.Contains(code, "[flags]")
	})
	prompted := findAll(`(?m)^ *\$ (.+)`, strings.Join(codeBlocks(page, "console"), ""))
	return strings.Join(slices.Concat(codeBlocks(page, "sh"), prompted, findAll(`(?m)^ {4}(.+)`, prose), inline), "\n")
}

var (
	shellWord     = regexp.MustCompile(`\d?[<>]|[|&;)#]|(?:'[^']*'|"[^"]*"|[^\s|&;)<>'"])+`)
	shellOperator = regexp.MustCompile(`^(\d?[<>]|[|&;)#])$`)
	// expandWord removes quotes, and fills in what the reader would.
	expandWord = strings.NewReplacer(`"`, "", "'", "", "~/", "", "$SAMPLE_ISO", "http://127.0.0.1:1/installer.iso", "$BMC_ADDRESS", "https://redfish.example.com/redfish/v1/Systems/cp1.node-0").Replace
	program    = regexp.MustCompile(`(?m)(?:^|[|&;(]|timeout \d+) *(?:\w+=\S* +)*(?:\S*bin/)?kubevirt-redfish `)
)

// invocations returns the arguments of each call of the program in a shell script.
func invocations(script string) (calls [][]string) {
	script = strings.ReplaceAll(script, "\\\n", "")
	for _, match := range program.FindAllStringIndex(script, -1) {
		line, _, _ := strings.Cut(script[match[1]:], "\n")
		args := []string{} // nil would mean os.Args
		for _, word := range shellWord.FindAllString(line, -1) {
			if shellOperator.MatchString(word) {
				break
			}
			args = append(args, expandWord(word))
		}
		calls = append(calls, args)
	}
	return calls
}

// validateArguments does all that the program does before it runs a command.
func validateArguments(args []string) error {
	tree := newCommandTree()
	disableCommands(tree)
	tree.SetArgs(args)
	return tree.Execute()
}

func disableCommands(c *cobra.Command) {
	c.RunE = func(*cobra.Command, []string) error { return nil }
	for _, child := range c.Commands() {
		disableCommands(child)
	}
}

const exampleKubeconfig = `
current-context: target
contexts: [{name: target, context: {cluster: target, user: admin}}]
clusters: [{name: target, cluster: {server: "https://127.0.0.1:1"}}]
users: [{name: admin, user: {token: example}}]
`

// enterReadersDirectory provides the files that the examples name, because validation reads them.
func enterReadersDirectory(t *testing.T) {
	certificate, _ := pki.SelfSigned(t, &x509.Certificate{})
	files := map[string][]string{
		string(certificate): {"bmc.crt", "ca.crt"},
		"example":           {"token", "password"},
		fixture.PullSecret:  {"pull-secret.json"},
		fixture.SSHKey:      {"id_ed25519.pub", ".ssh/id_ed25519.pub"},
		exampleKubeconfig:   {"kubeconfig", "auth/kubeconfig", "prod/auth/kubeconfig", "prod.kubeconfig"},

		readFile(t, "manifests/examples/minimal.yaml"): {"prod.yaml"},
	}
	manifests, err := filepath.Abs(filepath.Join(root, "manifests"))
	require.NoError(t, err)
	t.Chdir(t.TempDir())
	require.NoError(t, os.Symlink(manifests, "manifests"))
	for content, names := range files {
		for _, name := range names {
			require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
			require.NoError(t, os.WriteFile(name, []byte(content), 0o600))
		}
	}
}
