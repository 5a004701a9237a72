package redfish

// legacyHardwareID is the Id of the one memory module and the one storage subsystem in the legacy implementation. Its
// documentation names their URIs, so they are served, although no collection lists them.
const legacyHardwareID = "1"

type legacyStorage struct {
	head
	Drives     []link     `json:"Drives"`
	DriveCount int        `json:"Drives@odata.count"`
	Status     statusBody `json:"Status"`
}

type legacyDrive struct {
	head
	Protocol      string     `json:"Protocol"`
	CapacityBytes int64      `json:"CapacityBytes,omitempty"`
	Status        statusBody `json:"Status"`
}

// newLegacyStorage has the disks of all buses, also those of unknown size.
func newLegacyStorage(m *System) resource {
	uri := storageURI(m.ID, legacyHardwareID)
	return legacyStorage{
		head: newHead(uri, schemaStorage, "Storage"), Drives: driveLinks(uri, m.Disks), DriveCount: len(m.Disks), Status: statusOK,
	}
}

func findLegacyDrive(m *System, id string) (resource, error) {
	for i := range m.Disks {
		if disk := &m.Disks[i]; disk.ID == id {
			return legacyDrive{
				head:     newHead(storageURI(m.ID, legacyHardwareID)+"/Drives/"+id, schemaDrive, id),
				Protocol: disk.Bus.protocol(), CapacityBytes: disk.CapacityBytes, Status: statusOK,
			}, nil
		}
	}
	return nil, ErrNotFound
}
