package redfish

import (
	"net/http"
	"path"
	"slices"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/audit"
)

// auditKind divides a VM's audit log. Each kind has its own capacity, so that it cannot displace another.
type auditKind int

const (
	// auditedChange is shared among the replicas by [MachineLog], so an auditStore has none.
	auditedChange auditKind = iota
	auditedConsole
	// auditedScreenshot is apart from the consoles, because each visit to a VM's overview in the web UI opens one.
	auditedScreenshot
	// auditedAttempt is a request that has not changed the VM. Any user who sees the VM can send these in bulk.
	auditedAttempt
	auditKinds
)

func (req *request) auditKind() auditKind {
	isWebSocket := req.status == http.StatusSwitchingProtocols
	switch {
	case isWebSocket && path.Base(req.route.path) == string(ScreenshotConsole):
		return auditedScreenshot
	case isWebSocket:
		return auditedConsole
	case req.change != nil:
		return auditedChange
	default:
		return auditedAttempt
	}
}

const (
	maxAudits = int(auditKinds) * audit.MaxEntries
	// maxAuditedMachines limits each kind to about 8 MiB.
	maxAuditedMachines = 1024
)

// auditStore holds the recent entries that only this replica has. The process log has the full history.
type auditStore struct {
	mu     sync.Mutex
	last   time.Time
	byKind [auditKinds]*lru.Cache[string, []audit.Entry] // by Machine.Identity, oldest first
}

func newAuditStore() *auditStore {
	var a auditStore
	for kind := range a.byKind {
		byMachine, err := lru.New[string, []audit.Entry](maxAuditedMachines)
		if err != nil {
			panic(err) // only for a size below one
		}
		a.byKind[kind] = byMachine
	}
	return &a
}

// uniqueTime raises a time so that it can serve as an ID. Such IDs rarely collide across replicas, and reveal nothing
// about other VMs.
func (a *auditStore) uniqueTime(at time.Time) time.Time {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.last = time.Unix(0, max(at.UnixNano(), a.last.UnixNano()+1)).UTC()
	return a.last
}

func (a *auditStore) add(kind auditKind, m Machine, entry audit.Entry) {
	a.mu.Lock()
	defer a.mu.Unlock()
	all, _ := a.byKind[kind].Get(m.Identity())
	all = all[max(0, len(all)-audit.MaxEntries+1):]
	a.byKind[kind].Add(m.Identity(), append(slices.Clip(all), entry)) // copy on write
}

// list returns a VM's entries together with the shared ones, newest first.
func (a *auditStore) list(m Machine) []audit.Entry {
	all := slices.Clone(m.Changes())
	for _, byMachine := range a.byKind {
		entries, _ := byMachine.Peek(m.Identity())
		all = append(all, entries...)
	}
	slices.SortFunc(all, func(a, b audit.Entry) int { return b.At.Compare(a.At) })
	return all
}
