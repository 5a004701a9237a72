package docs

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestMain(m *testing.M) { os.Exit(harness.Main(m.Run)) }

func TestExamples(t *testing.T) {
	t.Run("the quick start runs as printed", func(t *testing.T) {
		t.Parallel()
		startServer(t).followQuickStart(t)
	})

	t.Run("the banner's commands run without a warning", func(t *testing.T) { startServer(t).followBanner(t) })

	t.Run("guides", func(t *testing.T) {
		t.Parallel()
		followSimulatedGuides(t)
	})

	t.Run("configurations are valid", func(t *testing.T) {
		checked := 0
		for name, text := range readPages(t) {
			for _, block := range codeBlocks(text, "yaml") {
				if isConfiguration(t, block) {
					checked++
					t.Run(name, func(t *testing.T) { checkConfiguration(t, block) })
				}
			}
		}
		require.NotZero(t, checked)
	})
}

// isConfiguration reports whether a YAML block has a top-level key of the configuration file.
func isConfiguration(t *testing.T, block string) bool {
	for key := range readSchema(t).Properties {
		if strings.Contains("\n"+block, "\n"+key+":") {
			return true
		}
	}
	return false
}

// checkConfiguration runs config check on an example. It adds the required user to a fragment that has none.
func checkConfiguration(t *testing.T, example string) {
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
	harness.Product(t).Start(t, nil, "config", "check", harness.File(t, string(content))).Finish(t, 0)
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

// server is a running "make run", and the shell that it runs in.
type server struct {
	harness.Shell
	process *harness.Process
}

// startServer runs the binary with the arguments that the Makefile gives it, on free ports.
func startServer(t *testing.T, extraArgs ...string) server {
	skipWithout(t, "curl")
	recipe := findAll(`(?m)^run:.*\n\tbin/kubevirt-redfish (.*) \$\(ARGS\)`, readFile(t, "Makefile"))
	require.Len(t, recipe, 1)
	s := server{Shell: harness.Isolated(t)}
	require.NoError(t, os.Mkdir(s.Dir+"/bin", 0o700))
	require.NoError(t, os.Symlink(string(harness.Product(t)), s.Dir+"/bin/kubevirt-redfish"))
	args := strings.Fields(recipe[0] + " --listen 127.0.0.1:0 --metrics-listen 127.0.0.1:0")
	s.process = s.Start(t, "bin/kubevirt-redfish", append(args, extraArgs...)...)
	metrics := harness.Client{URL: "http://" + s.awaitOutput(t, `"metrics":"(.+?)"`)}
	harness.Server{Process: s.process, Metrics: metrics}.WaitReady(t)
	return s
}

// exports returns those lines of the banner.
func (s server) exports(t *testing.T) string { return s.awaitOutput(t, `((?:  export .*\n)+)`) }

func (s server) runScript(t *testing.T, script string) string {
	return s.Run(t, "sh", "-euc", "exec 2>&1\n"+s.exports(t)+script)
}

// awaitOutput waits until the server's output matches and returns the pattern's first group.
func (s server) awaitOutput(t *testing.T, pattern string) string {
	t.Helper()
	var groups []string
	harness.Eventually(t, func() bool {
		groups = findAll(pattern, s.process.Text())
		return len(groups) > 0
	}, "the server did not print %s", pattern)
	return groups[0]
}
