package kubevirt

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

// startSelfSignedServer serves images with a certificate for 127.0.0.1 that change may spoil, and returns it in PEM.
func startSelfSignedServer(t *testing.T, change func(*x509.Certificate)) (*imageServer, string) {
	t.Helper()
	template := &x509.Certificate{IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, NotBefore: time.Now().Add(-2 * time.Hour), NotAfter: time.Now().Add(time.Hour)}
	if change != nil {
		change(template)
	}
	certificate, key := pki.SelfSigned(t, template)
	pair, err := tls.X509KeyPair(certificate, key)
	require.NoError(t, err)
	return newImageServer(t, func(s *httptest.Server) {
		s.TLS = &tls.Config{Certificates: []tls.Certificate{pair}, MinVersion: tls.VersionTLS12}
		s.StartTLS()
	}), string(certificate)
}

// withResponse answers the requests whose path ends in suffix, in place of the simulator.
func withResponse(suffix string, status int, body string) func(*Options) {
	return withResponseIf(func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, suffix) }, status, body)
}

func withResponseIf(matches func(*http.Request) bool, status int, body string) func(*Options) {
	return func(o *Options) {
		o.Config.Wrap(func(next http.RoundTripper) http.RoundTripper {
			return apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
				if !matches(r) {
					return next.RoundTrip(r)
				}
				return &http.Response{StatusCode: status, Header: http.Header{"Content-Type": {"application/json"}}, Body: io.NopCloser(strings.NewReader(body))}, nil
			})
		})
	}
}

func withCDIProxyCA(name string) func(*Options) {
	return withResponse("/cdiconfigs/config", http.StatusOK, `{"status":{"importProxy":{"trustedCAProxy":"`+name+`"}}}`)
}

func withForbidden(suffix string) func(*Options) {
	return withResponse(suffix, http.StatusForbidden, apitest.StatusJSON(http.StatusForbidden, "Forbidden", "no"))
}

func withCABundle(certificate string) func(*Options) {
	return func(o *Options) {
		o.Media.CertConfigMap = "ca"
		withResponse("/configmaps/ca", http.StatusOK, `{"data":{"ca.crt":"`+strings.ReplaceAll(certificate, "\n", `\n`)+`"}}`)(o)
	}
}

func TestCertificateIsRefusedOnlyIfTheImporterIsCertainToRejectIt(t *testing.T) {
	t.Parallel()
	unknown, _ := startSelfSignedServer(t, nil)
	expired, expiredCA := startSelfSignedServer(t, func(c *x509.Certificate) { c.NotAfter = time.Now().Add(-time.Hour) })
	early, _ := startSelfSignedServer(t, func(c *x509.Certificate) { c.NotBefore = time.Now().Add(time.Hour / 2) })
	misnamed, _ := startSelfSignedServer(t, func(c *x509.Certificate) { c.IPAddresses, c.DNSNames = nil, []string{"other.example.test"} })
	unreadableBundle := func(o *Options) {
		o.Media.CertConfigMap = "ca"
		withForbidden("/configmaps/ca")(o)
	}
	for name, tc := range map[string]struct {
		images *imageServer
		option func(*Options)
		reason string // empty if the image is accepted
	}{
		"self-signed":                {unknown, withCDIProxyCA(""), "not signed by a trusted CA"},
		"bundle with another CA":     {unknown, withCABundle(expiredCA), "not signed by a trusted CA"},
		"expired, in the bundle":     {expired, withCABundle(expiredCA), "expired"},
		"expired, CDI has CAs":       {expired, withCDIProxyCA("user-ca-bundle"), "expired"},
		"wrong name, CDI has CAs":    {misnamed, withCDIProxyCA("user-ca-bundle"), "not valid for 127.0.0.1"},
		"self-signed, CDI has CAs":   {unknown, withCDIProxyCA("user-ca-bundle"), ""},
		"CDIConfig cannot be read":   {unknown, withForbidden("/cdiconfigs/config"), ""},
		"bundle cannot be read":      {unknown, unreadableBundle, ""},
		"valid soon":                 {early, withCDIProxyCA(""), ""},
		"verification is turned off": {expired, func(o *Options) { o.Media.Unverified = true }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := startCluster(t)
			b, _ := s.startReplicaWith(t, loopbackMedia, tc.option)
			image := tc.images.URL + "/a.iso?token=s3cret"
			_, err := b.node0(t).InsertMedia(t.Context(), redfish.MediaUSB, redfish.Medium{Image: image})
			if tc.reason == "" {
				require.NoError(t, err)
				return
			}
			require.ErrorIs(t, err, redfish.ErrInvalid)
			require.ErrorContains(t, err, tc.reason)
			require.ErrorContains(t, err, "datavolume.insecure_hosts")
			require.NotContains(t, err.Error(), "s3cret")
			err = b.node0(t).Configure(t.Context(), httpBoot(image))
			require.ErrorIs(t, err, redfish.ErrBootURI)
			require.ErrorContains(t, err, tc.reason)
			require.Empty(t, s.takeWrites())
		})
	}
}

