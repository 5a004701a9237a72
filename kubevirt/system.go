package kubevirt

import (
	"context"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

// system is a snapshot of a machine for one request whose client may see it. It implements [redfish.Machine].
type system struct {
	store.Snapshot
	backend *Backend
	now     time.Time
	// live is true if the request has already read the VM from the API server.
	live bool
	// unconfirmed is true if the cache shows the VM as off and the API server has failed to confirm that.
	unconfirmed bool
	// identity is set for Kubernetes users, and nil for clients that are authorized by role.
	identity *auth.Identity
	grants   auth.Grants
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

// LogChange implements [redfish.Machine] with a Kubernetes Event on the VM.
func (s *system) LogChange(c redfish.ChangeRecord, entry audit.Entry) {
	s.backend.recorder.Record(apply.Event{
		Namespace: s.Namespace, Name: s.Name, UID: s.VM.UID, Reason: string(c.Reason), Message: c.Message, At: c.At,
		Audit: &entry, Console: c.Use,
	})
}

// Changes returns the entries that any replica has passed to LogChange.
func (s *system) Changes() []audit.Entry { return s.backend.changes.ForMachine(s.Machine) }

// Version implements [redfish.Machine].
func (s *system) Version() redfish.Version {
	version := s.VersionAt(s.now)
	if s.unconfirmed {
		version.Service |= 1 << 63 // the counter never gets there
	}
	return version
}

// Describe implements [redfish.Machine].
func (s *system) Describe() *redfish.System {
	b := s.backend
	return render.System(s.Machine, render.Input{
		ID: s.SystemID, Now: s.now, UnreachableSince: s.StaleSince, Unconfirmed: s.unconfirmed, Unverified: b.media.Settings().Unverified,
		ForceDenied:  b.permissions.IsDenied(kubeapi.StopVMs, s.Namespace) && b.permissions.IsDenied(kubeapi.DeletePods, s.Namespace),
		PVCSize:      b.store.PVCSize,
		Claims:       b.claims(s.Namespace),
		Capabilities: b.client.KnownCapabilities(s.Namespace),
		ImageAccess:  b.media.ImageAccess(s.Machine),
	})
}

// ConfirmPower implements [redfish.Machine].
func (s *system) ConfirmPower(ctx context.Context) redfish.Machine {
	if !s.readsOff() {
		return s
	}
	confirmed := *s
	if s.backend.client.ConfirmOff(ctx, s.Machine) != nil {
		confirmed.unconfirmed = true
		return &confirmed
	}
	current := s.backend.store.Get(s.Key)
	if current.IsVM(s.VM.UID) && slices.Equal(current.Chassis, s.Chassis) {
		confirmed.Machine = current
	} else {
		confirmed.unconfirmed = true // what the read has found is not for this client to see
	}
	return &confirmed
}

// readsOff reports whether Describe says Off, which it never does while a watch is down.
func (s *system) readsOff() bool {
	if s.IsActive() || !s.StaleSince.IsZero() {
		return false
	}
	power, _ := render.PowerState(s.Machine, s.now)
	return power == redfish.PowerOff
}

// beginChange authorizes a change of the VM's settings and returns the live machine to base it on.
func (s *system) beginChange(ctx context.Context) (*model.Machine, error) {
	if err := s.authorize(ctx, updateVM); err != nil {
		return nil, err
	}
	m, err := s.readLive(ctx)
	if err != nil {
		return nil, err
	}
	if m.IsRestoring() {
		return nil, kubeapi.Postponed(m.StorageOperation()+" It would overwrite this change.", nil)
	}
	return s.backend.migrateLegacyNow(ctx, m, false)
}

// Refresh implements [redfish.Machine].
func (s *system) Refresh(ctx context.Context) (redfish.Machine, error) {
	m, err := s.readLive(ctx)
	if err != nil {
		return nil, err
	}
	live := *s
	live.Machine, live.live = m, true
	return &live, nil
}

// readLive returns the machine's current state. The cache may lag behind a change that another replica has made.
func (s *system) readLive(ctx context.Context) (*model.Machine, error) {
	if m := s.backend.store.Get(s.Key); s.live && m.IsVM(s.VM.UID) {
		return s.ifVisible(m)
	}
	m, err := s.backend.client.ReadLive(ctx, s.Machine)
	if err != nil {
		return nil, err
	}
	return s.ifVisible(m)
}

// ifVisible returns m if it is still in the chassis for which the client was authorized.
func (s *system) ifVisible(m *model.Machine) (*model.Machine, error) {
	switch {
	case slices.Equal(m.Chassis, s.Chassis):
		return m, nil
	case len(m.Chassis) == 0:
		return nil, redfish.ErrNotFound
	default:
		return nil, kubeapi.Unavailable("The VM's chassis have changed. Retry the request.", nil)
	}
}
