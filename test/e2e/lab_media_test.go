package e2e

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// admitsEmptyTray reports whether the gate DeclarativeHotplugVolumes is on.
func (l *Lab) admitsEmptyTray(t *testing.T) bool {
	t.Helper()
	found, err := l.virt.KubevirtV1().KubeVirts("").List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	require.NotEmpty(t, found.Items)
	return vmpolicy.CapabilitiesOf(&found.Items[0], nil).EmptyTray
}

// serveMedia starts a server that imports images into volumes of the class.
func (s *Space) serveMedia(t *testing.T, class string) *Product {
	t.Helper()
	return Start(t, Config{
		Cluster: s.Account, Chassis: []auth.Chassis{{Name: auth.ChassisName(s.Name), Namespace: s.Name}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		Media: kubevirt.MediaOptions{StorageClass: class},
	})
}

// mediaObjects lists the DataVolumes, PVCs and Secrets in the namespace.
func (s *Space) mediaObjects(t *testing.T) []string {
	t.Helper()
	var names []string
	for _, kind := range []schema.GroupVersionResource{
		{Group: "cdi.kubevirt.io", Version: "v1beta1", Resource: "datavolumes"}, {Version: "v1", Resource: "persistentvolumeclaims"}, {Version: "v1", Resource: "secrets"},
	} {
		found, err := s.dynamic.Resource(kind).Namespace(s.Name).List(t.Context(), metav1.ListOptions{LabelSelector: "kubernetes.io/service-account.name!=kubevirt-redfish"})
		require.NoError(t, err)
		for i := range found.Items {
			names = append(names, kind.Resource+" "+found.Items[i].GetName())
		}
	}
	return names
}

// waitDisc waits until the disc is attached to or detached from the VMI.
func (s *Space) waitDisc(t *testing.T, name string, present bool) {
	t.Helper()
	harness.Eventually(t, func() bool {
		vmi := s.vmi(name)
		return vmi != nil && present == slices.ContainsFunc(vmi.Status.VolumeStatus, func(v virtv1.VolumeStatus) bool {
			return v.Name == "kubevirt-redfish-cd" && v.Phase == virtv1.VolumeReady
		})
	}, "the disc of "+name)
}

func (p *Product) waitSystem(t *testing.T, id string) {
	t.Helper()
	harness.Eventually(t, func() bool { return p.Do(t, Admin, http.MethodGet, cdURI(id), nil).Status == http.StatusOK }, id+" is known")
}

// With WaitForFirstConsumer, a VMI must not wait forever for a deleted volume.
func TestLabStartDoesNotHangOnMissingMedia(t *testing.T) {
	forBothRoles(t, func(t *testing.T, s *Space) {
		id := s.createVM(t, "node", vmSpec{})
		p, web := s.serveMedia(t, "lab-local"), serveImages(t)
		p.waitSystem(t, id)
		b := &testVM{Product: p, namespace: s.Name, name: "node"}
		require.Equal(t, http.StatusAccepted, p.insert(t, id, web.URL+"/vanishing.iso").Status)
		b.setOverride(t, "Once", "Cd")
		p.waitCd(t, id, "Enabled")
		b.reset(t, "On")
		p.waitCd(t, id, "Disabled")
		require.Contains(t, s.waitStatus(t, p, id, "Off Enabled Warning"), "404")
		require.Equal(t, http.StatusAccepted, p.Reset(t, Admin, id, "On").Status, "the probe passes, so the import is retried")
		p.waitCd(t, id, "Disabled")
		require.Contains(t, s.waitStatus(t, p, id, "Off Enabled Warning"), "404")

		require.Equal(t, http.StatusAccepted, p.insert(t, id, web.URL+"/slow/agent.iso").Status)
		p.waitCd(t, id, "Enabled")
		b.reset(t, "On")
		harness.Eventually(t, func() bool { return s.vmi("node") != nil }, "a VMI waits for the image")
		p.eject(t, id)
		s.waitRunning(t, "node")
		harness.Eventually(t, func() bool { return len(s.mediaObjects(t)) == 0 }, "no objects are leaked")
	})
}

func TestLabImageSourceErrorsAreReported(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	id := s.createVM(t, "node-0", vmSpec{})
	p, web := s.serveMedia(t, ""), serveImages(t)
	p.waitSystem(t, id)
	require.Equal(t, http.StatusBadRequest, p.insert(t, id, web.URL+"/missing.iso").Status)
	a := p.insert(t, id, "http://127.0.0.1:9/refused.iso")
	require.Equal(t, http.StatusAccepted, a.Status, a.Text)
	require.Equal(t, http.StatusAccepted, s.reset(t, p, id, "On").Status)
	harness.Eventually(t, func() bool { _, health, _ := p.cdState(t, id); return health == "Warning" }, "the drive reports a warning")
	require.Equal(t, "PoweringOn", p.Power(t, Admin, id))
	s.reset(t, p, id, "ForceOff")
	p.eject(t, id)
	harness.Eventually(t, func() bool { return len(s.mediaObjects(t)) == 0 }, "no objects are leaked")
	require.Nil(t, s.vmi("node-0"))
}

func TestLabMediaIsDeletedWithItsVM(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	id := s.createVM(t, "node-0", vmSpec{})
	p, web := s.serveMedia(t, ""), serveImages(t)
	p.waitSystem(t, id)
	a := p.Do(t, Admin, http.MethodPost, cdURI(id)+"/Actions/VirtualMedia.InsertMedia", map[string]any{"Image": web.URL + "/a.iso", "UserName": "me", "Password": "s3cret"})
	require.Equal(t, http.StatusAccepted, a.Status, a.Text)
	p.waitCd(t, id, "Enabled")
	// An attempt that conflicted with virt-controller leaves a volume, which is deleted in the background.
	harness.Eventually(t, func() bool { return len(s.mediaObjects(t)) == 3 }, "the DataVolume, its PVC and its Secret exist")
	require.NoError(t, s.virt.KubevirtV1().VirtualMachines(s.Name).Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
	harness.Eventually(t, func() bool { return len(s.mediaObjects(t)) == 0 }, "no objects are leaked")
}
