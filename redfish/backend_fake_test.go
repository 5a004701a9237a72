package redfish_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"sync"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// fakeBackend is an in-memory Backend that enforces grants.
type fakeBackend struct {
	machines []*fakeMachine // in canonical order
	chassis  []auth.Chassis
	tasks    []redfish.Task
	version  redfish.Version // of every listing
	err      error           // returned by every read

	mu     sync.Mutex
	report func(redfish.VMEvent) // nil without a listener
}

// fakeMachine records writes without applying them.
type fakeMachine struct {
	redfish.System
	noGuest
	version   redfish.Version
	resets    []redfish.ResetType
	accepted  risk.Accepted
	reset     func(ctx context.Context, resetType redfish.ResetType) (redfish.TaskID, error) // nil succeeds
	warning   string                                                                         // returned by Reset
	changes   []redfish.Change
	media     []string       // media calls received
	task      redfish.TaskID // returned by InsertMedia
	writeErr  error          // returned by Configure and the media calls
	events    []redfish.PlatformEvent
	eventsErr error
	records   []redfish.ChangeRecord
	entries   []audit.Entry
}

const fakeCD = "virtual-cd"

func (m *fakeMachine) LogChange(record redfish.ChangeRecord, entry audit.Entry) {
	m.records = append(m.records, record)
	m.entries = append(m.entries, entry)
}

func (m *fakeMachine) Changes() []audit.Entry { return m.entries }

func (m *fakeMachine) ID() redfish.SystemID      { return m.System.ID }
func (m *fakeMachine) Identity() string          { return m.KubeVirt.Namespace + "/" + m.KubeVirt.Name }
func (m *fakeMachine) Version() redfish.Version  { return m.version }
func (m *fakeMachine) Describe() *redfish.System { described := m.System; return &described }

func (m *fakeMachine) Events() ([]redfish.PlatformEvent, error) { return m.events, m.eventsErr }

func (m *fakeMachine) Refresh(context.Context) (redfish.Machine, error) { return m, nil }
func (m *fakeMachine) ConfirmPower(context.Context) redfish.Machine     { return m }
func (m *fakeMachine) AuthorizeMedia(context.Context) error             { return nil }

func (m *fakeMachine) Reset(ctx context.Context, resetType redfish.ResetType, accepted risk.Accepted) (redfish.TaskID, string, error) {
	audit.NoteWrite(ctx)
	m.accepted = accepted
	m.resets = append(m.resets, resetType)
	if m.reset == nil {
		return "", m.warning, nil
	}
	task, err := m.reset(ctx, resetType)
	return task, m.warning, err
}

func (m *fakeMachine) Configure(ctx context.Context, change redfish.Change) error {
	m.accepted = change.Accepted
	change, err := change.Resolve(&m.System)
	if err != nil {
		return err
	}
	if !reflect.ValueOf(change).IsZero() {
		audit.NoteWrite(ctx)
		m.changes = append(m.changes, change)
	}
	return m.writeErr
}

func (m *fakeMachine) InsertMedia(ctx context.Context, device redfish.MediaID, medium redfish.Medium) (redfish.TaskID, error) {
	m.accepted = medium.Accepted
	audit.NoteWrite(ctx)
	m.media = append(m.media, strings.NewReplacer(" Replace:false", "", " Accepted:[]", "").Replace(fmt.Sprintf("insert %s %+v", device, medium)))
	return m.task, m.writeErr
}

func (m *fakeMachine) EjectMedia(ctx context.Context, device redfish.MediaID, accepted risk.Accepted) error {
	m.accepted = accepted
	audit.NoteWrite(ctx)
	m.media = append(m.media, "eject "+string(device))
	return m.writeErr
}

func (m *fakeMachine) VerifyMedia(ctx context.Context, device redfish.MediaID, verify *bool) error {
	value, _ := json.Marshal(verify)
	audit.NoteWrite(ctx)
	m.media = append(m.media, fmt.Sprintf("verify %s %s", device, value))
	return m.writeErr
}

func machineRef(namespace, name string) auth.MachineRef {
	return auth.MachineRef{Namespace: namespace, Name: name, UID: namespace + "/" + name}
}

func (f *fakeBackend) isVisible(principal auth.Principal, m *fakeMachine) bool {
	// Each namespace is a chassis.
	return principal.Grants.Has(auth.ChassisName(m.KubeVirt.Namespace)) || principal.Grants.HasMachine(machineRef(m.KubeVirt.Namespace, m.KubeVirt.Name))
}

func (f *fakeBackend) Machine(principal auth.Principal, id redfish.SystemID) (redfish.Machine, error) {
	if f.err != nil {
		return nil, f.err
	}
	for _, m := range f.machines {
		if alias := redfish.SystemID(m.KubeVirt.Namespace + "." + m.KubeVirt.Name); (m.ID() == id || alias == id) && f.isVisible(principal, m) {
			return m, nil
		}
	}
	return nil, redfish.ErrNotFound
}

func (f *fakeBackend) listing(include func(*fakeMachine) bool) *redfish.Listing {
	list := &redfish.Listing{Version: f.version}
	for _, m := range f.machines {
		if include(m) {
			list.IDs = append(list.IDs, m.ID())
		}
	}
	return list
}

func (f *fakeBackend) Machines(principal auth.Principal) (*redfish.Listing, error) {
	return f.listing(func(m *fakeMachine) bool { return f.isVisible(principal, m) }), f.err
}

func (f *fakeBackend) Resolve(principal auth.Principal, chassis auth.ChassisName, name string) (redfish.SystemID, error) {
	if f.err != nil || !principal.Grants.Has(chassis) {
		return "", cmp.Or(f.err, redfish.ErrNotFound)
	}
	for _, m := range f.machines {
		if m.KubeVirt.Name == name && m.KubeVirt.Namespace == string(chassis) {
			return m.ID(), nil
		}
	}
	return "", redfish.ErrNotFound
}

func (f *fakeBackend) Chassis(principal auth.Principal) ([]redfish.Chassis, error) {
	var granted []redfish.Chassis
	for _, c := range f.chassis {
		if principal.Grants.Has(c.Name) {
			inside := f.listing(func(m *fakeMachine) bool { return m.KubeVirt.Namespace == string(c.Name) })
			granted = append(granted, redfish.Chassis{Name: c.Name, Description: c.Description, Machines: inside})
		}
	}
	return granted, f.err
}

func (f *fakeBackend) Follow(report func(redfish.VMEvent)) (stop func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.report = report
	return func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.report = nil
	}
}

// emit publishes a VM event. It returns false if there is no listener.
func (f *fakeBackend) emit(id redfish.SystemID, o redfish.VMEvent) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.report == nil {
		return false
	}
	o.At = testTime
	o.Seen = func(principal auth.Principal) (redfish.SystemID, bool) {
		m, err := f.Machine(principal, id)
		if err != nil {
			return "", false
		}
		return m.ID(), true
	}
	f.report(o)
	return true
}

func (f *fakeBackend) Tasks(principal auth.Principal) ([]redfish.Task, error) {
	var visible []redfish.Task
	for _, task := range f.tasks {
		if _, err := f.Machine(principal, task.System); err == nil {
			visible = append(visible, task)
		}
	}
	return visible, f.err
}

func (f *fakeBackend) Task(_ context.Context, principal auth.Principal, id redfish.TaskID) (*redfish.Task, error) {
	visible, err := f.Tasks(principal)
	if err != nil {
		return nil, err
	}
	for _, task := range visible {
		if task.ID == id {
			return &task, nil
		}
	}
	return nil, redfish.ErrNotFound
}
