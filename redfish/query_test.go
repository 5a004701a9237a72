package redfish_test

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
)

const (
	systems = "/redfish/v1/Systems"
	roles   = "/redfish/v1/AccountService/Roles"
)

// getQuery sends a GET, escaping the spaces in query.
func getQuery(s http.Handler, user, uri, query string) *httptest.ResponseRecorder {
	r := get(user, uri)
	r.URL.RawQuery = strings.ReplaceAll(query, " ", "%20")
	return serve(s, r)
}

func decodeOK(t *testing.T, resp *httptest.ResponseRecorder) map[string]any {
	t.Helper()
	require.Equal(t, http.StatusOK, resp.Code, resp.Body.String())
	var object map[string]any
	require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &object))
	return object
}

// jsonAt follows a path of object keys and array indexes.
func jsonAt(t *testing.T, from any, path ...any) any {
	t.Helper()
	for _, step := range path {
		switch step := step.(type) {
		case string:
			object, _ := from.(map[string]any)
			require.Contains(t, object, step)
			from = object[step]
		case int:
			array, _ := from.([]any)
			require.Greater(t, len(array), step)
			from = array[step]
		}
	}
	return from
}

func isLink(v any) bool {
	object, _ := v.(map[string]any)
	return len(object) == 1 && object["@odata.id"] != nil
}

func TestPageIsValidCollection(t *testing.T) {
	schemas := conformance.FromEnv(t)
	s := redfish.New(options(newBackend()))
	for _, query := range []string{"$top=2&$skip=1", "$skip=1000", "$filter=PowerState eq 'On'"} {
		for _, uri := range []string{systems, "/redfish/v1/Chassis", roles} {
			require.NoError(t, schemas.Validate(getQuery(s, "admin", uri, query).Body.Bytes()), "%s?%s", uri, query)
		}
	}
}

func TestSelect(t *testing.T) {
	const always = " @odata.etag @odata.id @odata.type"
	tests := map[string]struct {
		uri, query string
		under      []any
		want       string
	}{
		"properties":                        {roles + "/Operator", "$select=Name,AssignedPrivileges", nil, "AssignedPrivileges Name"},
		"a space":                           {roles + "/Operator", "$select=Name, Id", nil, "Id Name"},
		"unknown":                           {node0, "$select=Nonsense", nil, ""},
		"an object":                         {node0, "$select=Status", nil, "Status"},
		"a part":                            {node0, "$select=Status/State", []any{"Status"}, "State"},
		"a part and all":                    {node0, "$select=Status/State,Status", []any{"Status"}, "Health State"},
		"all and a part":                    {node0, "$select=Status,Status/State", []any{"Status"}, "Health State"},
		"two parts":                         {node0, "$select=Status/State,Status/Health", []any{"Status"}, "Health State"},
		"annotations follow their property": {node0, "$select=Boot/BootSourceOverrideMode", []any{"Boot"}, "BootSourceOverrideMode BootSourceOverrideMode@Redfish.AllowableValues"},
		"the count stays":                   {systems, "$select=Members", nil, "Members Members@odata.count"},
		"inside expanded members":           {systems, "$expand=.&$select=Members/PowerState", []any{"Members", 0}, "PowerState @odata.etag @odata.id @odata.type"},
		"expanded members not selected":     {systems, "$expand=.&$select=Name", nil, "Name"},
	}
	s := redfish.New(options(newBackend()))
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			object, _ := jsonAt(t, decodeOK(t, getQuery(s, "admin", test.uri, test.query)), test.under...).(map[string]any)
			want := test.want
			if test.under == nil {
				want += always
			}
			require.ElementsMatch(t, strings.Fields(want), slices.Collect(maps.Keys(object)))
		})
	}
}

func memberIDs(t *testing.T, object map[string]any) []string {
	t.Helper()
	var ids []string
	for _, member := range jsonAt(t, object, "Members").([]any) {
		uri, _ := jsonAt(t, member, "@odata.id").(string)
		ids = append(ids, uri[strings.LastIndexByte(uri, '/')+1:])
	}
	return ids
}

