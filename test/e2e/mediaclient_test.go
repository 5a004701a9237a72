package e2e

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"kubevirt.io/client-go/containerizeddataimporter"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// liveImage boots a guest that keeps running.
var liveImage = guestImage("live")

func guestImage(content string) harness.Image { return harness.GuestImage(content).Padded(64 << 10) }

// serveSelfSigned is [harness.Serve] with a certificate that nothing trusts.
func serveSelfSigned(t testing.TB, handler http.Handler) *httptest.Server {
	server := harness.NewServer(t, handler)
	server.StartTLS()
	return server
}

// imageServer blocks downloads under /slow/ until released is closed. /missing* returns 404, and so does /vanishing.iso
// except for probes.
type imageServer struct {
	*httptest.Server
	released chan struct{}
	notFound atomic.Int32 // how many requests got 404
}

func serveImages(t testing.TB) *imageServer {
	t.Helper()
	s := &imageServer{released: make(chan struct{})}
	s.Server = harness.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		isDownload := harness.IsDownload(r)
		if isDownload && strings.HasPrefix(r.URL.Path, "/slow/") {
			select {
			case <-s.released:
			case <-r.Context().Done():
				return
			}
		}
		if strings.HasPrefix(r.URL.Path, "/missing") || isDownload && r.URL.Path == "/vanishing.iso" {
			s.notFound.Add(1)
			http.NotFound(w, r)
			return
		}
		liveImage.ServeHTTP(w, r)
	}))
	return s
}

func cdURI(id string) string { return "/redfish/v1/Systems/" + id + "/VirtualMedia/Cd" }

func (p *Product) insert(t testing.TB, id, image string) Response {
	t.Helper()
	return p.Do(t, Admin, http.MethodPost, cdURI(id)+"/Actions/VirtualMedia.InsertMedia", map[string]any{"Image": image})
}

func (p *Product) eject(t testing.TB, id string) {
	t.Helper()
	a := p.Do(t, Admin, http.MethodPost, cdURI(id)+"/Actions/VirtualMedia.EjectMedia", nil)
	require.Equal(t, http.StatusNoContent, a.Status, a.Text)
}

// cdState returns the CD drive's State, Health and Conditions.
func (p *Product) cdState(t testing.TB, id string) (state, health, conditions string) {
	t.Helper()
	status, _ := p.Get(t, Admin, cdURI(id))["Status"].(map[string]any)
	text, err := json.Marshal(status["Conditions"])
	require.NoError(t, err)
	state, _ = status["State"].(string)
	health, _ = status["Health"].(string)
	return state, health, string(text)
}

func (p *Product) waitCd(t testing.TB, id, state string) {
	t.Helper()
	harness.Eventually(t, func() bool { now, _, _ := p.cdState(t, id); return now == state }, "the drive of %s does not become %s", id, state)
}

// startFastCluster starts a server and a simulator with the default fleet and no delays.
func startFastCluster(t testing.TB, opts sim.Options, change ...func(*Config)) (*Product, *sim.Server) {
	t.Helper()
	opts.Fleet, opts.Delays = sim.DefaultFleet(), &sim.Delays{}
	cluster := simcluster.Start(t, opts)
	c := Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
	}
	for _, f := range change {
		f(&c)
	}
	return Start(t, c), cluster
}

// importObjects lists the objects of every kind that an import creates.
func importObjects(t testing.TB, cluster *sim.Server, namespace string) []string {
	t.Helper()
	kube, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	cdi, err := containerizeddataimporter.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	var names []string
	volumes, err := cdi.CdiV1beta1().DataVolumes(namespace).List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	for i := range volumes.Items {
		names = append(names, "DataVolume "+volumes.Items[i].Name)
	}
	pvcs, err := kube.CoreV1().PersistentVolumeClaims(namespace).List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	for i := range pvcs.Items {
		names = append(names, "PVC "+pvcs.Items[i].Name)
	}
	secrets, err := kube.CoreV1().Secrets(namespace).List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	for i := range secrets.Items {
		names = append(names, "Secret "+secrets.Items[i].Name)
	}
	pods, err := kube.CoreV1().Pods(namespace).List(t.Context(), metav1.ListOptions{LabelSelector: markers.ManagedBy + "=" + markers.Product})
	require.NoError(t, err)
	for i := range pods.Items {
		names = append(names, "pod "+pods.Items[i].Name)
	}
	return names
}

// bootedFrom returns the guest's boot device.
func bootedFrom(t testing.TB, cluster *sim.Server, name string) string {
	t.Helper()
	vmi, err := simcluster.Virt(t, cluster).KubevirtV1().VirtualMachineInstances("cp1").Get(t.Context(), name, metav1.GetOptions{})
	if err != nil {
		return ""
	}
	return vmi.Annotations[guest.KeyBootedFrom]
}

// reportedVMIUID returns nil if there is no VMI.
func reportedVMIUID(t testing.TB, p *Product, id string) any {
	t.Helper()
	return p.Get(t, Admin, "/redfish/v1/Systems/"+id)["Oem"].(map[string]any)["KubeVirt"].(map[string]any)["InstanceUID"]
}

func attachedImageURL(t testing.TB, cluster *sim.Server, name string) string {
	t.Helper()
	cdi, err := containerizeddataimporter.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	for _, v := range readVM(t, simcluster.Virt(t, cluster), "cp1", name).Spec.Template.Spec.Volumes {
		if v.Name == "kubevirt-redfish-cd" {
			dv, err := cdi.CdiV1beta1().DataVolumes("cp1").Get(t.Context(), v.DataVolume.Name, metav1.GetOptions{})
			require.NoError(t, err)
			return dv.Spec.Source.HTTP.URL
		}
	}
	return ""
}
