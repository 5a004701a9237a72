package kubevirt

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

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
	require.Equal(t, 1, strings.Count(log.String(), `"msg":"VM cache synced","chassis":{"all":3,"typo":0}`), log.String())
	require.Equal(t, 1, strings.Count(log.String(), `"level":"WARN","msg":"chassis has no VMs; check its namespace, names and labels","chassis":"typo"`), log.String())
}
