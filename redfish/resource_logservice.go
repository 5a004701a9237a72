package redfish

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"strconv"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

// A System logs its VM's Kubernetes Events; a Manager logs write requests.
const (
	eventLog = "Events"
	auditLog = "Audit"
)

// MaxPlatformEvents is the capacity of a VM's event log. A backend may keep fewer.
const MaxPlatformEvents = 100

type logService struct {
	head
	Description string     `json:"Description"`
	Enabled     bool       `json:"ServiceEnabled"`
	Status      statusBody `json:"Status"`
	EntryType   string     `json:"LogEntryType"`
	Purposes    []string   `json:"LogPurposes"`
	Max         int        `json:"MaxNumberOfRecords"`
	Overwrite   string     `json:"OverWritePolicy"`
	Persistency bool       `json:"Persistency"`
	Entries     link       `json:"Entries"`
}

// machineLog is a log as one caller sees it.
type machineLog struct {
	logService
	entries []logEntry // newest first
}

func logsURI(parent string, id SystemID) string { return parent + "/" + string(id) + "/LogServices" }

// logServices returns the reader of a System's or Manager's LogServices.
func logServices(parent, name string) reader {
	return fromMachine(func(_ *Service, m *System, _ map[string]string) (resource, error) {
		uri := logsURI(parent, m.ID)
		return newCollection(uri, schemaLogServiceCollection, "Log Services", []link{{uri + "/" + name}}), nil
	})
}

// logFinder returns the log in the request's URI.
type logFinder func(req *request) (*machineLog, error)

func logServiceReader(find logFinder) reader {
	return func(req *request) (content, error) {
		found, err := find(req)
		return content{build: func() (resource, error) { return found.logService, nil }}, err
	}
}

func logEntriesReader(find logFinder) reader {
	return func(req *request) (content, error) {
		found, err := find(req)
		return content{build: func() (resource, error) {
			return newCollection(found.Entries.ODataID, schemaLogEntryCollection, "Log Entries", found.entries), nil
		}}, err
	}
}

func logEntryReader(find logFinder) reader {
	return func(req *request) (content, error) {
		found, err := find(req)
		if err != nil {
			return content{}, err
		}
		for i := range found.entries {
			if entry := &found.entries[i]; entry.ID == req.vars["LogEntryId"] {
				return content{build: func() (resource, error) { return *entry, nil }}, nil
			}
		}
		return content{}, ErrNotFound
	}
}

func newLog(parent string, id SystemID, name string) *machineLog {
	uri := logsURI(parent, id) + "/" + name
	return &machineLog{logService: logService{
		Enabled: true, Status: statusOK, EntryType: "OEM", Overwrite: "WrapsWhenFull", Entries: link{uri + "/Entries"},
		head: newHead(uri, schemaLogService, name+" of "+string(id)),
	}}
}

// machineForLog returns the target VM if {LogServiceId} is name.
func (req *request) machineForLog(name string) (Machine, error) {
	m, err := req.machine()
	if err == nil && req.vars["LogServiceId"] != name {
		return nil, ErrNotFound
	}
	return m, err
}

func systemLog(req *request) (*machineLog, error) {
	m, err := req.machineForLog(eventLog)
	if err != nil {
		return nil, err
	}
	events, err := m.Events()
	if err != nil && !errors.Is(err, ErrForbidden) {
		return nil, err
	}
	found := newLog(systemsURI, m.ID(), eventLog)
	found.Description, found.Purposes = "Kubernetes Events for the VM, for as long as the cluster retains them.", []string{"Diagnostic", "Operations"}
	found.Max, found.Persistency = MaxPlatformEvents, true
	if err != nil {
		found.Enabled, found.Status = false, statusBody{State: StateDisabled}
	}
	for i := range events {
		found.entries = append(found.entries, events[i].toLogEntry(found.Entries.ODataID, m.ID()))
	}
	return found, nil
}

func managerLog(req *request) (*machineLog, error) {
	m, err := req.machineForLog(auditLog)
	if err != nil {
		return nil, err
	}
	found := newLog(managersURI, m.ID(), auditLog)
	found.Description = "Recent changes and access to consoles through any replica, and the other write requests that this replica has handled."
	found.Purposes, found.Max = []string{"Security", "Operations"}, maxAudits
	system := m.Describe()
	for _, a := range req.service.audits.list(m) {
		found.entries = append(found.entries, auditLogEntry(&a, found.Entries.ODataID, system, &req.principal))
	}
	return found, nil
}

type logEntry struct {
	head
	EntryType      string         `json:"EntryType"`
	Format         string         `json:"OemRecordFormat"`
	Created        string         `json:"Created"`
	Modified       string         `json:"Modified,omitempty"`
	Severity       Health         `json:"Severity"`
	Message        string         `json:"Message"`
	MessageID      string         `json:"MessageId,omitempty"`
	MessageArgs    []string       `json:"MessageArgs,omitempty"`
	Originator     string         `json:"Originator,omitempty"`
	OriginatorType string         `json:"OriginatorType"`
	Username       *auth.UserName `json:"Username,omitempty"`
	OriginAddress  *string        `json:"OriginAddress,omitempty"`
	Links          logEntryLinks  `json:"Links"`
}

type logEntryLinks struct {
	Origin link `json:"OriginOfCondition"`
}

// newLogEntry returns an entry in an OEM format.
func newLogEntry(entries, id, format string, system SystemID) logEntry {
	return logEntry{
		head: newHead(entries+"/"+id, schemaLogEntry, "Log Entry "+id), EntryType: "Oem", Format: format,
		Severity: HealthOK, Links: logEntryLinks{link{systemURI(system)}},
	}
}

func (p *PlatformEvent) toLogEntry(entries string, system SystemID) logEntry {
	e := newLogEntry(entries, p.ID, "Kubernetes Event", system)
	e.Created, e.MessageID, e.Originator, e.OriginatorType = timestamp(p.First), p.Reason, p.Component, "SupportingService"
	e.Message = cmp.Or(p.Message, p.Reason)
	if p.Count > 1 {
		e.Message = fmt.Sprintf("%s (%d times)", e.Message, p.Count)
	}
	if p.Last.After(p.First) {
		e.Modified = timestamp(p.Last)
	}
	if p.Warning {
		e.Severity = HealthWarning
	}
	return e
}

// auditLogEntry includes the user only if viewer may also see that user's sessions.
func auditLogEntry(a *audit.Entry, entries string, m *System, viewer *auth.Principal) logEntry {
	e := newLogEntry(entries, strconv.FormatInt(a.At.UnixNano(), 36), "KubeVirt Redfish audit record", m.ID)
	e.Created, e.OriginatorType = timestamp(a.At), "Client"
	message := requestAccepted
	if a.Status >= http.StatusBadRequest {
		message = requestFailed
	}
	e.Severity, e.MessageArgs = message.severity, []string{a.Request, strconv.Itoa(a.Status), m.KubeVirt.Name, m.KubeVirt.Namespace}
	e.MessageID, e.Message = message.format(e.MessageArgs)
	if ownerOrManager.allows(viewer, auth.Owner(a.Owner)) {
		e.Username, e.OriginAddress = optional(auth.UserName(a.User)), addressURL(a.From)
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
