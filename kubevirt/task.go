package kubevirt

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Tasks implements [redfish.Backend].
func (b *Backend) Tasks(principal auth.Principal) ([]redfish.Task, error) {
	if !b.isSyncedFor(principal) {
		return nil, redfish.ErrNotReady
	}
	var tasks []redfish.Task
	for id, m := range b.store.FindAll(principal, b.Convention, func(m *model.Machine) bool { return m.PendingStart != nil || m.Media != nil }) {
		for _, task := range render.Tasks(m, b.Now()) {
			task.System = id
			tasks = append(tasks, task)
		}
	}
	slices.SortFunc(tasks, func(x, y redfish.Task) int { return cmp.Compare(x.ID, y.ID) })
	return tasks, nil
}

// Task implements [redfish.TaskFinder].
func (b *Backend) Task(ctx context.Context, principal auth.Principal, id redfish.TaskID) (*redfish.Task, error) {
	s, err := b.findSystem(principal, model.SystemOfTask(id))
	if err != nil {
		return nil, err
	}
	if task := s.taskOf(s.Machine, id); task != nil {
		return task, nil
	}
	m, err := s.readLive(ctx) // another replica may have just created the task
	if err != nil {
		return nil, err
	}
	if task := s.taskOf(m, id); task != nil {
		return task, nil
	}
	return nil, redfish.ErrNotFound
}

func (s *system) taskOf(m *model.Machine, id redfish.TaskID) *redfish.Task {
	for _, task := range render.Tasks(m, s.backend.Now()) {
		if task.ID == id {
			task.System = s.SystemID
			return &task
		}
	}
	return nil
}

var _ redfish.TaskFinder = (*Backend)(nil)
