package kubevirt

import (
	"bytes"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestTasksAreListedOnlyForVisibleVMs(t *testing.T) {
	withPendingStart := func(namespace, name, id string) *model.VM {
		vm := modeltest.VM(namespace, name, 1)
		vm.Annotations.PowerOn = modeltest.PendingStart(id).String()
		return vm
	}
	old := modeltest.VM("cp1", "old", 1)
	old.Annotations.PowerOn = modeltest.PendingStart("x").WithOutcome(record.StartDone, remedy.Failure{}, modeltest.Noon.Add(-time.Hour-1)).String()
	recent := modeltest.VM("cp1", "recent", 1)
	recent.Annotations.PowerOn = modeltest.PendingStart("y").WithOutcome(record.StartFailed, remedy.Without("exceeded quota"), modeltest.Noon.Add(-time.Hour)).String()
	s := newStore([]auth.Chassis{{Name: "one", Namespace: "cp1"}, {Name: "two", Namespace: "cp2"}},
		withPendingStart("cp1", "b", "2"), withPendingStart("cp1", "a", "1"), withPendingStart("cp2", "a", "3"), modeltest.VM("cp1", "idle", 1), old, recent)
	s.SetSynced("cp1", true)
	b := &Backend{Options: Options{Convention: Legacy, Now: func() time.Time { return modeltest.Noon }}, store: s}
	tasks, err := b.Tasks(modeltest.Principal("one"))
	require.NoError(t, err)
	var ids []redfish.TaskID
	for _, task := range tasks {
		ids = append(ids, task.ID)
	}
	require.Equal(t, []redfish.TaskID{"cp1.a.1", "cp1.b.2", "cp1.recent.y"}, ids)
	require.EqualValues(t, "a", tasks[0].System)
}

func TestStartupLogsVMCountsAndEmptyChassis(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	var log bytes.Buffer
	_, stop := s.startReplicaWith(t, loopbackMedia, func(o *Options) {
		o.Logger = slog.New(slog.NewJSONHandler(&log, nil))
		o.Exposure = auth.NewExposure([]auth.Chassis{{Name: "all", Namespace: "cp1"}, {Name: "typo", Namespace: "cp1", Labels: map[string]string{"no": "such"}}})
	})
	stop()
	require.Equal(t, 1, strings.Count(log.String(), `"msg":"VM cache synced","chassis":{"all":3,"typo":0}`), log.String())
	require.Equal(t, 1,
		strings.Count(log.String(), `"level":"WARN","msg":"chassis has no VMs; check its namespace, names and labels","chassis":"typo"`),
		log.String())
}

func TestReadinessDoesNotWaitForEvents(t *testing.T) {
	t.Parallel()
	s := startClusterWithDelays(t)
	s.Faults().Add(sim.Rule{Verb: "list", Resource: "events", Hang: true})
	var chassis []auth.Chassis
	for i := range 10 { // so that some Event lists start before the VM lists
		namespace := fmt.Sprintf("cp%d", i)
		chassis = append(chassis, auth.Chassis{Name: auth.ChassisName(namespace), Namespace: namespace})
	}
	b, _ := s.startReplicaWith(t, MediaOptions{}, func(o *Options) { o.Exposure = auth.NewExposure(chassis) })
	_, err := b.Machine(modeltest.Principal("cp1"), "cp1.node-0")
	require.NoError(t, err)
}

func TestDeniedPermissionAffectsOneNamespaceForOneMinute(t *testing.T) {
	t.Parallel()
	s, clock := startClusterWith(t, oldCDIOptions()), &offsetClock{}
	b, _ := s.startReplicaWith(t, importerMedia(), clock.install)
	b.permissions.RecordDenied(kubeapi.WatchPods, "other")
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: startTLSImageServer(t).URL + "/a.iso"})
	m := b.waitFor(t, "node-1", func(m *model.Machine) bool { return !hasCDState(model.MediaImporting)(m) })
	require.Empty(t, m.Medium(redfish.MediaCd).Message)

	b.permissions.RecordDenied(kubeapi.StopVMs, "cp1")
	clock.offset.Store(int64(time.Minute))
	b.reset(t, redfish.ResetForceOff)
	require.Contains(t, s.takeWrites(), "PUT virtualmachines", "the stop subresource is tried again")
}

func TestCreatingAVMNeverMovesABareID(t *testing.T) {
	t.Parallel()
	for _, convention := range []Convention{Legacy, Enhanced} {
		t.Run(string(convention), func(t *testing.T) {
			b := newInMemoryBackend(t, &volumeRecorder{}, modeltest.Machine(model.Halted, "ended"))
			b.Convention = convention
			b.store.Expose(auth.NewExposure([]auth.Chassis{{Name: "red", Namespace: "red"}, {Name: "cp1", Namespace: "cp1"}}))
			b.store.SetSynced("red", true)
			b.store.SetSynced("cp1", true)
			newer := modeltest.VM("red", "node-0", 99)
			newer.Created = modeltest.Noon
			b.store.SetVM(newer.Key, newer)
			both := modeltest.Principal("red", "cp1")

			_, err := b.Machine(both, "node-0")
			if convention == Legacy {
				require.ErrorIs(t, err, redfish.ErrConflict)
				require.ErrorContains(t, err, "cp1.node-0 or red.node-0")
			} else {
				require.ErrorIs(t, err, redfish.ErrNotFound)
			}
			listing, err := b.Machines(both)
			require.NoError(t, err)
			require.Equal(t, []redfish.SystemID{"cp1.node-0", "red.node-0"}, listing.IDs)
			for _, id := range listing.IDs {
				m, err := b.Machine(both, id)
				require.NoError(t, err)
				require.Equal(t, id, m.ID())
			}
			for _, chassis := range []auth.ChassisName{"red", "cp1"} {
				m, err := b.Machine(modeltest.Principal(chassis), "node-0")
				require.NoError(t, err, "a VM that the caller cannot see changes nothing")
				require.Equal(t, string(chassis), m.Describe().KubeVirt.Namespace)
			}
		})
	}
}

func TestAmbiguousLegacyIDsAreReported(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	var log bytes.Buffer
	b, stop := s.startReplicaWith(t, MediaOptions{}, func(o *Options) {
		o.Logger, o.Convention = slog.New(slog.NewJSONHandler(&log, nil)), Legacy
		o.Exposure = auth.NewExposure([]auth.Chassis{{Name: "red", Namespace: "red"}, {Name: "a", Namespace: "cp1"}, {Name: "b", Namespace: "cp1"}})
	})
	b.createObject(t, "/api/v1/namespaces", `{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"red"}}`)
	b.createObject(t, kubeapi.VMPath("red"), strings.Replace(blankVM, `"name":"new"`, `"name":"node-1"`, 1))
	poll.Until(t, func() bool { return testutil.ToFloat64(b.metrics.ambiguousNames) == 1 }, poll.Timeout, 20*time.Millisecond)
	stop()
	require.Equal(t, 1, strings.Count(log.String(), "several namespaces"), log.String())
	require.Contains(t, log.String(), `"system":"node-1","namespaces":["red","cp1"]`)
}
