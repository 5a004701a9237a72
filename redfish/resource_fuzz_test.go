package redfish_test

import (
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// FuzzHeaders checks that no header logs a caller in or changes the content of a response, and that a condition holds
// only if it names the ETag.
func FuzzHeaders(f *testing.F) {
	s := redfish.New(options(newBackend()))
	plain := serve(s, get("operator", node0))
	etag := plain.Header().Get("Etag")
	for _, value := range []string{
		"", "*", `"a", W/` + etag, "text/html, application/*; q=0.5", "*/*;q=0", "4.0", "https://example.com", "null",
		strings.Repeat("A", 43), "binary, x-auth-token." + strings.Repeat("A", 43),
	} {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		send := func(r *http.Request, name string) *httptest.ResponseRecorder {
			r.Header.Set(name, value)
			resp := serve(s, r)
			require.Regexp(t, `^[\w.-]+$`, resp.Header().Get("X-Request-Id"))
			return resp
		}
		for name, other := range map[string]int{"Accept": 406, "If-None-Match": 304, "Odata-Version": 412, "X-Request-Id": 0} {
			if resp := send(get("operator", node0), name); resp.Code != other {
				require.Equal(t, plain.Body.String(), resp.Body.String(), name)
			}
		}
		for _, name := range []string{"X-Auth-Token", "Sec-Websocket-Protocol"} {
			require.Equal(t, http.StatusUnauthorized, send(get("", node0), name).Code, name)
		}
		bodyHash, _, _ := strings.Cut(strings.Trim(etag, `"`), ".")
		if !strings.Contains(value, "*") && !strings.Contains(value, bodyHash) {
			require.Equal(t, http.StatusOK, send(get("operator", node0), "If-None-Match").Code)
			require.Equal(t, http.StatusPreconditionFailed, send(patch(node0, bootBody(`"BootSourceOverrideTarget":"Cd"`)), "If-Match").Code)
		}
		if send(post("operator", node0+reset, "{}"), "Origin").Code != http.StatusForbidden {
			require.Contains(t, strings.ToLower(value), "example.com", "the request's host")
		}
	})
}

// FuzzMediaActionBody checks that only an accepted action reaches the VM, with an upload or an HTTP URL without a login.
func FuzzMediaActionBody(f *testing.F) {
	for _, members := range []string{
		"", imageURL, imageURL + `,"ResetType":"ForceRestart","DryRun":true`, `"Image":"upload:a%20b.iso",` + uploadFields,
		imageURL + `,"UserName":"u","Password":"p","Oem":{"KubeVirt":{"Replace":true}}`,
		`"Image":"//img.example.test/a","TransferProtocolType":"HTTPS"`, `"Image":"http://u:p@img.example.test/a"`,
	} {
		f.Add("{" + members + "}")
	}
	backend := newBackend()
	s, vm := redfish.New(options(backend)), backend.machines[0]
	const actions = node0 + "/VirtualMedia/Cd/Actions/VirtualMedia."
	f.Fuzz(func(t *testing.T, body string) {
		for _, uri := range []string{actions + "InsertMedia", actions + "EjectMedia", bootImageURI} {
			vm.media = nil
			if isRejected(t, serve(s, post("operator", uri, body))) {
				require.Empty(t, vm.media)
				continue
			}
			require.Len(t, vm.media, 1)
			require.Regexp(t, `^(eject Cd$|boot upload:|(insert Cd \{Image:|boot )(?i:https?)://[^@/?# ]+[/?# ])`, vm.media[0])
		}
	})
}

// isRejected requires a success, or an error that blames the body.
func isRejected(t *testing.T, resp *httptest.ResponseRecorder) bool {
	t.Helper()
	if resp.Code < http.StatusMultipleChoices {
		return false
	}
	require.Contains(t, []int{400, 413}, resp.Code, resp.Body)
	require.True(t, json.Valid(resp.Body.Bytes()))
	return true
}

// FuzzEventBody checks that a subscription reads back as it was created, and never shows its headers.
func FuzzEventBody(f *testing.F) {
	f.Add(subscriptionBody(`,"HttpHeaders":[{"X-Key":"a"}],"EventTypes":["Alert"],"MessageIds":["Base.1.0.Success"]`))
	f.Add(subscriptionBody(`,"HttpHeaders":{"Host":"a"}`))
	f.Add(subscriptionBody(`,"OriginResources":[{"@odata.id":"` + node0 + `/"}],"DeliveryRetryPolicy":"RetryForever"`))
	f.Add(`{"MessageId":"Base.1.0.Success","EventTimestamp":"2026-01-01T00:00:00+24:00","MessageArgs":["a"],"OriginOfCondition":"/a"}`)
	f.Add(subscriptionBody(`,"Name":"a","Oem":{},"Unknown":1`))
	opts := options(newBackend())
	opts.Sender = &fakeSender{}
	s := redfish.New(opts)
	f.Fuzz(func(t *testing.T, body string) {
		isRejected(t, serve(s, post("admin", "/redfish/v1/EventService/Actions/EventService.SubmitTestEvent", body)))
		if created := serve(s, post("admin", subscriptions, body)); !isRejected(t, created) {
			uri := created.Header().Get("Location")
			read := serve(s, get("admin", uri))
			require.JSONEq(t, created.Body.String(), read.Body.String())
			var shown map[string]any
			require.NoError(t, json.Unmarshal(read.Body.Bytes(), &shown))
			require.Empty(t, shown["HttpHeaders"])
			serve(s, request(http.MethodDelete, uri, "admin", ""))
		}
		require.Contains(t, serve(s, get("admin", subscriptions)).Body.String(), `"Members":[]`)
	})
}

// FuzzCertificateBody checks that an accepted subject gives a valid CSR, and that no body replaces the certificate: that
// takes the key of a CSR.
func FuzzCertificateBody(f *testing.F) {
	collection := `{"CertificateCollection":{"@odata.id":"` + strings.TrimSuffix(certificateURI, "/1") + `"},`
	f.Add(collection + `"CommonName":"bmc.example.test","AlternativeNames":["*.example.test","2001:db8::1"]}`)
	f.Add(collection + `"CommonName":"a b","Country":"de","City":"Köln","Email":"a@example.test","Surname":"c"}`)
	f.Add(`{"CertificateUri":{"@odata.id":"` + certificateURI + `"},"CertificateType":"PEM","CertificateString":"-----BEGIN CERTIFICATE-----"}`)
	f.Add(strings.Replace(collection, "node-0", "absent", 1) + `"CommonName":"a"}`)
	s := withCertificates(newCertificates(&pairStore{}))
	f.Fuzz(func(t *testing.T, body string) {
		require.True(t, isRejected(t, serve(s, post("admin", replaceURI, body))))
		resp := serve(s, post("admin", csrURI, body))
		if isRejected(t, resp) {
			return
		}
		var result struct{ CSRString string }
		require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &result))
		block, _ := pem.Decode([]byte(result.CSRString))
		require.NotNil(t, block)
		csr, err := x509.ParseCertificateRequest(block.Bytes)
		require.NoError(t, err)
		require.NoError(t, csr.CheckSignature())
		require.NotEmpty(t, csr.Subject.CommonName)
	})
}
