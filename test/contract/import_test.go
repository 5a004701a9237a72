package contract

import (
	"encoding/pem"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// serveFaultyImages returns the URL of a server on which each path but /live.iso fails in another way.
func serveFaultyImages(t *testing.T) string {
	t.Helper()
	mux := http.NewServeMux()
	mux.Handle("/live.iso", newImage("live"))
	mux.HandleFunc("/forbidden", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) })
	mux.HandleFunc("/truncated", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", "1000")
		_, _ = io.WriteString(w, "cut off")
	})
	mux.HandleFunc("/no-length", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write(make([]byte, 20*mebibyte)) // the importer hangs up
	})
	return harness.Serve(t, mux).URL
}

func TestFailedImport(t *testing.T) {
	s := gatesOn(t)
	url := serveFaultyImages(t)
	untrusted := harness.NewServer(t, http.NotFoundHandler())
	untrusted.StartTLS()
	const cannotConnect, tooSmall = "Unable to connect to http data source: ", "DataVolume too small to contain image"
	for name, row := range map[string]struct {
		volume dataVolume
		want   string
	}{
		"not found": {dataVolume{url: url + "/none"}, cannotConnect + "expected status code 200, got 404. Status: 404 Not Found"},
		"forbidden": {dataVolume{url: url + "/forbidden"}, cannotConnect + "expected status code 200, got 403. Status: 403 Forbidden"},
		// Another test could get the port of a closed listener.
		"refused connection": {dataVolume{url: "http://127.0.0.1:1/live.iso"}, "connection refused"},
		"unknown CA": {dataVolume{url: untrusted.URL},
			`HTTP request errored: Get "` + untrusted.URL + `": tls: failed to verify certificate: x509: certificate signed by unknown authority`},
		"truncated":                   {dataVolume{url: url + "/truncated"}, "Unable to transfer source data to scratch space: unexpected EOF"},
		"too small":                   {dataVolume{url: url + "/live.iso", size: "1Mi"}, tooSmall},
		"too small, without a length": {dataVolume{url: url + "/no-length", size: "80Mi"}, tooSmall},
		"unsupported checksum":        {dataVolume{url: url + "/live.iso", http: object{"checksum": "crc:1"}}, `unsupported checksum "crc:1"`},
	} {
		s.row(name, func(s *testNS) {
			s.createDV(rowName(name), row.volume)
			dv := s.waitImportMessage(rowName(name), regexp.QuoteMeta(row.want))
			require.Equal(s, "ImportInProgress", dv.phase())
			require.Equal(s, "False Error", dv.conditionWithReason("Running"))
			require.Equal(s, "N/A", dv.text("status", "progress"))
			require.Positive(s, dv.at("status", "restartCount"))
		})
	}
}

func TestSourcesWithoutADownload(t *testing.T) {
	s := gatesOn(t)
	s.create(s.path(pvcs, ""), object{
		"metadata": object{"name": "golden", "annotations": object{guest.KeyContent: "os"}},
		"spec":     object{"accessModes": []any{"ReadWriteOnce"}, "resources": object{"requests": object{"storage": "1Mi"}}},
	})
	for name, row := range map[string]struct {
		volume dataVolume
		want   string // the phases of the DataVolume and its PVC, and the content
	}{
		"blank":                         {dataVolume{}, "Succeeded Bound blank"},
		"blank, in an explicit class":   {dataVolume{class: s.immediateClass}, "Succeeded Bound blank"},
		"blank, with immediate binding": {dataVolume{class: s.wffcClass, annotations: object{bindImmediate: ""}}, "Succeeded Bound blank"},
		"clone":                         {dataVolume{source: object{"pvc": object{"namespace": s.name, "name": "golden"}}}, "Succeeded Bound os"},
		"upload":                        {dataVolume{source: object{"upload": object{}}}, "UploadReady Bound "},
	} {
		s.row(name, func(s *testNS) {
			volume := rowName(name)
			s.createDV(volume, row.volume)
			s.eventually("the volume", row.want, func() string {
				pvc := s.cached(pvcs, volume)
				return s.dv(volume).phase() + " " + pvc.phase() + " " + s.annotation(pvc, guest.KeyContent)
			})
		})
	}
	s.row("a missing storage class has no access mode", func(s *testNS) {
		s.createDV("classless", dataVolume{class: "none"})
		s.eventually("the volume", "Pending Unknown ErrClaimNotValid", func() string {
			return s.dv("classless").phase() + " " + s.dv("classless").conditionWithReason("Bound")
		})
	})
}

func TestDataVolumeOverTLSWithCredentials(t *testing.T) {
	s := gatesOn(t)
	server := harness.NewServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "u" || password != "p" || r.Header.Get("X-A") != "1" || r.Header.Get("X-B") != "2" {
			w.WriteHeader(http.StatusForbidden)
		}
	}))
	server.StartTLS()
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	createReferences := func(s *testNS) {
		s.create(s.path(configMaps, ""), object{"metadata": object{"name": "ca"}, "data": object{"ca.pem": string(ca)}})
		s.create(s.path(secrets, ""), object{"metadata": object{"name": "auth"}, "stringData": object{"accessKeyId": "u", "secretKey": "p"}})
		s.create(s.path(secrets, ""), object{"metadata": object{"name": "headers"}, "stringData": object{"b": "X-B: 2"}})
	}
	createReferences(s)
	s.row("the ConfigMap and Secrets may come later", func(s *testNS) {
		s = isolatedNamespace(s)
		source := object{"certConfigMap": "ca", "secretRef": "auth", "extraHeaders": []any{"X-A: 1"}, "secretExtraHeaders": []any{"headers"}}
		s.createDV("early", dataVolume{url: server.URL, http: source})
		s.eventually("bound", "True", func() string { return s.dv("early").condition("Bound") })
		createReferences(s)
		s.waitDVPhase("early", "Succeeded")
	})
	for name, row := range map[string]struct {
		http    object
		wantErr string
	}{
		"trusted CA":     {object{"certConfigMap": "ca", "secretRef": "auth"}, ""},
		"not verified":   {object{"insecureSkipVerify": true, "secretRef": "auth"}, ""},
		"untrusted CA":   {object{"secretRef": "auth"}, "certificate signed by unknown authority"},
		"no credentials": {object{"certConfigMap": "ca"}, "got 403"},
	} {
		s.row(name, func(s *testNS) {
			row.http["extraHeaders"], row.http["secretExtraHeaders"] = []any{"X-A: 1"}, []any{"headers"}
			volume := rowName(strings.ToLower(name))
			s.createDV(volume, dataVolume{url: server.URL, http: row.http})
			if row.wantErr == "" {
				s.waitDVPhase(volume, "Succeeded")
				return
			}
			s.waitImportMessage(volume, row.wantErr)
		})
	}
}
