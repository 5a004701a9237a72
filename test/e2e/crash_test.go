package e2e

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	virtv1 "kubevirt.io/api/core/v1"
	"kubevirt.io/client-go/containerizeddataimporter"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// crashScenario sends requests for the running VM cp1.node-0 and asserts the result.
type crashScenario func(p *CrashingProduct, cluster *sim.Server)

const crashSystemURI = "/redfish/v1/Systems/cp1.node-0"

func (p *CrashingProduct) reset(resetType string) {
	p.t.Helper()
	resp := p.Do(http.MethodPost, crashSystemURI+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType})
	require.Contains(p.t, []int{http.StatusNoContent, http.StatusAccepted}, resp.Status, resp.Text)
}

func (p *CrashingProduct) waitPower(state string) {
	p.t.Helper()
	p.Becomes(crashSystemURI, func(body map[string]any) bool { return powerOf(body) == state })
}

// requireRestarted requires a new running VMI, an unchanged spec and no leftover annotations.
func requireRestarted(p *CrashingProduct, cluster *sim.Server, before *virtv1.VirtualMachine, uid any) {
	p.t.Helper()
	client := simcluster.Virt(p.t, cluster)
	p.waitPower("On")
	require.NotEqual(p.t, uid, simcluster.VMIUID(p.t, client, "cp1", "node-0"))
	// A start request is recorded in a write of its own, which the VMI can overtake.
	p.eventually("the start is recorded", func() bool {
		return !strings.Contains(readVM(p.t, client, "cp1", "node-0").Annotations[markers.PowerOn], `"waiting"`)
	})
	vm := readVM(p.t, client, "cp1", "node-0")
	require.Equal(p.t, before.Spec, vm.Spec)
	require.NotContains(p.t, vm.Annotations, markers.StoppedRunStrategy)
}

// guestLog returns the guest log without the prefix since.
func guestLog(p *CrashingProduct, cluster *sim.Server, since string) string {
	p.t.Helper()
	kube, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(p.t, err)
	log, err := kube.CoreV1().ConfigMaps("cp1").Get(p.t.Context(), guest.Log("node-0"), metav1.GetOptions{})
	require.True(p.t, err == nil || apierrors.IsNotFound(err), err)
	return strings.TrimPrefix(log.Data["log"], since)
}

func bootDevices(log string) []string {
	var from []string
	for _, found := range bootLine.FindAllStringSubmatch(log, -1) {
		from = append(from, found[2])
	}
	return from
}

func terminatesOnReboot(vm *virtv1.VirtualMachine) bool {
	policy := vm.Spec.Template.Spec.Domain.RebootPolicy
	return policy != nil && *policy == virtv1.RebootPolicyTerminate
}

// eventually polls condition, restarting the server as needed.
func (p *CrashingProduct) eventually(what string, condition func() bool) {
	p.t.Helper()
	harness.Eventually(p.t, func() bool { p.ensureRunning(); return condition() }, what)
}

func (p *CrashingProduct) mediaAction(action string, body any) {
	p.t.Helper()
	resp := p.Do(http.MethodPost, crashSystemURI+"/VirtualMedia/Cd/Actions/VirtualMedia."+action, body)
	require.Less(p.t, resp.Status, http.StatusMultipleChoices, resp.Text)
}

// reinstall sends an installer's requests back to back. The VM must boot the image once, then the disk.
func reinstall(p *CrashingProduct, cluster *sim.Server) {
	reinstallFrom(p, cluster, harness.Serve(p.t, liveImage.Unshared()), map[string]any{})
}

// reinstallUnverified uses the built-in importer, because CDI before 1.66 cannot skip TLS verification.
func reinstallUnverified(p *CrashingProduct, cluster *sim.Server) {
	reinstallFrom(p, cluster, serveSelfSigned(p.t, liveImage.Unshared()), map[string]any{"VerifyCertificate": false})
}

