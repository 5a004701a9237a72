package redfish

import "strings"

// schema is a versioned DMTF schema name, such as "Chassis.v1_28_0". Collections have no version.
type schema string

// Schemas from DSP8010 release 2025.4.
const (
	schemaAccountService                schema = "AccountService.v1_18_1"
	schemaActionInfo                    schema = "ActionInfo.v1_5_0"
	schemaAttributeRegistry             schema = "AttributeRegistry.v1_4_0"
	schemaBios                          schema = "Bios.v1_2_3"
	schemaBootOption                    schema = "BootOption.v1_0_6"
	schemaBootOptionCollection          schema = "BootOptionCollection"
	schemaCertificate                   schema = "Certificate.v1_11_0"
	schemaCertificateCollection         schema = "CertificateCollection"
	schemaCertificateLocations          schema = "CertificateLocations.v1_0_4"
	schemaCertificateService            schema = "CertificateService.v1_2_1"
	schemaChassis                       schema = "Chassis.v1_28_0"
	schemaChassisCollection             schema = "ChassisCollection"
	schemaComputerSystem                schema = "ComputerSystem.v1_27_0"
	schemaComputerSystemCollection      schema = "ComputerSystemCollection"
	schemaDrive                         schema = "Drive.v1_22_0"
	schemaEthernetInterface             schema = "EthernetInterface.v1_12_4"
	schemaEthernetInterfaceCollection   schema = "EthernetInterfaceCollection"
	schemaEvent                         schema = "Event.v1_13_0"
	schemaEventDestination              schema = "EventDestination.v1_16_0"
	schemaEventDestinationCollection    schema = "EventDestinationCollection"
	schemaEventService                  schema = "EventService.v1_12_0"
	schemaLogEntry                      schema = "LogEntry.v1_21_0"
	schemaLogEntryCollection            schema = "LogEntryCollection"
	schemaLogService                    schema = "LogService.v1_9_0"
	schemaLogServiceCollection          schema = "LogServiceCollection"
	schemaJSONSchemaFile                schema = "JsonSchemaFile.v1_1_5"
	schemaJSONSchemaFileCollection      schema = "JsonSchemaFileCollection"
	schemaManager                       schema = "Manager.v1_24_0"
	schemaManagerAccount                schema = "ManagerAccount.v1_14_1"
	schemaManagerAccountCollection      schema = "ManagerAccountCollection"
	schemaManagerCollection             schema = "ManagerCollection"
	schemaManagerNetworkProtocol        schema = "ManagerNetworkProtocol.v1_12_0"
	schemaMemory                        schema = "Memory.v1_23_0"
	schemaMemoryCollection              schema = "MemoryCollection"
	schemaMessage                       schema = "Message.v1_3_0"
	schemaMessageRegistry               schema = "MessageRegistry.v1_7_0"
	schemaMessageRegistryFile           schema = "MessageRegistryFile.v1_1_5"
	schemaMessageRegistryFileCollection schema = "MessageRegistryFileCollection"
	schemaPrivilegeRegistry             schema = "PrivilegeRegistry.v1_2_0"
	schemaProcessor                     schema = "Processor.v1_22_0"
	schemaProcessorCollection           schema = "ProcessorCollection"
	schemaRole                          schema = "Role.v1_3_3"
	schemaRoleCollection                schema = "RoleCollection"
	schemaSecureBoot                    schema = "SecureBoot.v1_1_2"
	schemaServiceRoot                   schema = "ServiceRoot.v1_20_0"
	schemaSession                       schema = "Session.v1_8_0"
	schemaSessionCollection             schema = "SessionCollection"
	schemaSessionService                schema = "SessionService.v1_2_0"
	schemaSimpleStorage                 schema = "SimpleStorage.v1_3_2"
	schemaSimpleStorageCollection       schema = "SimpleStorageCollection"
	schemaSoftwareInventory             schema = "SoftwareInventory.v1_13_0"
	schemaSoftwareInventoryCollection   schema = "SoftwareInventoryCollection"
	schemaStorage                       schema = "Storage.v1_21_0"
	schemaStorageCollection             schema = "StorageCollection"
	schemaStorageController             schema = "StorageController.v1_11_0"
	schemaStorageControllerCollection   schema = "StorageControllerCollection"
	schemaTask                          schema = "Task.v1_7_4"
	schemaTaskCollection                schema = "TaskCollection"
	schemaTaskService                   schema = "TaskService.v1_3_0"
	schemaUpdateService                 schema = "UpdateService.v1_17_0"
	schemaVirtualMedia                  schema = "VirtualMedia.v1_6_5"
	schemaVirtualMediaCollection        schema = "VirtualMediaCollection"
	schemaVolume                        schema = "Volume.v1_10_2"
	schemaVolumeCollection              schema = "VolumeCollection"
)

// publishedSchemas lists all of the above for $metadata.
var publishedSchemas = []schema{
	schemaAccountService, schemaActionInfo, schemaAttributeRegistry, schemaBios, schemaBootOption, schemaBootOptionCollection,
	schemaCertificate, schemaCertificateCollection, schemaCertificateLocations, schemaCertificateService,
	schemaChassis, schemaChassisCollection, schemaComputerSystem, schemaComputerSystemCollection, schemaDrive,
	schemaEthernetInterface, schemaEthernetInterfaceCollection, schemaEvent, schemaEventDestination,
	schemaEventDestinationCollection, schemaEventService, schemaJSONSchemaFile,
	schemaJSONSchemaFileCollection, schemaLogEntry, schemaLogEntryCollection, schemaLogService,
	schemaLogServiceCollection, schemaManager, schemaManagerAccount, schemaManagerAccountCollection,
	schemaManagerCollection, schemaManagerNetworkProtocol, schemaMemory, schemaMemoryCollection, schemaMessage,
	schemaMessageRegistry, schemaMessageRegistryFile, schemaMessageRegistryFileCollection,
	schemaPrivilegeRegistry, schemaProcessor, schemaProcessorCollection, schemaRole, schemaRoleCollection,
	schemaSecureBoot, schemaServiceRoot, schemaSession, schemaSessionCollection, schemaSessionService,
	schemaSimpleStorage, schemaSimpleStorageCollection, schemaSoftwareInventory,
	schemaSoftwareInventoryCollection, schemaStorage, schemaStorageCollection, schemaStorageController,
	schemaStorageControllerCollection, schemaTask, schemaTaskCollection, schemaTaskService, schemaUpdateService,
	schemaVirtualMedia, schemaVirtualMediaCollection, schemaVolume, schemaVolumeCollection,
}

// kind returns the name without the version.
func (s schema) kind() string {
	kind, _, _ := strings.Cut(string(s), ".")
	return kind
}

// MarshalText returns the @odata.type value.
func (s schema) MarshalText() ([]byte, error) {
	return []byte("#" + string(s) + "." + s.kind()), nil
}

// baseURL is only referenced, never fetched. Volume schemas belong to SNIA Swordfish.
func (s schema) baseURL() string {
	if s == schemaVolume || s == schemaVolumeCollection {
		return "http://redfish.dmtf.org/schemas/swordfish/v1/"
	}
	return "http://redfish.dmtf.org/schemas/v1/"
}

// describedBy returns the Link header (DSP0266, section "Link header").
func (s schema) describedBy() string {
	return "<" + s.baseURL() + string(s) + ".json>; rel=describedby"
}
