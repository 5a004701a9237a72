package redfish

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// routes returns the route table. The router tries it in order, so polled URIs come first.
func routes() []route {
	table := slices.Concat(systemRoutes(), managerRoutes(), serviceRoutes(), accessRoutes(), logRoutes(), certificateRoutes(), eventRoutes(), consoleRoutes(), registryRoutes())
	for i := range table {
		table[i].rules = rulesFor(table[i].schema)
		table[i].allow = table[i].allowHeader()
		table[i].mustHaveRules()
	}
	return table
}

// mustHaveRules panics if a method is missing from the privilege table.
func (rt *route) mustHaveRules() {
	for _, method := range []struct {
		served bool
		rule   accessRule
	}{
		{rt.get != nil || rt.raw != nil, rt.rules.get}, {rt.post != nil, rt.rules.post},
		{rt.patch != nil, rt.rules.patch}, {rt.remove != nil, rt.rules.remove},
	} {
		if method.served && method.rule.privilege == "" {
			panic("a method of " + rt.path + " has no privilege")
		}
	}
}

// mediaURI is a virtual media device below its System or Manager.
const mediaURI = "/VirtualMedia/{VirtualMediaId}"

func systemRoutes() []route {
	const system = systemsURI + "/{SystemId}"
	const bus = system + "/Storage/{StorageId}"
	mediaCollection, mediaDevice := virtualMediaBuilders(systemURI)
	return []route{
		{path: system, schema: schemaComputerSystem, get: fromMachine(computerSystemResource), patch: patchSystem, reportsPower: true},
		{path: systemsURI, schema: schemaComputerSystemCollection, get: systemCollection},
		{path: system + "/Actions/ComputerSystem.Reset", schema: schemaComputerSystem, post: resetSystem},
		{path: system + resetInfo, schema: schemaActionInfo, get: fromMachine(resetActionInfo)},
		{path: system + "/VirtualMedia", schema: schemaVirtualMediaCollection, get: fromMachine(mediaCollection)},
		{path: system + mediaURI, schema: schemaVirtualMedia, get: fromMachine(mediaDevice), patch: patchVirtualMedia},
		{path: system + mediaURI + insertInfo, schema: schemaActionInfo, get: fromMachine(insertActionInfo(systemURI))},
		{path: system + mediaURI + "/Actions/" + insertAction, schema: schemaVirtualMedia, post: insertMedia},
		{path: system + mediaURI + "/Actions/" + ejectAction, schema: schemaVirtualMedia, post: ejectMedia},
		{path: system + bootImagePath, schema: schemaComputerSystem, post: bootImage},
		{path: system + bootImageInfo, schema: schemaActionInfo, get: fromMachine(bootImageActionInfo)},
		{path: system + "/Processors", schema: schemaProcessorCollection, get: fromMachine(processorCollection)},
		{path: system + "/Processors/{ProcessorId}", schema: schemaProcessor, get: fromMachine(processorResource)},
		{path: system + "/Memory", schema: schemaMemoryCollection, get: fromMachine(memoryCollection)},
		{path: system + "/Memory/{MemoryId}", schema: schemaMemory, get: fromMachine(memoryResource)},
		{path: system + "/EthernetInterfaces", schema: schemaEthernetInterfaceCollection, get: fromMachine(ethernetInterfaceCollection)},
		{path: system + "/EthernetInterfaces/{EthernetInterfaceId}", schema: schemaEthernetInterface, get: fromMachine(ethernetInterfaceResource)},
		{path: system + "/Storage", schema: schemaStorageCollection, get: fromMachine(storageCollection)},
		{path: bus, schema: schemaStorage, get: fromMachine(storageResource)},
		{path: bus + "/Controllers", schema: schemaStorageControllerCollection, get: fromMachine(storageControllerCollection)},
		{path: bus + "/Controllers/{StorageControllerId}", schema: schemaStorageController, get: fromMachine(storageControllerResource)},
		{path: bus + "/Drives/{DriveId}", schema: schemaDrive, get: fromMachine(driveResource)},
		{path: bus + "/Volumes", schema: schemaVolumeCollection, get: fromMachine(volumeCollection)},
		{path: bus + "/Volumes/{VolumeId}", schema: schemaVolume, get: fromMachine(volumeResource)},
		{path: system + "/SimpleStorage", schema: schemaSimpleStorageCollection, get: fromMachine(simpleStorageCollection)},
		{path: system + "/SimpleStorage/{SimpleStorageId}", schema: schemaSimpleStorage, get: fromMachine(simpleStorageResource)},
		{path: system + "/Bios", schema: schemaBios, get: fromMachine(biosResource)},
		{path: system + "/Bios/Settings", schema: schemaBios, get: fromMachine(biosSettingsResource), patch: patchBiosSettings},
		{path: system + "/SecureBoot", schema: schemaSecureBoot, get: fromMachine(secureBootResource), patch: patchSecureBoot},
		{path: system + "/BootOptions", schema: schemaBootOptionCollection, get: fromMachine(bootOptionCollection)},
		{path: system + "/BootOptions/{BootOptionId}", schema: schemaBootOption, get: fromMachine(bootOptionResource), patch: patchBootOption},
	}
}