func reinstallFrom(p *CrashingProduct, cluster *sim.Server, image *httptest.Server, medium map[string]any) {
	medium["Image"] = image.URL + "/agent.iso"
	client := simcluster.Virt(p.t, cluster)
	before, objects, log := readVM(p.t, client, "cp1", "node-0"), importObjects(p.t, cluster, "cp1"), guestLog(p, cluster, "")
	p.reset("ForceOff")
	p.mediaAction("InsertMedia", medium)
	override := map[string]any{"Boot": map[string]string{"BootSourceOverrideEnabled": "Once", "BootSourceOverrideTarget": "Cd"}}
	require.Equal(p.t, http.StatusOK, p.Do(http.MethodPatch, crashSystemURI, override).Status)
	p.reset("On")
	p.Becomes(crashSystemURI, func(body map[string]any) bool {
		return body["PowerState"] == "On" && body["Boot"].(map[string]any)["BootSourceOverrideEnabled"] == "Disabled"
	})
	p.eventually("the template is restored", func() bool {
		return !terminatesOnReboot(readVM(p.t, client, "cp1", "node-0"))
	})
	p.requireDiskBootsNext(cluster, log, "kubevirt-redfish-cd")
	p.mediaAction("EjectMedia", nil)
	if hasGatesOff(p.t, cluster) {
		p.reset("ForceOff") // the VMI still uses the disc
	}
	p.eventually("no objects are leaked", func() bool { return slices.Equal(objects, importObjects(p.t, cluster, "cp1")) })
	p.reset("ForceOff")
	p.waitPower("Off")
	after := readVM(p.t, client, "cp1", "node-0")
	require.Equal(p.t, before.Spec.Template.Spec.Volumes, after.Spec.Template.Spec.Volumes)
	require.Equal(p.t, before.Spec.Template.Spec.Domain.RebootPolicy, after.Spec.Template.Spec.Domain.RebootPolicy)
}

// adoptLegacyInstall has the server finish an installation that the legacy implementation began, then ejects.
func adoptLegacyInstall(p *CrashingProduct, cluster *sim.Server) {
	image := harness.Serve(p.t, liveImage.Unshared())
	virt, kube := simcluster.Virt(p.t, cluster), kubernetes.NewForConfigOrDie(cluster.RESTConfig())
	p.reset("ForceOff")
	p.waitPower("Off")
	before, objects, log := readVM(p.t, virt, "cp1", "node-0"), importObjects(p.t, cluster, "cp1"), guestLog(p, cluster, "")
	legacyState{image: image.URL + "/agent.iso", once: true, power: "On"}.apply(p.t, virt, kube, "cp1", "node-0")
	p.eventually("the medium is booted", func() bool { return len(bootDevices(guestLog(p, cluster, log))) > 0 })
	p.eventually("the override is consumed", func() bool { return !terminatesOnReboot(readVM(p.t, virt, "cp1", "node-0")) })
	require.Empty(p.t, legacyMarkers(readVM(p.t, virt, "cp1", "node-0")))
	p.mediaAction("EjectMedia", nil)
	p.eventually("no objects are leaked", func() bool { return slices.Equal(objects, importObjects(p.t, cluster, "cp1")) })
	p.reset("ForceRestart")
	p.eventually("the disk is booted", func() bool { return slices.Contains(bootDevices(guestLog(p, cluster, log)), "root") })
	require.Equal(p.t, []string{"kubevirt-redfish-cd", "root"}, bootDevices(guestLog(p, cluster, log)))
	after := readVM(p.t, virt, "cp1", "node-0").Spec.Template.Spec
	require.Equal(p.t, before.Spec.Template.Spec.Volumes, after.Volumes)
	require.Equal(p.t, before.Spec.Template.Spec.Domain.RebootPolicy, after.Domain.RebootPolicy)
}

// runImporter is the program of a simulated importer pod.
func runImporter(ctx context.Context, c sim.Container) (int, string) {
	job, err := importer.FromEnvironment(func(name string) (string, bool) { value, set := c.Env[name]; return value, set })
	if err == nil {
		err = importer.Run(ctx, job, importer.Options{
			Target: func() (io.WriteCloser, error) { return c.Open("/disk/disk.img") }, Logger: slog.New(slog.DiscardHandler),
		})
	}
	if err != nil {
		return importer.ExitCode(err), err.Error()
	}
	return 0, ""
}

