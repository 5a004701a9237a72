package redfish

import (
	"cmp"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"math"
	"regexp"
	"slices"
)

type bootOption struct {
	head
	Reference   string     `json:"BootOptionReference"`
	DisplayName string     `json:"DisplayName"`
	Enabled     bool       `json:"BootOptionEnabled"`
	Alias       BootSource `json:"Alias"`
	Writeable   []string   `json:"@Redfish.WriteableProperties"`
}

// bootOptionIDs returns the devices' IDs in boot order. As in UEFI, an ID survives reordering: it is a hash of the
// device name, incremented on collision.
func bootOptionIDs(m *System) []string {
	ids := make([]string, len(m.Boot.Devices))
	taken := map[uint16]bool{}
	for _, i := range indexesByName(m.Boot.Devices) {
		number := m.Boot.Devices[i].number()
		for taken[number] {
			number++
		}
		taken[number] = true
		ids[i] = fmt.Sprintf("Boot%04X", number)
	}
	return ids
}

// indexesByName orders the devices independently of the boot order.
func indexesByName(devices []BootDevice) []int {
	positions := make([]int, len(devices))
	for i := range positions {
		positions[i] = i
	}
	slices.SortFunc(positions, func(a, b int) int {
		return cmp.Or(cmp.Compare(devices[a].Source, devices[b].Source), cmp.Compare(devices[a].ID, devices[b].ID))
	})
	return positions
}

func (d *BootDevice) number() uint16 {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(string(d.Source) + "/" + d.ID)) // never fails
	sum := hash.Sum32()
	return uint16(sum>>16) ^ uint16(sum&math.MaxUint16)
}

func bootOptionCollection(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := systemURI(m.ID) + "/BootOptions"
	return newCollection(uri, schemaBootOptionCollection, "Boot Options", linksTo(uri, bootOptionIDs(m))), nil
}

// findBootOption returns the device with that BootOptionReference, or ErrNotFound.
func findBootOption(m *System, id string) (device BootDevice, enabled bool, err error) {
	i := slices.Index(bootOptionIDs(m), id)
	if i < 0 {
		return BootDevice{}, false, ErrNotFound
	}
	return m.Boot.Devices[i], !slices.Contains(m.Boot.Disabled, m.Boot.Devices[i]), nil
}

func bootOptionResource(_ *Service, m *System, vars map[string]string) (resource, error) {
	id := vars["BootOptionId"]
	device, enabled, err := findBootOption(m, id)
	if err != nil {
		return nil, err
	}
	return bootOption{
		head:      newHead(systemURI(m.ID)+"/BootOptions/"+id, schemaBootOption, "Boot Option "+id),
		Reference: id, DisplayName: string(device.Source) + " " + device.ID, Enabled: enabled, Alias: device.Source,
		Writeable: new(Change).bootOptionSetters(device, enabled).names(""),
	}, nil
}

func patchBootOption(req *request) error {
	m, err := req.machine()
	if err != nil {
		return err
	}
	device, enabled, err := findBootOption(m.Describe(), req.vars["BootOptionId"])
	if err != nil {
		return err
	}
	var change Change
	return req.servePatch(change.bootOptionSetters(device, enabled), func() error { return req.configure(m, change) })
}

// bootOptionSetters let a client enable an option that the backend has disabled, but not disable one.
func (c *Change) bootOptionSetters(device BootDevice, isEnabled bool) writable {
	return writable{"BootOptionEnabled": func(value json.RawMessage) MessageID {
		var wanted *bool
		if err := json.Unmarshal(value, &wanted); err != nil || wanted == nil {
			return MsgPropertyValueTypeError
		}
		if isEnabled && !*wanted {
			return MsgPropertyValueNotInList
		}
		if !isEnabled && *wanted {
			c.EnableDevice = &device
		}
		return ""
	}}
}

// bootNextID returns "" if BootNext is unset or its device is gone.
func bootNextID(m *System) string {
	if i := slices.Index(m.Boot.Devices, m.Boot.Next); i >= 0 {
		return bootOptionIDs(m)[i]
	}
	return ""
}

var bootOptionID = regexp.MustCompile(`^Boot[0-9A-F]{4}$`)

// bootDevice returns the device of a boot option. If the snapshot has none, the backend looks for it by that ID.
func bootDevice(m *System, ids []string, id string) BootDevice {
	if i := slices.Index(ids, id); i >= 0 {
		return m.Boot.Devices[i]
	}
	return BootDevice{ID: id}
}

// bootNextSetter accepts a boot option ID, or null or "" to clear it.
func bootNextSetter(dst **BootDevice, m *System) setter {
	return func(value json.RawMessage) MessageID {
		var id string
		switch err := json.Unmarshal(value, &id); {
		case err != nil:
			return MsgPropertyValueTypeError
		case id != "" && !bootOptionID.MatchString(id):
			return MsgPropertyValueNotInList
		}
		*dst = new(bootDevice(m, bootOptionIDs(m), id))
		return ""
	}
}

