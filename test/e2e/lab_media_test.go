package e2e

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// gate reports whether the lab's KubeVirt has a feature gate on: it has all but those that it disables.
func (l *Lab) gate(t *testing.T, name string) bool {
	t.Helper()
	found, err := l.dynamic.Resource(schema.GroupVersionResource{Group: "kubevirt.io", Version: "v1", Resource: "kubevirts"}).List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	require.NotEmpty(t, found.Items)
	disabled, _, err := unstructured.NestedStringSlice(found.Items[0].Object, "spec", "configuration", "developerConfiguration", "disabledFeatureGates")
	require.NoError(t, err)
	return !slices.Contains(disabled, name)
}

// serveMedia starts a product that imports images into volumes of the class.
func (s *Space) serveMedia(t *testing.T, class string) *Product {
	t.Helper()
	return Start(t, Config{
		Cluster: s.Account, Chassis: []auth.Chassis{{Name: auth.ChassisName(s.Name), Namespace: s.Name}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		Media: kubevirt.MediaOptions{StorageClass: class},
	})
}

// volumes are the names of the DataVolumes and claims in the namespace.
func (s *Space) volumes(t *testing.T) []string {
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

// present waits until the running machine has the disc, or has it no more.
func (s *Space) present(t *testing.T, name string, there bool) {
	t.Helper()
	eventually(t, "the disc of "+name, func() bool {
		vmi := s.vmi(name)
		return vmi != nil && there == slices.ContainsFunc(vmi.Status.VolumeStatus, func(v virtv1.VolumeStatus) bool {
			return v.Name == "kubevirt-redfish-cd" && v.Phase == virtv1.VolumeReady
		})
	})
}

func (p *Product) found(t *testing.T, id string) {
	t.Helper()
	eventually(t, id+" is known", func() bool { return p.Do(t, Admin, http.MethodGet, cdOf(id), nil).Status == http.StatusOK })
}

// A machine that is off gets an image, boots it once, and loses it; on real admission, with the rights of our manifests.
func TestLabBootsAnImage(t *testing.T) {
	bothRights(t, func(t *testing.T, s *Space) {
		for _, class := range []string{"", "lab-local"} {
			t.Run("class "+class, func(t *testing.T) {
				name := "m" + class
				id := s.create(t, name, machine{})
				p, web := s.serveMedia(t, class), serveImages(t)
				p.found(t, id)
				system := "/redfish/v1/Systems/" + id
				require.Equal(t, http.StatusAccepted, p.insert(t, id, web.URL+"/slow/agent.iso").Status)
				a := p.Do(t, Admin, http.MethodPatch, system, map[string]any{"Boot": map[string]any{"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}})
				require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
				require.Contains(t, []int{http.StatusAccepted, http.StatusNoContent}, s.reset(t, p, id, "On").Status)
				close(web.released)
				s.runs(t, name)
				eventually(t, "it boots the CD", func() bool { return s.vmi(name).Annotations[guest.KeyBootedFrom] == "kubevirt-redfish-cd" })
				eventually(t, "the override is spent", func() bool {
					boot, _ := p.Get(t, Admin, system)["Boot"].(map[string]any)
					return boot["BootSourceOverrideEnabled"] == "Disabled"
				})
				s.reset(t, p, id, "ForceOff")
				s.gone(t, name)
				p.eject(t, id)
				eventually(t, "nothing is left", func() bool { return len(s.volumes(t)) == 0 })
				eventually(t, "the root disk is as it was", func() bool {
					disks := s.vm(name).Spec.Template.Spec.Domain.Devices.Disks
					return disks[0].Name == "root" && *disks[0].BootOrder == 1
				})
			})
		}
	})
}

// Where the import begins with the start, the instance does not wait for ever for a volume that has gone.
func TestLabStartOutlivesItsMedium(t *testing.T) {
	bothRights(t, func(t *testing.T, s *Space) {
		id := s.create(t, "node", machine{})
		p, web := s.serveMedia(t, "lab-local"), serveImages(t)
		p.found(t, id)
		b := &booted{Product: p, namespace: s.Name, name: "node"}
		require.Equal(t, http.StatusAccepted, p.insert(t, id, web.URL+"/vanishing.iso").Status)
		b.arm(t, "Once", "Cd")
		p.waitCd(t, id, "Enabled")
		b.reset(t, "On")
		p.waitCd(t, id, "Disabled")
		require.Contains(t, s.shows(t, p, id, "Off Enabled Warning"), "404")
		require.Equal(t, http.StatusConflict, p.Reset(t, Admin, id, "On").Status)

		require.Equal(t, http.StatusAccepted, p.insert(t, id, web.URL+"/slow/agent.iso").Status)
		p.waitCd(t, id, "Enabled")
		b.reset(t, "On")
		eventually(t, "an instance waits for the image", func() bool { return s.vmi("node") != nil })
		p.eject(t, id)
		s.runs(t, "node")
		eventually(t, "nothing is left", func() bool { return len(s.volumes(t)) == 0 })
	})
}

// Into a running guest where KubeVirt can do that, else from the next start, and the device says which.
func TestLabChangesDiscsOfARunningMachine(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, OurRights)
	id := s.create(t, "node-0", machine{})
	p, web := s.serveMedia(t, ""), serveImages(t)
	p.found(t, id)
	hot := s.gate(t, "DeclarativeHotplugVolumes")
	p.insert(t, id, web.URL+"/a.iso")
	p.waitCd(t, id, "Enabled")
	s.reset(t, p, id, "On")
	instance := s.runs(t, "node-0").UID
	p.eject(t, id)
	_, _, says := p.cdState(t, id)
	if !hot {
		require.Contains(t, says, "until its next start")
	}
	p.insert(t, id, web.URL+"/b.iso")
	p.waitCd(t, id, "Enabled")
	if hot {
		s.present(t, "node-0", true)
		eventually(t, "the device says nothing more", func() bool { _, _, says := p.cdState(t, id); return says == "null" })
		p.eject(t, id)
		s.present(t, "node-0", false)
	} else {
		_, _, says = p.cdState(t, id)
		require.Contains(t, says, "from its next start")
		p.eject(t, id)
	}
	require.Equal(t, instance, s.uid("node-0"), "it never restarted")
	s.reset(t, p, id, "ForceOff")
	s.gone(t, "node-0")
	eventually(t, "nothing is left", func() bool { return len(s.volumes(t)) == 0 })
}

func TestLabShowsWhatIsWrongWithASource(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, OurRights)
	id := s.create(t, "node-0", machine{})
	p, web := s.serveMedia(t, ""), serveImages(t)
	p.found(t, id)
	require.Equal(t, http.StatusBadRequest, p.insert(t, id, web.URL+"/missing.iso").Status)
	a := p.insert(t, id, "http://127.0.0.1:9/refused.iso")
	require.Equal(t, http.StatusAccepted, a.Status, a.Text)
	require.Equal(t, http.StatusAccepted, s.reset(t, p, id, "On").Status)
	eventually(t, "the trouble is shown", func() bool { _, health, _ := p.cdState(t, id); return health == "Warning" })
	require.Equal(t, "PoweringOn", p.Power(t, Admin, id))
	s.reset(t, p, id, "ForceOff")
	p.eject(t, id)
	eventually(t, "nothing is left", func() bool { return len(s.volumes(t)) == 0 })
	require.Nil(t, s.vmi("node-0"))
}

// With the VM goes all that was made for it.
func TestLabDeletedMachineTakesItsMediaAlong(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, OurRights)
	id := s.create(t, "node-0", machine{})
	p, web := s.serveMedia(t, ""), serveImages(t)
	p.found(t, id)
	a := p.Do(t, Admin, http.MethodPost, cdOf(id)+"/Actions/VirtualMedia.InsertMedia", map[string]any{"Image": web.URL + "/a.iso", "UserName": "me", "Password": "s3cret"})
	require.Equal(t, http.StatusAccepted, a.Status, a.Text)
	p.waitCd(t, id, "Enabled")
	require.Len(t, s.volumes(t), 3)
	require.NoError(t, s.virt.KubevirtV1().VirtualMachines(s.Name).Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
	eventually(t, "nothing is left", func() bool { return len(s.volumes(t)) == 0 })
}
