package sim_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"kubevirt.io/client-go/containerizeddataimporter"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// newImage returns a GUEST-CONTENT header followed by 2 MiB of zeroes.
func newImage(content string) []byte {
	return append([]byte("GUEST-CONTENT "+content+"\n"), bytes.Repeat([]byte{0}, 2<<20)...)
}

// importFixture is a cluster with a DataVolume named v.
type importFixture struct {
	cluster
	cdi containerizeddataimporter.Interface
}

func startImport(t *testing.T, delays *sim.Delays, dv *cdiv1beta1.DataVolume) *importFixture {
	t.Helper()
	c := startCluster(t, sim.Options{Delays: delays})
	createNamespace(t, c, "cp1")
	cdi, err := containerizeddataimporter.NewForConfig(c.RESTConfig())
	require.NoError(t, err)
	p := &importFixture{c, cdi}
	p.create(t, dv)
	return p
}

func (p *importFixture) create(t *testing.T, dv *cdiv1beta1.DataVolume) {
	t.Helper()
	_, err := p.cdi.CdiV1beta1().DataVolumes("cp1").Create(t.Context(), dv, metav1.CreateOptions{})
	require.NoError(t, err)
}

// httpDataVolume returns the 80 MiB DataVolume v, which fits a 14 MiB image and binds immediately.
func httpDataVolume(url string, edits ...func(*cdiv1beta1.DataVolumeSourceHTTP)) *cdiv1beta1.DataVolume {
	dv := dataVolume("v", "standard")
	dv.Spec.Storage.Resources.Requests[corev1.ResourceStorage] = *quantity("80Mi")
	dv.Spec.Source.HTTP.URL = url
	for _, edit := range edits {
		edit(dv.Spec.Source.HTTP)
	}
	return dv
}

func (p *importFixture) dataVolume(t *testing.T) *cdiv1beta1.DataVolume {
	t.Helper()
	dv, err := p.cdi.CdiV1beta1().DataVolumes("cp1").Get(t.Context(), "v", metav1.GetOptions{})
	require.NoError(t, err)
	return dv
}

func (p *importFixture) pvc(t *testing.T) *corev1.PersistentVolumeClaim {
	t.Helper()
	pvc, err := p.kube.CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), "v", metav1.GetOptions{})
	require.NoError(t, err)
	return pvc
}

func (p *importFixture) waitForPhase(t *testing.T, want cdiv1beta1.DataVolumePhase) {
	t.Helper()
	waitFor(t, func() bool { return p.dataVolume(t).Status.Phase == want }, "phase "+want)
}

// annotate applies a merge patch to the DataVolume's annotations.
func (p *importFixture) annotate(t *testing.T, body string) {
	t.Helper()
	_, err := p.cdi.CdiV1beta1().DataVolumes("cp1").Patch(t.Context(), "v", types.MergePatchType, []byte(`{"metadata":{"annotations":`+body+`}}`), metav1.PatchOptions{})
	require.NoError(t, err)
}

// waitForFailure waits for an import attempt to fail with the given message.
func (p *importFixture) waitForFailure(t *testing.T, text string) {
	t.Helper()
	waitFor(t, func() bool {
		c := volumeCondition(p.dataVolume(t), cdiv1beta1.DataVolumeRunning)
		return c.Status == corev1.ConditionFalse && c.Reason == "Error" && strings.Contains(c.Message, text)
	}, text)
	require.Positive(t, p.dataVolume(t).Status.RestartCount)
}

func volumeCondition(dv *cdiv1beta1.DataVolume, want cdiv1beta1.DataVolumeConditionType) cdiv1beta1.DataVolumeCondition {
	for _, c := range dv.Status.Conditions {
		if c.Type == want {
			return c
		}
	}
	return cdiv1beta1.DataVolumeCondition{}
}

func serve(t *testing.T, h http.HandlerFunc) *httptest.Server {
	t.Helper()
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	return s
}

func serveImage(t *testing.T, content []byte) string {
	t.Helper()
	return serve(t, func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(content)) // sets Content-Length, which progress needs
	}).URL
}

