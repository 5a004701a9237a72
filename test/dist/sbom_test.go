package dist

import (
	"cmp"
	"debug/buildinfo"
	"encoding/json"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// requireSBOM compares an SBOM with the program, and with the console libraries that npm installed in the checkout.
func requireSBOM(t *testing.T, sbom, program, checkout string) {
	t.Helper()
	type component struct{ Name, Version string }
	var bom struct{ Components []component }
	require.NoError(t, json.Unmarshal(readFile(t, sbom), &bom))
	versions := map[string]string{}
	for _, c := range bom.Components {
		require.NotEmpty(t, c.Version, c.Name)
		versions[c.Name] = c.Version
	}

	info, err := buildinfo.ReadFile(program)
	require.NoError(t, err)
	require.Regexp(t, `^go`+versions["stdlib"]+`\b`, info.GoVersion)
	require.NotEmpty(t, info.Deps)
	for _, required := range info.Deps {
		linked := cmp.Or(required.Replace, required)
		require.Equal(t, linked.Version, versions[linked.Path], linked.Path)
	}

	modules := filepath.Join(checkout, "tools/ui/node_modules")
	for _, name := range []string{"@novnc/novnc", "@xterm/xterm", "@xterm/addon-fit"} {
		var installed component
		require.NoError(t, json.Unmarshal(readFile(t, modules, name, "package.json"), &installed))
		require.Contains(t, bom.Components, installed)
	}
	pako := string(readFile(t, modules, "@novnc/novnc/vendor/pako/README.md"))
	require.Contains(t, pako, "version "+versions["pako"]+".", "update pakoVersion in tools/dist")
}
