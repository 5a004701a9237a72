// Package permission names RBAC permissions, and checks that the controller has those of its shipped roles.
//
// The embedded manifests are the only list of what the controller needs. Read first: [Permission], [Checker].
package permission

import (
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/component-helpers/auth/rbac/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Permission is one verb on one resource, which may be written as resource/subresource. An empty Name means all objects.
type Permission struct{ Verb, Group, Resource, Name string }

// Of returns the permissions that the rules grant.
func Of(rules ...rbacv1.PolicyRule) (all []Permission) {
	for _, rule := range rules {
		for _, single := range validation.BreakdownRule(rule) {
			all = append(all, Permission{single.Verbs[0], single.APIGroups[0], single.Resources[0], strings.Join(single.ResourceNames, "")})
		}
	}
	return all
}

// In returns the attributes of an access review in the namespace, or in all of them if it is empty.
func (p Permission) In(namespace string) *authorizationv1.ResourceAttributes {
	resource, subresource, _ := strings.Cut(p.Resource, "/")
	return &authorizationv1.ResourceAttributes{
		Namespace: namespace, Verb: p.Verb, Group: p.Group, Resource: resource, Subresource: subresource, Name: p.Name,
	}
}

// target is the permission without its verb.
func (p Permission) target() string {
	resource, subresource, _ := strings.Cut(p.Resource, "/")
	return strings.TrimSpace(strings.TrimSuffix(strings.TrimSuffix(resource+"."+p.Group, ".")+"/"+subresource, "/") + " " + p.Name)
}

// Describe lists permissions as "list, watch pods; get secrets".
func Describe(permissions []Permission) string {
	var targets []string
	verbs := map[string][]string{}
	for _, p := range permissions {
		if verbs[p.target()] == nil {
			targets = append(targets, p.target())
		}
		verbs[p.target()] = append(verbs[p.target()], p.Verb)
	}
	var parts []string
	for _, target := range targets {
		parts = append(parts, strings.Join(verbs[target], ", ")+" "+target)
	}
	return text.Join(parts, "; ", 8)
}
