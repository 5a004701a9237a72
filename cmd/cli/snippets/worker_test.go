package snippets

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// handMade is a worker VM and its BMC credentials.
type handMade struct {
	*kubevirtv1.VirtualMachine
	devices *kubevirtv1.Devices
	secret  *corev1.Secret
}

const handMadeTemplate = `
domain:
  devices:
    interfaces: [{name: pods, masquerade: {}}, {name: machines, bridge: {}, macAddress: 02-00-00-00-AA-%02X}]
    disks: [{name: cloudinit, disk: {bus: sata}}, {name: system, disk: {bus: virtio}}, {name: data, disk: {bus: virtio}}]
volumes:
  - {name: cloudinit, cloudInitNoCloud: {}}
  - {name: system, persistentVolumeClaim: {claimName: system}}
  - {name: data, dataVolume: {name: data}}`

// addWorker adds a VM and selects all workers.
func (d *fixture) addWorker() handMade {
	index := len(d.Others) / 2
	name, exposed := fmt.Sprint("worker-", index), labels.Set{"redfish-enabled": "true"}
	vm := &kubevirtv1.VirtualMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, UID: "worker", Labels: exposed, Annotations: map[string]string{markers.Credentials: name}},
		Spec:       kubevirtv1.VirtualMachineSpec{Template: &kubevirtv1.VirtualMachineInstanceTemplateSpec{}},
	}
	if err := yaml.UnmarshalStrict(fmt.Appendf(nil, handMadeTemplate, index), &vm.Spec.Template.Spec); err != nil {
		panic(err)
	}
	for _, disk := range []string{"system", "data"} {
		blank := cdiv1.DataVolumeSpec{Source: &cdiv1.DataVolumeSource{Blank: &cdiv1.DataVolumeBlankImage{}}}
		vm.Spec.DataVolumeTemplates = append(vm.Spec.DataVolumeTemplates, kubevirtv1.DataVolumeTemplateSpec{ObjectMeta: metav1.ObjectMeta{Name: disk}, Spec: blank})
	}
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, Labels: map[string]string{markers.Credentials: "true"}},
		Type:       markers.Credentials, Data: map[string][]byte{"username": []byte("admin"), "password": []byte("own")},
	}
	d.Others, d.Workers = append(d.Others, vm, secret), exposed.AsSelector()
	return handMade{vm, &vm.Spec.Template.Spec.Domain.Devices, secret}
}

// workersOnly selects no control plane, although its members have the workers' label.
func workersOnly(t *testing.T) *fixture {
	t.Helper()
	d := newFixture(t)
	d.Name, d.BMC = "", "https://bmc.example.com"
	for _, vm := range d.VMs {
		vm.Labels["redfish-enabled"] = "true"
	}
	return d
}

func TestWorkersNeedNoControlPlane(t *testing.T) {
	d := workersOnly(t)
	d.addWorker()
	second := d.addWorker()
	second.Annotations, d.Username, d.Password = nil, "installer", "shared"
	second.Spec.Template.Spec.Domain.Firmware = &kubevirtv1.Firmware{Bootloader: &kubevirtv1.Bootloader{EFI: &kubevirtv1.EFI{}}}
	for _, kind := range []Kind{"abi", "ipi", "ztp", "capm3", "hosted"} {
		requireGolden(t, kind+"-workers", d.snippet(t, Options{Kind: kind}))
	}
}

func TestAnyNumberOfWorkersJoinsANewCluster(t *testing.T) {
	d := newFixture(t)
	for range 40 {
		d.addWorker()
	}
	out := d.snippet(t, Options{Kind: "ipi"})
	require.Contains(t, field(t, out, "compute"), "replicas: 40")
	require.Equal(t, 40, strings.Count(out, "role: worker"))
	require.Contains(t, out, "https://bmc.example.com/redfish/v1/Systems/default.worker-39")
}

func TestAddingNodesNeedsNoBMC(t *testing.T) {
	d := workersOnly(t)
	d.BMC, d.addWorker().Annotations = "", nil
	require.Contains(t, field(t, d.snippet(t, Options{Kind: "abi"}), "hosts"), "hostname: worker-0")

	d = dualStack(t)
	d.Members = []string{"worker-0"}
	out := d.snippet(t, Options{Kind: "abi"})
	require.Contains(t, field(t, out, "hosts"), "ip: 198.51.100.30")
	require.NotContains(t, out, "prod-0")
}

