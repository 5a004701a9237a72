package real

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

const vmManifest = `
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: %[1]s}
spec:
  runStrategy: %[2]s
  dataVolumeTemplates:
    - metadata: {name: %[1]s}
      spec: {source: {%[4]s}, storage: {storageClassName: %[8]s, resources: {requests: {storage: %[6]s}}}}
  template:
    spec:
      terminationGracePeriodSeconds: 120
      domain:
        memory: {guest: %[7]s}
        devices:
          disks: [{name: root, disk: {bus: virtio}}]
          interfaces: [{name: pod, masquerade: {}, dhcpOptions: {bootFileName: %[9]q}}]
          tpm: %[5]s
          rng: %[10]s
        %[3]s
      networks: [{name: pod, pod: {}}]
      volumes: [{name: root, dataVolume: {name: %[1]s}}]
`

// vmOptions describe a VM with one disk.
type vmOptions struct {
	namespace   string                               // default: the cluster's plain one
	runStrategy kubevirtv1.VirtualMachineRunStrategy // default: Halted
	domain      string                               // more YAML for the domain, indented to match
	diskImage   string                               // URL; default: a blank disk
	diskSize    string                               // default: 256Mi
	memory      string                               // default: 512Mi
	diskClass   string                               // default: lab-rwo
	bootFile    string                               // what DHCP offers for a network boot
	tpm         bool
}

func (o vmOptions) manifest(name string) string {
	source, tpm := "blank: {}", "null"
	if o.diskImage != "" {
		source = fmt.Sprintf("http: {url: %q}", o.diskImage)
	}
	if o.tpm {
		tpm = "{}"
	}
	rng := "null"
	if o.bootFile != "" { // OVMF's network stack needs random numbers
		rng = "{}"
	}
	return fmt.Sprintf(vmManifest, name, cmp.Or(o.runStrategy, kubevirtv1.RunStrategyHalted), o.domain, source, tpm,
		cmp.Or(o.diskSize, "256Mi"), cmp.Or(o.memory, "512Mi"), cmp.Or(o.diskClass, "lab-rwo"), o.bootFile, rng)
}

// firmwareYAML is a value for vmOptions.domain. The words are options of the guest: see test/lab/real/guest.
func firmwareYAML(firmware, words string) string {
	switch firmware {
	case uefi:
		return fmt.Sprintf("firmware: {serial: %q, bootloader: {efi: {secureBoot: false}}}", words)
	case secureBoot:
		return fmt.Sprintf("firmware: {serial: %q, bootloader: {efi: {secureBoot: true}}}\n        features: {smm: {}}", words)
	}
	return fmt.Sprintf("firmware: {serial: %q}", words)
}

type vm struct {
	t               testing.TB
	cluster         *cluster
	namespace, name string
}

func (c *cluster) newVM(t testing.TB, o vmOptions) *vm {
	t.Helper()
	v := &vm{t, c, cmp.Or(o.namespace, c.namespace), "vm-" + rand.String(5)}
	create(t, v.namespace, o.manifest(v.name))
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("guest: %q\n%s", v.guestLog(), kubectl(t, "-n", v.namespace, "get", "vm,vmi", v.name, "--ignore-not-found", "-o", "yaml"))
		}
		v.reset("ForceOff")
	})
	v.awaitDisk()
	return v
}

func (v *vm) awaitDisk() {
	v.t.Helper()
	kubectl(v.t, "-n", v.namespace, "wait", "dv/"+v.name, "--for=create", "--timeout", timeout.String())
	kubectl(v.t, "-n", v.namespace, "wait", "dv/"+v.name, "--for=condition=Ready", "--timeout", timeout.String())
}

// vmi is empty while there is none.
func (v *vm) vmi() *kubevirtv1.VirtualMachineInstance {
	v.t.Helper()
	vmi, err := v.cluster.virt.KubevirtV1().VirtualMachineInstances(v.namespace).Get(v.t.Context(), v.name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return &kubevirtv1.VirtualMachineInstance{}
	}
	require.NoError(v.t, err)
	return vmi
}

// awaitAgent waits until the guest agent of the "installer" or of the installed "system" answers.
func (v *vm) awaitAgent(role string) {
	v.t.Helper()
	await(v.t, "the guest agent", func() string { return v.vmi().Status.GuestOSInfo.PrettyName }, func(name string) bool { return name == "lab "+role })
}

// A kernel message, which starts with a time in brackets, can come before the end of the line.
var guestLine = regexp.MustCompile(`GUEST ([^\r\n[]+)[\r\n[]`)

// serialLogs returns the serial console of each VMI, oldest first.
func (v *vm) serialLogs() []string {
	v.t.Helper()
	files, err := filepath.Glob(fmt.Sprintf("%s/logs/pods/%s_*_virt-launcher-%s-*.serial", labState, v.namespace, v.name))
	require.NoError(v.t, err)
	var logs []string
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(v.t, err)
		logs = append(logs, string(text))
	}
	return logs
}

// guestLog is what the guests of all VMIs have reported on the serial console, oldest first: see test/lab/real/guest/init.
func (v *vm) guestLog() []string {
	v.t.Helper()
	return slices.Concat(v.guestLogs()...)
}

// guestLogs has an entry for each VMI, also if its guest has reported nothing.
func (v *vm) guestLogs() [][]string {
	v.t.Helper()
	var logs [][]string
	for _, text := range v.serialLogs() {
		var lines []string
		for _, match := range guestLine.FindAllStringSubmatch(text, -1) {
			lines = append(lines, match[1])
		}
		logs = append(logs, lines)
	}
	return logs
}

// bootLog is guestLog without the changes of discs, the system's generation and the start of its shell.
func (v *vm) bootLog() []string {
	return slices.DeleteFunc(v.guestLog(), func(line string) bool {
		return strings.HasPrefix(line, "disc ") || strings.HasPrefix(line, "generation ") || line == "shell"
	})
}

// awaitGuest waits until line is the last that the guest has reported.
func (v *vm) awaitGuest(line string) {
	v.t.Helper()
	await(v.t, line, v.guestLog, func(log []string) bool { return len(log) > 0 && log[len(log)-1] == line })
}