func httpBoot(uri string) redfish.Change {
	change := modeltest.BootOverride(redfish.BootOnce, redfish.BootHTTP)
	change.UEFI, change.HTTPBootURI = new(true), &uri
	return change
}

func TestImportThatCannotStartIsRefused(t *testing.T) {
	t.Parallel()
	images := startTLSImageServer(t)
	images.HandleFunc("/packed.iso", func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "packed.iso", time.Time{}, strings.NewReader("\x1f\x8b"+isoContent))
	})
	rejects := func(resource string) *sim.Rule {
		return &sim.Rule{Verb: "create", Resource: resource, Status: http.StatusBadRequest}
	}
	for name, tc := range map[string]struct {
		change func(*MediaOptions)
		path   string
		fault  *sim.Rule
		reason string
	}{
		"missing CA bundle":      {change: func(o *MediaOptions) { o.Unverified, o.CertConfigMap = false, "absent" }, reason: "ConfigMap absent"},
		"no importer on old CDI": {change: func(o *MediaOptions) { o.Importer.Image = "" }, reason: "CDI before 1.66"},
		"missing storage class":  {change: func(o *MediaOptions) { o.StorageClass = "absent" }, reason: "StorageClass absent"},
		"compressed image":       {path: "/packed.iso", reason: "only raw images"},
		"DataVolume is rejected": {fault: rejects("datavolumes"), reason: "rejected the volume"},
		"PVC is rejected":        {fault: rejects("persistentvolumeclaims"), reason: "rejected the volume"},
		"pod is rejected":        {fault: rejects("pods"), reason: "rejected the importer pod"},
	} {
		t.Run(name, func(t *testing.T) {
			s, options := startClusterWith(t, oldCDIOptions()), importerMedia()
			options.Unverified = true
			if tc.change != nil {
				tc.change(&options)
			}
			if tc.fault != nil {
				s.Faults().Add(*tc.fault)
			}
			b, _ := s.startReplicaWith(t, options)
			image := images.URL + cmp.Or(tc.path, "/a.iso")
			_, err := b.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: image})
			require.ErrorContains(t, err, tc.reason)
			require.ErrorContains(t, b.node0(t).Configure(t.Context(), httpBoot(image)), tc.reason)
			require.Empty(t, s.takeWrites())
		})
	}
}

// The volume of the image that is replaced still counts against the quota, but is deleted before the import.
func TestExceededQuotaRefusesOnlyAnImageThatReplacesNone(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	first, _ := s.startReplicaWith(t, loopbackMedia)
	first.insert(t, "node-1", images.URL+"/a.iso")
	first.waitFor(t, "node-1", hasCDState(model.MediaReady))
	b, _ := s.startReplicaWith(t, loopbackMedia, withResponseIf(func(r *http.Request) bool {
		return r.Method == http.MethodPost && strings.HasSuffix(r.URL.Path, "/datavolumes")
	}, http.StatusForbidden, apitest.StatusJSON(http.StatusForbidden, "Forbidden", "exceeded quota: volumes")))
	b.waitFor(t, "node-1", func(m *model.Machine) bool { return hasCDState(model.MediaReady)(m) && hasVolume(m) })
	medium := redfish.Medium{Image: images.URL + "/b.iso", Replace: true}
	_, err := b.node0(t).InsertMedia(t.Context(), redfish.MediaCd, medium)
	require.ErrorContains(t, err, "exceeded quota")
	_, err = b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, medium)
	require.NoError(t, err)
}
