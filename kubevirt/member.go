package kubevirt

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// claims returns nil if the service may not read the namespace's PVCs.
func (b *Backend) claims(namespace string) model.Claims {
	if b.permissions.IsDenied(kubeapi.WatchPVCs, namespace) {
		return nil
	}
	return b.store.Claim
}

// dataReason is [model.Machine.DataReason] for a live machine. Where that relies on the controller, it also reads the
// claims live, which must still be the same.
func (b *Backend) dataReason(ctx context.Context, m *model.Machine) (record.DataReason, error) {
	now := b.Now()
	unused := m.UnusedDisks(now)
	if unused == nil {
		return m.DataReason(b.claims(m.Namespace), now), nil
	}
	for name, reported := range unused.Claims {
		uid, readable, err := b.client.ReadClaimUID(ctx, m.Sibling(name))
		if !readable {
			return record.DataReason{Cause: record.DataClaimsDenied}, err
		}
		if uid != reported && (reported != "" || !b.awaitUnusedClaim(ctx, m, name, uid)) {
			return record.DataReason{Cause: record.DataUnrecorded}, nil
		}
	}
	return record.DataReason{}, nil
}

// awaitUnusedClaim gives the controller a moment to report a claim that CDI has only just created.
func (b *Backend) awaitUnusedClaim(ctx context.Context, m *model.Machine, name, uid string) bool {
	ctx, cancel := context.WithTimeout(ctx, b.ShowTimeout)
	defer cancel()
	return b.store.Await(ctx, m.Key, func(current *model.Machine) bool {
		unused := current.UnusedDisks(b.Now())
		return current.IsVM(m.VM.UID) && unused != nil && unused.Claims[name] == uid
	})
}
