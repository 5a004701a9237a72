package redfish

import "errors"

// A System logs its VM's Kubernetes Events; a Manager logs write requests.
const (
	eventLog = "Events"
	auditLog = "Audit"
)

// Log capacities.
const (
	// MaxPlatformEvents is per VM. A backend may keep fewer.
	MaxPlatformEvents = 100
	maxAudits         = 32
)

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
	found.Description = "Recent write requests handled by this replica since it started."
	found.Purposes, found.Max = []string{"Security", "Operations"}, maxAudits
	system := m.Describe()
	for _, a := range req.service.audits.list(m.Identity()) {
		found.entries = append(found.entries, a.toLogEntry(found.Entries.ODataID, system, &req.principal))
	}
	return found, nil
}
