package redfish

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

const registriesURI = rootURI + "/Registries"

// registry is a registry that the service hosts. DMTF's are not listed: clients bring their own copies, and sushy would
// download a listed one from the Internet.
type registry struct {
	// name is the prefix with the major and minor version.
	name    string
	title   string
	content func(*Service) resource
}

var registries = []registry{
	{biosRegistryName, biosRegistryTitle, biosRegistryResource},
	{oemRegistryName, oemRegistryTitle, messageRegistryResource},
}

// All hosted registries have one version.
const (
	registryMinorVersion = "1.0"
	registryErrata       = ".0"
)

// registryFile says where a registry is.
type registryFile struct {
	head
	Registry  string         `json:"Registry"`
	Languages []string       `json:"Languages"`
	Location  []fileLocation `json:"Location"`
}

// fileURI ends in the registry's Id, from which Ansible builds it.
func (r registry) fileURI() string { return registriesURI + "/" + r.name + registryErrata }

func (r registry) contentURI() string { return r.fileURI() + "/" + r.name + registryErrata + ".json" }

func (r registry) file(*Service) resource {
	return registryFile{
		head:     newHead(r.fileURI(), schemaMessageRegistryFile, r.title),
		Registry: r.name, Languages: []string{english}, Location: []fileLocation{{english, r.contentURI()}},
	}
}

func registryCollection(*Service) resource {
	members := make([]link, len(registries))
	for i, r := range registries {
		members[i].ODataID = r.fileURI()
	}
	return newCollection(registriesURI, schemaMessageRegistryFileCollection, "Registries", members)
}

// registryHead holds the properties common to all registries. Their schemas allow neither @odata.id nor @odata.etag.
type registryHead struct {
	ODataType schema `json:"@odata.type"`
	ID        string `json:"Id"`
	Name      string `json:"Name"`
	Language  string `json:"Language"`
	Version   string `json:"RegistryVersion"`
	Owner     string `json:"OwningEntity"`
}

func newRegistryHead(typ schema, name, title string) registryHead {
	return registryHead{
		ODataType: typ, ID: name + registryErrata, Name: title, Language: english,
		Version: registryMinorVersion + registryErrata, Owner: product,
	}
}

func (h registryHead) describedBy() string { return h.ODataType.describedBy() }

func (registryHead) withoutETag() {}

const (
	oemRegistryName  = vendor + "." + registryMinorVersion
	oemRegistryTitle = "KubeVirt Redfish Message Registry"
)

// oemMessage is a message that DMTF's registries have no equivalent for. Once released, its arguments must not change.
type oemMessage struct {
	key         string
	severity    Health
	description string
	// text has %1 for the first argument, and so on.
	text       string
	args       []string // what each argument is
	resolution string
}

var (
	requestArgs = []string{"The method, URI and details of the request.", "The HTTP status code.", "The name of the VM.", "The namespace of the VM."}

	requestAccepted = oemMessage{"RequestAccepted", HealthOK, "A request to change a VM was accepted.", requestText, requestArgs, "None."}
	requestFailed   = oemMessage{
		"RequestFailed", HealthWarning, "A request to change a VM was rejected or failed.", requestText, requestArgs,
		"Search the service log for the audit record, which has the cause.",
	}

	oemMessages = []oemMessage{requestAccepted, requestFailed}
)

const requestText = "%1 returned %2 for VM %3 in namespace %4."

// format returns the MessageId and the Message.
func (m oemMessage) format(args []string) (id, text string) {
	pairs := make([]string, 0, 2*len(args))
	for i, arg := range args {
		pairs = append(pairs, "%"+strconv.Itoa(i+1), arg)
	}
	return oemRegistryName + "." + m.key, strings.NewReplacer(pairs...).Replace(m.text)
}

type messageRegistry struct {
	registryHead
	Prefix   string                     `json:"RegistryPrefix"`
	Messages map[string]registryMessage `json:"Messages"`
}

