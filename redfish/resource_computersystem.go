package redfish

import (
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"net/http"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

type computerSystem struct {
	head
	identification
	consoleProperties
	SystemType       string                 `json:"SystemType"`
	UUID             *string                `json:"UUID"`
	Manufacturer     *string                `json:"Manufacturer"`
	Model            *string                `json:"Model"`
	SKU              *string                `json:"SKU"`
	SerialNumber     *string                `json:"SerialNumber"`
	PartNumber       *string                `json:"PartNumber"`
	HostName         *string                `json:"HostName"`
	BiosVersion      *string                `json:"BiosVersion"`
	PowerState       PowerState             `json:"PowerState"`
	RestorePolicy    string                 `json:"PowerRestorePolicy"`
	LastResetTime    *string                `json:"LastResetTime,omitempty"`
	Status           statusBody             `json:"Status"`
	Boot             bootBody               `json:"Boot"`
	ProcessorSummary processorSummary       `json:"ProcessorSummary"`
	MemorySummary    memorySummary          `json:"MemorySummary"`
	Processors       link                   `json:"Processors"`
	Memory           link                   `json:"Memory"`
	Ethernet         link                   `json:"EthernetInterfaces"`
	Storage          link                   `json:"Storage"`
	SimpleStorage    link                   `json:"SimpleStorage"`
	Bios             link                   `json:"Bios"`
	SecureBoot       *link                  `json:"SecureBoot,omitempty"`
	VirtualMedia     link                   `json:"VirtualMedia"`
	LogServices      link                   `json:"LogServices"`
	Links            computerSysLinks       `json:"Links"`
	Actions          systemActions          `json:"Actions"`
	Oem              oem.Object[oem.System] `json:"Oem"`
}

// identification holds the writable properties that a ComputerSystem shares with its Chassis.
type identification struct {
	AssetTag        *string   `json:"AssetTag"`
	Indicator       Indicator `json:"IndicatorLED"` // deprecated, but the only one that most clients know
	IndicatorActive bool      `json:"LocationIndicatorActive"`
	Writeable       []string  `json:"@Redfish.WriteableProperties"`
}

func newIdentification(m *System) identification {
	state := m.indicator()
	return identification{AssetTag: optional(m.AssetTag), Indicator: state, IndicatorActive: state.isActive(), Writeable: systemWriteable}
}

type computerSysLinks struct {
	Chassis   []link `json:"Chassis"`
	ManagedBy []link `json:"ManagedBy"`
}

// action is a member of Actions. It repeats the allowable values for clients that ignore ActionInfo.
type action struct {
	Target     string      `json:"target"`
	Info       string      `json:"@Redfish.ActionInfo,omitempty"`
	ResetTypes []ResetType `json:"ResetType@Redfish.AllowableValues,omitempty"`
}

type systemActions struct {
	Reset action `json:"#ComputerSystem.Reset"`
	Oem   struct {
		BootImage action `json:"#KubeVirt.BootImage"`
	} `json:"Oem"`
}

func newSystemActions(uri string, m *System) systemActions {
	var actions systemActions
	actions.Reset = action{Target: uri + "/Actions/" + resetAction, Info: uri + resetInfo, ResetTypes: m.Resets}
	actions.Oem.BootImage = action{Target: uri + bootImagePath, Info: uri + bootImageInfo}
	return actions
}

type bootBody struct {
	Enabled        BootOverrideEnabled   `json:"BootSourceOverrideEnabled"`
	EnabledAllowed []BootOverrideEnabled `json:"BootSourceOverrideEnabled@Redfish.AllowableValues"`
	Target         BootSource            `json:"BootSourceOverrideTarget"`
	TargetAllowed  []BootSource          `json:"BootSourceOverrideTarget@Redfish.AllowableValues"`
	Mode           string                `json:"BootSourceOverrideMode"`
	ModeAllowed    []string              `json:"BootSourceOverrideMode@Redfish.AllowableValues"`
	BootNext       *string               `json:"BootNext"`
	HTTPURI        *string               `json:"HttpBootUri"`
	BootOptions    link                  `json:"BootOptions"`
	BootOrder      []string              `json:"BootOrder"`
	Writeable      []string              `json:"@Redfish.WriteableProperties"`

	// These are for the ETag.
	withoutMedia map[string]string
	cd           cdPlacement
}

type processorSummary struct {
	Count   *int    `json:"Count"`
	Cores   *int    `json:"CoreCount"`
	Logical *int    `json:"LogicalProcessorCount"`
	Model   *string `json:"Model"`
}

type memorySummary struct {
	TotalGiB *float64 `json:"TotalSystemMemoryGiB"`
}

func computerSystemResource(s *Service, m *System, _ map[string]string) (resource, error) {
	uri := systemURI(m.ID)
	return computerSystem{
		head:       newHead(uri, schemaComputerSystem, string(m.ID)),
		SystemType: "Virtual", consoleProperties: s.newConsoleProperties(m.ID),
		UUID: optional(m.UUID), Manufacturer: optional(m.Manufacturer), Model: optional(m.Model), SKU: optional(m.SKU),
		SerialNumber: optional(m.SerialNumber), identification: newIdentification(m), HostName: optional(m.HostName),
		BiosVersion: optional(m.Firmware.Version), PowerState: m.Power, LastResetTime: optional(timestamp(m.LastReset)),
		Status: newStatusBody(uri, m.Status), Boot: newBootBody(uri, m), RestorePolicy: m.powerRestorePolicy(),
		ProcessorSummary: newProcessorSummary(m), MemorySummary: newMemorySummary(m),
		Processors: link{uri + "/Processors"}, Memory: link{uri + "/Memory"},
		Ethernet: link{uri + "/EthernetInterfaces"}, Storage: link{uri + "/Storage"}, SimpleStorage: link{uri + "/SimpleStorage"},
		Bios: link{uri + "/Bios"}, SecureBoot: secureBootLink(uri, m), VirtualMedia: link{uri + "/VirtualMedia"},
		LogServices: link{uri + "/LogServices"},
		Links: computerSysLinks{
			Chassis:   []link{{chassisURI + "/" + string(m.ID)}},
			ManagedBy: []link{{managerURI(m.ID)}},
		},
		Actions: newSystemActions(uri, m),
		Oem:     s.systemOem(m),
	}, nil
}

// powerRestorePolicy is never AlwaysOn, because a VM that a client has powered off stays off.
func (m *System) powerRestorePolicy() string {
	if m.StaysOffAfterPowerLoss {
		return "AlwaysOff"
	}
	return "LastState"
}

func systemURI(id SystemID) string { return systemsURI + "/" + string(id) }

func newBootBody(uri string, m *System) bootBody {
	return bootBody{
		Enabled: m.Boot.Enabled, EnabledAllowed: overrides,
		Target: m.Boot.Target, TargetAllowed: m.Boot.Targets, Mode: m.Firmware.bootMode(), ModeAllowed: bootModes,
		BootNext: optional(bootNextID(m)), BootOptions: link{uri + "/BootOptions"}, BootOrder: bootOptionIDs(m),
		HTTPURI: optional(m.Boot.HTTPURI), Writeable: bootWriteable,
		withoutMedia: bootWithoutMedia(m), cd: newCDPlacement(m),
	}
}

// The values of Boot.BootSourceOverrideMode.
const (
	modeLegacy = "Legacy"
	modeUEFI   = "UEFI"
)

var bootModes = []string{modeLegacy, modeUEFI}

func (f Firmware) bootMode() string {
	if f.UEFI {
		return modeUEFI
	}
	return modeLegacy
}

func newProcessorSummary(m *System) processorSummary {
	p := m.Processors
	return processorSummary{
		Count: optional(p.Sockets), Cores: optional(p.Sockets * p.CoresPerSocket),
		Logical: optional(p.Sockets * p.CoresPerSocket * p.ThreadsPerCore), Model: optional(p.Model),
	}
}

func newMemorySummary(m *System) memorySummary {
	const mebiPerGibi = 1024
	return memorySummary{TotalGiB: optional(float64(m.MemoryMiB) / mebiPerGibi)}
}

func secureBootLink(uri string, m *System) *link {
	if !m.Firmware.UEFI {
		return nil
	}
	return &link{uri + "/SecureBoot"}
}

func systemCollection(req *request) (content, error) {
	return req.machineCollection(systemsURI, schemaComputerSystemCollection, "Computer Systems")
}

// machineCollection has one member per visible VM, so it is cached by grants.
func (req *request) machineCollection(uri string, typ schema, name string) (content, error) {
	all, err := req.service.Backend.Machines(req.principal)
	if err != nil {
		return content{}, err
	}
	return content{key: uri + "\x00" + req.principal.Grants.Key(), version: all.Version, build: func() (resource, error) {
		return newCollection(uri, typ, name, linksTo(uri, all.IDs)), nil
	}}, nil
}

// systemOem completes the backend's part with what the service knows.
func (s *Service) systemOem(m *System) oem.Object[oem.System] {
	own := m.KubeVirt
	own.ODataType = oemType("ComputerSystem")
	own.ServerVersion = version.Number()
	own.MACAddresses, own.IPAddresses = systemAddresses(m)
	own.GraphicalConsoleURI = s.consoleURI(m.ID, GraphicalConsole)
	own.ScreenshotURI = s.consoleURI(m.ID, ScreenshotConsole)
	if own.Conditions == nil {
		own.Conditions = []oem.Condition{} // the schema does not allow null
	}
	return oem.Object[oem.System]{KubeVirt: own}
}

// systemAddresses repeats those of the EthernetInterfaces, which $expand cannot reach from the list of systems.
func systemAddresses(m *System) (macs, ips []string) {
	for i := range m.Interfaces {
		nic := &m.Interfaces[i]
		if nic.MAC != "" {
			macs = append(macs, nic.MAC)
		}
		v4, v6 := addressBodies(nic.Addresses)
		for _, ip := range v4 {
			ips = append(ips, ip.Address)
		}
		for _, ip := range v6 {
			ips = append(ips, ip.Address)
		}
	}
	return macs, ips
}

// consoleProperties are the standard console properties of a ComputerSystem.
type consoleProperties struct {
	SerialConsole    serialConsoleBody    `json:"SerialConsole"`
	GraphicalConsole graphicalConsoleBody `json:"GraphicalConsole"`
}

type serialConsoleBody struct {
	MaxSessions int           `json:"MaxConcurrentSessions,omitempty"`
	WebSocket   webSocketBody `json:"WebSocket"`
}

type webSocketBody struct {
	Enabled     bool   `json:"ServiceEnabled"`
	Interactive bool   `json:"Interactive,omitempty"`
	URI         string `json:"ConsoleURI,omitempty"`
}

type graphicalConsoleBody struct {
	Enabled      bool     `json:"ServiceEnabled"`
	MaxSessions  int      `json:"MaxConcurrentSessions,omitempty"`
	ConnectTypes []string `json:"ConnectTypesSupported,omitempty"`
}

// consolesPath follows a system's URI and precedes a [ConsoleKind].
const consolesPath = "/Oem/KubeVirt/"

// consoleURI returns "" while consoles are off.
func (s *Service) consoleURI(id SystemID, kind ConsoleKind) string {
	if !s.consoles.isEnabled() {
		return ""
	}
	return systemURI(id) + consolesPath + string(kind)
}

// newConsoleProperties has only ServiceEnabled while consoles are off.
func (s *Service) newConsoleProperties(id SystemID) consoleProperties {
	uri := s.consoleURI(id, SerialConsole)
	if uri == "" {
		return consoleProperties{}
	}
	return consoleProperties{
		SerialConsole:    serialConsoleBody{MaxSessions: 1, WebSocket: webSocketBody{Enabled: true, Interactive: true, URI: uri}},
		GraphicalConsole: graphicalConsoleBody{Enabled: true, MaxSessions: 1, ConnectTypes: []string{"KVMIP"}},
	}
}

// patchSystem changes the boot configuration, the asset tag and the indicator.
func patchSystem(req *request) error {
	m, err := req.machine()
	if err != nil {
		return err
	}
	var change Change
	system := m.Describe()
	return req.servePatch(change.systemSetters(system), func() error {
		change.dropAbsentCD(system)
		return req.configure(m, change)
	})
}

// The writable properties of every ComputerSystem and of its Boot object.
var (
	systemWriteable = new(Change).systemSetters(nil).names("")
	bootWriteable   = new(Change).systemSetters(nil).names("Boot")
)

// systemSetters check only what is wrong for any VM. The backend checks the rest with [Change.Resolve].
func (c *Change) systemSetters(m *System) writable {
	w := writable{
		"Boot/BootSourceOverrideEnabled": unlessEmpty(enumSetter(&c.Enabled, overrides)),
		"Boot/BootSourceOverrideTarget":  unlessEmpty(enumSetter(&c.Target, bootSources)),
		"Boot/BootSourceOverrideMode":    unlessEmpty(bootModeSetter(&c.UEFI)),
		"Boot/BootNext":                  bootNextSetter(&c.Next, m),
		"Boot/HttpBootUri":               clearableSetter(&c.HTTPBootURI),
		"Boot/BootOrder":                 orNull(bootOrderSetter(&c.Order, m)),
	}
	maps.Copy(w, c.identificationSetters())
	return w
}

// identificationSetters set the properties by which people find a machine.
func (c *Change) identificationSetters() writable {
	return writable{
		"AssetTag":                clearableSetter(&c.AssetTag),
		"IndicatorLED":            unlessEmpty(valueSetter(&c.Indicator)),
		"LocationIndicatorActive": unlessEmpty(valueSetter(&c.IndicatorActive)),
	}
}

// unlessEmpty ignores what clients send for a property that they have not set.
func unlessEmpty(set setter) setter {
	return func(value json.RawMessage) MessageID {
		if isEmpty(value) {
			return ""
		}
		return set(value)
	}
}

// clearableSetter accepts a string, and null for "".
func clearableSetter(dst **string) setter {
	return func(value json.RawMessage) MessageID {
		var text string
		if err := json.Unmarshal(value, &text); err != nil {
			return MsgPropertyValueTypeError
		}
		*dst = &text
		return ""
	}
}

func bootModeSetter(dst **bool) setter {
	var mode *string
	set := enumSetter(&mode, bootModes)
	return func(value json.RawMessage) MessageID {
		if msg := set(value); msg != "" {
			return msg
		}
		uefi := *mode == modeUEFI
		*dst = &uefi
		return ""
	}
}

// configure applies and audits a change.
func (req *request) configure(m Machine, change Change) error {
	attrs := change.auditAttrs()
	if attrs == nil {
		return nil // nothing was requested
	}
	req.auditAttrs = append(req.auditAttrs, attrs...)
	change.Accepted = req.accepted
	req.auditAccepted(change.Accepted)
	err := m.Configure(req.r.Context(), change)
	if err == nil {
		req.auditChange(ReasonSettingsChanged, "set"+formatAttrs(attrs))
	}
	switch _, named := errors.AsType[*Error](err); {
	case named, !errors.Is(err, ErrInvalid):
		return err
	case errors.Is(err, ErrBootURI):
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueError, Args: []string{"HttpBootUri"}, Related: []string{"#/Boot/HttpBootUri"}, Err: err}
	case errors.Is(err, ErrBootMode):
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: []string{"BootSourceOverrideTarget", "BootSourceOverrideMode"}, Err: err}
	default:
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: change.conflictArgs(), Err: err}
	}
}

const resetAction = "ComputerSystem.Reset"

// resetSystem handles ComputerSystem.Reset. It responds 204, 200 with a warning, or 202 with a task if the action is pending.
func resetSystem(req *request) error {
	m, err := req.machine()
	if err != nil {
		return err
	}
	params, err := req.parseParameters(resetAction, "ResetType")
	if err != nil {
		return err
	}
	value, err := params.oneOf("ResetType", text.Strings(m.Describe().Resets)...)
	if err != nil {
		return err
	}
	accepted, err := params.acceptedRisks()
	if err != nil {
		return err
	}
	req.auditAttrs = append(req.auditAttrs, slog.String("reset", value))
	req.auditAccepted(accepted)
	task, warning, err := m.Reset(req.r.Context(), ResetType(value), accepted)
	if err == nil {
		req.auditChange(ReasonReset, "requested reset "+value)
	}
	switch {
	case errors.Is(err, ErrConflict) && !errors.Is(err, ErrConsent):
		return &Error{Status: http.StatusConflict, Message: MsgActionParameterValueConflict, Args: []string{"ResetType", value}, Err: err}
	case err != nil:
		return err
	}
	return req.sendActionResult(task, warning)
}
