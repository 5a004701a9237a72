package redfish

type computerSystem struct {
	head
	identification
	consoleProperties
	SystemType       string            `json:"SystemType"`
	UUID             *string           `json:"UUID"`
	Manufacturer     *string           `json:"Manufacturer"`
	Model            *string           `json:"Model"`
	SKU              *string           `json:"SKU"`
	SerialNumber     *string           `json:"SerialNumber"`
	PartNumber       *string           `json:"PartNumber"`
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
		Oem:     oemBody{s.newKubeVirtBody(m)},
	}, nil
}

func systemURI(id SystemID) string { return systemsURI + "/" + string(id) }

func newBootBody(uri string, m *System) bootBody {
	return bootBody{
		Enabled: m.Boot.Enabled, EnabledAllowed: overrides,
		Target: m.Boot.Target, TargetAllowed: m.Boot.Targets, Mode: m.Firmware.bootMode(), ModeAllowed: bootModes,
		BootNext: optional(bootNextID(m)), BootOptions: link{uri + "/BootOptions"}, BootOrder: bootOptionIDs(m),
		HTTPURI: optional(m.Boot.HTTPURI), Writeable: bootWriteable,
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
