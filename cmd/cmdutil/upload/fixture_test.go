package upload

import (
	"crypto/sha256"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

const (
	namespace   = "default"
	volumesPath = cdiPath + "/namespaces/" + namespace + "/datavolumes/"
	liveSystem  = "GUEST-CONTENT live"
)

// fixture is a simulated cluster, a client for it and an open image.
type fixture struct {
	t       *testing.T
	cluster *sim.Server
	client  *Client
	path    string
	file    *File
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	cluster, err := sim.Start(t.Context(), sim.Options{Delays: &sim.Delays{}})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	f := &fixture{t: t, cluster: cluster, path: iso.File(t, "agent.iso", liveSystem)}
	f.file, err = Open(f.path)
	require.NoError(t, err)
	t.Cleanup(func() { _ = f.file.Close() })
	f.connect(cluster.RESTConfig(), Options{})
	return f
}

func (f *fixture) connect(config *rest.Config, options Options) {
	f.t.Helper()
	client, err := NewClient(f.t.Context(), config, namespace, options)
	require.NoError(f.t, err)
	client.pause = time.Millisecond
	f.client = client
}

func (f *fixture) create(path, object string) {
	f.t.Helper()
	request := f.client.api.Post().AbsPath(path).SetHeader("Content-Type", "application/json")
	require.NoError(f.t, request.Body([]byte(object)).Do(f.t.Context()).Error())
}

func (f *fixture) patch(path, patch string) {
	f.t.Helper()
	require.NoError(f.t, f.client.api.Patch(types.MergePatchType).AbsPath(path).Body([]byte(patch)).Do(f.t.Context()).Error())
}

func (f *fixture) createVolume(name, source, size string) {
	f.t.Helper()
	f.create(volumesPath, fmt.Sprintf(`{"apiVersion": "cdi.kubevirt.io/v1beta1", "kind": "DataVolume", "metadata": {"name": %q}, "spec":
		{"source": {%q: {}}, "storage": {"storageClassName": "standard", "resources": {"requests": {"storage": %q}}}}}`, name, source, size))
}

func (f *fixture) phase(name string) cdiv1.DataVolumePhase {
	f.t.Helper()
	var volume cdiv1.DataVolume
	require.NoError(f.t, f.client.get(f.t.Context(), volumesPath+name, &volume))
	return volume.Status.Phase
}

func (f *fixture) requireImageIn(name string) {
	f.t.Helper()
	require.Equal(f.t, cdiv1.Succeeded, f.phase(name))
	var claim corev1.PersistentVolumeClaim
	require.NoError(f.t, f.client.get(f.t.Context(), "/api/v1/namespaces/"+namespace+"/persistentvolumeclaims/"+name, &claim))
	require.Equal(f.t, fmt.Sprintf("%x", sha256.Sum256(iso.Image(liveSystem))), claim.Annotations[guest.KeyContentSHA256])
	require.Equal(f.t, "live", claim.Annotations[guest.KeyContent])
}

// simulator passes a request on with the credentials that it has.
func (f *fixture) simulator() http.Handler {
	f.t.Helper()
	target, err := url.Parse(f.cluster.URL())
	require.NoError(f.t, err)
	handler := httputil.NewSingleHostReverseProxy(target)
	handler.Transport, err = rest.TransportFor(rest.AnonymousClientConfig(f.cluster.RESTConfig()))
	require.NoError(f.t, err)
	return handler
}

// ingress starts a server in front of the upload proxy that leaves the uploads to post.
func (f *fixture) ingress(post http.Handler) Options {
	mux := http.NewServeMux()
	mux.Handle("HEAD "+uploadPath, f.simulator())
	mux.Handle("POST "+uploadPath, post)
	server := httptest.NewTLSServer(mux)
	f.t.Cleanup(server.Close)
	return Options{ProxyURL: server.URL, ProxyCA: certificateOf(server)}
}

func certificateOf(server *httptest.Server) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
}
