package redfish

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

func FuzzSplittingAgreesWithTheJSONDecoder(f *testing.F) {
	for _, seed := range []string{
		`{}`, `{"":""}`, `{"a":[],"b":{},"c":[[1,2],{"d":null}]}`, `{"a\"":"\\","b":"\\\",\"c\":1","<":"},]["}`,
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var want map[string]json.RawMessage
		if json.Unmarshal([]byte(text), &want) != nil || want == nil {
			return
		}
		rendered, err := json.Marshal(want)
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(rendered, &want))
		got := map[string]json.RawMessage{}
		eachMember(rendered, func(escaped string, value []byte) {
			var name string
			require.NoError(t, json.Unmarshal([]byte(`"`+escaped+`"`), &name))
			got[name] = value
		})
		require.Equal(t, want, got)
	})
}
