package chart

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// exampleSettings returns each value of a file by its path. A key that occurs twice is an error here, whereas Helm would
// drop the first.
func exampleSettings(t *testing.T, file examplevalues.File) map[string]string {
	t.Helper()
	var values map[string]any
	require.NoError(t, yaml.UnmarshalStrict([]byte(file), &values))
	settings := map[string]string{}
	var add func(path string, value any)
	add = func(path string, value any) {
		require.NotNil(t, value, "%s is null, which makes Helm drop the chart's defaults", path)
		children, isMap := value.(map[string]any)
		if !isMap {
			settings[path] = fmt.Sprint(value)
		}
		for key, child := range children {
			add(path+"."+key, child)
		}
	}
	add("", values)
	return settings
}

// If that holds for each section alone and for all together, the order of the guides cannot matter.
func TestASectionOfTheExampleAddsSettingsAndChangesNoOther(t *testing.T) {
	example := examplevalues.Read(t)
	optional := slices.DeleteFunc(example.Sections(), func(section string) bool { return section == "image" })
	require.NotEmpty(t, optional)
	none := example.Off(t, optional...)
	base, all := exampleSettings(t, none), exampleSettings(t, example.On(t, optional...))

	added := 0
	for _, section := range optional {
		alone := exampleSettings(t, none.On(t, section))
		require.Greater(t, len(alone), len(base), section)
		require.Subset(t, alone, base, section)
		require.Subset(t, all, alone, section)
		added += len(alone) - len(base)
	}
	require.Len(t, all, len(base)+added, "two sections have the same setting")
}

// A line that is uncommented without the line above it belongs to an earlier key. In that way, "enabled: false" could
// remove the controller.
func TestOneUncommentedLineOfTheExampleSetsNothingElse(t *testing.T) {
	example := examplevalues.Read(t)
	lines := strings.SplitAfter(string(example), "\n")
	for i, line := range lines {
		setting, isOff := strings.CutPrefix(line, "# ")
		isParent := strings.HasSuffix(line, ":\n")
		if !isOff || isParent {
			continue
		}
		edited := strings.Join(lines[:i], "") + setting + strings.Join(lines[i+1:], "")
		if _, _, err := helm(t, edited, templateArgs()...); err != nil {
			continue // the reader notices that
		}
		above := examplevalues.File(strings.Join(lines[:i+1], "")).Sections()
		intended := exampleSettings(t, example.On(t, above[len(above)-1]))
		require.Subset(t, intended, exampleSettings(t, examplevalues.File(edited)), line)
	}
}

func TestTheExampleGivesAValidConfigurationWithAnySections(t *testing.T) {
	example := examplevalues.Read(t)
	all := example.On(t, example.Sections()...)
	for name, file := range map[string]examplevalues.File{
		"as shipped":                 example,
		"only the image":             example.Off(t, example.Sections()...).On(t, "image"),
		"all, with your certificate": all.Off(t, "cert-manager").Replace(t, "type: Route", "type: LoadBalancer"),
		"all, with cert-manager":     all.Off(t, "own-certificate").Replace(t, "type: Route", "type: Ingress"),
	} {
		t.Run(name, func(t *testing.T) {
			rendered := render(t, string(file))
			requireValidTypes(t, rendered)
			check := harness.Product(t).Start(t, nil, "config", "check", harness.File(t, string(rendered.configText(t))))
			require.NotContains(t, check.Finish(t, 0), "warning")
		})
	}
}
