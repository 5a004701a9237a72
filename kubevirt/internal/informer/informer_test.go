package informer

import (
	"bytes"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
)

// The log gives the cause, the duration and the effect on reads.
func TestOutageIsLogged(t *testing.T) {
	for name, tc := range map[string]struct {
		synced bool
		want   string
	}{
		"before the first sync": {false, "has not synced yet"},
		"after the first sync":  {true, "serving reads from the cache"},
	} {
		t.Run(name, func(t *testing.T) {
			var log bytes.Buffer
			now := modeltest.Noon
			logger := slog.New(slog.NewJSONHandler(&log, nil))
			inf := New(Options{
				Store: store.New(auth.NewExposure(nil)), Permissions: kubeapi.NewPermissions(logger, prometheus.NewRegistry(), time.Now),
				Logger: logger, Now: func() time.Time { return now }, APIUp: prometheus.NewGauge(prometheus.GaugeOpts{Name: "up"}),
			})
			inf.everSynced = tc.synced
			inf.handleResponse(kubeapi.VMPath("cp1"), errors.New("no route"), func() {})
			now = now.Add(10 * time.Second)
			inf.handleResponse(kubeapi.VMIPath("cp1"), nil, func() {}) // any response checks how long other watches have been failing
			inf.handleResponse(kubeapi.VMPath("cp1"), nil, func() {})
			lines := strings.Split(strings.TrimSpace(log.String()), "\n")
			require.Len(t, lines, 3)
			var outage, recovery map[string]any
			require.NoError(t, json.Unmarshal([]byte(lines[1]), &outage))
			require.NoError(t, json.Unmarshal([]byte(lines[2]), &recovery))
			require.Equal(t, "no route", outage["err"])
			require.Contains(t, outage["msg"], tc.want)
			require.Equal(t, "10s", recovery["away"])
		})
	}
}

func TestNamespaceIsSyncedOnceAllItsResourcesAre(t *testing.T) {
	const readable, denied = true, false
	vms, vmis, volumes, pvcs := kubeapi.VMPath("cp1"), kubeapi.VMIPath("cp1"), kubeapi.DataVolumePath("cp1"), kubeapi.PVCPath("cp1")
	tests := map[string]struct {
		synced map[string]bool
		want   bool
	}{
		"nothing yet":                 {map[string]bool{}, false},
		"only VMs":                    {map[string]bool{vms: readable}, false},
		"only VMIs":                   {map[string]bool{vmis: readable}, false},
		"VMs denied, others unsynced": {map[string]bool{vms: denied}, false},
		"DataVolumes unsynced":        {map[string]bool{vms: readable, vmis: readable}, false},
		"PVCs unsynced":               {map[string]bool{vms: readable, vmis: readable, volumes: readable}, false},
		"all":                         {map[string]bool{vms: readable, vmis: readable, volumes: readable, pvcs: readable}, true},
		"volumes absent or denied":    {map[string]bool{vms: readable, vmis: readable, volumes: denied, pvcs: denied}, true},
		"VMIs denied":                 {map[string]bool{vms: readable, vmis: denied, volumes: readable, pvcs: readable}, false},
		"VMs denied":                  {map[string]bool{vms: denied, vmis: readable, volumes: readable, pvcs: readable}, true},
		"all denied":                  {map[string]bool{vms: denied, vmis: denied, volumes: denied, pvcs: denied}, true},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			w := &namespaceWatch{synced: tc.synced}
			require.Equal(t, tc.want, w.isSynced("cp1"))
		})
	}
}

func TestListsRequestJSON(t *testing.T) {
	accepted := make(chan string, 1)
	server := apitest.NewServer(t, func(r *http.Request, _ string) (int, any) {
		accepted <- r.Header.Get("Accept")
		return http.StatusOK, `{"metadata":{"resourceVersion":"1"},"items":[]}`
	})
	clients, err := kubeapi.NewClients(&rest.Config{Host: server.URL})
	require.NoError(t, err)
	pvcs := &source[model.WirePVC, *model.PVC, *model.WirePVC]{
		client: clients.Kube.CoreV1().RESTClient(), path: "/api/v1/namespaces/cp1/persistentvolumeclaims", pageSlots: make(chan struct{}, 1), onResponse: func(error) {},
	}
	_, err = pvcs.list(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	require.NotContains(t, <-accepted, "protobuf", "PVCs are decoded from JSON")
}