// bootOrderSetter accepts a list of boot option IDs.
func bootOrderSetter(dst *[]string, m *System) setter {
	return func(value json.RawMessage) MessageID {
		var wanted []string
		if err := json.Unmarshal(value, &wanted); err != nil {
			return MsgPropertyValueTypeError
		}
		ids := bootOptionIDs(m)
		*dst = make([]string, 0, len(wanted))
		for _, id := range wanted {
			if !bootOptionID.MatchString(id) {
				return MsgPropertyValueNotInList
			}
			*dst = append(*dst, bootDevice(m, ids, id).ID)
		}
		return ""
	}
}

type bios struct {
	head
	Registry   string         `json:"AttributeRegistry"`
	Attributes biosAttributes `json:"Attributes"`
	Settings   settingsBody   `json:"@Redfish.Settings"`
}

// settingsBody links to the settings for the next start (DSP0266, section "Settings resource").
type settingsBody struct {
	ODataType  string   `json:"@odata.type"`
	Object     link     `json:"SettingsObject"`
	ApplyTimes []string `json:"SupportedApplyTimes"`
}

// biosSettings holds the attributes for the next start.
type biosSettings struct {
	head
	Registry   string            `json:"AttributeRegistry"`
	Attributes pendingAttributes `json:"Attributes"`
}

type pendingAttributes struct {
	biosAttributes
	Writeable []string `json:"@Redfish.WriteableProperties"`
}

type biosAttributes struct {
	BootMode       string `json:"BootMode"`
	Sockets        *int   `json:"ProcessorSockets"`
	CoresPerSocket *int   `json:"CoresPerSocket"`
	ThreadsPerCore *int   `json:"ThreadsPerCore"`
	MemoryMiB      *int64 `json:"MemorySizeMiB"`
}

func newBiosAttributes(m *System) biosAttributes {
	p := m.Processors
	return biosAttributes{
		BootMode: m.Firmware.bootMode(), Sockets: optional(p.Sockets), CoresPerSocket: optional(p.CoresPerSocket),
		ThreadsPerCore: optional(p.ThreadsPerCore), MemoryMiB: optional(m.MemoryMiB),
	}
}

func biosResource(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := systemURI(m.ID) + "/Bios"
	return bios{
		head:     newHead(uri, schemaBios, "BIOS"),
		Settings: settingsBody{ODataType: "#Settings.v1_4_0.Settings", Object: link{uri + "/Settings"}, ApplyTimes: []string{"OnReset"}},
		Registry: biosRegistryID, Attributes: newBiosAttributes(m),
	}, nil
}

func biosSettingsResource(_ *Service, m *System, _ map[string]string) (resource, error) {
	return biosSettings{
		head:     newHead(systemURI(m.ID)+"/Bios/Settings", schemaBios, "BIOS Settings"),
		Registry: biosRegistryID, Attributes: pendingAttributes{newBiosAttributes(m), new(Change).biosSetters().names("Attributes")},
	}, nil
}

// patchBiosSettings changes the firmware for the next start.
func patchBiosSettings(req *request) error {
	m, err := req.machine()
	if err != nil {
		return err
	}
	var change Change
	return req.servePatch(change.biosSetters(), func() error { return req.configure(m, change) })
}

func (c *Change) biosSetters() writable {
	return writable{"Attributes/BootMode": bootModeSetter(&c.UEFI)}
}

type secureBoot struct {
	head
	Enable      bool      `json:"SecureBootEnable"`
	EnableInfo  []Message `json:"SecureBootEnable@Message.ExtendedInfo,omitempty"`
	CurrentBoot string    `json:"SecureBootCurrentBoot"`
	Mode        string    `json:"SecureBootMode"`
	Writeable   []string  `json:"@Redfish.WriteableProperties"`
}

// secureBootResource exists only with UEFI. Keys are enrolled exactly when the next guest gets Secure Boot.
func secureBootResource(_ *Service, m *System, _ map[string]string) (resource, error) {
	if !m.Firmware.UEFI {
		return nil, ErrNotFound
	}
	body := secureBoot{
		head:   newHead(systemURI(m.ID)+"/SecureBoot", schemaSecureBoot, "UEFI Secure Boot"),
		Enable: m.Firmware.SecureBoot, CurrentBoot: "Disabled", Mode: "SetupMode",
		Writeable: new(Change).secureBootSetters().names(""),
	}
	if m.Firmware.SecureBoot || m.Firmware.StaysSecure {
		body.Mode = "UserMode"
	}
	if m.Firmware.StaysSecure {
		body.EnableInfo = []Message{staysSecureMessage()}
	}
	if m.Firmware.SecureNow {
		body.CurrentBoot = "Enabled"
	}
	return body, nil
}

// staysSecureMessage is part of the resource, so that the response to the PATCH has it.
func staysSecureMessage() Message {
	m := newMessage(MsgGeneralError, nil)
	m.Message = "The setting is stored, but the firmware keeps Secure Boot enabled, also at the next start."
	m.Resolution = "See the conditions in the Status of the System."
	m.Severity, m.MessageSeverity = HealthWarning, HealthWarning
	return m
}

// patchSecureBoot changes secure boot for the next start.
func patchSecureBoot(req *request) error {
	m, err := req.machine()
	if err != nil {
		return err
	}
	var change Change
	return req.servePatch(change.secureBootSetters(), func() error { return req.configure(m, change) })
}

func (c *Change) secureBootSetters() writable {
	return writable{"SecureBootEnable": valueSetter(&c.SecureBoot)}
}
