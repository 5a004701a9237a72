package chart

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// releasedValues is an entry of the baseline's chart.yaml. Want maps queries for [objects.get] to their results.
type releasedValues struct {
	Values json.RawMessage
	Want   map[string]string
}

// The fixture is beside the other ones of the baseline; see test/compat. The test is here because it needs Helm.
func TestReleasedValuesKeepTheirEffect(t *testing.T) {
	data, err := os.ReadFile(filepath.Join("../compat/testdata", harness.Baseline, "chart.yaml"))
	require.NoError(t, err)
	var cases map[string]releasedValues
	require.NoError(t, yaml.UnmarshalStrict(data, &cases))
	require.NotEmpty(t, cases)
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			all := render(t, string(tc.Values))
			for query, want := range tc.Want {
				require.Equal(t, want, all.get(t, query), query)
			}
		})
	}
}
