package redfish

import (
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// auditStore holds this replica's recent write requests per VM. The process log has the full history.
type auditStore struct {
	mu        sync.Mutex
	byMachine *lru.Cache[string, []auditEntry] // by Machine.Identity, oldest first
}

// With maxAudits, these limit the store to about 8 MiB.
const (
	maxAuditedMachines = 1024
	maxAuditedPath     = 256
)

// auditEntry records a write request, successful or not.
type auditEntry struct {
	id      int64
	at      time.Time
	request string // method, path and details
	user    auth.UserName
	owner   auth.Owner
	from    string
	status  int
}

func newAuditStore() *auditStore {
	byMachine, err := lru.New[string, []auditEntry](maxAuditedMachines)
	if err != nil {
		panic(err) // only for a size below one
	}
	return &auditStore{byMachine: byMachine}
}

// add uses the timestamp as the ID, which rarely collides across replicas and reveals nothing about other VMs.
func (a *auditStore) add(machine string, entry auditEntry) {
	a.mu.Lock()
	defer a.mu.Unlock()
	all, _ := a.byMachine.Get(machine)
	entry.id = entry.at.UnixNano()
	if len(all) > 0 {
		entry.id = max(entry.id, all[len(all)-1].id+1)
	}
	all = all[max(0, len(all)-maxAudits+1):]
	a.byMachine.Add(machine, append(slices.Clip(all), entry)) // copy on write
}

// list returns a VM's entries, newest first.
func (a *auditStore) list(machine string) []auditEntry {
	a.mu.Lock()
	all, _ := a.byMachine.Peek(machine)
	a.mu.Unlock()
	newest := slices.Clone(all)
	slices.Reverse(newest)
	return newest
}

// toLogEntry includes the user only if viewer may also see that user's sessions.
func (a *auditEntry) toLogEntry(entries string, m *System, viewer *auth.Principal) logEntry {
	e := newLogEntry(entries, strconv.FormatInt(a.id, 36), "KubeVirt Redfish audit record", m.ID)
	e.Created, e.OriginatorType = timestamp(a.at), "Client"
	message := requestAccepted
	if a.status >= http.StatusBadRequest {
		message = requestFailed
	}
	e.Severity, e.MessageArgs = message.severity, []string{a.request, strconv.Itoa(a.status), m.KubeVirt.Name, m.KubeVirt.Namespace}
	e.MessageID, e.Message = message.format(e.MessageArgs)
	if ownerOrManager.allows(viewer, a.owner) {
		e.Username, e.OriginAddress = optional(a.user), addressURL(a.from)
	}
	return e
}

// addressURL formats an IP address as the URL that the schema requires, or returns nil.
func addressURL(from string) *string {
	address, err := netip.ParseAddr(from)
	if err != nil {
		return nil
	}
	host := address.String()
	if address.Is6() {
		host = "[" + host + "]"
	}
	return optional("https://" + host)
}
