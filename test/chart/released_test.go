package chart

import (
	"cmp"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

// releasedValues is an entry of a release's chart.yaml. Want maps queries for [objects.get] to their results.
type releasedValues struct {
	Values json.RawMessage
	Want   map[string]string
}

// corrected has the results that replace unsafe ones of the releases, by case and query.
var corrected = map[string]map[string]string{
	// Values that named no namespace bound the server in all of them, so removing the last one widened an installation.
	// Such values expose only the members of control planes, for which the controller binds the server.
	"defaults": {"ClusterRoleBinding/kubevirt-redfish-binding .kind": "absent"},
}

// The fixtures are beside the other ones of each release; see test/compat. The test is here because it needs Helm.
func TestReleasedValuesKeepTheirEffect(t *testing.T) {
	releases, err := filepath.Glob("../compat/testdata/*/api.txt")
	require.NoError(t, err)
	require.NotEmpty(t, releases)
	for _, api := range releases {
		dir := filepath.Dir(api)
		data, err := os.ReadFile(filepath.Join(dir, "chart.yaml"))
		require.NoError(t, err)
		var cases map[string]releasedValues
		require.NoError(t, yaml.UnmarshalStrict(data, &cases))
		for name, tc := range cases {
			t.Run(filepath.Base(dir)+"/"+name, func(t *testing.T) {
				t.Parallel()
				all := render(t, string(tc.Values))
				for query, want := range tc.Want {
					require.Equal(t, cmp.Or(corrected[name][query], want), all.get(t, query), query)
				}
			})
		}
	}
}
