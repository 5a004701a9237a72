package redfish

import (
	"slices"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

const (
	// maxAudits counts changes, consoles and other requests. Each has its own capacity, so that it cannot displace another.
	maxAudits = audit.MaxEntries + audit.MaxConsoleEntries + audit.MaxEntries
	// maxAuditedMachines limits an auditStore to about 8 MiB.
	maxAuditedMachines = 1024
)

// auditStore holds the recent requests that have failed or changed nothing. Any user who sees a VM can send these in
// bulk, so they stay on this replica, and [MachineLog] has the others. The process log has the full history.
type auditStore struct {
	mu        sync.Mutex
	last      time.Time
	byMachine *lru.Cache[string, []audit.Entry] // by Machine.Identity, oldest first
}

func newAuditStore() *auditStore {
	byMachine, err := lru.New[string, []audit.Entry](maxAuditedMachines)
	if err != nil {
		panic(err) // only for a size below one
	}
	return &auditStore{byMachine: byMachine}
}

// uniqueTime raises a time so that it can serve as an ID. Such IDs rarely collide across replicas, and reveal nothing
// about other VMs.
func (a *auditStore) uniqueTime(at time.Time) time.Time {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.last = time.Unix(0, max(at.UnixNano(), a.last.UnixNano()+1)).UTC()
	return a.last
}

func (a *auditStore) add(m Machine, entry audit.Entry) {
	a.mu.Lock()
	defer a.mu.Unlock()
	all, _ := a.byMachine.Get(m.Identity())
	all = all[max(0, len(all)-audit.MaxEntries+1):]
	a.byMachine.Add(m.Identity(), append(slices.Clip(all), entry)) // copy on write
}

// list returns a VM's entries together with the shared ones, newest first.
func (a *auditStore) list(m Machine) []audit.Entry {
	local, _ := a.byMachine.Peek(m.Identity())
	all := slices.Concat(m.Changes(), local)
	slices.SortFunc(all, func(a, b audit.Entry) int { return b.At.Compare(a.At) })
	return all
}
