package redfish

// updateService has no actions: software is updated through the cluster. sushy still requires the property.
type updateService struct {
	head
	Status            statusBody `json:"Status"`
	FirmwareInventory link       `json:"FirmwareInventory"`
	SoftwareInventory link       `json:"SoftwareInventory"`
	Actions           struct{}   `json:"Actions"`
}

type softwareInventory struct {
	head
	Manufacturer string     `json:"Manufacturer"`
	SoftwareID   string     `json:"SoftwareId"`
	Version      *string    `json:"Version"`
	Updateable   bool       `json:"Updateable"`
	Status       statusBody `json:"Status"`
}

const (
	bmcFirmwareID      = "BMC"
	kubeVirtSoftwareID = "KubeVirt"
)

const managerFirmwareURI = firmwareInventoryURI + "/" + bmcFirmwareID

func updateServiceResource(*Service) resource {
	return updateService{
		head: newHead(updateServiceURI, schemaUpdateService, "Update Service"), Status: statusOK,
		FirmwareInventory: link{firmwareInventoryURI}, SoftwareInventory: link{softwareInventoryURI},
	}
}

func firmwareInventory(*Service) resource {
	return newCollection(firmwareInventoryURI, schemaSoftwareInventoryCollection, "Firmware Inventory", []link{{managerFirmwareURI}})
}

func softwareInventoryCollection(*Service) resource {
	return newCollection(softwareInventoryURI, schemaSoftwareInventoryCollection, "Software Inventory", []link{{softwareInventoryURI + "/" + kubeVirtSoftwareID}})
}

// firmwareByID reports this program as the firmware of all managers.
func firmwareByID(req *request) (content, error) {
	return req.inventoryItem(bmcFirmwareID, softwareInventory{
		head: newHead(managerFirmwareURI, schemaSoftwareInventory, "Firmware of the managers"), SoftwareID: "kubevirt-redfish", Version: optional(req.service.Version),
	})
}

// softwareByID reports KubeVirt, whose version is null until it is known.
func softwareByID(req *request) (content, error) {
	return req.inventoryItem(kubeVirtSoftwareID, softwareInventory{
		head: newHead(softwareInventoryURI+"/"+kubeVirtSoftwareID, schemaSoftwareInventory, "KubeVirt"), SoftwareID: "kubevirt", Version: optional(req.service.PlatformVersion()),
	})
}

// inventoryItem returns body if {SoftwareInventoryId} is id.
func (req *request) inventoryItem(id string, body softwareInventory) (content, error) {
	if req.vars["SoftwareInventoryId"] != id {
		return content{}, ErrNotFound
	}
	body.Manufacturer, body.Status = vendor, statusOK
	return content{build: func() (resource, error) { return body, nil }}, nil
}
