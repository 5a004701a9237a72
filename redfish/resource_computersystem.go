package redfish

import (
	"encoding/json"
	"errors"
	"net/http"
	"time"
)

type computerSystem struct {
	head
	SystemType       string            `json:"SystemType"`
	UUID             *string           `json:"UUID"`
	Manufacturer     *string           `json:"Manufacturer"`
	Model            *string           `json:"Model"`
	SKU              *string           `json:"SKU"`
	SerialNumber     *string           `json:"SerialNumber"`
	PartNumber       *string           `json:"PartNumber"`
	AssetTag         *string           `json:"AssetTag"`
	HostName         *string           `json:"HostName"`
	BiosVersion      *string           `json:"BiosVersion"`
	PowerState       PowerState        `json:"PowerState"`
	LastResetTime    *string           `json:"LastResetTime,omitempty"`
	Status           statusBody        `json:"Status"`
	Boot             bootBody          `json:"Boot"`
	ProcessorSummary processorSummary  `json:"ProcessorSummary"`
	MemorySummary    memorySummary     `json:"MemorySummary"`
	Processors       link              `json:"Processors"`
	Memory           link              `json:"Memory"`
	Ethernet         link              `json:"EthernetInterfaces"`
	Storage          link              `json:"Storage"`
	SimpleStorage    link              `json:"SimpleStorage"`
	Bios             link              `json:"Bios"`
	SecureBoot       *link             `json:"SecureBoot,omitempty"`
	VirtualMedia     link              `json:"VirtualMedia"`
	LogServices      link              `json:"LogServices"`
	Links            computerSysLinks  `json:"Links"`
	Actions          map[string]action `json:"Actions"`
	Oem              oemBody           `json:"Oem"`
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

type bootBody struct {
	Enabled        BootOverrideEnabled   `json:"BootSourceOverrideEnabled"`
	EnabledAllowed []BootOverrideEnabled `json:"BootSourceOverrideEnabled@Redfish.AllowableValues"`
	Target         BootSource            `json:"BootSourceOverrideTarget"`
	TargetAllowed  []BootSource          `json:"BootSourceOverrideTarget@Redfish.AllowableValues"`
	Mode           string                `json:"BootSourceOverrideMode"`
	ModeAllowed    []string              `json:"BootSourceOverrideMode@Redfish.AllowableValues"`
	BootNext       *string               `json:"BootNext"`
	BootOptions    link                  `json:"BootOptions"`
	BootOrder      []string              `json:"BootOrder"`
	Writeable      []string              `json:"@Redfish.WriteableProperties"`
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

func computerSystemResource(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := systemURI(m.ID)
	return computerSystem{
		head:       newHead(uri, schemaComputerSystem, string(m.ID)),
		SystemType: "Virtual",
		UUID:       optional(m.UUID), Manufacturer: optional(m.Manufacturer), Model: optional(m.Model), SKU: optional(m.SKU),
		SerialNumber: optional(m.SerialNumber), AssetTag: optional(m.AssetTag), HostName: optional(m.HostName),
		BiosVersion: optional(m.Firmware.Version), PowerState: m.Power, LastResetTime: optional(timestamp(m.LastReset)),
		Status: newStatusBody(uri, m.Status), Boot: newBootBody(uri, m),
		ProcessorSummary: newProcessorSummary(m), MemorySummary: newMemorySummary(m),
		Processors: link{uri + "/Processors"}, Memory: link{uri + "/Memory"},
		Ethernet: link{uri + "/EthernetInterfaces"}, Storage: link{uri + "/Storage"}, SimpleStorage: link{uri + "/SimpleStorage"},
		Bios: link{uri + "/Bios"}, SecureBoot: secureBootLink(uri, m), VirtualMedia: link{uri + "/VirtualMedia"},
		LogServices: link{uri + "/LogServices"},
		Links: computerSysLinks{
			Chassis:   []link{{chassisURI + "/" + string(m.ID)}},
			ManagedBy: []link{{managerURI(m.ID)}},
		},
		Actions: map[string]action{"#" + resetAction: {Target: uri + "/Actions/" + resetAction, Info: uri + resetInfo, ResetTypes: m.Resets}},
		Oem:     oemBody{newKubeVirtBody(&m.KubeVirt)},
	}, nil
}

// patchSystem changes the boot configuration.
func patchSystem(req *request) error {
	m, err := req.machine()
	if err != nil {
		return err
	}
	var change Change
	return req.servePatch(change.systemSetters(m.Describe()), func() error { return req.configure(m, change) })
}

func (c *Change) systemSetters(m *System) writable {
	return writable{
		"Boot/BootSourceOverrideEnabled": enumSetter(&c.Enabled, overrides),
		"Boot/BootSourceOverrideTarget":  enumSetter(&c.Target, m.Boot.Targets),
		"Boot/BootSourceOverrideMode":    bootModeSetter(&c.UEFI),
		"Boot/BootNext":                  bootNextSetter(&c.Next, m),
		"Boot/BootOrder":                 bootOrderSetter(&c.Order, m),
	}
}

// configure applies and audits a change.
func (req *request) configure(m Machine, change Change) error {
	attrs := change.auditAttrs()
	if attrs == nil {
		return nil // nothing to change
	}
	req.auditAttrs = append(req.auditAttrs, attrs...)
	err := m.Configure(req.r.Context(), change)
	if errors.Is(err, ErrInvalid) {
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: change.conflictArgs(), Err: err}
	}
	return err
}

func systemURI(id SystemID) string { return systemsURI + "/" + string(id) }

func newBootBody(uri string, m *System) bootBody {
	return bootBody{
		Enabled: m.Boot.Enabled, EnabledAllowed: overrides,
		Target: m.Boot.Target, TargetAllowed: m.Boot.Targets, Mode: m.Firmware.bootMode(), ModeAllowed: bootModes,
		BootNext: optional(bootNextID(m)), BootOptions: link{uri + "/BootOptions"}, BootOrder: bootOptionIDs(m),
		Writeable: new(Change).systemSetters(m).names("Boot"),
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

// timestamp formats t for Redfish. The zero time gives "".
func timestamp(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.RFC3339)
}
