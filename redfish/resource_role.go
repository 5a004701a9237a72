package redfish

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

type role struct {
	head
	RoleID     auth.Role        `json:"RoleId"`
	Predefined bool             `json:"IsPredefined"`
	Assigned   []auth.Privilege `json:"AssignedPrivileges"`
	Oem        []string         `json:"OemPrivileges"`
}

func roleURI(r auth.Role) string { return rolesURI + "/" + string(r) }

func roleCollection(*Service) resource {
	return newCollection(rolesURI, schemaRoleCollection, "Roles", linksTo(rolesURI, auth.Roles))
}

func roleByID(req *request) (content, error) {
	id := auth.Role(req.vars["RoleId"])
	if !slices.Contains(auth.Roles, id) {
		return content{}, ErrNotFound
	}
	return content{key: roleURI(id), build: func() (resource, error) {
		return role{
			head: newHead(roleURI(id), schemaRole, string(id)), RoleID: id, Predefined: true, Assigned: id.Privileges(), Oem: []string{},
		}, nil
	}}, nil
}
