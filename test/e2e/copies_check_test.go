package e2e

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// The steps with which a Redfish client uses a VM that a [copier] has changed.

// vmi returns nil if there is none.
func (c *copier) vmi(t *testing.T) *virtv1.VirtualMachineInstance {
	t.Helper()
	vmi, err := c.virt.KubevirtV1().VirtualMachineInstances(c.namespace).Get(t.Context(), c.name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil
	}
	require.NoError(t, err)
	return vmi
}

func (c *copier) powerOff(t *testing.T) {
	t.Helper()
	c.reset(t, "ForceOff")
	harness.Eventually(t, func() bool { return c.vmi(t) == nil && !c.vm(t).Status.Created }, c.name+" has no VMI")
	c.WaitPower(t, Admin, c.id(), "Off")
}

// insertNew replaces the medium with an image that the VM has never had, waits for the import, and returns its URL.
func (c *copier) insertNew(t *testing.T) (image string) {
	t.Helper()
	c.eject(t, c.id())
	image = c.isoServer.URL + "/" + c.newName("image") + ".iso"
	a := c.insert(t, c.id(), image)
	require.Equal(t, http.StatusAccepted, a.Status, a.Text)
	c.waitCd(t, c.id(), "Enabled")
	return image
}

// waitBooted waits until a guest runs, and returns its VMI.
func (c *copier) waitBooted(t *testing.T) (vmi *virtv1.VirtualMachineInstance) {
	t.Helper()
	harness.Eventually(t, func() bool {
		vmi = c.vmi(t)
		return hasBooted(vmi)
	}, c.name+" boots")
	return vmi
}

func hasBooted(vmi *virtv1.VirtualMachineInstance) bool {
	return vmi != nil && vmi.DeletionTimestamp == nil && vmi.Status.Phase == virtv1.Running && vmi.Annotations[guest.KeyBootedFrom] != ""
}

// requireImageBoots requires that the next start boots the image from the virtual CD.
func (c *copier) requireImageBoots(t *testing.T, image string) {
	t.Helper()
	vmi := c.waitBooted(t)
	require.Equal(t, markers.CdDisk, vmi.Annotations[guest.KeyBootedFrom])
	volume, err := c.objects.Resource(dataVolumes).Namespace(c.namespace).Get(t.Context(), cdVolume(&vmi.Spec), metav1.GetOptions{})
	require.NoError(t, err)
	source, _, _ := unstructured.NestedString(volume.Object, "spec", "source", "http", "url")
	require.Equal(t, image, source)
}

// requireEndsOnDisk reboots a guest that runs an installer, and requires that the disk boots then.
func (c *copier) requireEndsOnDisk(t *testing.T) {
	t.Helper()
	if c.waitBooted(t).Annotations[guest.KeyBootedFrom] == "root" {
		return
	}
	// A real installation takes minutes, in which the server restores the template.
	harness.Eventually(t, func() bool { return bootsRootFirst(&c.vm(t).Spec.Template.Spec.Domain) }, "the template boots the disk again")
	c.waitNoStateChanges(t)
	c.triggerGuest(t, "reboot")
	harness.Eventually(t, func() bool { return c.vmiAnnotation(t, guest.KeyBootedFrom) == "root" }, "the disk boots after "+c.bootHistory(t))
}

// bootsRootFirst reports whether no override is left in a spec whose first disk is the root disk.
func bootsRootFirst(domain *virtv1.DomainSpec) bool {
	root, nic := domain.Devices.Disks[0].BootOrder, domain.Devices.Interfaces[0].BootOrder
	precedes := func(d virtv1.Disk) bool { return d.BootOrder != nil && *d.BootOrder < *root }
	return domain.RebootPolicy == nil && nic == nil && !slices.ContainsFunc(domain.Devices.Disks, precedes)
}

// requireInstallable requires that a new image boots once.
func (c *copier) requireInstallable(t *testing.T) {
	t.Helper()
	c.powerOff(t)
	image := c.insertNew(t)
	c.setOverride(t, "Once", "Cd")
	c.reset(t, "On")
	c.requireImageBoots(t, image)
	c.requireEndsOnDisk(t)
}

// waitNoMediaVolumes waits until every volume that the server has created is gone.
func (c *copier) waitNoMediaVolumes(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool {
		return len(c.dataVolumes(t)) == 0 && !slices.ContainsFunc(c.pvcNames(t), func(name string) bool { return strings.HasPrefix(name, markers.Product) })
	}, "no volume is leaked")
}

// pvcNames omits PVCs that are being deleted.
func (c *copier) pvcNames(t *testing.T) (names []string) {
	t.Helper()
	list, err := c.kube.CoreV1().PersistentVolumeClaims(c.namespace).List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	for i := range list.Items {
		if pvc := &list.Items[i]; pvc.DeletionTimestamp == nil {
			names = append(names, pvc.Name)
		}
	}
	return names
}

// cdSummary returns Inserted, Image and Status of the virtual CD as text.
func (c *copier) cdSummary(t *testing.T) string {
	t.Helper()
	cd := c.Get(t, Admin, cdURI(c.id()))
	return fmt.Sprint(cd["Inserted"], " ", cd["Image"], " ", cd["Status"])
}

// waitOwned waits until the VM owns the DataVolume, unless that is "".
func (c *copier) waitOwned(t *testing.T, volume string) {
	t.Helper()
	uid := c.vm(t).UID
	harness.Eventually(t, func() bool {
		return !slices.ContainsFunc(c.dataVolumes(t), func(v unstructured.Unstructured) bool { return v.GetName() == volume && !isOwnedBy(&v, uid) })
	}, "the VM owns "+volume)
}