func TestFilter(t *testing.T) {
	tests := map[string]struct{ uri, filter, want string }{
		"equal":            {roles, "RoleId eq 'Operator'", "Operator"},
		"not equal":        {roles, "RoleId ne 'Operator'", "Administrator ReadOnly"},
		"not":              {roles, "not (RoleId eq 'Operator')", "Administrator ReadOnly"},
		"or":               {roles, "RoleId eq 'Operator' or RoleId eq 'ReadOnly'", "Operator ReadOnly"},
		"and before or":    {roles, "RoleId eq 'Operator' or RoleId eq 'ReadOnly' and IsPredefined eq false", "Operator"},
		"parentheses":      {roles, "(RoleId eq 'Operator' or RoleId eq 'ReadOnly') and IsPredefined eq true", "Operator ReadOnly"},
		"close together":   {roles, "((RoleId eq 'Operator')or(RoleId eq 'ReadOnly'))", "Operator ReadOnly"},
		"not before and":   {roles, "not RoleId eq 'Operator' and IsPredefined eq true", "Administrator ReadOnly"},
		"less":             {roles, "RoleId lt 'Operator'", "Administrator"},
		"less or equal":    {roles, "RoleId le 'Operator'", "Administrator Operator"},
		"greater":          {roles, "RoleId gt 'Operator'", "ReadOnly"},
		"greater or equal": {roles, "RoleId ge 'Operator'", "Operator ReadOnly"},
		"a quote":          {roles, "RoleId eq 'O''Hara'", ""},
		"nothing":          {roles, "RoleId eq null", ""},
		"another type":     {roles, "RoleId gt 5", ""},
		"absent property":  {roles, "Nonsense eq null", "Administrator Operator ReadOnly"},
		"within an object": {systems, "Status/State eq 'UnavailableOffline'", "cp1.lost"},
		"a number":         {systems, "MemorySummary/TotalSystemMemoryGiB ge 16.0 and PowerState eq 'Paused'", "cp1.paused"},
		"OEM":              {systems, "Oem/KubeVirt/Name eq 'arm'", "cp1.arm"},
	}
	s := redfish.New(options(newBackend()))
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			got := decodeOK(t, getQuery(s, "admin", test.uri, "$filter="+test.filter))
			ids := memberIDs(t, got)
			require.Equal(t, strings.Fields(test.want), append([]string{}, ids...))
			require.InDelta(t, len(ids), jsonAt(t, got, "Members@odata.count"), 0)
			require.NotContains(t, got, "Members@odata.nextLink")
		})
	}
}

// Following nextLink yields every member once, in order, and preserves the other parameters.
func TestPaging(t *testing.T) {
	s := redfish.New(options(newBackend()))
	all := memberIDs(t, decodeOK(t, getQuery(s, "admin", systems, "")))
	on := memberIDs(t, decodeOK(t, getQuery(s, "admin", systems, "$filter=PowerState eq 'On'")))
	tests := map[string]struct {
		query string
		want  []string
	}{
		"pages of 7":       {"$top=7", all},
		"pages of 1":       {"$top=1&$skip=0", all},
		"one page":         {"$top=1000", all},
		"from the third":   {"$skip=2&$top=5", all[2:]},
		"skip without top": {"$skip=3", all[3:]},
		"beyond the end":   {"$skip=9999", nil},
		"nothing":          {"$top=0", nil},
		"filtered":         {"$filter=PowerState eq 'On'&$top=2", on},
		"expanded":         {"$expand=.&%24top=4", all},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			var got []string
			total := len(all)
			if strings.Contains(test.query, "filter") {
				total = len(on)
			}
			for uri, query := systems, test.query; uri != ""; {
				page := decodeOK(t, getQuery(s, "admin", uri, query))
				require.InDelta(t, total, jsonAt(t, page, "Members@odata.count"), 0)
				require.Equal(t, systems, page["@odata.id"])
				got = append(got, memberIDs(t, page)...)
				next, _ := page["Members@odata.nextLink"].(string)
				uri, query, _ = strings.Cut(next, "?")
				require.Equal(t, strings.Contains(test.query, "expand") && len(memberIDs(t, page)) > 0, len(memberIDs(t, page)) > 0 && !isLink(jsonAt(t, page, "Members", 0)))
			}
			require.Equal(t, test.want, got)
		})
	}
}

