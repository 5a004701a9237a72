package kubevirt

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// migrateLegacyNow migrates the VM's legacy state without waiting, since a client is using this service, and returns
// the updated machine. A reset replaces a legacy pending start.
func (b *Backend) migrateLegacyNow(ctx context.Context, m *model.Machine, reset bool) (*model.Machine, error) {
	uid := m.VM.UID
	lastErr := plan.Conflict("The VM's legacy labels and annotations keep changing. Check that the legacy implementation is stopped.")
	for range apply.MaxAttempts {
		switch {
		case !m.IsVM(uid):
			return nil, redfish.ErrNotFound
		case m.LegacySince.IsZero(), !m.VM.Deleted.IsZero():
			return m, nil
		}
		legacy := m.LegacyState()
		if reset {
			legacy.PendingStart = nil
		}
		in := b.lifeCycleInput(ctx, m)
		err := b.takeStep(ctx, m, plan.AdoptLegacy(m, legacy, in))
		if err == nil {
			m = b.store.Get(m.Key)
			continue
		}
		if lastErr = b.client.ClassifyError(plan.Call{Verb: plan.Annotate}, err); !apply.IsRetryable(lastErr) {
			return nil, lastErr
		}
		m = b.client.AwaitChange(ctx, m)
	}
	return nil, lastErr
}
