package conformance_test

import (
	"io"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// eventAssertions cover events and discovery.
var eventAssertions = map[string]assertion{
	"SERV_EVENT_POST_RESP":            {check: checkSubscribe},
	"SERV_EVENT_ERROR_ON_BAD_REQUEST": {check: checkUnsupportedProtocol},

	"SERV_SSE_*":                                   {check: checkSSE},
	"SEC_SESSION_TERMINATION_SIDE_EFFECTS":         {notApplicable: streamEndsWithSession},
	"SERV_SSDP_CAN_BE_DISABLED":                    noDiscovery,
	"SERV_SSDP_USN_MATCHES_SERVICE_ROOT_UUID":      noDiscovery,
	"SERV_SSDP_UUID_IN_CANONICAL_FORMAT":           noDiscovery,
	"SERV_SSDP_UUID_STATIC":                        noDiscovery,
	"SERV_SSDP_MSEARCH_RESPONDS_TO_REDFISH_OR_ALL": noDiscovery,
	"SERV_SSDP_ST_HEADER_FORMAT":                   noDiscovery,
	"SERV_SSDP_AL_HEADER_POINTS_TO_SERVICE_ROOT":   noDiscovery,
	"SERV_SSDP_M_SEARCH_RESPONSE_FORMAT":           noDiscovery,
}

const (
	subscriptionsURI = "/redfish/v1/EventService/Subscriptions"
	streamURI        = "/redfish/v1/EventService/SSE"
)

// subscription returns the body that the validator sends, with a receiver that runs until the test ends.
func subscription(t *testing.T, protocol string) map[string]string {
	t.Helper()
	receiver := harness.Serve(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	return map[string]string{"Context": "validator", "Protocol": protocol, "Destination": receiver.URL + "/events"}
}

func checkSubscribe(t *testing.T, s *testEnv) {
	got := s.Send(t, s.admin, "POST "+subscriptionsURI, subscription(t, "Redfish"))
	require.Equal(t, http.StatusCreated, got.Status)
	uri := got.Header.Get("Location")
	require.Equal(t, http.StatusOK, s.get(t, uri).Status)
	require.Equal(t, http.StatusNoContent, s.Send(t, s.admin, "DELETE "+uri, nil).Status)
}

func checkUnsupportedProtocol(t *testing.T, s *testEnv) {
	got := s.Send(t, s.admin, "POST "+subscriptionsURI, subscription(t, "FTP"))
	require.Equal(t, http.StatusBadRequest, got.Status)
}

// openStream opens an SSE stream, which is closed at the end of the test.
func (s *testEnv) openStream(t *testing.T, header http.Header) *http.Response {
	t.Helper()
	response, err := s.client(withHeader(header, "Accept", "text/event-stream")).Open(t.Context(), "GET "+streamURI, nil)
	require.NoError(t, err)
	t.Cleanup(func() { _ = response.Body.Close() })
	return response
}

func (s *testEnv) subscriptions(t *testing.T) []any {
	t.Helper()
	members, _ := s.get(t, subscriptionsURI).Body["Members"].([]any)
	return members
}

// checkSSE checks the media type, and that a stream is listed as a subscription whose deletion closes it.
func checkSSE(t *testing.T, s *testEnv) {
	acceptJSON := s.admin.Clone()
	acceptJSON.Set("Accept", "application/json")
	got := s.Send(t, acceptJSON, "GET "+streamURI, nil)
	require.Equal(t, http.StatusNotAcceptable, got.Status)
	require.NotEmpty(t, got.Body["error"])
	before := len(s.subscriptions(t))
	response := s.openStream(t, s.admin)
	defer func() { _ = response.Body.Close() }()
	require.Equal(t, http.StatusOK, response.StatusCode)
	require.Equal(t, "text/event-stream", response.Header.Get("Content-Type"))
	members := s.subscriptions(t)
	require.Len(t, members, before+1)
	uri, _ := members[0].(map[string]any)["@odata.id"].(string)
	require.Equal(t, http.StatusNoContent, s.Send(t, s.admin, "DELETE "+uri, nil).Status)
	_, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	require.Len(t, s.subscriptions(t), before)
}

// A deliberate deviation: the validator expects a stream to outlive its session, but that would outlive its
// authorization.
const streamEndsWithSession = "a stream ends with its session"

// Multicast does not leave a cluster.
var noDiscovery = assertion{notApplicable: "SSDP is not supported", check: checkNoProperty(networkProtocolURI, "SSDP")}