func TestOnly(t *testing.T) {
	s := redfish.New(options(newBackend()))
	require.Len(t, members(t, s, systems, "reader"), 1)
	one := members(t, s, systems, "reader")[0]
	plain, only := serve(s, get("reader", one)), getQuery(s, "reader", systems, "only")
	require.Equal(t, plain.Body.String(), only.Body.String())
	require.Equal(t, plain.Header(), only.Header())
	require.Equal(t, serve(s, get("admin", systems)).Body.String(), getQuery(s, "admin", systems, "only").Body.String())
	require.Equal(t, serve(s, get("nobody", systems)).Body.String(), getQuery(s, "nobody", systems, "only").Body.String())
}

// A query yields a different representation, so it has no ETag header and never returns 304.
func TestQueryResponseHasNoETagHeader(t *testing.T) {
	s := redfish.New(options(newBackend()))
	etag := serve(s, get("admin", systems)).Header().Get("Etag")
	for _, query := range []string{"$expand=.", "$select=Name", "$top=1", "$skip=1", "$filter=Id eq 'x'"} {
		for _, method := range []string{http.MethodGet, http.MethodHead} {
			r := request(method, systems, "admin", "")
			r.URL.RawQuery = strings.ReplaceAll(query, " ", "+")
			r.Header.Set("If-None-Match", etag)
			resp := serve(s, r)
			require.Equal(t, http.StatusOK, resp.Code, query)
			require.Empty(t, resp.Header().Get("Etag"))
			require.Equal(t, []string{"application/json"}, resp.Header()["Content-Type"])
			require.Equal(t, []string{"GET, HEAD"}, resp.Header()["Allow"])
			require.Equal(t, method == http.MethodHead, resp.Body.Len() == 0)
			if method == http.MethodGet {
				require.Equal(t, etag, decodeOK(t, resp)["@odata.etag"], "the resource's ETag, for If-Match")
			}
		}
	}
}

