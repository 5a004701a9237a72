package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var vmManifest = regexp.MustCompile(`(?m)^kind: VirtualMachine$|worker-pool\.yaml`)

// A second "kubectl apply" would write the manifest's run strategy back, which powers the VM off. Without an eviction
// strategy, OpenShift's default blocks the drain of a VM that cannot migrate.
func TestExampleVMsSurviveASecondRunAndADrain(t *testing.T) {
	var checked int
	for name, page := range readPages(t) {
		for _, script := range codeBlocks(page, "sh") {
			if !vmManifest.MatchString(script) {
				continue
			}
			checked++
			require.NotRegexp(t, `kubectl (apply|replace)`, script, name)
			require.Regexp(t, `evictionStrategy: |worker-pool\.yaml`, script, name)
		}
	}
	require.GreaterOrEqual(t, checked, 4)
}

// The files with a secret that the manual writes, or has the reader put, into the checkout.
func TestGitIgnoresTheReadersSecrets(t *testing.T) {
	skipWithout(t, "git")
	shell := harness.Isolated(t)
	shell.Run(t, "git", "init")
	require.NoError(t, os.WriteFile(filepath.Join(shell.Dir, ".gitignore"), []byte(readFile(t, ".gitignore")), 0o600))

	files := []string{"pull-secret.json", "tls.key", "hosted.yaml", "agent.iso", "prod.kubeconfig", "prod/auth/kubeconfig", "workers/node.x86_64.iso"}
	for name, page := range readPages(t) {
		if !isForUsers(name) {
			continue
		}
		script := strings.Join(codeBlocks(page, "sh"), "")
		files = append(files, findAll(` > ([a-z][\w./-]*)`, strings.ReplaceAll(script, "$BACKUP", "backup/a"))...)
		for _, dir := range findAll(`--dir (\w+)`, script) {
			files = append(files, dir+"/secrets.yaml")
		}
	}
	for _, file := range files {
		if hasNoSecret := file == "bmc.crt" || file == "bmc.conf"; !hasNoSecret {
			require.NoError(t, shell.Command(t.Context(), "git", "check-ignore", "--quiet", file).Run(), "Git does not ignore %s", file)
		}
	}
}

// readersPrograms stands in for programs that print something else at each run.
const readersPrograms = `umask 022
kubevirt-redfish() { echo "$RUN"; }
kubectl() { echo "{\"data\": {\"config.yaml\": \"$RUN\"}}"; }
ssh() { test "$RUN" = first && echo "$RUN"; }
CONFIG=a NAMESPACE=a
`

func TestStepsKeepAFileThatExistsAndWriteSecretsPrivately(t *testing.T) {
	skipWithout(t, "bash", "jq", "openssl")
	for name, c := range map[string]struct {
		page, file string
		mode       os.FileMode
	}{
		"a spec":                         {"plan-control-plane", "prod.yaml", 0o644},
		"a spec with a token":            {"create-from-image", "prod.yaml", 0o600},
		"a kubeconfig of a stopped host": {"create-from-image", "prod.kubeconfig", 0o600},
		"a new password":                 {"users", "password", 0o600},
		"a rotated password":             {"rotate-credentials", "password", 0o600},
		"a legacy configuration":         {"migrate", "config.yaml", 0o600},
	} {
		t.Run(name, func(t *testing.T) {
			script := firstScriptWith(t, "docs/guides/"+c.page+".md", " "+c.file)
			shell := harness.Isolated(t)
			manifests, err := filepath.Abs(root + "/manifests")
			require.NoError(t, err)
			require.NoError(t, os.Symlink(manifests, filepath.Join(shell.Dir, "manifests")))
			command := func(run string) *exec.Cmd {
				return shell.With("RUN="+run).Command(t.Context(), "bash", "-c", readersPrograms+script)
			}

			require.NoError(t, command("first").Run())
			path := filepath.Join(shell.Dir, c.file)
			info, err := os.Stat(path)
			require.NoError(t, err)
			require.Equal(t, c.mode, info.Mode().Perm())

			require.NoError(t, os.WriteFile(path, []byte("edited"), 0o600))
			_ = command("second").Run() // it may refuse
			content, err := os.ReadFile(path)
			require.NoError(t, err)
			require.Equal(t, "edited", string(content))
		})
	}
}

func firstScriptWith(t *testing.T, page, part string) string {
	t.Helper()
	for _, script := range codeBlocks(readFile(t, page), "sh") {
		if strings.Contains(script, part) {
			return script
		}
	}
	t.Fatalf("%s has no command with %q", page, part)
	return ""
}
