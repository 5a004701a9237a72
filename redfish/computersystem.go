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

// action is a member of Actions: its target, where its parameters are described, and the allowable values for clients
// that do not look there.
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
		Status: statusOf(uri, m.Status), Boot: bootOf(uri, m),
		ProcessorSummary: processorSummaryOf(m), MemorySummary: memorySummaryOf(m),
		Processors: link{uri + "/Processors"}, Memory: link{uri + "/Memory"},
		Ethernet: link{uri + "/EthernetInterfaces"}, Storage: link{uri + "/Storage"}, SimpleStorage: link{uri + "/SimpleStorage"},
		Bios: link{uri + "/Bios"}, SecureBoot: secureBootLink(uri, m), VirtualMedia: link{uri + "/VirtualMedia"},
		LogServices: link{uri + "/LogServices"},
		Links: computerSysLinks{
			Chassis:   []link{{chassisURI + "/" + string(m.ID)}},
			ManagedBy: []link{{managerURI(m.ID)}},
		},
		Actions: map[string]action{"#" + resetAction: {Target: uri + "/Actions/" + resetAction, Info: uri + resetInfo, ResetTypes: m.Resets}},
		Oem:     oemBody{kubeVirtOf(&m.KubeVirt)},
	}, nil
}

// patchSystem changes the boot configuration.
func patchSystem(c *call) error {
	m, err := c.machine()
	if err != nil {
		return err
	}
	var change Change
	return c.modify(change.ofSystem(m.Describe()), func() error { return c.configure(m, change) })
}

// ofSystem are the properties of the system that make the change.
func (c *Change) ofSystem(m *System) writable {
	return writable{
		"Boot/BootSourceOverrideEnabled": oneOf(&c.Enabled, overrides),
		"Boot/BootSourceOverrideTarget":  oneOf(&c.Target, m.Boot.Targets),
		"Boot/BootSourceOverrideMode":    bootModeSetter(&c.UEFI),
		"Boot/BootNext":                  bootNextSetter(&c.Next, m),
		"Boot/BootOrder":                 bootOrderSetter(&c.Order, m),
	}
}

// configure changes the machine and says so in the audit record.
func (c *call) configure(m Machine, change Change) error {
	what := change.attrs()
	if what == nil {
		return nil // all is as it was
	}
	c.changes = append(c.changes, what...)
	err := m.Configure(c.r.Context(), change)
	if errors.Is(err, ErrInvalid) {
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: change.conflict(), Err: err}
	}
	return err
}

func systemURI(id SystemID) string { return systemsURI + "/" + string(id) }

func bootOf(uri string, m *System) bootBody {
	return bootBody{
		Enabled: m.Boot.Enabled, EnabledAllowed: overrides,
		Target: m.Boot.Target, TargetAllowed: m.Boot.Targets, Mode: m.Firmware.bootMode(), ModeAllowed: bootModes,
		BootNext: optional(bootNextID(m)), BootOptions: link{uri + "/BootOptions"}, BootOrder: bootOptionIDs(m),
		Writeable: new(Change).ofSystem(m).names("Boot"),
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

func bootModeSetter(into **bool) setter {
	var mode *string
	set := oneOf(&mode, bootModes)
	return func(value json.RawMessage) MessageID {
		if wrong := set(value); wrong != "" {
			return wrong
		}
		uefi := *mode == modeUEFI
		*into = &uefi
		return ""
	}
}

func processorSummaryOf(m *System) processorSummary {
	p := m.Processors
	return processorSummary{
		Count: optional(p.Sockets), Cores: optional(p.Sockets * p.CoresPerSocket),
		Logical: optional(p.Sockets * p.CoresPerSocket * p.ThreadsPerCore), Model: optional(p.Model),
	}
}

func memorySummaryOf(m *System) memorySummary {
	const mebiPerGibi = 1024
	return memorySummary{TotalGiB: optional(float64(m.MemoryMiB) / mebiPerGibi)}
}

func secureBootLink(uri string, m *System) *link {
	if !m.Firmware.UEFI {
		return nil
	}
	return &link{uri + "/SecureBoot"}
}

// systemCollection is the collection of the caller's systems. It is kept per set of grants, which alone
// decides what is in it.
func systemCollection(c *call) (content, error) {
	return c.listing(systemsURI, schemaComputerSystemCollection, "Computer Systems")
}

// listing is the collection at uri with one member per machine.
func (c *call) listing(uri string, of schema, name string) (content, error) {
	all, err := c.service.Backend.Machines(c.who)
	if err != nil {
		return content{}, err
	}
	return content{key: uri + "\x00" + c.who.Grants.Key(), version: all.Version, build: func() (resource, error) {
		return newCollection(uri, of, name, linksTo(uri, all.IDs)), nil
	}}, nil
}

// timestamp is the form of times in Redfish; empty for the zero time.
func timestamp(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.RFC3339)
}
