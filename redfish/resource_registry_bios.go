package redfish

const (
	biosRegistryName  = "BiosAttributeRegistry." + registryMinorVersion
	biosRegistryID    = biosRegistryName + registryErrata
	biosRegistryTitle = "BIOS Attribute Registry"
)

// attributeRegistry describes [biosAttributes].
type attributeRegistry struct {
	registryHead
	Entries attributeEntries `json:"RegistryEntries"`
}

type attributeEntries struct {
	Attributes []attributeEntry `json:"Attributes"`
}

type attributeEntry struct {
	Name          string           `json:"AttributeName"`
	DisplayName   string           `json:"DisplayName"`
	Help          string           `json:"HelpText"`
	Type          string           `json:"Type"`
	ReadOnly      bool             `json:"ReadOnly"`
	ResetRequired bool             `json:"ResetRequired"`
	Unique        bool             `json:"IsSystemUniqueProperty"`
	Values        []attributeValue `json:"Value,omitempty"`
}

type attributeValue struct {
	Name        string `json:"ValueName"`
	DisplayName string `json:"ValueDisplayName"`
}

func biosRegistryResource(*Service) resource {
	mode := attributeEntry{Name: "BootMode", DisplayName: "Boot Mode", Help: "The firmware that the VM starts with.", Type: "Enumeration", ResetRequired: true}
	for _, value := range bootModes {
		mode.Values = append(mode.Values, attributeValue{value, value})
	}
	size := func(name, displayName string) attributeEntry {
		return attributeEntry{Name: name, DisplayName: displayName, Help: "Set by the VM's spec or instance type.", Type: "Integer", ReadOnly: true}
	}
	return attributeRegistry{
		registryHead: newRegistryHead(schemaAttributeRegistry, biosRegistryName, biosRegistryTitle),
		Entries: attributeEntries{[]attributeEntry{
			mode, size("ProcessorSockets", "Processor Sockets"), size("CoresPerSocket", "Cores per Socket"),
			size("ThreadsPerCore", "Threads per Core"), size("MemorySizeMiB", "Memory Size (MiB)"),
		}},
	}
}
