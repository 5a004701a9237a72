package redfish

import (
	"net/http"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// Operation is one method of a route and its access rule.
type Operation struct {
	Method, Path        string
	Type                string
	Privilege           auth.Privilege
	AllChassis, OrOwner bool
}

// Operations returns every operation in the route table.
func Operations() []Operation {
	var all []Operation
	for _, rt := range routes() {
		for method, m := range map[string]struct {
			served bool
			rule   accessRule
		}{
			http.MethodGet:    {rt.get != nil || rt.raw != nil, rt.rules.get},
			http.MethodPost:   {rt.post != nil, rt.rules.post},
			http.MethodPatch:  {rt.patch != nil, rt.rules.patch},
			http.MethodDelete: {rt.remove != nil, rt.rules.remove},
		} {
			if m.served {
				all = append(all, Operation{method, rt.path, rt.schema.kind(), m.rule.privilege, m.rule.allChassis, m.rule.orOwner})
			}
		}
	}
	return all
}

// UnknownKind looks up a type that is not in the privilege table.
func UnknownKind() { rulesFor("Nonsense.v1_0_0") }

// MissingMethod validates a route whose method is not in the privilege table.
func MissingMethod() {
	rt := route{path: "/x", schema: schemaChassis, rules: rulesFor(schemaChassis), remove: func(*request) error { return nil }}
	rt.mustHaveRules()
}