func queryFailures() map[string]failureCase {
	bad := func(user, uri, query string, message ...string) failureCase {
		r := get(user, uri)
		r.URL.RawQuery = strings.ReplaceAll(query, " ", "%20")
		return failureCase{r, nil, newFailure(400, message)}
	}
	format := func(parameter, value string) failureCase {
		return bad("admin", systems, parameter+"="+url.QueryEscape(value), "QueryParameterValueFormatError", value, parameter)
	}
	cases := map[string]failureCase{
		"400 only with a value":           bad("admin", systems, "only=foo", "QueryParameterValueFormatError", "foo", "only"),
		"400 only on a resource":          bad("admin", node0, "only", "QueryNotSupportedOnResource"),
		"400 only on a service":           bad("admin", "/redfish/v1/AccountService", "only", "QueryNotSupportedOnResource"),
		"400 only with another":           bad("admin", systems, "only&$top=1", "QueryCombinationInvalid"),
		"400 repeated parameter":          bad("admin", systems, "$top=1&%24top=2", "QueryCombinationInvalid"),
		"400 filter of a resource":        bad("admin", roles+"/Operator", "$filter=RoleId eq 'Operator'", "QueryNotSupportedOnResource"),
		"400 pages of a resource":         bad("admin", node0, "$top=1", "QueryNotSupportedOnResource"),
		"400 select on a non-resource":    bad("", "/redfish/v1/odata", "$select=value", "QueryNotSupportedOnResource"),
		"400 too many levels":             bad("admin", systems, "$expand=.($levels=4)", "QueryParameterOutOfRange", ".($levels=4)", "$expand", "1 to 3"),
		"400 no level":                    bad("admin", systems, "$expand=*($levels=0)", "QueryParameterOutOfRange", "*($levels=0)", "$expand", "1 to 3"),
		"400 top is no number":            bad("admin", systems, "$top=x", "QueryParameterValueTypeError", "x", "$top"),
		"400 skip is too large":           bad("admin", systems, "$skip=99999999999999999999", "QueryParameterValueTypeError", "99999999999999999999", "$skip"),
		"400 negative top":                format("$top", "-1"),
		"400 negative skip":               format("$skip", "-1"),
		"400 query of an action":          {post("admin", node0+reset+"?$select=Name", resetOn), nil, newFailure(400, []string{"QueryNotSupportedOnOperation"})},
		"400 query of a PATCH":            {patch(node0+"?only", bootBody(`"BootSourceOverrideTarget":"Cd"`)), nil, newFailure(400, []string{"QueryNotSupportedOnOperation"})},
		"501 unknown query on an action":  {post("admin", node0+reset+"?$x", resetOn), nil, newFailure(501, []string{"QueryParameterUnsupported", "$x"})},
		"404 query on a missing resource": {get("admin", systems+"/cp1.nope?$select=Name"), nil, newFailure(404, []string{"ResourceMissingAtURI", systems + "/cp1.nope"})},
		"400 query too long":              {get("admin", systems+"?"+strings.Repeat("a", 5000)), nil, newFailure(400, []string{"QueryNotSupported"})},
	}
	for _, value := range []string{"", "x", ".x", ".(levels=1)", ".($levels=)", ".($levels=-1)", "Members", "*,~"} {
		cases["400 expand "+value] = format("$expand", value)
	}
	for _, value := range []string{"", ",", "Name,", "a b", "/Name", "Name/", `Na"me`, strings.Repeat("a/", 8) + "a"} {
		cases["400 select "+value] = format("$select", value)
	}
	for _, value := range []string{
		"", "Name", "Name eq", "Name eq x", "Name eq 'x", "eq 'x'", "Name is 'x'", "Name eq 'x' and", "(Name eq 'x'", "Name eq 'x')", "not", "Name eq 'x' Name eq 'y'",
		"Name eq {}", "Name eq []", "'x' eq Name", "()", "contains(Name,'x')", "Name EQ 'x'",
	} {
		cases["400 filter "+value] = format("$filter", value)
	}
	return cases
}

func TestQueriesAreBounded(t *testing.T) {
	s := redfish.New(options(newBackend()))
	for name, query := range map[string]string{
		"many names":      "$select=" + strings.Repeat("a,", 100) + "a",
		"deep filter":     "$filter=" + strings.Repeat("(", 100) + "Name eq 1" + strings.Repeat(")", 100),
		"many negations":  "$filter=" + strings.Repeat("not ", 100) + "Name eq 1",
		"many conditions": "$filter=" + strings.Repeat("a eq 1 or ", 100) + "a eq 1",
	} {
		require.Equal(t, http.StatusBadRequest, getQuery(s, "admin", systems, query).Code, name)
	}
}

// FuzzQuery checks that any query gets a well-formed response that leaks no hidden VM.
func FuzzQuery(f *testing.F) {
	for _, query := range []string{
		"only", "$expand=*($levels=2)", "$select=Members/Status/State,Name", "$filter=not (Name eq 'a''b') or Id ne null", "$top=3&$skip=1&$expand=~", "$filter=a eq 1e3",
		"%24select=%zz", "$filter=((((", "$top=&&only=", "$expand=.&$filter=Status/Health eq 'OK'",
	} {
		for _, uri := range []string{systems, roles, node0, "/redfish/v1/"} {
			f.Add(uri, query)
		}
	}
	s := redfish.New(options(newMarkedBackend()))
	f.Fuzz(func(t *testing.T, uri, query string) {
		if target, err := url.ParseRequestURI(uri); err != nil || target.Path == "" {
			t.Skip("invalid request")
		}
		r := get("reader", "/")
		r.URL.Path, r.URL.RawQuery = uri, query
		resp := serve(s, r)
		require.Contains(t, []int{200, 400, 404, 405, 501}, resp.Code)
		require.True(t, json.Valid(resp.Body.Bytes()) || resp.Header().Get("Content-Type") == "application/xml")
		require.NotContains(t, resp.Body.String(), hiddenMark)
	})
}
