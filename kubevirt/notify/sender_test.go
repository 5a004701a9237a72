package notify_test

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/notify"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

var local = imagesource.Policy{Loopback: true}

func delivery(url string) redfish.Delivery {
	return redfish.Delivery{URL: url, Headers: map[string]string{"Authorization": "Bearer hunter2", "Content-Type": "text/plain"}, Body: []byte(`{"a":1}`)}
}

func TestSendPostsEvent(t *testing.T) {
	var got *http.Request
	var body []byte
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		got = r
		body, _ = io.ReadAll(r.Body)
		w.WriteHeader(http.StatusAccepted)
	}))
	defer server.Close()
	d := delivery(server.URL + "/in?token=hunter3")
	require.NoError(t, notify.New(local, nil).Send(t.Context(), d))
	require.Equal(t, http.MethodPost, got.Method)
	require.Equal(t, "/in?token=hunter3", got.URL.RequestURI())
	require.Equal(t, "Bearer hunter2", got.Header.Get("Authorization"))
	require.Equal(t, "application/json", got.Header.Get("Content-Type"), "a subscriber cannot override it")
	require.JSONEq(t, `{"a":1}`, string(body))
	d.Verify = true
	err := notify.New(local, nil).Send(t.Context(), d)
	require.ErrorContains(t, err, "certificate")
	require.NotContains(t, err.Error(), "hunter")
}

// Redirects fail too, because they could lead anywhere.
func TestNon2xxStatusFails(t *testing.T) {
	for _, status := range []int{301, 302, 307, 400, 404, 429, 500, 503} {
		reached := 0
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			reached++
			w.Header().Set("Location", "/elsewhere")
			w.WriteHeader(status)
		}))
		err := notify.New(local, nil).Send(t.Context(), delivery(server.URL))
		require.Error(t, err, status)
		require.Equal(t, 1, reached, status)
		server.Close()
	}
}

// requireRejected checks the exact reason, which must not reveal secret parts of the URL.
func requireRejected(t *testing.T, err error, reason string) {
	t.Helper()
	require.ErrorIs(t, err, redfish.ErrInvalid)
	rejection, ok := errors.AsType[*redfish.Refusal](err)
	require.True(t, ok)
	require.Equal(t, reason, rejection.Reason)
}

// The policy also applies to destinations that were allowed when they were subscribed.
func TestDeniedDestinationsAreNotContacted(t *testing.T) {
	reached := false
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { reached = true }))
	defer server.Close()
	const address = " is not allowed: it has a loopback, link-local or other restricted address."
	for target, reason := range map[string]string{
		server.URL: "127.0.0.1" + address, "http://169.254.169.254/": "169.254.169.254" + address, "http://[fd00:ec2::254]/": "fd00:ec2::254" + address,
		"http://localhost/": "localhost" + address, "http://metadata.google.internal/": "metadata.google.internal" + address,
		"ftp://a.example.test/": "The URL must begin with http: or https:.", "file:///etc/passwd": "The URL must begin with http: or https:.",
		"": "The URL must begin with http: or https:.", "http:///in": "The URL must include a host.", "http://[::1": "The URL is malformed.",
		"http://user:pw@a.example.test/": "Credentials are not allowed in the URL. Send them as separate properties.",
		"http://127.1/":                  "The URL's host is an IP address in an unsupported notation.",
	} {
		// The proxy function stops a request that gets past the policy, before anything is dialed.
		s := notify.New(imagesource.Policy{}, func(*http.Request) (*url.URL, error) { reached = true; return nil, errors.ErrUnsupported })
		requireRejected(t, s.Check(target), reason)
		require.Error(t, s.Send(t.Context(), delivery(target)), target)
	}
	s := notify.New(local, nil)
	require.NoError(t, s.Check(server.URL))
	s.SetPolicy(imagesource.Policy{})
	require.Error(t, s.Send(t.Context(), delivery(server.URL)))
	s.SetPolicy(imagesource.Policy{Hosts: []string{"allowed.example.test"}})
	require.NoError(t, s.Check("https://allowed.example.test/"))
	requireRejected(t, s.Check("https://other.example.test/in?token=hunter2"), "other.example.test is not allowed by the service's configuration.")
	require.False(t, reached)
}

func TestSendUsesProxy(t *testing.T) {
	var requested string
	proxy := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { requested = r.URL.String() }))
	defer proxy.Close()
	proxyURL, err := url.Parse(proxy.URL)
	require.NoError(t, err)
	s := notify.New(imagesource.Policy{}, http.ProxyURL(proxyURL))
	require.NoError(t, s.Send(t.Context(), delivery("http://events.example.test/in")))
	require.Equal(t, "http://events.example.test/in", requested)
	require.Error(t, s.Send(t.Context(), delivery(proxy.URL+"/denied")), "the policy applies behind a proxy too")
	require.NotContains(t, requested, "denied")
}
