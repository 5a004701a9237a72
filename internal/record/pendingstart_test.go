package record

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var noon = time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)

func TestPendingStartAnnotationIsValidated(t *testing.T) {
	pending := PendingStart{Version: 1, ID: "c0ffee", Reset: "On", State: StartWaiting, Since: noon}
	tests := map[string]struct {
		text string
		want *PendingStart
	}{
		"none":         {"", nil},
		"not JSON":     {"waiting", nil},
		"without id":   {`{"v":1,"state":"waiting"}`, nil},
		"no version":   {`{"id":"c0ffee","state":"waiting"}`, nil},
		"waiting":      {pending.String(), &pending},
		"copied":       {`{"v":1,"vm":"vm-2","id":"c0ffee","state":"waiting"}`, nil},
		"invalid id":   {`{"v":1,"id":"../../Systems/x\r\n","state":"waiting"}`, nil},
		"newer format": {`{"v":9,"id":"c0ffee","state":"waiting","why":{"media":["cd"]}}`, &PendingStart{Version: 9, ID: "c0ffee", State: StartWaiting}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, tc.want, ParsePendingStart(tc.text, "vm-1"))
		})
	}
}
