package redfish_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

func TestExpandInlinesLinkedResources(t *testing.T) {
	const root, system = "/redfish/v1/", node0
	tests := map[string]struct {
		uri, query       string
		expanded, linked [][]any
	}{
		"all":              {root, "$expand=*", [][]any{{"Systems"}, {"Links", "Sessions"}}, [][]any{{"Systems", "Members", 0}}},
		"without Links":    {root, "$expand=.", [][]any{{"Systems"}}, [][]any{{"Links", "Sessions"}, {"Systems", "Members", 0}}},
		"Links alone":      {root, "$expand=~", [][]any{{"Links", "Sessions"}}, [][]any{{"Systems"}}},
		"one level":        {root, "$expand=.($levels=1)", [][]any{{"Systems"}}, [][]any{{"Systems", "Members", 0}}},
		"two levels":       {root, "$expand=.($levels=2)", [][]any{{"Systems", "Members", 0}}, [][]any{{"Systems", "Members", 0, "Bios"}}},
		"members":          {systems, "$expand=.", [][]any{{"Members", 0}, {"Members", 1}}, [][]any{{"Members", 0, "Bios"}}},
		"escaped":          {systems, "%24expand=.%28%24levels=1%29", [][]any{{"Members", 0}}, [][]any{{"Members", 0, "Bios"}}},
		"within an object": {system, "$expand=.", [][]any{{"Boot", "BootOptions"}, {"Bios"}}, [][]any{{"Links", "Chassis", 0}}},
		"arrays of Links":  {system, "$expand=~", [][]any{{"Links", "Chassis", 0}, {"Links", "ManagedBy", 0}}, [][]any{{"Bios"}}},
		"no annotations":   {system + "/Bios", "$expand=*", nil, [][]any{{"@Redfish.Settings", "SettingsObject"}}},
		"levels beyond Links": {system, "$expand=*($levels=2)", [][]any{{"Links", "Chassis", 0, "Links", "ComputerSystems", 0}}, [][]any{
			{"Links", "Chassis", 0, "Links", "ComputerSystems", 0, "Bios"},
		}},
	}
	s := redfish.New(options(newBackend()))
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			got := decodeOK(t, getQuery(s, "admin", test.uri, test.query))
			for _, path := range test.expanded {
				v := jsonAt(t, got, path...)
				require.False(t, isLink(v), path)
				require.NotEmpty(t, jsonAt(t, v, "@odata.type"), path)
			}
			for _, path := range test.linked {
				require.True(t, isLink(jsonAt(t, got, path...)), path)
			}
		})
	}
}

func TestExpandedMembersMatchDirectGET(t *testing.T) {
	s := redfish.New(options(newBackend()))
	var got struct{ Members []json.RawMessage }
	require.NoError(t, json.Unmarshal(getQuery(s, "operator", systems, "$expand=.").Body.Bytes(), &got))
	uris := members(t, s, systems, "operator")
	require.Len(t, got.Members, len(uris))
	for i, uri := range uris {
		require.Equal(t, serve(s, get("operator", uri)).Body.String(), string(got.Members[i]))
	}
}

func TestExpandOmitsHiddenResources(t *testing.T) {
	s := redfish.New(options(newMarkedBackend()))
	for _, uri := range []string{"/redfish/v1/", systems, "/redfish/v1/Chassis", "/redfish/v1/Managers", "/redfish/v1/AccountService/Accounts"} {
		for _, query := range []string{"$expand=*($levels=3)", "$filter=SerialNumber eq '" + hiddenMark + "'&$expand=.", "only"} {
			resp := getQuery(s, "reader", uri, query)
			require.NotContains(t, resp.Body.String(), hiddenMark, "%s?%s", uri, query)
			require.NotContains(t, resp.Body.String(), `"UserName":"admin"`)
		}
	}
}

func TestExpandOnRootRequiresCredentials(t *testing.T) {
	s := redfish.New(options(newBackend()))
	require.Equal(t, http.StatusUnauthorized, getQuery(s, "", "/redfish/v1", "$expand=.").Code)
	require.Equal(t, http.StatusOK, getQuery(s, "", "/redfish/v1", "$select=UUID").Code)
	require.Equal(t, http.StatusOK, getQuery(s, "", "/redfish/v1", "expand=.").Code)
}

func TestExpandHonorsRequiredPasswordChange(t *testing.T) {
	opts := options(newBackend())
	opts.Authenticator = fixedAuthenticator(auth.Principal{User: "reader", Role: auth.ReadOnly, MustChangePassword: true})
	got := decodeOK(t, getQuery(redfish.New(opts), "reader", "/redfish/v1/AccountService/Accounts/reader", "$expand=*"))
	require.True(t, isLink(jsonAt(t, got, "Links", "Role")))
}

// firstWrite records how many VMs had been described at the first write.
type firstWrite struct {
	*httptest.ResponseRecorder
	described    *int
	atFirstWrite int
}

func (f *firstWrite) Write(b []byte) (int, error) {
	if f.atFirstWrite == 0 {
		f.atFirstWrite = *f.described
	}
	return f.ResponseRecorder.Write(b)
}

// countingBackend counts Describe calls. It has a VM for every ID.
type countingBackend struct {
	*fakeBackend
	described int
}

type countingMachine struct {
	redfish.Machine
	described *int
}

func (c countingMachine) Describe() *redfish.System { *c.described++; return c.Machine.Describe() }

func (c countingMachine) ConfirmPower(context.Context) redfish.Machine { return c }

func (c *countingBackend) Machine(_ auth.Principal, id redfish.SystemID) (redfish.Machine, error) {
	m := *c.machines[0]
	m.System.ID = id
	return countingMachine{&m, &c.described}, nil
}

func manyMachines(n int) *countingBackend {
	f := &countingBackend{fakeBackend: &fakeBackend{}}
	for i := range n {
		f.machines = append(f.machines, runningMachine("cp1", fmt.Sprintf("node-%d", i)))
	}
	return f
}

func TestExpandIsStreamed(t *testing.T) {
	const many = 3000
	f := manyMachines(many)
	w := &firstWrite{ResponseRecorder: httptest.NewRecorder(), described: &f.described}
	r := get("admin", systems)
	r.URL.RawQuery = "$expand=."
	redfish.New(options(f)).ServeHTTP(w, r)
	require.Equal(t, many, f.described)
	require.Less(t, w.atFirstWrite, 30, "the response starts before all members are rendered")
	require.Len(t, jsonAt(t, decodeOK(t, w.ResponseRecorder), "Members"), many)
}

func TestExpandIsBounded(t *testing.T) {
	tier.Full(t, "20,000 VMs")
	const many = 20_005
	f := manyMachines(many)
	got := decodeOK(t, getQuery(redfish.New(options(f)), "admin", systems, "$expand=."))
	require.Len(t, jsonAt(t, got, "Members"), many)
	require.False(t, isLink(jsonAt(t, got, "Members", 19_999)))
	require.True(t, isLink(jsonAt(t, got, "Members", 20_000)), "the links beyond the bound stay links")
}
