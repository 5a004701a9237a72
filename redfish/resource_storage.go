package redfish

import "slices"

type storage struct {
	head
	Controllers link         `json:"Controllers"`
	Drives      []link       `json:"Drives"`
	DriveCount  int          `json:"Drives@odata.count"`
	Volumes     link         `json:"Volumes"`
	Status      statusBody   `json:"Status"`
	Links       storageLinks `json:"Links"`
}

type storageLinks struct {
	Enclosures []link `json:"Enclosures"`
}

// busProtocols are the Redfish names of the buses.
var busProtocols = map[Bus]string{BusVirtio: "OEM", BusSATA: "SATA", BusSCSI: "SAS", BusUSB: "USB"}

func (b Bus) protocol() string {
	if name, ok := busProtocols[b]; ok {
		return name
	}
	return "OEM"
}

// sizedDisks returns the disks of known size. Client inspection fails on a drive without one.
func sizedDisks(m *System) []Disk {
	disks := make([]Disk, 0, len(m.Disks))
	for i := range m.Disks {
		if m.Disks[i].CapacityBytes > 0 {
			disks = append(disks, m.Disks[i])
		}
	}
	return disks
}

// storageBuses returns the buses in use, ordered by their first disk.
func storageBuses(m *System) []Bus {
	var buses []Bus
	for _, disk := range sizedDisks(m) {
		if !slices.Contains(buses, disk.Bus) {
			buses = append(buses, disk.Bus)
		}
	}
	return buses
}

// disksOn returns the sized disks on a bus, or ErrNotFound.
func disksOn(m *System, bus Bus) ([]Disk, error) {
	disks := slices.DeleteFunc(sizedDisks(m), func(d Disk) bool { return d.Bus != bus })
	if len(disks) == 0 {
		return nil, ErrNotFound
	}
	return disks, nil
}

func findDisk(m *System, bus, id string) (Disk, error) {
	for _, disk := range sizedDisks(m) {
		if disk.ID == id && string(disk.Bus) == bus {
			return disk, nil
		}
	}
	return Disk{}, ErrNotFound
}

func storageURI(id SystemID, bus Bus) string { return systemURI(id) + "/Storage/" + string(bus) }

func storageCollection(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := systemURI(m.ID) + "/Storage"
	return newCollection(uri, schemaStorageCollection, "Storage", linksTo(uri, storageBuses(m))), nil
}

func storageResource(_ *Service, m *System, vars map[string]string) (resource, error) {
	bus := Bus(vars["StorageId"])
	disks, err := disksOn(m, bus)
	if err != nil {
		return nil, err
	}
	uri := storageURI(m.ID, bus)
	return storage{
		head:        newHead(uri, schemaStorage, "Storage "+string(bus)),
		Controllers: link{uri + "/Controllers"}, Drives: driveLinks(uri, disks), DriveCount: len(disks),
		Volumes: link{uri + "/Volumes"}, Status: statusOK,
		Links: storageLinks{Enclosures: []link{{chassisURI + "/" + string(m.ID)}}},
	}, nil
}