func TestImportRecordsImageOnPVC(t *testing.T) {
	iso := newImage("installer after=2s then=poweroff")
	p := startImport(t, noDelays(), httpDataVolume(serveImage(t, iso)))
	p.waitForPhase(t, cdiv1beta1.Succeeded)
	dv, pvc, sum := p.dataVolume(t), p.pvc(t), sha256.Sum256(iso)
	require.Equal(t, "installer after=2s then=poweroff", pvc.Annotations[guest.KeyContent])
	require.Equal(t, hex.EncodeToString(sum[:]), pvc.Annotations[guest.KeyContentSHA256])
	require.Equal(t, strconv.Itoa(len(iso)), pvc.Annotations[guest.KeyContentSize])
	require.Equal(t, corev1.ClaimBound, pvc.Status.Phase)
	require.Equal(t, "89240511", pvc.Status.Capacity.Storage().String(), "80 MiB plus file system overhead")
	require.Equal(t, cdiv1beta1.DataVolumeProgress("100.0%"), dv.Status.Progress)
	require.Equal(t, "Completed", volumeCondition(dv, cdiv1beta1.DataVolumeRunning).Reason)
	require.Equal(t, corev1.ConditionTrue, volumeCondition(dv, cdiv1beta1.DataVolumeReady).Status)
	require.Equal(t, "PVC v Bound", volumeCondition(dv, cdiv1beta1.DataVolumeBound).Message)
}

func TestSlowImportShowsItsProgress(t *testing.T) {
	dv := httpDataVolume(serveImage(t, newImage("live")))
	dv.Annotations = map[string]string{guest.KeyImportRate: "100000"} // too slow to finish during the test
	p := startImport(t, noDelays(), dv)
	percent := regexp.MustCompile(`^\d?\d\.\d\d%$`)
	waitFor(t, func() bool {
		s := p.dataVolume(t).Status
		return s.Phase == cdiv1beta1.ImportInProgress && percent.MatchString(string(s.Progress)) && s.Progress != "0.00%"
	})
}

func TestImportsThatFail(t *testing.T) {
	url := serveImage(t, newImage("live"))
	failing := serve(t, http.NotFound).URL
	forbidden := serve(t, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }).URL
	secure := httptest.NewTLSServer(http.NotFoundHandler())
	t.Cleanup(secure.Close)
	short := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", "1000")
		_, _ = io.WriteString(w, "cut off")
	}).URL
	endless := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		for range 20 { // no Content-Length
			if _, err := w.Write(make([]byte, 1<<20)); err != nil {
				return
			}
		}
	}).URL
	for name, tc := range map[string]struct {
		dv   *cdiv1beta1.DataVolume
		want string
	}{
		"not found":            {httpDataVolume(failing), "Unable to connect to http data source: expected status code 200, got 404. Status: 404 Not Found"},
		"connection refused":   {httpDataVolume("http://127.0.0.1:1/x"), "connection refused"},
		"unknown CA":           {httpDataVolume(secure.URL), `HTTP request errored: Get "` + secure.URL + `": tls: failed to verify certificate: x509: certificate signed by unknown authority`},
		"forbidden":            {httpDataVolume(forbidden), "Unable to connect to http data source: expected status code 200, got 403. Status: 403 Forbidden"},
		"truncated":            {httpDataVolume(short), "Unable to transfer source data to scratch space: unexpected EOF"},
		"too small":            {undersized(httpDataVolume(url)), "DataVolume too small to contain image"},
		"too small, no length": {httpDataVolume(endless), "DataVolume too small to contain image"},
		"unsupported checksum": {httpDataVolume(url, func(s *cdiv1beta1.DataVolumeSourceHTTP) { s.Checksum = "crc:1" }), `unsupported checksum "crc:1"`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startImport(t, &sim.Delays{BackOff: time.Hour}, tc.dv)
			p.waitForFailure(t, tc.want)
			require.Equal(t, cdiv1beta1.ImportInProgress, p.dataVolume(t).Status.Phase)
			require.Equal(t, int32(1), p.dataVolume(t).Status.RestartCount, "the retry must wait for the backoff")
			require.Equal(t, cdiv1beta1.DataVolumeProgress("N/A"), p.dataVolume(t).Status.Progress)
		})
	}
}

func undersized(dv *cdiv1beta1.DataVolume) *cdiv1beta1.DataVolume {
	dv.Spec.Storage.Resources.Requests[corev1.ResourceStorage] = *quantity("1Mi")
	return dv
}

