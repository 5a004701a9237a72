package kubevirt

import (
	"context"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// system is a snapshot of a machine for one request whose client may see it. It implements [redfish.Machine].
type system struct {
	store.Snapshot
	backend *Backend
	now     time.Time
	// identity is set for Kubernetes users, and nil for clients that are authorized by role.
	identity *auth.Identity
}

// ID implements [redfish.Machine].
func (s *system) ID() redfish.SystemID { return s.SystemID }

// Identity implements [redfish.Machine].
func (s *system) Identity() string { return s.VM.UID }

// Events implements [redfish.Machine].
func (s *system) Events() ([]redfish.PlatformEvent, error) {
	events, readable := s.backend.events.ForMachine(s.Machine)
	if !readable {
		return nil, redfish.ErrForbidden
	}
	return events, nil
}

// Version implements [redfish.Machine].
func (s *system) Version() redfish.Version { return s.VersionAt(s.now) }

// Describe implements [redfish.Machine].
func (s *system) Describe() *redfish.System {
	b := s.backend
	return render.System(s.Machine, render.Input{
		ID: s.SystemID, Now: s.now, UnreachableSince: s.UnreachableSince, Unverified: b.media.Settings().Unverified,
		ForceDenied: b.permissions.IsDenied(kubeapi.StopVMs, s.Namespace) && b.permissions.IsDenied(kubeapi.DeletePods, s.Namespace),
		PVCSize:     b.store.PVCSize,
	})
}

// beginChange authorizes a change of the VM's settings and returns the machine to base it on.
func (s *system) beginChange(ctx context.Context) (*model.Machine, error) {
	if err := s.authorize(ctx, updateVM); err != nil {
		return nil, err
	}
	return s.backend.adoptNow(ctx, s.Machine, false)
}
