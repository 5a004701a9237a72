package e2e

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// Usage: go test -run RandomMedia ./test/e2e -scenarios 500.
var randomScenarios = flag.Int("scenarios", 24, "number of random media scenarios")

// mediaScenario is a random sequence of requests for cp1.node-0.
type mediaScenario struct {
	*CrashingProduct
	random      *rand.Rand
	cluster     *sim.Server
	virt        kubevirtclient.Interface
	image       string // base URL of a live image
	cdOverrides int    // one-time CD overrides so far
	history     []string
}

// mediaSteps repeats entries to weight them.
var mediaSteps = []func(*mediaScenario){
	func(a *mediaScenario) {
		a.postMedia("InsertMedia", map[string]any{"Image": a.image + "/a.iso", "VerifyCertificate": false})
	},
	func(a *mediaScenario) {
		a.postMedia("InsertMedia", map[string]any{"Image": a.image + "/a.iso", "VerifyCertificate": false})
	},
	func(a *mediaScenario) {
		a.postMedia("InsertMedia", map[string]any{"Image": a.image + "/b.iso", "VerifyCertificate": false, "UserName": "me", "Password": "secret"})
	},
	func(a *mediaScenario) { a.postMedia("EjectMedia", nil) },
	func(a *mediaScenario) { a.cdOverrides++; a.patchBoot("Cd", "Once") },
	func(a *mediaScenario) { a.cdOverrides++; a.patchBoot("Cd", "Once") },
	func(a *mediaScenario) { a.patchBoot("Hdd", "Once") },
	func(a *mediaScenario) { a.patchBoot("None", "Disabled") },
	func(a *mediaScenario) { a.postReset("On") },
	func(a *mediaScenario) { a.postReset("ForceOff") },
	func(a *mediaScenario) { a.postReset("ForceRestart") },
	func(a *mediaScenario) { a.postReset("GracefulShutdown") },
	(*mediaScenario).waitIdle, (*mediaScenario).waitIdle,
	(*mediaScenario).rebootGuest,
	(*mediaScenario).Kill, (*mediaScenario).Kill,
}

func (a *mediaScenario) record(step string, resp Response) {
	a.history = append(a.history, fmt.Sprint(step, " ", resp.Status))
	require.Contains(a.t, []int{200, 202, 204, 409}, resp.Status, "%s: %s", strings.Join(a.history, ", "), resp.Text)
}

func (a *mediaScenario) postMedia(action string, body any) {
	a.record(action, a.Do(http.MethodPost, crashSystemURI+"/VirtualMedia/Cd/Actions/VirtualMedia."+action, body))
}

func (a *mediaScenario) patchBoot(target, enabled string) {
	override := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": target, "BootSourceOverrideEnabled": enabled}}
	a.record(enabled+" "+target, a.Do(http.MethodPatch, crashSystemURI, override))
}

func (a *mediaScenario) postReset(resetType string) {
	a.record(resetType, a.Do(http.MethodPost, crashSystemURI+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType}))
}

// waitIdle waits for imports and power transitions to finish.
func (a *mediaScenario) waitIdle() {
	a.history = append(a.history, "rest")
	a.eventually("the VM is idle after "+strings.Join(a.history, ", "), func() bool {
		system := a.Do(http.MethodGet, crashSystemURI, nil).Body
		cd := a.Do(http.MethodGet, crashSystemURI+"/VirtualMedia/Cd", nil).Body
		importing := cd["Status"].(map[string]any)["State"] == "Starting"
		return !importing && slices.Contains([]any{"On", "Off"}, system["PowerState"])
	})
}

// rebootGuest does nothing if the VM is off or has an override.
func (a *mediaScenario) rebootGuest() {
	a.waitIdle()
	if a.Do(http.MethodGet, crashSystemURI, nil).Body["PowerState"] != "On" {
		return
	}
	a.eventually("the consumed override is cleared", func() bool {
		vm := readVM(a.t, a.virt, "cp1", "node-0")
		return !terminatesOnReboot(vm) || !strings.Contains(a.bootedFrom(), "kubevirt-redfish-cd") || a.hasOverride()
	})
	if a.hasOverride() {
		return
	}
	a.history = append(a.history, "reboot")
	reboot := []byte(`{"metadata":{"annotations":{"` + guest.KeyDo + `":"reboot"}}}`)
	_, err := a.virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(a.t.Context(), "node-0", types.MergePatchType, reboot, metav1.PatchOptions{})
	// A system is On until its guest has stopped, so the VMI can be gone by now.
	if !apierrors.IsNotFound(err) {
		require.NoError(a.t, err)
	}
}

