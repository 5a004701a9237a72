package real

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

// The names in the tutorial. The release is in a namespace of its own name.
const (
	tutorialNamespace = "cp1"
	tutorialRelease   = "kubevirt-redfish"
)

var oneInstallation = []string{"boot installer bios", "installed", "boot system bios"}

const followLoginLink = `
read -r link < <(kubevirt-redfish ui --no-browser)
token=$(curl -sSf --noproxy '*' -X POST -H "X-Login-Code: ${link#*#}" "$link" | grep -oP '"token":"\K[^"]+')
curl -sSf --noproxy '*' -H "X-Auth-Token: $token" "${link%/login*}/redfish/v1/Systems/cp1.vm-1" | grep -o '"PowerState":"\w*"'
`

const searchReport = `
kubevirt-redfish doctor --report report.yaml
grep -q 'KubeVirt.BootImage' report.yaml && echo has the log
! grep -E 'kvr_|PRIVATE KEY|^missing:' report.yaml
`

// Neither the server nor CDI has an external address, so the commands have nothing but the kubeconfig.
// The tutorial runs with the feature gates off, as OpenShift Virtualization and Harvester ship.
func TestOneCommandInstallsALocalISOAfterHelmInstall(t *testing.T) {
	c := newClusterWithoutProduct(t, gatesOff)
	helmPath, err := harness.Helm()
	require.NoError(t, err)
	t.Cleanup(func() {
		shell.Run(t, helmPath, "uninstall", tutorialRelease, "-n", tutorialRelease, "--ignore-not-found", "--wait")
		kubectl(t, "delete", "namespace", tutorialNamespace, tutorialRelease, "--ignore-not-found", "--timeout", timeout.String())
	})
	installed := &vm{t, c, tutorialNamespace, "vm-1"}
	runTutorial(t, helmPath, installed)
	installed.awaitAgent("system")
	require.Equal(t, oneInstallation, installed.bootLog())
	require.Regexp(t, `(?m)^vm-1 +On `, shell.Run(t, "kubevirt-redfish", "list", "-n", tutorialNamespace))

	t.Run("ui logs in through a forwarded port", func(t *testing.T) {
		tutorial.Shell{Dir: t.TempDir(), Env: shell.Env}.Run(t, tutorial.Step{Script: followLoginLink, Output: "...\n\"PowerState\":\"On\"\n"})
	})
	t.Run("a report has the server's log, but not the password", func(t *testing.T) {
		tutorial.Shell{Dir: t.TempDir(), Env: shell.Env}.Run(t, tutorial.Step{Script: searchReport, Output: "...\nhas the log\n"})
	})
	t.Run("an interrupted upload leaves a running VM as it was", func(t *testing.T) {
		v := &vm{t, c, tutorialNamespace, installed.name}
		v.requireInterruptedUploadLeavesNothing("--accept-risk", "DataOverwritten,GuestRunning")
	})
	kubectl(t, "-n", tutorialNamespace, "delete", "vm", installed.name, "--cascade=foreground", "--timeout", timeout.String())

	t.Run("WaitForFirstConsumer", func(t *testing.T) {
		setGates(t, gatesOn)
		old := strings.Fields(kubectl(t, "-n", tutorialRelease, "get", "pods", "-l", "app.kubernetes.io/component=server", "-o", "name"))
		shell.Run(t, helmPath, "upgrade", tutorialRelease, chartDir, "-n", tutorialRelease, "--reuse-values", "--wait", "--set", "config.datavolume.storage_class=lab-local")
		kubectl(t, "-n", tutorialRelease, "rollout", "restart", "deployment/kubevirt-redfish") // the lab does not refresh mounted Secrets
		kubectl(t, append([]string{"-n", tutorialRelease, "wait", "--for=delete", "--timeout", timeout.String()}, old...)...)
		t.Run("a VM is installed while off and again while running", func(t *testing.T) { testReinstallationOnLocalStorage(t, c) })
		t.Run("an interrupted upload leaves a VM off", func(t *testing.T) { c.newLocalVM(t, "stopped").requireInterruptedUploadLeavesNothing() })
	})
}

func runTutorial(t *testing.T, helmPath string, v *vm) {
	dir := t.TempDir()
	manifests, err := filepath.Abs("../../manifests")
	require.NoError(t, err)
	for name, target := range map[string]string{"manifests": manifests, "installer.iso": installerISO(), "helm": helmPath} {
		require.NoError(t, os.Symlink(target, filepath.Join(dir, name)))
	}
	// The names are fixed, so a lab that is reused may have the serial logs of an earlier run.
	stale, err := filepath.Glob(filepath.Join(labState, "logs/pods", tutorialNamespace+"_*.serial"))
	require.NoError(t, err)
	for _, file := range stale {
		require.NoError(t, os.Remove(file))
	}
	reader := tutorial.Shell{Dir: dir, Env: shell.With("PATH=" + dir + ":" + os.Getenv("PATH")).Env}
	for _, step := range tutorial.Read(t, "../../docs/tutorials/install-a-vm.md") {
		if strings.HasPrefix(step.Script, "kubevirt-redfish eject") { // the page tells the reader to wait
			await(t, "a boot from the disk", v.installerBoot, func(r record.Installation) bool { return r.Disk })
			v.awaitSpentImage()
		}
		if strings.HasPrefix(step.Script, "kubevirt-redfish console") {
			reader.Watch(t, step)
		} else {
			reader.Run(t, step)
		}
	}
}

