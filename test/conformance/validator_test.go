package conformance

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// validatorRules maps the checks of DMTF's Redfish Service Validator to our rules.
var validatorRules = map[string][]Rule{
	"every link returns an object":                   {"status", "content-type", "json-object", "json-keys"},
	"types, properties and values match one version": {"schema"},
	"required, null, write-only, ranges, times":      {"required", "write-only", "schema"},
	"IDs match URIs":                                 {"odata-id", "uri-pattern", "id-segment"},
	"links are plain references to the right type":   {"link-type", "link-form", "reference", "count"},
	"auto-expanded properties hold whole objects":    {"auto-expand"},
	"action targets and members":                     {"action-target", "action-members"},
	"Allow matches the schema":                       {"allow", "wrong-method"},
	"beyond the validator: messages resolve":         {"message-id"},
	"no copyright":                                   {"copyright"},
	"nothing deprecated, no empty strings":           {"deprecated", "empty-string"},
	"required headers":                               {"odata-version", "cache-control", "described-by", "etag", "head", "not-modified"},
	"unknown URIs":                                   {"unknown-child", "unknown-action", "trailing-slash"},
}

// TestProductConforms applies the rules to the product, and rules_test.go makes each one fail.
func TestRulesCoverServiceValidator(t *testing.T) {
	var named []Rule
	for _, rules := range validatorRules {
		named = append(named, rules...)
	}
	slices.Sort(named)
	have := slices.Concat(slices.Collect(maps.Keys(responseRules)), slices.Collect(maps.Keys(bodyRules)), slices.Collect(maps.Keys(probeRules)))
	slices.Sort(have)
	require.Equal(t, have, slices.Compact(named))
}
