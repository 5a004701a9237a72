package kubevirt

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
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

// CancelTask ends and undoes the VM's KubeVirt.BootImage. Errors wrap ErrConflict if the task is another one or has
// completed.
func (s *system) CancelTask(ctx context.Context, id redfish.TaskID) error {
	m, err := s.beginChange(ctx)
	if err != nil {
		return err
	}
	if err := s.backend.bootActions.Cancel(ctx, m, id); err != nil {
		return err
	}
	return s.backend.awaitCancellation(ctx, m)
}

// awaitCancellation succeeds only once it is certain that no guest boots the image.
func (b *Backend) awaitCancellation(ctx context.Context, m *model.Machine) error {
	b.awaitEffect(ctx, m, hasNothingToUndo)
	m = b.store.Get(m.Key)
	switch {
	case !m.HasVM():
		return redfish.ErrNotFound
	case m.BootAction().Is(model.ActionDone):
		return plan.Conflict("The VM has already started, and may have booted the image.")
	case m.BootAction().Is(model.ActionCancelling):
		return kubeapi.Unavailable("The cancellation is recorded, but the VM has not been restored yet.", nil)
	default:
		return nil
	}
}

func hasNothingToUndo(m *model.Machine) bool {
	return !m.HasVM() || !m.BootAction().Is(model.ActionCancelling)
}
