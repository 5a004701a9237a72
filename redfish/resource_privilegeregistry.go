package redfish

import (
	"cmp"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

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