// newLocalVM exposes a VM with a blank disk that is not bound yet. A guest can run only if the image's volume ends up
// on the same node.
func (c *cluster) newLocalVM(t *testing.T, name string) *vm {
	t.Helper()
	create(t, tutorialNamespace, vmOptions{diskClass: "lab-local"}.manifest(name))
	t.Cleanup(func() {
		kubectl(t, "-n", tutorialNamespace, "delete", "vm", name, "--cascade=foreground", "--timeout", timeout.String())
	})
	kubectl(t, "-n", tutorialNamespace, "label", "vm", name, "redfish-enabled=true")
	kubectl(t, "-n", tutorialNamespace, "wait", "pvc/"+name, "--for=create", "--timeout", timeout.String())
	return &vm{t, c, tutorialNamespace, name}
}

func testReinstallationOnLocalStorage(t *testing.T, c *cluster) {
	v := c.newLocalVM(t, "local")
	v.bootLocalISO()
	v.awaitAgent("system")
	require.Equal(t, oneInstallation, v.bootLog())
	v.awaitSpentImage()
	t.Logf("the VMI after the installer's reboot still tries the image: %t", triesImage(&v.vmi().Spec))

	v.bootLocalISO("--accept-risk", "DataOverwritten,GuestRunning")
	want := slices.Repeat(oneInstallation, 2)
	// The previous guest may notice the power button before its power is cut.
	boots := func() []string {
		return slices.DeleteFunc(v.bootLog(), func(line string) bool { return line == "shutdown" })
	}
	require.Equal(t, want, await(t, "the second installation", boots, func(log []string) bool { return len(log) >= len(want) }))
	require.Contains(t, v.guestLog(), "generation 2")
	require.Contains(t, shell.Run(t, "kubevirt-redfish", "list", "-n", v.namespace), "upload:installer.iso")
	await(t, "only the disk and the second image to remain", func() string {
		return kubectl(t, "-n", v.namespace, "get", "pvc", "-o", "jsonpath={.items[*].spec.storageClassName}")
	}, func(classes string) bool { return classes == "lab-local lab-local" })
}

// awaitSpentImage waits until the image has left the boot order of the next VMI.
func (v *vm) awaitSpentImage() {
	v.t.Helper()
	await(v.t, "the image to leave the boot order", func() bool {
		object, err := v.cluster.virt.KubevirtV1().VirtualMachines(v.namespace).Get(v.t.Context(), v.name, metav1.GetOptions{})
		require.NoError(v.t, err)
		return triesImage(&object.Spec.Template.Spec)
	}, func(isTried bool) bool { return !isTried })
}

func triesImage(spec *kubevirtv1.VirtualMachineInstanceSpec) bool {
	return slices.ContainsFunc(spec.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool { return d.Name == markers.CdDisk && d.BootOrder != nil })
}

func (v *vm) bootCommand(path string, flags ...string) *exec.Cmd {
	ctx, cancel := context.WithTimeout(v.t.Context(), timeout)
	v.t.Cleanup(cancel)
	return shell.Command(ctx, "kubevirt-redfish", append([]string{"boot", "vm/" + v.name, "-n", v.namespace, "--iso", path}, flags...)...)
}

func (v *vm) bootLocalISO(flags ...string) {
	v.t.Helper()
	output, err := v.bootCommand(installerISO(), flags...).CombinedOutput()
	v.t.Logf("%s", output)
	require.NoError(v.t, err)
}

// requireInterruptedUploadLeavesNothing needs a VM without a medium that is alone in its namespace.
func (v *vm) requireInterruptedUploadLeavesNothing(flags ...string) {
	v.t.Helper()
	objects := func() []string {
		return strings.Fields(kubectl(v.t, "-n", v.namespace, "get", "dv,pvc,pods,vmi,services,secrets", "-o", "name"))
	}
	spec := func() string { return kubectl(v.t, "-n", v.namespace, "get", "vm", v.name, "-o", "jsonpath={.spec}") }
	objectsBefore := objects()
	specBefore := spec()
	vmiBefore := v.vmi().UID
	logBefore := v.bootLog()

	output := v.interruptUpload(flags...)
	require.Contains(v.t, output, "the boot was cancelled")
	await(v.t, "the upload's objects to be deleted", objects, func(names []string) bool {
		return !slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(objectsBefore, name) })
	})
	require.JSONEq(v.t, specBefore, spec())
	require.Equal(v.t, vmiBefore, v.vmi().UID)
	require.Equal(v.t, logBefore, v.bootLog())
}

// interruptUpload presses Ctrl-C after a quarter of the file, and returns the command's output.
func (v *vm) interruptUpload(flags ...string) string {
	v.t.Helper()
	large := iso.File(v.t, "large.iso", "")
	require.NoError(v.t, os.Truncate(large, 1<<30))
	cmd := v.bootCommand(large, flags...)
	pipe, err := cmd.StdoutPipe()
	require.NoError(v.t, err)
	cmd.Stderr = cmd.Stdout
	require.NoError(v.t, cmd.Start())
	var output strings.Builder
	interrupt := sync.OnceValue(func() error { return cmd.Process.Signal(os.Interrupt) })
	for lines := bufio.NewScanner(pipe); lines.Scan(); {
		output.WriteString(lines.Text() + "\n")
		if strings.Contains(lines.Text(), "25% of") {
			require.NoError(v.t, interrupt())
		}
	}
	v.t.Log(output.String())
	require.Error(v.t, cmd.Wait())
	require.Contains(v.t, output.String(), "25% of")
	return output.String()
}
