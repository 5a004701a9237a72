package conformance_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// assertion is one assertion of DMTF's Redfish Protocol Validator.
type assertion struct {
	// check tests the behavior or, with notApplicable, that the feature is absent.
	check func(t *testing.T, s *testEnv)
	// notApplicable is the reason why the assertion does not apply.
	notApplicable string
}

// assertionTables are keyed by the validator's IDs, which become the subtest names.
var assertionTables = []map[string]assertion{
	resourceAssertions, requestHeaderAssertions, readAssertions, writeAssertions, responseAssertions, eventAssertions,
	sessionAssertions, privilegeAssertions, transportAssertions,
}

// sseAssertions is the number of assertions in the SERV_SSE_* row. The validator tests none of them.
const sseAssertions = 13

// The validator has 122 assertions.
func TestEveryAssertionHasARow(t *testing.T) {
	seen, rows := map[string]bool{}, 0
	for _, table := range assertionTables {
		for id, row := range table {
			require.False(t, seen[id], "%s appears in two tables", id)
			require.True(t, row.check != nil || row.notApplicable != "", "%s has neither a test nor a reason", id)
			seen[id] = true
			rows++
			if strings.HasSuffix(id, "*") {
				rows += sseAssertions - 1
			}
		}
	}
	require.Equal(t, 122, rows)
}

func TestAssertions(t *testing.T) {
	s := newTestEnv(t)
	for _, table := range assertionTables {
		for id, row := range table {
			t.Run(id, func(t *testing.T) {
				if row.notApplicable != "" {
					t.Log("not applicable: " + row.notApplicable)
				}
				if row.check != nil {
					row.check(t, s)
				}
			})
		}
	}
}
