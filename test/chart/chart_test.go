package chart

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestMain(m *testing.M) { os.Exit(harness.Main(m.Run)) }

func TestLint(t *testing.T) {
	out, log, err := helm(t, "", "lint", "--strict", "--kube-version=1.30.0", setImage, chartDir)
	require.NoError(t, err, out+log)
}

func TestNothingAssumesTheNamespace(t *testing.T) {
	all := render(t, "rbac: {tokenReviews: true}", "--namespace=0123")
	requireValidTypes(t, all)
	for key, o := range all {
		text, err := json.Marshal(o)
		require.NoError(t, err)
		require.NotRegexp(t, `(?i)namespace(":"|: | == ')kubevirt-redfish|serviceaccount:kubevirt-redfish|kubevirt-redfish\.kubevirt-redfish`, string(text), key)
	}
}

func TestRenderingTwiceGivesTheSameObjects(t *testing.T) {
	const values = "{namespaces: [a, b], console: {enabled: true}, monitoring: {enabled: true}, server: {podLabels: {a: b, c: d}}}"
	first := render(t, values)
	require.Equal(t, first, render(t, values))
	require.JSONEq(t, `{"username":"YWRtaW4="}`, first.get(t, "Secret/kubevirt-redfish-admin .data"))
}

// valuesSchema is a part of values.schema.json. It does not follow references.
type valuesSchema struct {
	Properties           map[string]valuesSchema `json:"properties"`
	AdditionalProperties any                     `json:"additionalProperties"`
}

func TestEveryValueIsDocumentedAndInTheSchema(t *testing.T) {
	var schema valuesSchema
	text, err := os.ReadFile(chartDir + "/values.schema.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &schema))
	delete(schema.Properties, "global")
	var values yaml.Node
	text, err = os.ReadFile(chartDir + "/values.yaml")
	require.NoError(t, err)
	require.NoError(t, yaml.Unmarshal(text, &values))
	requireDocumented(t, values.Content[0], schema, "")
}

func requireDocumented(t *testing.T, mapping *yaml.Node, schema valuesSchema, path string) {
	t.Helper()
	require.Equal(t, false, schema.AdditionalProperties, "%s allows unknown keys", path)
	var keys []string
	for pair := range slices.Chunk(mapping.Content, 2) {
		key, value := pair[0], pair[1]
		keys = append(keys, key.Value)
		if child := schema.Properties[key.Value]; child.Properties != nil && len(value.Content) > 0 {
			requireDocumented(t, value, child, path+key.Value+".")
		} else {
			require.NotEmpty(t, key.HeadComment+value.LineComment, "%s%s has no comment", path, key.Value)
		}
	}
	require.ElementsMatch(t, slices.Collect(maps.Keys(schema.Properties)), keys, path)
}