func TestWorkerErrorsSayWhatToChange(t *testing.T) {
	for want, change := range map[string]func(*fixture, handMade){
		`worker-0: its interface "machines" has no fixed MAC`: func(_ *fixture, w handMade) { w.devices.Interfaces[1].MacAddress = "" },
		"is also that of worker-0":                            func(d *fixture, w handMade) { d.addWorker().devices.Interfaces = w.devices.Interfaces },
		"it has no interface":                                 func(_ *fixture, w handMade) { w.devices.Interfaces = nil },
		"it has no disk":                                      func(_ *fixture, w handMade) { w.devices.Disks = w.devices.Disks[:1] },
		`its disk "data" is not predictable`:                  func(_ *fixture, w handMade) { w.devices.Disks[2].BootOrder = new(uint(1)) },
		"depends on its preference":                           func(_ *fixture, w handMade) { w.Spec.Preference = &kubevirtv1.PreferenceMatcher{Name: "rhel"} },
		"it has no spec.template":                             func(_ *fixture, w handMade) { w.Spec.Template = nil },
		"different architectures":                             func(d *fixture, _ handMade) { d.addWorker().Spec.Template.Spec.Architecture = "arm64" },
		"use --bmc-url":                                       func(d *fixture, _ handMade) { d.BMC = "" },
		"use --username and --password-file":                  func(_ *fixture, w handMade) { w.Annotations = nil },
		`"absent" not found`:                                  func(_ *fixture, w handMade) { w.Annotations[markers.Credentials] = "absent" },
		"Secret worker-0 has no label":                        func(_ *fixture, w handMade) { w.secret.Labels = nil },
		"Secret worker-0 needs the type":                      func(_ *fixture, w handMade) { w.secret.Type = corev1.SecretTypeOpaque },
		"Secret worker-0 needs a username":                    func(_ *fixture, w handMade) { w.secret.Data["username"] = []byte("a b") },
		"no worker VM in namespace default":                   func(_ *fixture, w handMade) { w.Labels = nil },
	} {
		d := workersOnly(t)
		change(d, d.addWorker())
		require.ErrorContains(t, d.refusal(t, Options{Kind: "ipi"}), want)
	}
}

func TestClonedWorkerDoesNotGetItsOriginalsLogin(t *testing.T) {
	d := workersOnly(t)
	d.addWorker().Annotations[record.LoginOwnerAnnotation] = `{"v":1,"vm":"original","secret":"worker-0"}`
	require.ErrorContains(t, d.refusal(t, Options{Kind: "ipi"}), "kubectl annotate vm worker-0 -n default "+record.LoginOwnerAnnotation+"-")
	require.Contains(t, field(t, d.snippet(t, Options{Kind: "abi"}), "hosts"), "hostname: worker-0", "it needs no BMC")

	d.Login.Username, d.Login.Password = "installer", "given"
	require.Contains(t, d.snippet(t, Options{Kind: "ipi"}), `username: "installer"`)
}

func TestRootDeviceHintsFollowTheVMsOwnDisks(t *testing.T) {
	for want, disks := range map[string]string{
		"deviceName: /dev/vda": "[{name: cd, cdrom: {}, bootOrder: 1}, {name: data, disk: {bus: sata}}, {name: system, disk: {bus: virtio}, bootOrder: 2}]",
		"deviceName: /dev/sda": "[{name: cd, cdrom: {bus: sata}}, {name: system, disk: {bus: scsi}}, {name: data, disk: {bus: virtio}}]",
		"serialNumber: os":     "[{name: cloudinit, disk: {bus: virtio}}, {name: system, disk: {bus: virtio}, serial: os}]",
	} {
		d := workersOnly(t)
		w := d.addWorker()
		w.devices.Disks = nil
		require.NoError(t, yaml.UnmarshalStrict([]byte(disks), &w.devices.Disks))
		require.Equal(t, want, field(t, d.snippet(t, Options{Kind: "baremetalhost"}), "spec.rootDeviceHints"))
	}
}

func TestWorkersSelectedAloneGetTheStaticAddressesOfTheControlPlane(t *testing.T) {
	d := production(t)
	d.Name = ""
	d.addWorker()
	d.addWorker()
	static := d.Plane.Spec.Cluster.StaticAddresses
	static.Hosts = append(static.Hosts, v1alpha1.HostAddresses{Name: "worker-0", Addresses: []v1alpha1.IP{"192.0.2.30"}})
	var warnings string
	out := d.snippet(t, Options{Kind: "abi", Warn: func(text string) { warnings += text + "\n" }})
	require.Contains(t, out, "192.0.2.30")
	require.Regexp(t, `(?m)^worker-1: no address, unless its subnet has a DHCP server`, warnings)
}

func TestSecretsOnlyPrintsNothingThatCouldChangeAHost(t *testing.T) {
	for kind, namespace := range map[Kind]string{"abi": "openshift-machine-api", "ipi": "openshift-machine-api", "ztp": "east", "baremetalhost": "east"} {
		d := newFixture(t)
		d.Members = []string{"prod-1"}
		d.Plane.Status.Members[1].Installed = true
		out := d.snippet(t, Options{Kind: kind, SecretsOnly: true, Warn: func(text string) { t.Error(text) }})
		var secret corev1.Secret
		require.NotContains(t, out, "---")
		require.NoError(t, yaml.UnmarshalStrict([]byte(out), &secret))
		require.Equal(t, namespace+"/prod-1-bmc-secret", secret.Namespace+"/"+secret.Name)
		require.Equal(t, "example: #prod-1", secret.StringData["password"])
	}
}
