package redfish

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