// managerRoutes uses {SystemId}, because a manager shares its system's Id.
func managerRoutes() []route {
	const manager = managersURI + "/{SystemId}"
	mediaCollection, mediaDevice := virtualMediaBuilders(managerURI)
	return []route{
		{path: managersURI, schema: schemaManagerCollection, get: managerCollection},
		{path: manager, schema: schemaManager, get: fromMachine(managerResource)},
		{path: manager + "/Actions/Manager.Reset", schema: schemaManager, post: resetManager},
		{path: manager + resetInfo, schema: schemaActionInfo, get: fromMachine(managerResetInfo)},
		{path: manager + "/VirtualMedia", schema: schemaVirtualMediaCollection, get: fromMachine(mediaCollection)},
		{path: manager + mediaURI, schema: schemaVirtualMedia, get: fromMachine(mediaDevice), patch: patchVirtualMedia},
		{path: manager + mediaURI + insertInfo, schema: schemaActionInfo, get: fromMachine(insertActionInfo(managerURI))},
		{path: manager + mediaURI + "/Actions/" + insertAction, schema: schemaVirtualMedia, post: insertMedia},
		{path: manager + mediaURI + "/Actions/" + ejectAction, schema: schemaVirtualMedia, post: ejectMedia},
		{path: manager + "/EthernetInterfaces", schema: schemaEthernetInterfaceCollection, get: fromMachine(managerInterfaceCollection)},
		{path: manager + "/EthernetInterfaces/{EthernetInterfaceId}", schema: schemaEthernetInterface, get: fromMachine(managerInterfaceResource)},
		{path: manager + "/NetworkProtocol", schema: schemaManagerNetworkProtocol, get: fromMachine(networkProtocolResource)},
		{path: manager + "/NetworkProtocol/HTTPS/Certificates", schema: schemaCertificateCollection, get: withTLS(fromMachine(certificateCollection))},
		{path: manager + "/NetworkProtocol/HTTPS/Certificates/{CertificateId}", schema: schemaCertificate, get: withTLS(certificateByID)},
	}
}

func serviceRoutes() []route {
	return []route{
		{path: "/redfish", schema: schemaServiceRoot, raw: serveVersions},
		{path: rootURI, schema: schemaServiceRoot, get: static(serviceRootResource)},
		{path: odataURI, schema: schemaServiceRoot, raw: serveOData},
		{path: metadataURI, schema: schemaServiceRoot, raw: serveMetadata, media: mediaXML},
		{path: jsonSchemasURI, schema: schemaJSONSchemaFileCollection, get: static(jsonSchemaCollection)},
		{path: oemSchemaURI, schema: schemaJSONSchemaFile, get: static(jsonSchemaResource)},
		{path: oemSchemaTextURI, schema: schemaJSONSchemaFile, raw: serveOemSchema},
		{path: oemCSDLURI, schema: schemaServiceRoot, raw: serveOemCSDL, media: mediaXML}, // public, like $metadata, which refers to it
		{path: chassisURI, schema: schemaChassisCollection, get: chassisCollection},
		{path: chassisURI + "/{ChassisId}", schema: schemaChassis, get: chassisByID, patch: patchChassis, reportsPower: true},
		{path: chassisURI + "/{ChassisId}/Systems", schema: schemaComputerSystemCollection, get: chassisSystems},
		{path: updateServiceURI, schema: schemaUpdateService, get: static(updateServiceResource)},
		{path: firmwareInventoryURI, schema: schemaSoftwareInventoryCollection, get: static(firmwareInventory)},
		{path: firmwareInventoryURI + "/{SoftwareInventoryId}", schema: schemaSoftwareInventory, get: firmwareByID},
		{path: softwareInventoryURI, schema: schemaSoftwareInventoryCollection, get: static(softwareInventoryCollection)},
		{path: softwareInventoryURI + "/{SoftwareInventoryId}", schema: schemaSoftwareInventory, get: softwareByID},
		{path: taskServiceURI, schema: schemaTaskService, get: static(taskServiceResource)},
		{path: tasksURI, schema: schemaTaskCollection, get: taskCollection},
		{path: tasksURI + "/{TaskId}", schema: schemaTask, get: taskByID},
		{path: taskMonitorsURI + "/{TaskId}", schema: schemaTask, raw: serveTaskMonitor, remove: cancelTask},
	}
}