type registryMessage struct {
	Description     string   `json:"Description"`
	Message         string   `json:"Message"`
	MessageSeverity Health   `json:"MessageSeverity"`
	Severity        Health   `json:"Severity"` // deprecated, but required
	Count           int      `json:"NumberOfArgs"`
	Types           []string `json:"ParamTypes"`
	Args            []string `json:"ArgDescriptions"`
	Resolution      string   `json:"Resolution"`
}

func messageRegistryResource(*Service) resource {
	body := messageRegistry{
		registryHead: newRegistryHead(schemaMessageRegistry, oemRegistryName, oemRegistryTitle), Prefix: vendor, Messages: map[string]registryMessage{},
	}
	for _, m := range oemMessages {
		body.Messages[m.key] = registryMessage{
			Description: m.description, Message: m.text, MessageSeverity: m.severity, Severity: m.severity,
			Count: len(m.args), Types: slices.Repeat([]string{"string"}, len(m.args)), Args: m.args, Resolution: m.resolution,
		}
	}
	return body
}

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

// privilegeRegistry has no @odata.id, as its schema specifies.
type privilegeRegistry struct {
	ODataType  schema             `json:"@odata.type"`
	ID         string             `json:"Id"`
	Name       string             `json:"Name"`
	Privileges []auth.Privilege   `json:"PrivilegesUsed"`
	Oem        []string           `json:"OEMPrivilegesUsed"`
	Mappings   []privilegeMapping `json:"Mappings"`
}

type privilegeMapping struct {
	Entity    string             `json:"Entity"`
	Map       operationMap       `json:"OperationMap"`
	Overrides []propertyOverride `json:"PropertyOverrides,omitempty"`
}

type operationMap struct {
	Get    []privilegeSet `json:"GET,omitempty"`
	Head   []privilegeSet `json:"HEAD,omitempty"`
	Patch  []privilegeSet `json:"PATCH,omitempty"`
	Post   []privilegeSet `json:"POST,omitempty"`
	Delete []privilegeSet `json:"DELETE,omitempty"`
}

// privilegeSet is one of several alternatives.
type privilegeSet struct {
	Privilege []auth.Privilege `json:"Privilege"`
}

type propertyOverride struct {
	Targets []string     `json:"Targets"`
	Map     operationMap `json:"OperationMap"`
}

func (p privilegeRegistry) describedBy() string { return p.ODataType.describedBy() }

// withoutETag omits @odata.etag, which the schema does not allow.
func (privilegeRegistry) withoutETag() {}

func privilegeMap(*Service) resource {
	body := privilegeRegistry{
		ODataType: schemaPrivilegeRegistry, ID: "PrivilegeMap", Name: "Privileges of all operations",
		Privileges: []auth.Privilege{auth.Login, auth.ConfigureManager, auth.ConfigureUsers, auth.ConfigureComponents, auth.ConfigureSelf},
		Oem:        []string{},
	}
	for i := range privileges {
		row := &privileges[i]
		mapping := privilegeMapping{Entity: row.schema.kind(), Map: operationMap{
			Get: row.get.alternatives(), Head: row.get.alternatives(), Patch: row.patch.alternatives(),
			Post: row.post.alternatives(), Delete: row.remove.alternatives(),
		}}
		if row.schema == schemaManagerAccount {
			mapping.Overrides = []propertyOverride{{Targets: []string{"Password"}, Map: operationMap{Patch: mapping.Map.Patch}}}
			mapping.Map.Patch = needUsers.alternatives()
		}
		body.Mappings = append(body.Mappings, mapping)
	}
	slices.SortFunc(body.Mappings, func(a, b privilegeMapping) int { return cmp.Compare(a.Entity, b.Entity) })
	return body
}

// alternatives returns the privilege sets that each satisfy the rule.
func (r accessRule) alternatives() []privilegeSet {
	if r.privilege == "" {
		return nil
	}
	sets := []privilegeSet{{[]auth.Privilege{r.privilege}}}
	if r.orOwner {
		sets = append(sets, privilegeSet{[]auth.Privilege{auth.ConfigureSelf}})
	}
	return sets
}
