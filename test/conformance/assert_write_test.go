package conformance_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// writeAssertions cover PATCH, POST and DELETE.
var writeAssertions = map[string]assertion{
	"REQ_DATA_MOD_NOT_SUPPORTED":          {check: checkRootReadOnly},
	"REQ_DATA_MOD_ERRORS":                 {check: checkFailedPOST},
	"REQ_PATCH_MIXED_PROPS":               {check: checkMixedPATCH},
	"REQ_PATCH_BAD_PROP":                  {check: checkUnknownPropertyPATCH},
	"REQ_PATCH_ODATA_PROPS":               {check: checkODataPATCH},
	"REQ_PATCH_ARRAY_ELEMENT_REMOVE":      {notApplicable: noNTP, check: checkNoProperty(networkProtocolURI, "NTP")},
	"REQ_PATCH_ARRAY_ELEMENT_UNCHANGED":   {notApplicable: noNTP, check: checkNoProperty(networkProtocolURI, "NTP")},
	"REQ_PATCH_ARRAY_TRUNCATE":            {notApplicable: noNTP, check: checkNoProperty(networkProtocolURI, "NTP")},
	"REQ_PATCH_ARRAY_OPERATIONS_ORDER":    {notApplicable: noNTP, check: checkNoProperty(networkProtocolURI, "NTP")},
	"REQ_POST_CREATE_VIA_COLLECTION":      {check: checkCreateAt(sessionsURI)},
	"REQ_POST_CREATE_URI_IN_LOCATION_HDR": {check: checkCreateAt(sessionsURI)},
	"REQ_POST_CREATE_NOT_IDEMPOTENT":      {check: checkCreateAt(sessionsURI)},
	"REQ_POST_CREATE_TO_MEMBERS_PROP":     {check: checkCreateAt(sessionsURI + "/Members")},
	"REQ_DELETE_METHOD_REQUIRED":          {check: checkSupportedMethods},
}

const noNTP = "the service has no NTP settings"

func checkNoProperty(uri, property string) func(*testing.T, *testEnv) {
	return func(t *testing.T, s *testEnv) {
		t.Helper()
		got := s.get(t, uri)
		require.Equal(t, http.StatusOK, got.Status)
		require.NotContains(t, got.Body, property)
	}
}

func checkRootReadOnly(t *testing.T, s *testEnv) {
	for _, method := range []string{"DELETE", "PATCH", "POST"} {
		require.Equal(t, http.StatusMethodNotAllowed, s.Send(t, s.admin, method+" "+rootURI, map[string]any{}).Status)
	}
}

func checkFailedPOST(t *testing.T, s *testEnv) {
	got := s.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": string(e2e.Admin), "Password": "wrong"})
	require.Equal(t, http.StatusUnauthorized, got.Status)
	require.Empty(t, got.Header.Get("Location"))
}

func checkMixedPATCH(t *testing.T, s *testEnv) {
	a := s.createAccount(t, auth.ReadOnly)
	got := s.Send(t, s.admin, "PATCH "+a.uri, map[string]any{"Password": "Bb2-longer.than.8", "BogusProp": "x"})
	require.Equal(t, http.StatusOK, got.Status)
	require.Equal(t, []string{"PropertyUnknown"}, extendedInfoIDs(t, got.Body))
	require.Equal(t, http.StatusOK, s.Send(t, harness.Basic(a.name, "Bb2-longer.than.8"), "GET "+a.uri, nil).Status)

	got = s.Send(t, s.admin, "PATCH "+a.uri, map[string]any{"RoleId": "Operator", "UserName": "other"})
	require.Equal(t, http.StatusOK, got.Status)
	require.Equal(t, "Operator", got.Body["RoleId"])
	require.Equal(t, []string{"PropertyNotWritable"}, extendedInfoIDs(t, got.Body))
}

func checkUnknownPropertyPATCH(t *testing.T, s *testEnv) {
	got := s.Send(t, s.admin, "PATCH "+s.createAccount(t, auth.ReadOnly).uri, map[string]any{"BogusProp": "x"})
	require.Equal(t, http.StatusBadRequest, got.Status)
	require.Contains(t, got.Text, "BogusProp")
}

func checkODataPATCH(t *testing.T, s *testEnv) {
	uri := s.createAccount(t, auth.ReadOnly).uri
	got := s.Send(t, s.admin, "PATCH "+uri, map[string]any{"@odata.id": uri + "/"})
	require.Equal(t, http.StatusBadRequest, got.Status)
	require.Equal(t, []string{"NoOperation"}, messageIDs(t, got))
}

func checkCreateAt(uri string) func(*testing.T, *testEnv) {
	return func(t *testing.T, s *testEnv) {
		t.Helper()
		created := map[string]bool{}
		for range 2 {
			got := s.Send(t, nil, "POST "+uri, map[string]string{"UserName": string(e2e.Admin), "Password": e2e.Password})
			require.Equal(t, http.StatusCreated, got.Status)
			location := got.Header.Get("Location")
			require.True(t, strings.HasPrefix(location, sessionsURI+"/"))
			require.Equal(t, location, got.Body["@odata.id"])
			require.Equal(t, http.StatusOK, s.get(t, location).Status)
			require.Equal(t, http.StatusNoContent, s.Send(t, s.admin, "DELETE "+location, nil).Status)
			created[location] = true
		}
		require.Len(t, created, 2)
	}
}
