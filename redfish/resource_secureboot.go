package redfish

type secureBoot struct {
	head
	Enable      bool     `json:"SecureBootEnable"`
	CurrentBoot string   `json:"SecureBootCurrentBoot"`
	Mode        string   `json:"SecureBootMode"`
	Writeable   []string `json:"@Redfish.WriteableProperties"`
}

// secureBootResource exists only with UEFI. Keys are enrolled exactly when the VM spec enables Secure Boot.
func secureBootResource(_ *Service, m *System, _ map[string]string) (resource, error) {
	if !m.Firmware.UEFI {
		return nil, ErrNotFound
	}
	body := secureBoot{
		head:   newHead(systemURI(m.ID)+"/SecureBoot", schemaSecureBoot, "UEFI Secure Boot"),
		Enable: m.Firmware.SecureBoot, CurrentBoot: "Disabled", Mode: "SetupMode",
		Writeable: new(Change).secureBootSetters().names(""),
	}
	if m.Firmware.SecureBoot {
		body.Mode = "UserMode"
	}
	if m.Firmware.SecureNow {
		body.CurrentBoot = "Enabled"
	}
	return body, nil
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