// accessRoutes covers sessions and accounts. A collection also accepts POST at /Members (DSP0266, section "Create
// (POST)").
func accessRoutes() []route {
	return []route{
		{path: sessionServiceURI, schema: schemaSessionService, get: sessionServiceResource, patch: patchSessionService},
		{path: sessionsURI, schema: schemaSessionCollection, get: sessionCollection, post: createSession},
		{path: sessionsURI + "/Members", schema: schemaSessionCollection, post: createSession},
		{path: sessionsURI + "/{SessionId}", schema: schemaSession, get: sessionByID, remove: deleteSession, owner: sessionOwner,
			store: func(s *Service) auth.Refresher { return s.Sessions.Store }},
		{path: accountServiceURI, schema: schemaAccountService, get: accountServiceResource},
		{path: accountsURI, schema: schemaManagerAccountCollection, get: accountCollection, post: createAccount},
		{path: accountsURI + "/Members", schema: schemaManagerAccountCollection, post: createAccount},
		{path: accountsURI + "/{ManagerAccountId}", schema: schemaManagerAccount, get: accountByID, patch: patchAccount, remove: deleteAccount, owner: accountOwner,
			store: func(s *Service) auth.Refresher { return s.Accounts }},
		{path: rolesURI, schema: schemaRoleCollection, get: static(roleCollection)},
		{path: rolesURI + "/{RoleId}", schema: schemaRole, get: roleByID},
		{path: privilegeMapURI, schema: schemaPrivilegeRegistry, get: static(privilegeMap)},
	}
}

func logRoutes() []route {
	var table []route
	for _, log := range []struct {
		parent, name string
		find         logFinder
	}{{systemsURI, eventLog, systemLog}, {managersURI, auditLog, managerLog}} {
		services := log.parent + "/{SystemId}/LogServices"
		service := services + "/{LogServiceId}"
		table = append(
			table,
			route{path: services, schema: schemaLogServiceCollection, get: logServices(log.parent, log.name)},
			route{path: service, schema: schemaLogService, get: logServiceReader(log.find)},
			route{path: service + "/Entries", schema: schemaLogEntryCollection, get: logEntriesReader(log.find)},
			route{path: service + "/Entries/{LogEntryId}", schema: schemaLogEntry, get: logEntryReader(log.find)},
		)
	}
	return table
}

// certificateRoutes exist only with TLS. The certificates themselves are in managerRoutes.
func certificateRoutes() []route {
	const actions = certificateServiceURI + "/Actions/"
	return []route{
		{path: certificateServiceURI, schema: schemaCertificateService, get: withTLS(static(certificateServiceResource))},
		{path: certificateLocationsURI, schema: schemaCertificateLocations, get: withTLS(certificateLocationList)},
		{path: certificateServiceURI + generateCSRInfo, schema: schemaActionInfo, get: withTLS(static(csrActionInfo))},
		{path: certificateServiceURI + replaceCertificateInfo, schema: schemaActionInfo, get: withTLS(static(replaceActionInfo))},
		{path: actions + generateCSRAction, schema: schemaCertificateService, post: generateCSR},
		{path: actions + replaceCertificateAction, schema: schemaCertificateService, post: replaceCertificate},
	}
}

func eventRoutes() []route {
	return []route{
		{path: eventServiceURI, schema: schemaEventService, get: static(eventServiceResource)},
		{path: eventServiceURI + testEventInfo, schema: schemaActionInfo, get: static(testEventActionInfo)},
		{path: eventServiceURI + "/Actions/" + testEventAction, schema: schemaEventService, post: submitTestEvent},
		{path: streamURI, schema: schemaEventService, raw: serveSSE, media: mediaStream},
		{path: subscriptionsURI, schema: schemaEventDestinationCollection, get: subscriptionCollection, post: createSubscription},
		{path: subscriptionsURI + "/Members", schema: schemaEventDestinationCollection, post: createSubscription},
		{path: subscriptionsURI + "/{EventDestinationId}", schema: schemaEventDestination, get: subscriptionByID, patch: patchSubscription, remove: deleteSubscription, owner: subscriptionOwner,
			store: func(s *Service) auth.Refresher { return s.Subscriptions }},
	}
}

// consoleRoutes are WebSockets, and the serial history. Their handlers also require ConfigureComponents.
func consoleRoutes() []route {
	var table []route
	for _, kind := range consoleKinds {
		table = append(table, route{path: systemsURI + "/{SystemId}" + consolesPath + string(kind), schema: schemaComputerSystem, raw: serveConsole(kind)})
	}
	const history = systemsURI + "/{SystemId}" + consolesPath + "SerialConsole/History"
	return append(table, route{path: history, schema: schemaComputerSystem, raw: serveSerialHistory, media: mediaText})
}

func registryRoutes() []route {
	table := []route{{path: registriesURI, schema: schemaMessageRegistryFileCollection, get: static(registryCollection)}}
	for _, r := range registries {
		table = append(
			table,
			route{path: r.fileURI(), schema: schemaMessageRegistryFile, get: static(r.file)},
			route{path: r.contentURI(), schema: schemaMessageRegistryFile, get: static(r.content)},
		)
	}
	return table
}
