package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/testwait"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestExamples(t *testing.T) {
	binary := os.Getenv("E2E_BINARY")
	if binary == "" {
		binary = filepath.Join(t.TempDir(), "kubevirt-redfish")
		run(t, exec.CommandContext(t.Context(), "go", "build", "-C", root, "-ldflags=-s -w", "-o", binary, "./cmd/kubevirt-redfish"))
	}

	t.Run("the quick start runs as printed", func(t *testing.T) {
		t.Parallel()
		startServer(t, binary).followQuickStart(t)
	})

	t.Run("the banner's commands run without a warning", func(t *testing.T) { startServer(t, binary).followBanner(t) })

	t.Run("guides", func(t *testing.T) {
		t.Parallel()
		followSimulatedGuides(t, binary)
	})

	t.Run("configurations are valid", func(t *testing.T) {
		checked := 0
		for name, text := range readPages(t) {
			for _, block := range codeBlocks(text, "yaml") {
				if isConfiguration(t, block) {
					checked++
					t.Run(name, func(t *testing.T) { checkConfiguration(t, binary, block) })
				}
			}
		}
		require.NotZero(t, checked)
	})
}

// isConfiguration reports whether a YAML block has a top-level key of the configuration file.
func isConfiguration(t *testing.T, block string) bool {
	if strings.HasPrefix(block, "# values.yaml\n") { // the chart has the key console too
		return false
	}
	for key := range readSchema(t).Properties {
		if strings.Contains("\n"+block, "\n"+key+":") {
			return true
		}
	}
	return false
}

// checkConfiguration runs config check on an example. It adds the required user to a fragment that has none.
func checkConfiguration(t *testing.T, binary, example string) {
	var config map[string]any
	require.NoError(t, yaml.UnmarshalStrict([]byte(example), &config))
	if config["authentication"] == nil {
		config["authentication"] = map[string]any{}
	}
	if authentication := config["authentication"].(map[string]any); authentication["users"] == nil {
		authentication["users"] = []any{map[string]any{"username": "admin", "password": "example", "chassis": []string{"*"}}}
	}
	content, err := yaml.Marshal(config)
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "config.yaml")
	require.NoError(t, os.WriteFile(file, content, 0o600))
	run(t, exec.CommandContext(t.Context(), binary, "config", "check", file))
}

// skipWithout keeps make test from needing more than Go.
func skipWithout(t *testing.T, tools ...string) {
	t.Helper()
	for _, tool := range tools {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skip("the example needs " + tool)
		}
	}
}

// server is a running "make run". Its home directory and its output are in dir.
type server struct{ dir string }

// startServer runs the binary with the arguments that the Makefile gives it, on free ports.
func startServer(t *testing.T, binary string, extraArgs ...string) server {
	skipWithout(t, "curl")
	recipe := findAll(`(?m)^run:.*\n\tbin/kubevirt-redfish (.*) \$\(ARGS\)`, readFile(t, "Makefile"))
	require.Len(t, recipe, 1)
	s := server{dir: t.TempDir()}
	output, err := os.Create(filepath.Join(s.dir, "output"))
	require.NoError(t, err)
	require.NoError(t, os.Mkdir(s.dir+"/bin", 0o700))
	require.NoError(t, os.Symlink(binary, s.dir+"/bin/kubevirt-redfish"))
	args := strings.Fields(recipe[0] + " --listen 127.0.0.1:0 --metrics-listen 127.0.0.1:0")
	cmd := s.command(t, "bin/kubevirt-redfish", append(args, extraArgs...)...)
	cmd.Stdout, cmd.Stderr = output, output
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Wait() // killed when the test's context ends
		require.NoError(t, output.Close())
		if t.Failed() {
			t.Log(s.readOutput(t))
		}
	})
	readyURL := "http://" + s.awaitOutput(t, `"metrics":"(.+?)"`) + "/readyz"
	poll.Until(t, func() bool { return s.command(t, "curl", "-sf", readyURL).Run() == nil }, testwait.Timeout, 50*time.Millisecond)
	return s
}

// environment keeps the developer's proxy, configuration and key pair out of the test.
func (s server) environment() []string { return []string{"HOME=" + s.dir, "PATH=" + os.Getenv("PATH")} }

func (s server) command(t *testing.T, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Dir, cmd.Env = s.dir, s.environment()
	return cmd
}

// exports returns those lines of the banner.
func (s server) exports(t *testing.T) string { return s.awaitOutput(t, `((?:  export .*\n)+)`) }

func (s server) runScript(t *testing.T, script string) string {
	return run(t, s.command(t, "sh", "-euc", s.exports(t)+script))
}

// awaitOutput waits until the server's output matches and returns the pattern's first group.
func (s server) awaitOutput(t *testing.T, pattern string) string {
	t.Helper()
	var groups []string
	poll.Until(t, func() bool {
		groups = findAll(pattern, s.readOutput(t))
		return len(groups) > 0
	}, testwait.Timeout, 50*time.Millisecond, "the server did not print %s", pattern)
	return groups[0]
}

func (s server) readOutput(t *testing.T) string {
	output, err := os.ReadFile(filepath.Join(s.dir, "output"))
	require.NoError(t, err)
	return string(output)
}

func run(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	output, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", output)
	return string(output)
}
