package redfish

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
