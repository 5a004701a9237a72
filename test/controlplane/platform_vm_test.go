package controlplane

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// plainVM is a VM outside any control plane.
type plainVM struct {
	site
	name string
}

// waitingInstaller writes the disk, and then waits for the test.
const waitingInstaller = "installer after=0s then=stay"

// vmFlows each install twice: on a blank disk, and then on the used one.
var vmFlows = map[string]func(plainVM){
	"url":  func(v plainVM) { v.installTwice(harness.ServeUnsharedImage(v, waitingInstaller)) },
	"file": func(v plainVM) { v.installTwice(iso.File(v.TB, "os.iso", "GUEST-CONTENT "+waitingInstaller)) },
	"ironic": func(v plainVM) {
		v.deployAsIronic()
		v.deployAsIronic()
	},
}

var adminLogin = url.UserPassword("admin", "correct horse")

func (s site) createVM(name string) plainVM {
	vm := s.create(`{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: %[1]s}, spec: {runStrategy: Halted,
	  dataVolumeTemplates: [{metadata: {name: %[1]s-root}, spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}],
	  template: {spec: {domain: {memory: {guest: 1Gi}, devices: {disks: [{name: root, disk: {bus: virtio}}]}}, volumes: [{name: root, dataVolume: {name: %[1]s-root}}]}}}}`, name)
	s.Cleanup(func() {
		if s.Failed() {
			s.Log(s.kubectl("get", "vm", name, "-o", "yaml").succeeds())
		}
		s.remove(vm)
		s.eventually("the VMI is gone", func() bool { return s.vmi(name).UID == "" })
	})
	s.waitStatus(adminLogin, name, http.StatusOK)
	return plainVM{s, name}
}

func (v plainVM) send(route, body string) string {
	v.Helper()
	return v.system(adminLogin, v.name).Must(v, route, harness.Raw(body)).Text
}

func (v plainVM) waitFor(text string) {
	v.Helper()
	v.eventually("the System shows "+text, func() bool { return strings.Contains(v.send("GET", ""), text) })
}

func (v plainVM) waitBootedFrom(device string) {
	v.Helper()
	v.eventually("the guest boots "+device, func() bool { return v.vmi(v.name).Annotations[guest.KeyBootedFrom] == device })
}

func (v plainVM) waitInstalled() {
	v.Helper()
	v.waitBootedFrom(markers.CdDisk)
	v.eventually("the installer has written the disk", func() bool { return v.vmi(v.name).Annotations[guest.KeyInstalled] != "" })
	v.waitFor(`"BootSourceOverrideEnabled":"Disabled"`)
}

func (v plainVM) installTwice(image string) {
	password, _ := adminLogin.Password()
	boot := []string{"boot", "vm/" + v.name, "-n", v.namespace, "--iso", image, "--bmc-url", v.URL, "--insecure", "-u", "admin", "--password-file", harness.File(v, password)}
	install := func() {
		v.run(0, boot...)
		v.waitInstalled()
		v.annotateGuest(v.name, guest.KeyDo, "reboot")
		v.waitBootedFrom("root")
	}
	install()
	boot = append(boot, "--accept-risk", "DataOverwritten,GuestRunning")
	if v.profile.HidesReboots { // the server does not turn on a log that the cluster has turned off
		require.Regexp(v, "logSerialConsole.*InstallerRepeats", v.run(1, boot...))
		v.patch(v.vm(v.name), "spec: {template: {spec: {domain: {devices: {logSerialConsole: true}}}}}")
	}
	install()
}

// deployAsIronic follows Ironic's direct deploy interface, whose image server has a self-signed certificate.
func (v plainVM) deployAsIronic() {
	images := harness.NewServer(v, harness.Image(iso.Image("GUEST-CONTENT "+waitingInstaller)).Unshared())
	images.StartTLS()
	const media, override = "POST /VirtualMedia/Cd/Actions/VirtualMedia.", `{"Boot": {"BootSourceOverrideTarget": %q, "BootSourceOverrideEnabled": %q}}`
	v.send(resetAction, `{"ResetType": "ForceOff"}`)
	v.waitFor(`"PowerState":"Off"`)
	v.send("PATCH /VirtualMedia/Cd", `{"VerifyCertificate": false}`)
	v.send(media+"InsertMedia", fmt.Sprintf(`{"Image": "%s/agent.iso"}`, images.URL))
	v.send("PATCH", fmt.Sprintf(override, "Cd", "Once"))
	v.send(resetAction, `{"ResetType": "On"}`)
	v.waitInstalled()
	volumes := v.vmi(v.name).Spec.Volumes
	claim := vmpolicy.ClaimName(volumes[slices.IndexFunc(volumes, func(volume kubevirtv1.Volume) bool { return volume.Name == markers.CdDisk })])
	v.send("PATCH", fmt.Sprintf(override, "Hdd", "Continuous"))
	v.send(media+"EjectMedia", "{}")
	v.annotateGuest(v.name, guest.KeyDo, "shutdown")
	v.waitFor(`"PowerState":"Off"`)
	v.send(resetAction, `{"ResetType": "On"}`)
	v.waitBootedFrom("root")
	v.eventually("the image's claim is deleted", func() bool { return get[corev1.PersistentVolumeClaim](v.env, claim).UID == "" })
}
