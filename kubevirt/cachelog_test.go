package kubevirt

import (
	"bytes"
	"encoding/json"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// An outage tells why, for how long, and what is true of reads meanwhile.
func TestRecordsOfAnOutage(t *testing.T) {
	for name, tc := range map[string]struct {
		read bool
		want string
	}{
		"before anything was read": {false, "have not been read yet"},
		"afterwards":               {true, "reads go on from memory"},
	} {
		t.Run(name, func(t *testing.T) {
			var log bytes.Buffer
			b := backendOn(t, "http://localhost", nil)
			now := noon
			b.Now, b.Logger = func() time.Time { return now }, slog.New(slog.NewJSONHandler(&log, nil))
			b.cache.wasUp = tc.read
			b.cache.contact(vmPath("cp1"), errors.New("no route"), func() {})
			now = now.Add(10 * time.Second)
			b.cache.contact(instancePath("cp1"), nil, func() {}) // one that answers finds that another has not for long
			b.cache.contact(vmPath("cp1"), nil, func() {})
			lines := strings.Split(strings.TrimSpace(log.String()), "\n")
			require.Len(t, lines, 3)
			var lost, back map[string]any
			require.NoError(t, json.Unmarshal([]byte(lines[1]), &lost))
			require.NoError(t, json.Unmarshal([]byte(lines[2]), &back))
			require.Equal(t, "no route", lost["err"])
			require.Contains(t, lost["msg"], tc.want)
			require.Equal(t, "10s", back["away"])
		})
	}
}

// The log says what was found, and warns of a chassis that exposes nothing.
func TestTheStartTellsHowManyMachinesThereAre(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	var log bytes.Buffer
	_, stop := s.runWith(t, fromHere, func(o *Options) {
		o.Logger = slog.New(slog.NewJSONHandler(&log, nil))
		o.Exposure = auth.NewExposure([]auth.Chassis{{Name: "all", Namespace: "cp1"}, {Name: "typo", Namespace: "cp1", Labels: map[string]string{"no": "such"}}})
	})
	stop()
	require.Equal(t, 1, strings.Count(log.String(), `"msg":"the machines have been read","chassis":{"all":3,"typo":0}`), log.String())
	require.Equal(t, 1, strings.Count(log.String(), `"level":"WARN","msg":"a chassis has no machines: nothing matches its namespace, names and labels","chassis":"typo"`), log.String())
}
