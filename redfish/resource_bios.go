package redfish

type bios struct {
	head
	Attributes biosAttributes `json:"Attributes"`
	Settings   settingsBody   `json:"@Redfish.Settings"`
}

// settingsBody links to the settings for the next start (DSP0266, section "Settings resource").
type settingsBody struct {
	ODataType  string   `json:"@odata.type"`
	Object     link     `json:"SettingsObject"`
	ApplyTimes []string `json:"SupportedApplyTimes"`
}

// biosSettings holds the writable attributes.
type biosSettings struct {
	head
	Attributes biosMode `json:"Attributes"`
}

type biosMode struct {
	BootMode  string   `json:"BootMode"`
	Writeable []string `json:"@Redfish.WriteableProperties"`
}

type biosAttributes struct {
	BootMode       string `json:"BootMode"`
	Sockets        *int   `json:"ProcessorSockets"`
	CoresPerSocket *int   `json:"CoresPerSocket"`
	ThreadsPerCore *int   `json:"ThreadsPerCore"`
	MemoryMiB      *int64 `json:"MemorySizeMiB"`
}

func biosResource(_ *Service, m *System, _ map[string]string) (resource, error) {
	p := m.Processors
	uri := systemURI(m.ID) + "/Bios"
	return bios{
		head:     newHead(uri, schemaBios, "BIOS"),
		Settings: settingsBody{ODataType: "#Settings.v1_4_0.Settings", Object: link{uri + "/Settings"}, ApplyTimes: []string{"OnReset"}},
		Attributes: biosAttributes{
			BootMode: m.Firmware.bootMode(), Sockets: optional(p.Sockets), CoresPerSocket: optional(p.CoresPerSocket),
			ThreadsPerCore: optional(p.ThreadsPerCore), MemoryMiB: optional(m.MemoryMiB),
		},
	}, nil
}

func biosSettingsResource(_ *Service, m *System, _ map[string]string) (resource, error) {
	return biosSettings{
		head:       newHead(systemURI(m.ID)+"/Bios/Settings", schemaBios, "BIOS Settings"),
		Attributes: biosMode{m.Firmware.bootMode(), new(Change).biosSetters().names("Attributes")},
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
