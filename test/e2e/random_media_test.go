package e2e

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// Given after the package: go test -run RandomMedia ./test/e2e -tales 500.
var randomTales = flag.Int("tales", 24, "how many random stories of media and overrides are told")

// tale is a story that chance tells of machine cp1.node-0, and what has been told.
type tale struct {
	*Mortal
	random  *rand.Rand
	cluster *sim.Server
	virt    kubevirtclient.Interface
	image   string // of a live system
	arms    int    // how often it was to boot from the CD once
	told    []string
}

// steps of tales. A step is over when the product has answered.
var taleSteps = []func(*tale){
	func(a *tale) {
		a.acts("InsertMedia", map[string]any{"Image": a.image + "/a.iso", "VerifyCertificate": false})
	},
	func(a *tale) {
		a.acts("InsertMedia", map[string]any{"Image": a.image + "/a.iso", "VerifyCertificate": false})
	},
	func(a *tale) {
		a.acts("InsertMedia", map[string]any{"Image": a.image + "/b.iso", "VerifyCertificate": false, "UserName": "me", "Password": "secret"})
	},
	func(a *tale) { a.acts("EjectMedia", nil) },
	func(a *tale) { a.arms++; a.boots("Cd", "Once") },
	func(a *tale) { a.arms++; a.boots("Cd", "Once") },
	func(a *tale) { a.boots("Hdd", "Once") },
	func(a *tale) { a.boots("None", "Disabled") },
	func(a *tale) { a.resets("On") },
	func(a *tale) { a.resets("ForceOff") },
	func(a *tale) { a.resets("ForceRestart") },
	func(a *tale) { a.resets("GracefulShutdown") },
	(*tale).rests, (*tale).rests,
	(*tale).reboots,
	(*tale).Kill, (*tale).Kill,
}

func (a *tale) says(what string, answer Answer) {
	a.told = append(a.told, fmt.Sprint(what, " ", answer.Status))
	require.Contains(a.t, []int{200, 202, 204, 409}, answer.Status, "%s: %s", strings.Join(a.told, ", "), answer.Text)
}

func (a *tale) acts(action string, body any) {
	a.says(action, a.Do(http.MethodPost, subject+"/VirtualMedia/Cd/Actions/VirtualMedia."+action, body))
}

func (a *tale) boots(target, enabled string) {
	override := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": target, "BootSourceOverrideEnabled": enabled}}
	a.says(enabled+" "+target, a.Do(http.MethodPatch, subject, override))
}

