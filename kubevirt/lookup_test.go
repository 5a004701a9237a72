package kubevirt

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestTasksAreThoseOfVisibleMachines(t *testing.T) {
	held := func(namespace, name, id string) *model.VM {
		vm := modeltest.VM(namespace, name, 1)
		vm.Annotations.PowerOn = modeltest.PendingStart(id).String()
		return vm
	}
	old := modeltest.VM("cp1", "old", 1)
	old.Annotations.PowerOn = modeltest.PendingStart("x").WithOutcome(model.StartDone, "", modeltest.Noon.Add(-time.Hour-1)).String()
	recent := modeltest.VM("cp1", "recent", 1)
	recent.Annotations.PowerOn = modeltest.PendingStart("y").WithOutcome(model.StartFailed, "exceeded quota", modeltest.Noon.Add(-time.Hour)).String()
	s := storeOf([]auth.Chassis{{Name: "one", Namespace: "cp1"}, {Name: "two", Namespace: "cp2"}},
		held("cp1", "b", "2"), held("cp1", "a", "1"), held("cp2", "a", "3"), modeltest.VM("cp1", "idle", 1), old, recent)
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
