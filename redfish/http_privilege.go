package redfish

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// noAuth is the privilege registry's name for anonymous access.
const noAuth auth.Privilege = "NoAuth"

// accessRule is what a method requires of the caller. The zero value marks an unsupported method.
type accessRule struct {
	privilege auth.Privilege
	// allChassis also requires the "*" grant, for operations that affect every tenant.
	allChassis bool
	// orOwner admits the resource's owner with ConfigureSelf.
	orOwner bool
}

// allows evaluates the rule. owner is empty for a resource without one.
func (r accessRule) allows(principal *auth.Principal, owner auth.Owner) bool {
	switch {
	case r.orOwner && owner != "" && owner == principal.Owner():
		return principal.Role.Can(auth.ConfigureSelf)
	case r.allChassis:
		return principal.CanAll(r.privilege)
	default:
		return principal.Role.Can(r.privilege)
	}
}

// forbiddenError explains why the caller does not satisfy the rule.
func (r accessRule) forbiddenError(principal *auth.Principal) error {
	detail := `This operation affects the whole service and requires access to all chassis ("*").`
	if !principal.Role.Can(r.privilege) {
		detail = fmt.Sprintf("The %s role lacks the %s privilege.", principal.Role, r.privilege)
	}
	return &Error{Status: http.StatusForbidden, Message: MsgInsufficientPrivilege, Detail: detail}
}

// accessRules covers one resource type. post applies to actions and to creating members.
type accessRules struct {
	schema                   schema
	get, patch, post, remove accessRule
}

var (
	needLogin      = accessRule{privilege: auth.Login}
	needComponents = accessRule{privilege: auth.ConfigureComponents}
	public         = accessRule{privilege: noAuth}
	needManager    = accessRule{privilege: auth.ConfigureManager, allChassis: true}
	needUsers      = accessRule{privilege: auth.ConfigureUsers, allChassis: true}
	ownerOrUsers   = accessRule{privilege: auth.ConfigureUsers, allChassis: true, orOwner: true}
	ownerOrManager = accessRule{privilege: auth.ConfigureManager, allChassis: true, orOwner: true}
)

// privileges is enforced on every route and served as the PrivilegeMap. Each resource type needs a row.
var privileges = slices.Concat([]accessRules{
	{schema: schemaServiceRoot, get: public},
	{schema: schemaSessionService, get: needLogin, patch: needManager},
	{schema: schemaSessionCollection, get: needLogin, post: public},
	{schema: schemaSession, get: ownerOrManager, remove: ownerOrManager},
	{schema: schemaEventService, get: needLogin, post: needManager},
	{schema: schemaEventDestinationCollection, get: needLogin, post: needManager},
	{schema: schemaEventDestination, get: ownerOrManager, patch: ownerOrManager, remove: ownerOrManager},
	{schema: schemaAccountService, get: needLogin},
	{schema: schemaManagerAccountCollection, get: needLogin, post: needUsers},
	// Everything but the password requires ConfigureUsers; see patchAccount.
	{schema: schemaManagerAccount, get: ownerOrUsers, patch: ownerOrUsers, remove: needUsers},
	{schema: schemaManager, get: needLogin, post: needManager},
	// Anyone who connects sees the certificate anyway.
	{schema: schemaCertificateService, get: needLogin, post: needManager},
	{schema: schemaComputerSystem, get: needLogin, patch: needComponents, post: needComponents},
	{schema: schemaVirtualMedia, get: needLogin, patch: needComponents, post: needComponents},
	{schema: schemaChassis, get: needLogin, patch: needComponents},
	{schema: schemaBios, get: needLogin, patch: needComponents},
	{schema: schemaSecureBoot, get: needLogin, patch: needComponents},
	{schema: schemaBootOption, get: needLogin, patch: needComponents},
	{schema: schemaTask, get: needLogin, remove: needComponents}, // only on its monitor
}, readOnly(
	schemaActionInfo, schemaJSONSchemaFileCollection, schemaJSONSchemaFile, schemaRoleCollection, schemaRole, schemaPrivilegeRegistry, schemaTaskService, schemaTaskCollection,
	schemaComputerSystemCollection, schemaManagerCollection, schemaManagerNetworkProtocol, schemaChassisCollection,
	schemaVirtualMediaCollection, schemaProcessorCollection, schemaProcessor, schemaMemoryCollection, schemaMemory,
	schemaEthernetInterfaceCollection, schemaEthernetInterface, schemaStorageCollection, schemaStorage,
	schemaStorageControllerCollection, schemaStorageController, schemaDrive, schemaVolumeCollection, schemaVolume,
	schemaSimpleStorageCollection, schemaSimpleStorage, schemaBootOptionCollection, schemaCertificateLocations, schemaCertificateCollection,
	schemaCertificate, schemaUpdateService, schemaSoftwareInventoryCollection, schemaSoftwareInventory,
	schemaLogServiceCollection, schemaLogService, schemaLogEntryCollection, schemaLogEntry,
	schemaMessageRegistryFileCollection, schemaMessageRegistryFile,
))

// readOnly returns rows for types that any logged-in user may read.
func readOnly(kinds ...schema) []accessRules {
	rows := make([]accessRules, len(kinds))
	for i, kind := range kinds {
		rows[i] = accessRules{schema: kind, get: needLogin}
	}
	return rows
}

// rulesFor panics at startup if the type has no row.
func rulesFor(kind schema) *accessRules {
	i := slices.IndexFunc(privileges, func(r accessRules) bool { return r.schema == kind })
	if i < 0 {
		panic("no privileges defined for " + string(kind))
	}
	return &privileges[i]
}
