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
	if vars["StorageId"] == legacyHardwareID {
		return newLegacyStorage(m), nil
	}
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

type storageController struct {
	head
	Protocols []string   `json:"SupportedDeviceProtocols"`
	Status    statusBody `json:"Status"`
}

// storageControllerID is the Id of the one controller of a bus.
const storageControllerID = "0"

func storageControllerCollection(_ *Service, m *System, vars map[string]string) (resource, error) {
	bus := Bus(vars["StorageId"])
	if _, err := disksOn(m, bus); err != nil {
		return nil, err
	}
	uri := storageURI(m.ID, bus) + "/Controllers"
	return newCollection(uri, schemaStorageControllerCollection, "Storage Controllers", linksTo(uri, []string{storageControllerID})), nil
}

func storageControllerResource(_ *Service, m *System, vars map[string]string) (resource, error) {
	bus := Bus(vars["StorageId"])
	if _, err := disksOn(m, bus); err != nil || vars["StorageControllerId"] != storageControllerID {
		return nil, ErrNotFound
	}
	uri := storageURI(m.ID, bus) + "/Controllers/" + storageControllerID
	return storageController{
		head:      newHead(uri, schemaStorageController, "Storage Controller "+string(bus)),
		Protocols: []string{bus.protocol()}, Status: statusOK,
	}, nil
}

type drive struct {
	head
	Description   string         `json:"Description,omitempty"`
	MediaType     string         `json:"MediaType"`
	Protocol      string         `json:"Protocol"`
	CapacityBytes int64          `json:"CapacityBytes"`
	SerialNumber  *string        `json:"SerialNumber"`
	Status        statusBody     `json:"Status"`
	Links         driveLinksBody `json:"Links"`
}

type driveLinksBody struct {
	Chassis link   `json:"Chassis"`
	Volumes []link `json:"Volumes"`
}

func driveLinks(uri string, disks []Disk) []link {
	links := make([]link, len(disks))
	for i := range disks {
		links[i].ODataID = uri + "/Drives/" + disks[i].ID
	}
	return links
}

func driveResource(_ *Service, m *System, vars map[string]string) (resource, error) {
	if vars["StorageId"] == legacyHardwareID {
		return findLegacyDrive(m, vars["DriveId"])
	}
	disk, err := findDisk(m, vars["StorageId"], vars["DriveId"])
	if err != nil {
		return nil, err
	}
	uri := storageURI(m.ID, disk.Bus)
	return drive{
		head:        newHead(uri+"/Drives/"+disk.ID, schemaDrive, disk.ID),
		Description: disk.Source, MediaType: "SSD", Protocol: disk.Bus.protocol(),
		CapacityBytes: disk.CapacityBytes, SerialNumber: optional(disk.SerialNumber), Status: statusOK,
		Links: driveLinksBody{
			Chassis: link{chassisURI + "/" + string(m.ID)},
			Volumes: []link{{uri + "/Volumes/" + disk.ID}},
		},
	}, nil
}

type volume struct {
	head
	CapacityBytes int64       `json:"CapacityBytes"`
	Status        statusBody  `json:"Status"`
	Links         volumeLinks `json:"Links"`
}

type volumeLinks struct {
	Drives []link `json:"Drives"`
}

// volumeCollection has one volume per drive.
func volumeCollection(_ *Service, m *System, vars map[string]string) (resource, error) {
	bus := Bus(vars["StorageId"])
	disks, err := disksOn(m, bus)
	if err != nil {
		return nil, err
	}
	uri := storageURI(m.ID, bus) + "/Volumes"
	members := make([]link, len(disks))
	for i := range disks {
		members[i].ODataID = uri + "/" + disks[i].ID
	}
	return newCollection(uri, schemaVolumeCollection, "Volumes", members), nil
}

func volumeResource(_ *Service, m *System, vars map[string]string) (resource, error) {
	disk, err := findDisk(m, vars["StorageId"], vars["VolumeId"])
	if err != nil {
		return nil, err
	}
	uri := storageURI(m.ID, disk.Bus)
	return volume{
		head:          newHead(uri+"/Volumes/"+disk.ID, schemaVolume, disk.ID),
		CapacityBytes: disk.CapacityBytes, Status: statusOK,
		Links: volumeLinks{Drives: []link{{uri + "/Drives/" + disk.ID}}},
	}, nil
}

type simpleStorage struct {
	head
	Devices []simpleStorageDevice `json:"Devices"`
	Status  statusBody            `json:"Status"`
	Links   simpleStorageLinks    `json:"Links"`
}

type simpleStorageDevice struct {
	Name          string     `json:"Name"`
	CapacityBytes int64      `json:"CapacityBytes"`
	Status        statusBody `json:"Status"`
}

type simpleStorageLinks struct {
	Chassis link `json:"Chassis"`
	Storage link `json:"Storage"`
}

// simpleStorageCollection shows the same drives as the storage collection, for clients of the older model.
func simpleStorageCollection(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := systemURI(m.ID) + "/SimpleStorage"
	return newCollection(uri, schemaSimpleStorageCollection, "Simple Storage", linksTo(uri, storageBuses(m))), nil
}

func simpleStorageResource(_ *Service, m *System, vars map[string]string) (resource, error) {
	bus := Bus(vars["SimpleStorageId"])
	disks, err := disksOn(m, bus)
	if err != nil {
		return nil, err
	}
	devices := make([]simpleStorageDevice, len(disks))
	for i := range disks {
		devices[i] = simpleStorageDevice{Name: disks[i].ID, CapacityBytes: disks[i].CapacityBytes, Status: statusOK}
	}
	return simpleStorage{
		head:    newHead(systemURI(m.ID)+"/SimpleStorage/"+string(bus), schemaSimpleStorage, "Simple Storage "+string(bus)),
		Devices: devices, Status: statusOK,
		Links: simpleStorageLinks{Chassis: link{chassisURI + "/" + string(m.ID)}, Storage: link{storageURI(m.ID, bus)}},
	}, nil
}