func (p *CrashingProduct) setOverride(target, enabled string) {
	p.t.Helper()
	override := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": target, "BootSourceOverrideEnabled": enabled}}
	resp := p.Do(http.MethodPatch, crashSystemURI, override)
	require.Equal(p.t, http.StatusOK, resp.Status, resp.Text)
}

// publishImage serves an image with the given guest content and returns the InsertMedia body.
func publishImage(t testing.TB, content string) map[string]any {
	t.Helper()
	image := harness.Serve(t, guestImage(content).Unshared())
	return map[string]any{"Image": image.URL + "/a.iso"}
}

// deployWithIronic boots an installer that powers off from inside. The VM must stay off.
func deployWithIronic(p *CrashingProduct, cluster *sim.Server) {
	client := simcluster.Virt(p.t, cluster)
	patch := []byte(`{"metadata":{"annotations":{"` + markers.RunStrategy + `":"RerunOnFailure"}}}`)
	_, err := client.KubevirtV1().VirtualMachines("cp1").Patch(p.t.Context(), "node-0", types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(p.t, err)
	objects, log := importObjects(p.t, cluster, "cp1"), guestLog(p, cluster, "")
	p.reset("ForceOff")
	p.waitPower("Off")
	p.mediaAction("EjectMedia", nil)
	p.mediaAction("InsertMedia", publishImage(p.t, waitingInstaller))
	p.setOverride("Cd", "Once")
	p.reset("On")
	// The guest powers off only now, because a retry of On would rightly start it again.
	vmis := client.KubevirtV1().VirtualMachineInstances("cp1")
	p.eventually("the disk is installed", func() bool {
		vmi, err := vmis.Get(p.t.Context(), "node-0", metav1.GetOptions{})
		return err == nil && vmi.Annotations[guest.KeyInstalled] != ""
	})
	shutdown := []byte(`{"metadata":{"annotations":{"` + guest.KeyDo + `":"shutdown"}}}`)
	_, err = vmis.Patch(p.t.Context(), "node-0", types.MergePatchType, shutdown, metav1.PatchOptions{})
	require.NoError(p.t, err)
	p.waitPower("Off")
	p.Becomes(crashSystemURI, func(body map[string]any) bool {
		return body["Boot"].(map[string]any)["BootSourceOverrideEnabled"] == "Disabled"
	})
	p.mediaAction("EjectMedia", nil)
	p.setOverride("Hdd", "Continuous")
	p.reset("On")
	p.waitPower("On")
	p.eventually("the disk is booted", func() bool { return len(bootDevices(guestLog(p, cluster, log))) > 1 })
	require.Equal(p.t, []string{"kubevirt-redfish-cd", "root"}, bootDevices(guestLog(p, cluster, log)))
	p.eventually("no objects are leaked", func() bool { return slices.Equal(objects, importObjects(p.t, cluster, "cp1")) })
}

// bootLiveISO boots an ISO until it is ejected. A retried restart may boot it an extra time.
func bootLiveISO(p *CrashingProduct, cluster *sim.Server) {
	objects, log := importObjects(p.t, cluster, "cp1"), guestLog(p, cluster, "")
	from := func() []string { return slices.Compact(bootDevices(guestLog(p, cluster, log))) }
	p.reset("ForceOff")
	p.waitPower("Off")
	p.mediaAction("InsertMedia", publishImage(p.t, "live"))
	p.setOverride("Cd", "Continuous")
	p.reset("On")
	p.eventually("the ISO is booted", func() bool { return len(from()) > 0 })
	p.waitPower("On")
	p.reset("ForceRestart")
	p.waitPower("On")
	p.mediaAction("EjectMedia", nil)
	p.setOverride("None", "Disabled")
	p.reset("ForceRestart")
	p.eventually("the disk is booted", func() bool { return slices.Contains(from(), "root") })
	require.Equal(p.t, []string{"kubevirt-redfish-cd", "root"}, from())
	p.eventually("no objects are leaked", func() bool { return slices.Equal(objects, importObjects(p.t, cluster, "cp1")) })
}

// bootFromNetwork boots from the network once, then from disk.
func bootFromNetwork(p *CrashingProduct, cluster *sim.Server) {
	client := simcluster.Virt(p.t, cluster)
	patch := []byte(`{"spec":{"template":{"metadata":{"annotations":{"` + guest.KeyContentOf + `machine":"live"}}}}}`)
	before, err := client.KubevirtV1().VirtualMachines("cp1").Patch(p.t.Context(), "node-0", types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(p.t, err)
	log := guestLog(p, cluster, "")
	p.reset("ForceOff")
	p.waitPower("Off")
	p.setOverride("Pxe", "Once")
	p.reset("On")
	p.Becomes(crashSystemURI, func(body map[string]any) bool {
		return body["PowerState"] == "On" && body["Boot"].(map[string]any)["BootSourceOverrideEnabled"] == "Disabled"
	})
	p.eventually("the template is restored", func() bool { return !terminatesOnReboot(readVM(p.t, client, "cp1", "node-0")) })
	p.requireDiskBootsNext(cluster, log, "machine")
	require.Equal(p.t, before.Spec.Template, readVM(p.t, client, "cp1", "node-0").Spec.Template)
}

// hasGatesOff reports whether the cluster lacks RebootPolicy and media hotplug.
func hasGatesOff(t testing.TB, cluster *sim.Server) bool {
	t.Helper()
	kv, err := simcluster.Virt(t, cluster).KubevirtV1().KubeVirts("kubevirt").Get(t.Context(), "kubevirt", metav1.GetOptions{})
	require.NoError(t, err)
	config := kv.Spec.Configuration.DeveloperConfiguration
	return config != nil && len(config.DisabledFeatureGates) > 0
}

// requireDiskBootsNext requires one boot from device, then one from disk after a guest reboot, or a power cycle if the
// gates are off.
func (p *CrashingProduct) requireDiskBootsNext(cluster *sim.Server, log, device string) {
	p.t.Helper()
	p.eventually("the device is booted", func() bool { return len(bootDevices(guestLog(p, cluster, log))) > 0 })
	if hasGatesOff(p.t, cluster) {
		p.reset("ForceOff")
		p.reset("On")
	} else {
		reboot := []byte(`{"metadata":{"annotations":{"` + guest.KeyDo + `":"reboot"}}}`)
		_, err := simcluster.Virt(p.t, cluster).KubevirtV1().VirtualMachineInstances("cp1").Patch(p.t.Context(), "node-0", types.MergePatchType, reboot, metav1.PatchOptions{})
		require.NoError(p.t, err)
	}
	p.eventually("it boots again", func() bool { return len(bootDevices(guestLog(p, cluster, log))) > 1 })
	require.Equal(p.t, []string{device, "root"}, bootDevices(guestLog(p, cluster, log)))
}

// bootRebuiltISO inserts the same URL after the image has changed. The new image must boot.
func bootRebuiltISO(p *CrashingProduct, cluster *sim.Server) {
	image, objects := serveISO(p.t), importObjects(p.t, cluster, "cp1")
	medium := map[string]any{"Image": image.URL + "/agent.iso"}
	p.reset("ForceOff")
	p.waitPower("Off")
	log := guestLog(p, cluster, "")
	image.publish("data") // not bootable
	p.mediaAction("InsertMedia", medium)
	p.Becomes(crashSystemURI+"/VirtualMedia/Cd", func(body map[string]any) bool { return body["Status"].(map[string]any)["State"] == "Enabled" })
	image.publish("live")
	p.mediaAction("InsertMedia", medium)
	p.setOverride("Cd", "Once")
	p.reset("On")
	p.eventually("it boots", func() bool { return len(bootDevices(guestLog(p, cluster, log))) > 0 })
	require.Equal(p.t, []string{"kubevirt-redfish-cd"}, bootDevices(guestLog(p, cluster, log)))
	p.reset("ForceOff")
	p.mediaAction("EjectMedia", nil)
	p.eventually("no objects are leaked", func() bool { return slices.Equal(objects, importObjects(p.t, cluster, "cp1")) })
}

// shareImport inserts one image into two VMs. It must survive the first eject.
func shareImport(p *CrashingProduct, cluster *sim.Server) {
	image := harness.Serve(p.t, liveImage)
	objects := importObjects(p.t, cluster, "cp1")
	drive := func(n int) string { return fmt.Sprintf("/redfish/v1/Systems/cp1.node-%d/VirtualMedia/Cd", n) }
	act := func(n int, action string, body any) {
		resp := p.Do(http.MethodPost, drive(n)+"/Actions/VirtualMedia."+action, body)
		require.Less(p.t, resp.Status, http.StatusMultipleChoices, resp.Text)
	}
	enabled := func(body map[string]any) bool {
		status := body["Status"].(map[string]any)
		return body["Inserted"] == true && status["State"] == "Enabled" && status["Health"] == "OK"
	}
	for n := range 2 {
		act(n, "InsertMedia", map[string]any{"Image": image.URL + "/agent.iso"})
	}
	for n := range 2 {
		p.Becomes(drive(n), enabled)
	}
	if sharesMedium(p.t, cluster, "node-0") && sharesMedium(p.t, cluster, "node-1") { // a slow URL probe disables sharing
		p.eventually("they use one volume", func() bool { return sharedVolumeOwnerCounts(p.t, cluster) == "2" })
	}
	act(0, "EjectMedia", nil)
	p.Becomes(drive(1), enabled)
	p.eventually("one VM uses it", func() bool {
		return strings.Trim(sharedVolumeOwnerCounts(p.t, cluster), "1") == "" && len(importObjects(p.t, cluster, "cp1")) == len(objects)+2
	})
	p.Becomes(drive(1), enabled)
	act(1, "EjectMedia", nil)
	p.eventually("no objects are leaked", func() bool { return slices.Equal(objects, importObjects(p.t, cluster, "cp1")) })
}

// sharesMedium reports whether the VM's CD uses a shared DataVolume.
func sharesMedium(t testing.TB, cluster *sim.Server, name string) bool {
	t.Helper()
	return strings.Contains(readVM(t, simcluster.Virt(t, cluster), "cp1", name).Annotations[markers.MediaCd], `"shared":1`)
}

func sharedVolumeOwnerCounts(t testing.TB, cluster *sim.Server) string {
	t.Helper()
	cdi, err := containerizeddataimporter.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	volumes, err := cdi.CdiV1beta1().DataVolumes("cp1").List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	var users []string
	for i := range volumes.Items {
		if volumes.Items[i].Annotations[markers.Shared] != "" {
			users = append(users, strconv.Itoa(len(volumes.Items[i].OwnerReferences)))
		}
	}
	return strings.Join(users, " ")
}

// insertAndEject inserts into the running VM or, with power, into the stopped VM and starts it.
func insertAndEject(p *CrashingProduct, cluster *sim.Server, power bool) {
	s := serveImages(p.t)
	client := simcluster.Virt(p.t, cluster)
	before := readVM(p.t, client, "cp1", "node-0")
	cd := cdURI("cp1.node-0")
	if power {
		p.reset("ForceOff")
		p.waitPower("Off")
	}
	a := p.Do(http.MethodPost, cd+"/Actions/VirtualMedia.InsertMedia", map[string]any{"Image": s.URL + "/a.iso"})
	require.Contains(p.t, []int{http.StatusAccepted, http.StatusNoContent}, a.Status, a.Text)
	if power {
		p.reset("On")
		p.waitPower("On")
	}
	p.Becomes(cd, func(body map[string]any) bool { return body["Status"].(map[string]any)["State"] == "Enabled" })
	a = p.Do(http.MethodPost, cd+"/Actions/VirtualMedia.EjectMedia", map[string]any{})
	require.Equal(p.t, http.StatusNoContent, a.Status, a.Text)
	p.Becomes(cd, func(body map[string]any) bool { return body["Inserted"] == false })
	harness.Eventually(p.t, func() bool { p.ensureRunning(); return len(importObjects(p.t, cluster, "cp1")) == 6 })
	vm := readVM(p.t, client, "cp1", "node-0")
	require.Equal(p.t, before.Spec.Template.Spec.Volumes, vm.Spec.Template.Spec.Volumes)
}

var crashScenarios = map[string]crashScenario{
	"off, and on while it shuts down": func(p *CrashingProduct, cluster *sim.Server) {
		client := simcluster.Virt(p.t, cluster)
		before, uid := readVM(p.t, client, "cp1", "node-0"), simcluster.VMIUID(p.t, client, "cp1", "node-0")
		p.reset("GracefulShutdown")
		p.reset("On")
		requireRestarted(p, cluster, before, uid)
	},
	"restart by force": func(p *CrashingProduct, cluster *sim.Server) {
		client := simcluster.Virt(p.t, cluster)
		before, uid := readVM(p.t, client, "cp1", "node-0"), simcluster.VMIUID(p.t, client, "cp1", "node-0")
		p.reset("ForceOff")
		p.reset("ForceRestart")
		requireRestarted(p, cluster, before, uid)
	},
	"reinstalled from an ISO":             reinstall,
	"deployed by Ironic":                  deployWithIronic,
	"an ISO for two VMs":                  shareImport,
	"a rebuilt ISO":                       bootRebuiltISO,
	"a live ISO":                          bootLiveISO,
	"insert into a running VM, and eject": func(p *CrashingProduct, cluster *sim.Server) { insertAndEject(p, cluster, false) },
	"insert, on, and eject":               func(p *CrashingProduct, cluster *sim.Server) { insertAndEject(p, cluster, true) },
	"booted from the network":             bootFromNetwork,
	"adopted from the legacy implementation during an import": adoptLegacyInstall,
	"reinstalled with the built-in importer":                  reinstallUnverified,
	"off, on and off again": func(p *CrashingProduct, cluster *sim.Server) {
		p.reset("GracefulShutdown")
		p.reset("On")
		p.reset("ForceOff")
		p.waitPower("Off")
		require.Equal(p.t, virtv1.RunStrategyHalted, *readVM(p.t, simcluster.Virt(p.t, cluster), "cp1", "node-0").Spec.RunStrategy)
	},
}

// The restarted server finishes interrupted work, and client retries are harmless.
func TestCrashAtAnyPointLosesNothing(t *testing.T) {
	t.Parallel()
	run := func(name string, scenario crashScenario, gates map[string]bool) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			points := runWithCrash(t, scenario, gates, 0)
			require.Greater(t, points, 5)
			if testing.Short() && !slices.Contains(shortCrashScenarios, name) {
				return
			}
			for at := 1; at <= points; at += stride() {
				t.Run(fmt.Sprintf("point %d of %d", at, points), func(t *testing.T) {
					t.Parallel()
					runWithCrash(t, scenario, gates, at)
				})
			}
		})
	}
	for name, scenario := range crashScenarios {
		run(name, scenario, nil)
	}
	for _, name := range []string{"deployed by Ironic", "a live ISO", "a rebuilt ISO", "reinstalled from an ISO", "booted from the network"} {
		run(name+", gates off", crashScenarios[name], bothGates["gates off"])
	}
}

// shortCrashScenarios get crashes under -short too. The other scenarios then run once, without a crash.
var shortCrashScenarios = []string{"off, and on while it shuts down", "reinstalled from an ISO"}

// stride is the distance between the crash points that are tested.
func stride() int { return tier.Size(4, 1) }

// runWithCrash crashes the server at the given point and returns the number of crash points.
func runWithCrash(t *testing.T, scenario crashScenario, gates map[string]bool, at int) int {
	t.Helper()
	cluster := simcluster.Start(t, sim.Options{
		Fleet: sim.DefaultFleet(), Delays: &sim.Delays{Shutdown: 200 * time.Millisecond}, CDI: "1.65", Program: runImporter, Gates: gates,
	})
	p := StartCrashing(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}, TakeOverAfter: 50 * time.Millisecond,
		Media: kubevirt.MediaOptions{Share: true, AccessMode: "ReadWriteMany", Importer: kubevirt.ImporterOptions{Image: "kubevirt-redfish"}},
	}, at)
	p.waitPower("On")
	scenario(p, cluster)
	return p.Points()
}
