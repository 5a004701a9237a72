package docs

import (
	"io/fs"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLabelReferenceHasEveryKeyOfTheCode(t *testing.T) {
	page := readFile(t, "docs/reference/labels.md")
	var keys []string
	for _, dir := range []string{"auth", "cmd", "controlplane", "internal", "kubevirt", "redfish", "vmpolicy"} {
		require.NoError(t, fs.WalkDir(repository, dir, func(name string, _ fs.DirEntry, err error) error {
			if path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
				return err
			}
			prefix := `markers\.Prefix`
			if path.Dir(name) == "internal/markers" {
				prefix = `\bPrefix`
			}
			keys = append(keys, findAll(`(?:`+prefix+` ?\+ ?"|"kubevirt-redfish\.io/)([a-z-]+)"`, readFile(t, name))...)
			return err
		}))
	}
	require.Subset(t, keys, []string{"adopt", "used-members", "privileged-members"}, "each way to declare a key is found")
	missing := slices.DeleteFunc(keys, func(key string) bool { return strings.Contains(page, "`"+key+"`") })
	require.Empty(t, missing, "add these to docs/reference/labels.md")
}