func TestChecksumMismatchFailsPermanently(t *testing.T) {
	iso := newImage("live")
	sum := sha256.Sum256(iso)
	for name, tc := range map[string]struct {
		checksum string
		want     cdiv1beta1.DataVolumePhase
	}{
		"right": {"sha256:" + hex.EncodeToString(sum[:]), cdiv1beta1.Succeeded},
		"wrong": {"md5:00", cdiv1beta1.Failed},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startImport(t, noDelays(), httpDataVolume(serveImage(t, iso), func(s *cdiv1beta1.DataVolumeSourceHTTP) { s.Checksum = tc.checksum }))
			p.waitForPhase(t, tc.want)
		})
	}
}

func TestImportIsRetried(t *testing.T) {
	var requests atomic.Int32
	p := startImport(t, &sim.Delays{BackOff: 20 * time.Millisecond}, httpDataVolume(serve(t, func(w http.ResponseWriter, _ *http.Request) {
		if requests.Add(1) < 3 {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}).URL))
	p.waitForPhase(t, cdiv1beta1.Succeeded)
	require.Equal(t, int32(2), p.dataVolume(t).Status.RestartCount)
}

func TestImportOverTLSWithCredentials(t *testing.T) {
	var target string
	secure := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user, password, _ := r.BasicAuth()
		switch {
		case user != "u" || password != "p" || r.Header.Get("X-A") != "1" || r.Header.Get("X-B") != "2":
			w.WriteHeader(http.StatusForbidden)
		case r.URL.Path == "/moved": // to another host name, where net/http alone would drop the credentials
			http.Redirect(w, r, target, http.StatusFound)
		}
	}))
	t.Cleanup(secure.Close)
	target = strings.Replace(secure.URL, "127.0.0.1", "localhost", 1)
	ca := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw}))
	credentials := func(s *cdiv1beta1.DataVolumeSourceHTTP) {
		s.SecretRef, s.ExtraHeaders, s.SecretExtraHeaders = "auth", []string{"X-A: 1"}, []string{"headers"}
	}
	withCA := func(s *cdiv1beta1.DataVolumeSourceHTTP) { s.CertConfigMap = "ca" }
	insecure := func(s *cdiv1beta1.DataVolumeSourceHTTP) { s.InsecureSkipVerify = new(true) }
	for name, tc := range map[string]struct {
		path    string
		edits   []func(*cdiv1beta1.DataVolumeSourceHTTP)
		wantErr string
	}{
		"trusted CA":     {"", []func(*cdiv1beta1.DataVolumeSourceHTTP){credentials, withCA}, ""},
		"not verified":   {"", []func(*cdiv1beta1.DataVolumeSourceHTTP){credentials, insecure}, ""},
		"redirected":     {"/moved", []func(*cdiv1beta1.DataVolumeSourceHTTP){credentials, insecure}, ""},
		"untrusted CA":   {"", []func(*cdiv1beta1.DataVolumeSourceHTTP){credentials}, "certificate signed by unknown authority"},
		"no credentials": {"", []func(*cdiv1beta1.DataVolumeSourceHTTP){withCA}, "got 403"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startImport(t, &sim.Delays{BackOff: 50 * time.Millisecond}, httpDataVolume(secure.URL+tc.path, tc.edits...))
			// The ConfigMap and Secrets may be created after the DataVolume.
			waitFor(t, func() bool { return p.dataVolume(t).Status.Phase != "" })
			_, err := p.kube.CoreV1().ConfigMaps("cp1").Create(t.Context(), &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "ca"}, Data: map[string]string{"ca.pem": ca}}, metav1.CreateOptions{})
			require.NoError(t, err)
			for secret, data := range map[string]map[string]string{"auth": {"accessKeyId": "u", "secretKey": "p"}, "headers": {"b": "X-B: 2"}} {
				_, err := p.kube.CoreV1().Secrets("cp1").Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: secret}, StringData: data}, metav1.CreateOptions{})
				require.NoError(t, err)
			}
			if tc.wantErr == "" {
				p.waitForPhase(t, cdiv1beta1.Succeeded)
				return
			}
			p.waitForFailure(t, tc.wantErr)
		})
	}
}

