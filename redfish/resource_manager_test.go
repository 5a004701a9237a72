package redfish_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestManagerResetRestartsTheService(t *testing.T) {
	cases := map[string]struct {
		user, id, body string
		status         int
		wantText       string
	}{
		"graceful":          {"admin", "cp1.node-0", `{"ResetType": "GracefulRestart"}`, 204, ""},
		"forced":            {"admin", "cp1.node-0", `{"ResetType": "ForceRestart"}`, 204, ""},
		"no type":           {"admin", "cp1.node-0", `{}`, 204, ""},
		"no body":           {"admin", "cp1.node-0", "", 204, ""},
		"null":              {"admin", "cp1.node-0", `{"ResetType": null}`, 204, ""},
		"unlisted type":     {"admin", "cp1.node-0", `{"ResetType": "ForceOff"}`, 400, "ActionParameterValueNotInList"},
		"wrong type":        {"admin", "cp1.node-0", `{"ResetType": 1}`, 400, "ActionParameterValueTypeError"},
		"unknown parameter": {"admin", "cp1.node-0", `{"Type": "ForceRestart"}`, 400, "ActionParameterUnknown"},
		"no such manager":   {"admin", "cp1.none", `{}`, 404, "ResourceMissingAtURI"},
		"one chassis":       {"operator", "cp1.node-0", `{}`, 403, "InsufficientPrivilege"},
		"hidden":            {"operator", "cp2.node-0", `{}`, 404, "ResourceMissingAtURI"},
		"read only":         {"reader", "cp2.node-0", `{}`, 403, "InsufficientPrivilege"},
	}
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			restarts := 0
			o := options(newBackend())
			o.Restart = func() { restarts++ }
			resp := serve(redfish.New(o), request(http.MethodPost, manager+test.id+"/Actions/Manager.Reset", test.user, test.body))
			require.Equal(t, test.status, resp.Code, resp.Body.String())
			require.Contains(t, resp.Body.String(), test.wantText)
			require.Equal(t, test.status == http.StatusNoContent, restarts == 1)
		})
	}
}

func TestServiceWideActionsRequireAllChassis(t *testing.T) {
	for principal, status := range map[string]int{"administrator of cp1": http.StatusForbidden, "operator of all": http.StatusForbidden, "administrator of all": http.StatusBadRequest} {
		o := options(newBackend())
		o.Authenticator = fixedAuthenticator(principals[principal])
		o.Restart = func() { require.Fail(t, "unexpected restart") }
		s := redfish.New(o)
		for _, uri := range []string{manager + "cp1.node-0/Actions/Manager.Reset", csrURI, replaceURI} {
			require.Equal(t, status, serve(s, request(http.MethodPost, uri, "", `{"Colour": "red"}`)).Code, "%s: %s", principal, uri)
		}
	}
}
