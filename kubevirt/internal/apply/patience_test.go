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

// A step that is needed again at once waits longer and longer; first steps never wait.
func TestStepsThatAreUndoneBecomeRare(t *testing.T) {
	write := Write{Key: modeltest.Node0, Kind: "tidy", Input: "a"}
	other := func(change func(*Write)) Write { o := write; change(&o); return o }
	tests := map[string]struct {
		taken []time.Duration // when s was taken
		now   time.Duration
		asked Write
		want  time.Duration
	}{
		"a first step":               {nil, 0, write, 0},
		"again at once":              {[]time.Duration{0}, 0, write, time.Second},
		"again after the pause":      {[]time.Duration{0}, time.Second, write, 0},
		"the second pause":           {[]time.Duration{0, time.Second}, 2 * time.Second, write, 2 * time.Second},
		"the fourth pause":           {[]time.Duration{0, 1, 2, 3}, 3, write, 8 * time.Second},
		"no pause is longer":         {make([]time.Duration, 99), 0, write, 5 * time.Minute},
		"not forgotten soon":         {[]time.Duration{0, 0, 10 * time.Minute}, 10 * time.Minute, write, 4 * time.Second},
		"forgotten after quiet":      {[]time.Duration{0, 0, 11 * time.Minute}, 11 * time.Minute, write, time.Second},
		"of another machine":         {[]time.Duration{0, 0, 0}, 0, other(func(o *Write) { o.Name = "node-1" }), 0},
		"of another kind":            {[]time.Duration{0, 0, 0}, 0, other(func(o *Write) { o.Kind = "attach" }), 0},
		"that follows from new ones": {[]time.Duration{0, 0, 0}, 0, other(func(o *Write) { o.Input = "b" }), 0},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			now := modeltest.Noon
			p := NewBackoff(func() time.Time { return now }, slog.New(slog.DiscardHandler))
			for _, at := range tc.taken {
				now = modeltest.Noon.Add(at)
				p.Record(write)
			}
			now = modeltest.Noon.Add(tc.now)
			require.Equal(t, tc.want, p.Delay(tc.asked))
		})
	}
}

func TestUndoneStepsAreToldOnce(t *testing.T) {
	var log bytes.Buffer
	now := modeltest.Noon
	p := NewBackoff(func() time.Time { return now }, slog.New(slog.NewTextHandler(&log, nil)))
	for range 50 {
		p.Record(Write{Key: modeltest.Node0, Kind: "tidy"})
	}
	require.Equal(t, 1, strings.Count(log.String(), "reverting"), log.String())
	now = modeltest.Noon.Add(time.Hour)
	p.Record(Write{Key: modeltest.Node0, Kind: "attach"})
	require.Zero(t, p.delays.Get(Write{Key: modeltest.Node0, Kind: "tidy"}.id()), "expired entries are deleted")
}