func TestDeletingDataVolumeCancelsDownload(t *testing.T) {
	started, cancelled := make(chan struct{}), make(chan struct{})
	p := startImport(t, noDelays(), httpDataVolume(serve(t, func(w http.ResponseWriter, r *http.Request) {
		close(started)
		w.WriteHeader(http.StatusOK)
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
		close(cancelled)
	}).URL))
	<-started
	require.NoError(t, p.cdi.CdiV1beta1().DataVolumes("cp1").Delete(t.Context(), "v", metav1.DeleteOptions{}))
	select {
	case <-cancelled:
	case <-time.After(waitTimeout):
		t.Fatal("the download was not cancelled")
	}
}

func TestImportHoldDelaysImport(t *testing.T) {
	dv := httpDataVolume(serveImage(t, newImage("live")))
	dv.Annotations = map[string]string{guest.KeyImportHold: "true"}
	p := startImport(t, noDelays(), dv)
	waitFor(t, func() bool {
		return volumeCondition(p.dataVolume(t), cdiv1beta1.DataVolumeBound).Status == corev1.ConditionTrue
	})
	require.Equal(t, cdiv1beta1.ImportScheduled, p.dataVolume(t).Status.Phase)
	p.annotate(t, `{"`+guest.KeyImportHold+`":null}`)
	p.waitForPhase(t, cdiv1beta1.Succeeded)
}

func TestOtherSources(t *testing.T) {
	source := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: "golden", Annotations: map[string]string{guest.KeyContent: "os"}},
		Spec: corev1.PersistentVolumeClaimSpec{Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: *quantity("1Mi")}}}}
	for name, tc := range map[string]struct {
		source     cdiv1beta1.DataVolumeSource
		class      string
		annotation string
		want       cdiv1beta1.DataVolumePhase
		content    string
	}{
		"blank":                         {source: cdiv1beta1.DataVolumeSource{Blank: &cdiv1beta1.DataVolumeBlankImage{}}, want: cdiv1beta1.Succeeded, content: "blank"},
		"clone":                         {source: cdiv1beta1.DataVolumeSource{PVC: &cdiv1beta1.DataVolumeSourcePVC{Namespace: "cp1", Name: "golden"}}, want: cdiv1beta1.Succeeded, content: "os"},
		"upload":                        {source: cdiv1beta1.DataVolumeSource{Upload: &cdiv1beta1.DataVolumeSourceUpload{}}, want: cdiv1beta1.UploadReady},
		"default class":                 {source: cdiv1beta1.DataVolumeSource{Blank: &cdiv1beta1.DataVolumeBlankImage{}}, class: "-", want: cdiv1beta1.Succeeded, content: "blank"},
		"waits for a consumer":          {source: cdiv1beta1.DataVolumeSource{Blank: &cdiv1beta1.DataVolumeBlankImage{}}, class: "local", want: cdiv1beta1.WaitForFirstConsumer, content: "blank"},
		"immediate binding requested":   {source: cdiv1beta1.DataVolumeSource{Blank: &cdiv1beta1.DataVolumeBlankImage{}}, class: "local", annotation: "cdi.kubevirt.io/storage.bind.immediate.requested", want: cdiv1beta1.Succeeded, content: "blank"},
		"no such class, no access mode": {source: cdiv1beta1.DataVolumeSource{Blank: &cdiv1beta1.DataVolumeBlankImage{}}, class: "none", want: cdiv1beta1.Pending},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dv := httpDataVolume("")
			dv.Spec.Source = &tc.source
			switch tc.class {
			case "":
			case "-":
				dv.Spec.Storage.StorageClassName = nil
			default:
				dv.Spec.Storage.StorageClassName = &tc.class
			}
			if tc.annotation != "" {
				dv.Annotations = map[string]string{tc.annotation: ""}
			}
			p := startImport(t, noDelays(), dv)
			_, err := p.kube.CoreV1().PersistentVolumeClaims("cp1").Create(t.Context(), source.DeepCopy(), metav1.CreateOptions{})
			require.NoError(t, err)
			p.waitForPhase(t, tc.want)
			if tc.want == cdiv1beta1.Pending {
				require.Equal(t, "ErrClaimNotValid", volumeCondition(p.dataVolume(t), cdiv1beta1.DataVolumeBound).Reason)
				return
			}
			require.Equal(t, tc.content, p.pvc(t).Annotations[guest.KeyContent])
		})
	}
}
