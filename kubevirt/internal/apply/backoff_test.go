package apply

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

func TestRepeatedWritesBackOff(t *testing.T) {
	write := Write{Key: modeltest.Node0, Kind: "restore", Input: "a"}
	other := func(change func(*Write)) Write { o := write; change(&o); return o }
	tests := map[string]struct {
		writtenAt []time.Duration
		now       time.Duration
		next      Write
		want      time.Duration
	}{
		"first write":            {nil, 0, write, 0},
		"immediate repeat":       {[]time.Duration{0}, 0, write, time.Second},
		"repeat after the delay": {[]time.Duration{0}, time.Second, write, 0},
		"second delay":           {[]time.Duration{0, time.Second}, 2 * time.Second, write, 2 * time.Second},
		"fourth delay":           {[]time.Duration{0, 1, 2, 3}, 3, write, 8 * time.Second},
		"maximum delay":          {make([]time.Duration, 99), 0, write, 5 * time.Minute},
		"before expiry":          {[]time.Duration{0, 0, 10 * time.Minute}, 10 * time.Minute, write, 4 * time.Second},
		"after expiry":           {[]time.Duration{0, 0, 11 * time.Minute}, 11 * time.Minute, write, time.Second},
		"different VM":           {[]time.Duration{0, 0, 0}, 0, other(func(o *Write) { o.Name = "node-1" }), 0},
		"different kind":         {[]time.Duration{0, 0, 0}, 0, other(func(o *Write) { o.Kind = "attach" }), 0},
		"different input":        {[]time.Duration{0, 0, 0}, 0, other(func(o *Write) { o.Input = "b" }), 0},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			now := modeltest.Noon
			backoff := NewBackoff(func() time.Time { return now }, slog.New(slog.DiscardHandler))
			for _, at := range tc.writtenAt {
				now = modeltest.Noon.Add(at)
				backoff.Record(write)
			}
			now = modeltest.Noon.Add(tc.now)
			require.Equal(t, tc.want, backoff.Delay(tc.next))
		})
	}
}

func TestRevertedWritesAreLoggedOnce(t *testing.T) {
	var log bytes.Buffer
	now := modeltest.Noon
	backoff := NewBackoff(func() time.Time { return now }, slog.New(slog.NewTextHandler(&log, nil)))
	for range 50 {
		backoff.Record(Write{Key: modeltest.Node0, Kind: "restore"})
	}
	require.Equal(t, 1, strings.Count(log.String(), "reverting"), log.String())
	now = modeltest.Noon.Add(time.Hour)
	backoff.Prune()
	require.Zero(t, backoff.delays.Get(Write{Key: modeltest.Node0, Kind: "restore"}.id()), "expired entries are deleted")
}