func (a *tale) resets(how string) {
	a.says(how, a.Do(http.MethodPost, subject+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": how}))
}

// rests lets everything that is under way come to its end.
func (a *tale) rests() {
	a.told = append(a.told, "rest")
	a.eventually("it comes to rest after "+strings.Join(a.told, ", "), func() bool {
		system := a.Do(http.MethodGet, subject, nil).Body
		cd := a.Do(http.MethodGet, subject+"/VirtualMedia/Cd", nil).Body
		importing := cd["Status"].(map[string]any)["State"] == "Starting"
		return !importing && slices.Contains([]any{"On", "Off"}, system["PowerState"])
	})
}

// reboots lets the guest reboot, if it runs and an override has been given back.
func (a *tale) reboots() {
	a.rests()
	if a.Do(http.MethodGet, subject, nil).Body["PowerState"] != "On" {
		return
	}
	a.eventually("an override that has had its boot is given back", func() bool {
		vm := vmOf(a.t, a.virt, "cp1", "node-0")
		return !terminates(vm) || !strings.Contains(a.bootedFrom(), "kubevirt-redfish-cd") || a.armed()
	})
	if a.armed() {
		return
	}
	a.told = append(a.told, "reboot")
	reboot := []byte(`{"metadata":{"annotations":{"` + guest.KeyDo + `":"reboot"}}}`)
	_, err := a.virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(a.t.Context(), "node-0", types.MergePatchType, reboot, metav1.PatchOptions{})
	require.NoError(a.t, err)
}

// armed reports whether an override waits for the next start.
func (a *tale) armed() bool {
	return a.Do(http.MethodGet, subject, nil).Body["Boot"].(map[string]any)["BootSourceOverrideEnabled"] == "Once"
}

// bootedFrom is the device of each boot.
func (a *tale) bootedFrom() string {
	return strings.Join(boots(guestLog(a.Mortal, a.cluster, "")), " ")
}

// fromCD is how many instances came from our CD.
func (a *tale) fromCD() int {
	instances := map[string]bool{}
	for _, found := range bootLine.FindAllStringSubmatch(guestLog(a.Mortal, a.cluster, ""), -1) {
		if found[2] == "kubevirt-redfish-cd" {
			instances[found[1]] = true
		}
	}
	return len(instances)
}

// Whatever clients do with media and overrides, and whenever the product is killed meanwhile: a machine boots from the CD
// at most as often as it was to, and at the end nothing is left over.
func TestRandomMediaAndOverridesLeaveNothing(t *testing.T) {
	tier.Soak(t)
	t.Parallel()
	random := seeded(t, 0)
	for n := range *randomTales {
		own := rand.New(rand.NewPCG(random.Uint64(), 0))
		t.Run(fmt.Sprint("tale ", n), func(t *testing.T) {
			t.Parallel()
			release := []string{"1.9", "1.8"}[n%2]
			cluster, err := sim.Start(t.Context(), sim.Options{
				Fleet: sim.DefaultFleet(), Delays: &sim.Delays{Shutdown: 100 * time.Millisecond}, KubeVirt: release, CDI: "1.65", Program: runsImporter,
			})
			require.NoError(t, err)
			t.Cleanup(cluster.Close)
			serve := httptest.NewServer
			if own.IntN(2) == 0 {
				serve = httptest.NewTLSServer // so that our own importer imports
			}
			image := serve(http.HandlerFunc(servesLive))
			t.Cleanup(image.Close)
			a := &tale{random: own, cluster: cluster, virt: virtOf(t, cluster), image: image.URL}
			a.Mortal = StartMortal(t, Config{
				Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
				Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
				Media: kubevirt.MediaOptions{StorageClass: []string{"standard", "local"}[n/2%2], Importer: kubevirt.ImporterOptions{Image: "kubevirt-redfish"}},
			}, 1+own.IntN(120))
			a.tell(release)
		})
	}
}

func (a *tale) tell(release string) {
	a.power("On")
	before, objects := vmOf(a.t, a.virt, "cp1", "node-0"), leftovers(a.t, a.cluster, "cp1")
	for range 14 {
		taleSteps[a.random.IntN(len(taleSteps))](a)
	}
	a.boots("None", "Disabled")
	a.acts("EjectMedia", nil)
	a.resets("ForceOff")
	a.power("Off")
	told := strings.Join(a.told, ", ")
	var left []string
	defer a.showsClaims()
	poll.Until(a.t, func() bool {
		a.alive()
		left = leftovers(a.t, a.cluster, "cp1")
		return slices.Equal(objects, left)
	}, patience, 20*time.Millisecond, "%v is left over after %s", &left, told)
	require.LessOrEqual(a.t, a.fromCD(), a.arms, told)
	a.eventually("the definition is the user's after "+told, func() bool {
		after := vmOf(a.t, a.virt, "cp1", "node-0")
		return a.same(release, before, after)
	})
}

// showsClaims tells, of a tale that has failed, what the claims are and what the machine says of them.
func (a *tale) showsClaims() {
	if a.t.Failed() {
		claims, err := kubernetes.NewForConfigOrDie(a.cluster.RESTConfig()).CoreV1().RESTClient().Get().
			Namespace("cp1").Resource("persistentvolumeclaims").DoRaw(a.t.Context())
		a.t.Logf("annotations: %v\nclaims: %s %v", vmOf(a.t, a.virt, "cp1", "node-0").Annotations, claims, err)
	}
}

// same reports whether nothing of ours is in the definition. A tray stays where it can be empty.
func (a *tale) same(release string, before, after *virtv1.VirtualMachine) bool {
	was, is := &before.Spec.Template.Spec, &after.Spec.Template.Spec
	switch {
	case strings.Contains(after.Annotations[markers.PowerOn], `"waiting"`), len(was.Volumes) != len(is.Volumes), terminates(before) != terminates(after):
		return false
	case release == "1.8":
		return after.Annotations[markers.Boot] == "" && slices.EqualFunc(was.Domain.Devices.Disks, is.Domain.Devices.Disks, equalDisks)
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
