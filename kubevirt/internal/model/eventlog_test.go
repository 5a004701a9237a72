package model

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

var eventsBegan = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// The times of an Event stand in other places in those of newer clients than in those of older ones.
func TestEventsOfAllClientsAreRead(t *testing.T) {
	const about = `"metadata":{"name":"e","namespace":"cp1","uid":"u","resourceVersion":"7","creationTimestamp":"2026-01-02T03:04:05Z"},"involvedObject":{"kind":"VirtualMachine","name":"a"}`
	at := func(seconds int) time.Time { return eventsBegan.Add(time.Duration(seconds) * time.Second) }
	tests := map[string]struct {
		object string
		want   redfish.PlatformEvent
	}{
		"core": {
			`"reason":"R","message":"M","type":"Warning","count":3,"firstTimestamp":"2026-01-02T03:04:06Z","lastTimestamp":"2026-01-02T03:04:08Z","eventTime":null,"source":{"component":"c"}`,
			redfish.PlatformEvent{ID: "u", Reason: "R", Message: "M", Component: "c", Warning: true, First: at(1), Last: at(3), Count: 3},
		},
		"events.k8s.io": {
			`"reason":"R","type":"Normal","eventTime":"2026-01-02T03:04:07.000000Z","firstTimestamp":null,"lastTimestamp":null,"reportingComponent":"n"`,
			redfish.PlatformEvent{ID: "u", Reason: "R", Component: "n", First: at(2), Last: at(2), Count: 1},
		},
		"a series": {
			`"reason":"R","eventTime":"2026-01-02T03:04:07.000000Z","series":{"count":5,"lastObservedTime":"2026-01-02T03:04:09.000000Z"}`,
			redfish.PlatformEvent{ID: "u", Reason: "R", First: at(2), Last: at(4), Count: 5},
		},
		"no times": {`"reason":"R"`, redfish.PlatformEvent{ID: "u", Reason: "R", First: at(0), Last: at(0), Count: 1}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var w WireEvent
			require.NoError(t, json.Unmarshal([]byte("{"+about+","+tc.object+"}"), &w))
			r, err := w.Convert()
			require.NoError(t, err)
			require.Equal(t, Key{"cp1", "a"}, r.Involved)
			require.Equal(t, tc.want, r.PlatformEvent())
		})
	}
}