func (a *mediaScenario) hasOverride() bool {
	return a.Do(http.MethodGet, crashSystemURI, nil).Body["Boot"].(map[string]any)["BootSourceOverrideEnabled"] == "Once"
}

func (a *mediaScenario) bootedFrom() string {
	return strings.Join(bootDevices(guestLog(a.CrashingProduct, a.cluster, "")), " ")
}

// countCDBoots returns the number of VMIs that booted from the virtual CD.
func (a *mediaScenario) countCDBoots() int {
	instances := map[string]bool{}
	for _, found := range bootLine.FindAllStringSubmatch(guestLog(a.CrashingProduct, a.cluster, ""), -1) {
		if found[2] == "kubevirt-redfish-cd" {
			instances[found[1]] = true
		}
	}
	return len(instances)
}

// Under random requests and crashes, a VM boots from CD at most once per override, and no object is leaked.
func TestRandomMediaAndOverridesLeaveNothing(t *testing.T) {
	tier.Soak(t)
	t.Parallel()
	random := newRandom(t, 0)
	for n := range *randomScenarios {
		rng := rand.New(rand.NewPCG(random.Uint64(), 0))
		t.Run(fmt.Sprint("scenario ", n), func(t *testing.T) {
			t.Parallel()
			release := []string{"1.9", "1.8"}[n%2]
			cluster := simcluster.Start(t, sim.Options{
				Fleet: sim.DefaultFleet(), Delays: &sim.Delays{Shutdown: 100 * time.Millisecond}, KubeVirt: release, CDI: "1.65", Program: runImporter,
			})
			serve := harness.Serve
			if rng.IntN(2) == 0 {
				serve = serveSelfSigned // forces the built-in importer
			}
			image := serve(t, liveImage.Unshared())
			a := &mediaScenario{random: rng, cluster: cluster, virt: simcluster.Virt(t, cluster), image: image.URL}
			a.CrashingProduct = StartCrashing(t, Config{
				Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
				Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
				Media: kubevirt.MediaOptions{StorageClass: []string{"standard", "local"}[n/2%2], Importer: kubevirt.ImporterOptions{Image: "kubevirt-redfish"}},
			}, 1+rng.IntN(120))
			a.run(release)
		})
	}
}

func (a *mediaScenario) run(release string) {
	a.waitPower("On")
	before, objects := readVM(a.t, a.virt, "cp1", "node-0"), importObjects(a.t, a.cluster, "cp1")
	for range 14 {
		mediaSteps[a.random.IntN(len(mediaSteps))](a)
	}
	a.patchBoot("None", "Disabled")
	a.postMedia("EjectMedia", nil)
	a.postReset("ForceOff")
	a.waitPower("Off")
	history := strings.Join(a.history, ", ")
	var left []string
	defer a.logPVCsOnFailure()
	harness.Eventually(a.t, func() bool {
		a.ensureRunning()
		left = importObjects(a.t, a.cluster, "cp1")
		return slices.Equal(objects, left)
	}, "%v is left over after %s", &left, history)
	require.LessOrEqual(a.t, a.countCDBoots(), a.cdOverrides, history)
	a.eventually("the template is restored after "+history, func() bool {
		after := readVM(a.t, a.virt, "cp1", "node-0")
		return a.isRestored(release, before, after)
	})
}

func (a *mediaScenario) logPVCsOnFailure() {
	if a.t.Failed() {
		pvcs, err := kubernetes.NewForConfigOrDie(a.cluster.RESTConfig()).CoreV1().RESTClient().Get().
			Namespace("cp1").Resource("persistentvolumeclaims").DoRaw(a.t.Context())
		a.t.Logf("annotations: %v\nclaims: %s %v", readVM(a.t, a.virt, "cp1", "node-0").Annotations, pvcs, err)
	}
}

// isRestored reports whether the server's changes to the VM are gone. An empty drive may remain if KubeVirt supports
// one.
func (a *mediaScenario) isRestored(release string, before, after *virtv1.VirtualMachine) bool {
	original, current := &before.Spec.Template.Spec, &after.Spec.Template.Spec
	switch {
	case strings.Contains(after.Annotations[markers.PowerOn], `"waiting"`), len(original.Volumes) != len(current.Volumes), terminatesOnReboot(before) != terminatesOnReboot(after):
		return false
	case release == "1.8":
		return after.Annotations[markers.Boot] == "" && slices.EqualFunc(original.Domain.Devices.Disks, current.Domain.Devices.Disks, equalDisks)
	default:
		return true
	}
}

func equalDisks(a, b virtv1.Disk) bool {
	order := func(d virtv1.Disk) uint {
		if d.BootOrder == nil {
			return 0
		}
		return *d.BootOrder
	}
	return a.Name == b.Name && order(a) == order(b)
}
