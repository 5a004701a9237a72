package sim_test

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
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
func httpDataVolume(url string) *cdiv1beta1.DataVolume {
	dv := dataVolume("v", "standard")
	dv.Spec.Storage.Resources.Requests[corev1.ResourceStorage] = *quantity("80Mi")
	dv.Spec.Source.HTTP.URL = url
	return dv
}

func (p *importFixture) dataVolume(t *testing.T) *cdiv1beta1.DataVolume {
	t.Helper()
	dv, err := p.cdi.CdiV1beta1().DataVolumes("cp1").Get(t.Context(), "v", metav1.GetOptions{})
	require.NoError(t, err)
	return dv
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

func TestThrottledImportShowsItsProgress(t *testing.T) {
	dv := httpDataVolume(serveImage(t, newImage("live")))
	dv.Annotations = map[string]string{guest.KeyImportRate: "100000"} // too slow to finish during the test
	p := startImport(t, noDelays(), dv)
	percent := regexp.MustCompile(`^\d?\d\.\d\d%$`)
	waitFor(t, func() bool {
		s := p.dataVolume(t).Status
		return s.Phase == cdiv1beta1.ImportInProgress && percent.MatchString(string(s.Progress)) && s.Progress != "0.00%"
	})
}

func TestFailedImportWaitsForTheBackoff(t *testing.T) {
	p := startImport(t, &sim.Delays{BackOff: time.Hour}, httpDataVolume(serve(t, http.NotFound).URL))
	p.waitForFailure(t, "got 404")
	require.Equal(t, int32(1), p.dataVolume(t).Status.RestartCount)
}

// CDI repeats them, whereas net/http, and so the lab's importer, drops the login on the way to another host name.
func TestRedirectKeepsCredentialsAndHeaders(t *testing.T) {
	var target string
	secure := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user, password, _ := r.BasicAuth()
		switch {
		case user != "u" || password != "p" || r.Header.Get("X-A") != "1" || r.Header.Get("X-B") != "2":
			w.WriteHeader(http.StatusForbidden)
		case r.URL.Path == "/moved":
			http.Redirect(w, r, target, http.StatusFound)
		}
	}))
	t.Cleanup(secure.Close)
	target = strings.Replace(secure.URL, "127.0.0.1", "localhost", 1)
	dv := httpDataVolume(secure.URL + "/moved")
	source := dv.Spec.Source.HTTP
	source.InsecureSkipVerify = new(true)
	source.SecretRef = "auth"
	source.ExtraHeaders = []string{"X-A: 1"}
	source.SecretExtraHeaders = []string{"headers"}
	p := startImport(t, &sim.Delays{BackOff: 50 * time.Millisecond}, dv)
	for name, data := range map[string]map[string]string{"auth": {"accessKeyId": "u", "secretKey": "p"}, "headers": {"b": "X-B: 2"}} {
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name}, StringData: data}
		_, err := p.kube.CoreV1().Secrets("cp1").Create(t.Context(), secret, metav1.CreateOptions{})
		require.NoError(t, err)
	}
	p.waitForPhase(t, cdiv1beta1.Succeeded)
}

func TestImportHoldBeginsAfterBinding(t *testing.T) {
	dv := httpDataVolume(serveImage(t, newImage("live")))
	dv.Annotations = map[string]string{guest.KeyImportHold: "true"}
	p := startImport(t, noDelays(), dv)
	waitFor(t, func() bool {
		return volumeCondition(p.dataVolume(t), cdiv1beta1.DataVolumeBound).Status == corev1.ConditionTrue
	})
	require.Equal(t, cdiv1beta1.ImportScheduled, p.dataVolume(t).Status.Phase)
}

// The lab marks it only when it is bound.
func TestBlankVolumeIsMarkedBeforeItsFirstConsumer(t *testing.T) {
	dv := dataVolume("v", "local")
	dv.Spec.Source = &cdiv1beta1.DataVolumeSource{Blank: &cdiv1beta1.DataVolumeBlankImage{}}
	p := startImport(t, noDelays(), dv)
	p.waitForPhase(t, cdiv1beta1.WaitForFirstConsumer)
	pvc, err := p.kube.CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), "v", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "blank", pvc.Annotations[guest.KeyContent])
}
