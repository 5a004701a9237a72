package informer

import (
	"bytes"
	"encoding/json"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
)

// An outage tells why, for how long, and what is true of reads meanwhile.
func TestRecordsOfAnOutage(t *testing.T) {
	for name, tc := range map[string]struct {
		read bool
		want string
	}{
		"before anything was read": {false, "has not synced yet"},
		"afterwards":               {true, "serving reads from the cache"},
	} {
		t.Run(name, func(t *testing.T) {
			var log bytes.Buffer
			now := modeltest.Noon
			logger := slog.New(slog.NewJSONHandler(&log, nil))
			inf := New(Options{
				Store: store.New(auth.NewExposure(nil)), Permissions: kubeapi.NewPermissions(logger, prometheus.NewRegistry(), time.Now),
				Logger: logger, Now: func() time.Time { return now }, APIUp: prometheus.NewGauge(prometheus.GaugeOpts{Name: "up"}),
			})
			inf.everSynced = tc.read
			inf.handleResponse(kubeapi.VMPath("cp1"), errors.New("no route"), func() {})
			now = now.Add(10 * time.Second)
			inf.handleResponse(kubeapi.VMIPath("cp1"), nil, func() {}) // one that answers finds that another has not for long
			inf.handleResponse(kubeapi.VMPath("cp1"), nil, func() {})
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
