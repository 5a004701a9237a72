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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// story is what a client does with machine cp1.node-0, which runs, of a small cluster, and how that must end.
type story func(m *Mortal, cluster *sim.Server)

const subject = "/redfish/v1/Systems/cp1.node-0"

func (m *Mortal) reset(how string) {
	m.t.Helper()
	answer := m.Do(http.MethodPost, subject+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": how})
	require.Contains(m.t, []int{http.StatusNoContent, http.StatusAccepted}, answer.Status, answer.Text)
}

func (m *Mortal) power(state string) {
	m.t.Helper()
	m.Becomes(subject, func(body map[string]any) bool { return body["PowerState"] == state })
}

// settledOn requires that the machine runs in another instance than before, its strategy kept and nothing left over.
func settledOn(m *Mortal, cluster *sim.Server, before *virtv1.VirtualMachine, instance any) {
	m.t.Helper()
	client := virtOf(m.t, cluster)
	m.power("On")
	require.NotEqual(m.t, instance, vmiUID(m.t, client, "cp1", "node-0"))
	vm := vmOf(m.t, client, "cp1", "node-0")
	require.Equal(m.t, before.Spec, vm.Spec)
	require.NotContains(m.t, vm.Annotations[markers.PowerOn], `"waiting"`)
	require.NotContains(m.t, vm.Annotations, markers.StoppedRunStrategy)
}

// guestLog is what the guests of the machine have done since an earlier reading.
func guestLog(m *Mortal, cluster *sim.Server, since string) string {
	m.t.Helper()
	kube, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(m.t, err)
	log, err := kube.CoreV1().ConfigMaps("cp1").Get(m.t.Context(), guest.Log("node-0"), metav1.GetOptions{})
	require.True(m.t, err == nil || apierrors.IsNotFound(err), err)
	return strings.TrimPrefix(log.Data["log"], since)
}

// boots are the devices that guests came from, in order.
func boots(log string) []string {
	var from []string
	for _, found := range bootLine.FindAllStringSubmatch(log, -1) {
		from = append(from, found[2])
	}
	return from
}

// terminates reports whether a reboot of the guest ends the machine's next instance.
func terminates(vm *virtv1.VirtualMachine) bool {
	p := vm.Spec.Template.Spec.Domain.RebootPolicy
	return p != nil && *p == virtv1.RebootPolicyTerminate
}

// eventually waits for something that a living product brings about.
func (m *Mortal) eventually(what string, so func() bool) {
	m.t.Helper()
	poll.Until(m.t, func() bool { m.alive(); return so() }, patience, 20*time.Millisecond, what)
}

// media posts an action of the CD drive.
func (m *Mortal) media(action string, body any) {
	m.t.Helper()
	answer := m.Do(http.MethodPost, subject+"/VirtualMedia/Cd/Actions/VirtualMedia."+action, body)
	require.Less(m.t, answer.Status, http.StatusMultipleChoices, answer.Text)
}

// reinstall is what an installer's host service does to a machine that has a system already, with no pause between
// the calls: the medium is booted once, and after a reboot from inside the disk is.
func reinstall(m *Mortal, cluster *sim.Server) {
	reinstallFrom(m, cluster, httptest.NewServer(http.HandlerFunc(servesLive)), map[string]any{})
}

// reinstallUnverified takes an image that CDI before 1.66 cannot import, so that the product's own importer does.
func reinstallUnverified(m *Mortal, cluster *sim.Server) {
	reinstallFrom(m, cluster, httptest.NewTLSServer(http.HandlerFunc(servesLive)), map[string]any{"VerifyCertificate": false})
}

func servesLive(w http.ResponseWriter, _ *http.Request) {
	_, _ = io.WriteString(w, "GUEST-CONTENT live\n"+strings.Repeat("\x00", 64<<10))
}

func reinstallFrom(m *Mortal, cluster *sim.Server, image *httptest.Server, medium map[string]any) {
	m.t.Cleanup(image.Close)
	medium["Image"] = image.URL + "/agent.iso"
	client := virtOf(m.t, cluster)
	before, objects, log := vmOf(m.t, client, "cp1", "node-0"), leftovers(m.t, cluster, "cp1"), guestLog(m, cluster, "")
	m.reset("ForceOff")
	m.media("InsertMedia", medium)
	override := map[string]any{"Boot": map[string]string{"BootSourceOverrideEnabled": "Once", "BootSourceOverrideTarget": "Cd"}}
	require.Equal(m.t, http.StatusOK, m.Do(http.MethodPatch, subject, override).Status)
	m.reset("On")
	m.Becomes(subject, func(body map[string]any) bool {
		return body["PowerState"] == "On" && body["Boot"].(map[string]any)["BootSourceOverrideEnabled"] == "Disabled"
	})
	m.eventually("the definition is given back", func() bool {
		return !terminates(vmOf(m.t, client, "cp1", "node-0"))
	})
	m.diskFollows(cluster, log, "kubevirt-redfish-cd")
	m.media("EjectMedia", nil)
	if gatesOff(m.t, cluster) {
		m.reset("ForceOff") // the instance holds its disc
	}
	m.eventually("nothing is left over", func() bool { return slices.Equal(objects, leftovers(m.t, cluster, "cp1")) })
	m.reset("ForceOff")
	m.power("Off")
	after := vmOf(m.t, client, "cp1", "node-0")
	require.Equal(m.t, before.Spec.Template.Spec.Volumes, after.Spec.Template.Spec.Volumes)
	require.Equal(m.t, before.Spec.Template.Spec.Domain.RebootPolicy, after.Spec.Template.Spec.Domain.RebootPolicy)
}

// succeed is the earlier product's insert, once and on, which the product ends by itself; then its medium is ejected.
func succeed(m *Mortal, cluster *sim.Server) {
	image := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "GUEST-CONTENT live\n"+strings.Repeat("\x00", 64<<10))
	}))
	m.t.Cleanup(image.Close)
	virt, kube := virtOf(m.t, cluster), kubernetes.NewForConfigOrDie(cluster.RESTConfig())
	m.reset("ForceOff")
	m.power("Off")
	before, objects, log := vmOf(m.t, virt, "cp1", "node-0"), leftovers(m.t, cluster, "cp1"), guestLog(m, cluster, "")
	earlier{image: image.URL + "/agent.iso", once: true, power: "On"}.leaveOn(m.t, virt, kube, "cp1", "node-0")
	m.eventually("the medium is booted", func() bool { return len(boots(guestLog(m, cluster, log))) > 0 })
	m.eventually("the override is spent", func() bool { return !terminates(vmOf(m.t, virt, "cp1", "node-0")) })
	require.Empty(m.t, earlierMarks(vmOf(m.t, virt, "cp1", "node-0")))
	m.media("EjectMedia", nil)
	m.eventually("nothing is left over", func() bool { return slices.Equal(objects, leftovers(m.t, cluster, "cp1")) })
	m.reset("ForceRestart")
	m.eventually("the disk is booted", func() bool { return slices.Contains(boots(guestLog(m, cluster, log)), "root") })
	require.Equal(m.t, []string{"kubevirt-redfish-cd", "root"}, boots(guestLog(m, cluster, log)))
	after := vmOf(m.t, virt, "cp1", "node-0").Spec.Template.Spec
	require.Equal(m.t, before.Spec.Template.Spec.Volumes, after.Volumes)
	require.Equal(m.t, before.Spec.Template.Spec.Domain.RebootPolicy, after.Domain.RebootPolicy)
}

// runsImporter is what the importer's image does in a pod.
func runsImporter(ctx context.Context, c sim.Container) (int, string) {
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

func (m *Mortal) boot(target, enabled string) {
	m.t.Helper()
	override := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": target, "BootSourceOverrideEnabled": enabled}}
	answer := m.Do(http.MethodPatch, subject, override)
	require.Equal(m.t, http.StatusOK, answer.Status, answer.Text)
}

// publishes serves an image that the guest takes for the content.
func publishes(t testing.TB, content string) map[string]any {
	t.Helper()
	image := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "GUEST-CONTENT "+content+"\n"+strings.Repeat("\x00", 64<<10))
	}))
	t.Cleanup(image.Close)
	return map[string]any{"Image": image.URL + "/a.iso"}
}

// deploy is Ironic's: the installer ends the machine from inside, which is to stay off then.
func deploy(m *Mortal, cluster *sim.Server) {
	client := virtOf(m.t, cluster)
	stays := []byte(`{"metadata":{"annotations":{"` + markers.RunStrategy + `":"RerunOnFailure"}}}`)
	_, err := client.KubevirtV1().VirtualMachines("cp1").Patch(m.t.Context(), "node-0", types.MergePatchType, stays, metav1.PatchOptions{})
	require.NoError(m.t, err)
	objects, log := leftovers(m.t, cluster, "cp1"), guestLog(m, cluster, "")
	m.reset("ForceOff")
	m.power("Off")
	m.media("EjectMedia", nil)
	m.media("InsertMedia", publishes(m.t, "installer after=1s then=poweroff"))
	m.boot("Cd", "Once")
	m.reset("On")
	m.eventually("the installer is booted", func() bool { return len(boots(guestLog(m, cluster, log))) > 0 })
	m.power("Off")
	m.Becomes(subject, func(body map[string]any) bool {
		return body["Boot"].(map[string]any)["BootSourceOverrideEnabled"] == "Disabled"
	})
	m.media("EjectMedia", nil)
	m.boot("Hdd", "Continuous")
	m.reset("On")
	m.power("On")
	m.eventually("the disk is booted", func() bool { return len(boots(guestLog(m, cluster, log))) > 1 })
	require.Equal(m.t, []string{"kubevirt-redfish-cd", "root"}, boots(guestLog(m, cluster, log)))
	m.eventually("nothing is left over", func() bool { return slices.Equal(objects, leftovers(m.t, cluster, "cp1")) })
}

// live boots an ISO at each start until it is ejected. A client that repeats a restart gets another one.
func live(m *Mortal, cluster *sim.Server) {
	objects, log := leftovers(m.t, cluster, "cp1"), guestLog(m, cluster, "")
	from := func() []string { return slices.Compact(boots(guestLog(m, cluster, log))) }
	m.reset("ForceOff")
	m.power("Off")
	m.media("InsertMedia", publishes(m.t, "live"))
	m.boot("Cd", "Continuous")
	m.reset("On")
	m.eventually("the ISO is booted", func() bool { return len(from()) > 0 })
	m.power("On")
	m.reset("ForceRestart")
	m.power("On")
	m.media("EjectMedia", nil)
	m.boot("None", "Disabled")
	m.reset("ForceRestart")
	m.eventually("the disk is booted", func() bool { return slices.Contains(from(), "root") })
	require.Equal(m.t, []string{"kubevirt-redfish-cd", "root"}, from())
	m.eventually("nothing is left over", func() bool { return slices.Equal(objects, leftovers(m.t, cluster, "cp1")) })
}

// network boots the network once, and the disk after a reboot from inside.
func network(m *Mortal, cluster *sim.Server) {
	client := virtOf(m.t, cluster)
	serves := []byte(`{"spec":{"template":{"metadata":{"annotations":{"` + guest.KeyContentOf + `machine":"live"}}}}}`)
	before, err := client.KubevirtV1().VirtualMachines("cp1").Patch(m.t.Context(), "node-0", types.MergePatchType, serves, metav1.PatchOptions{})
	require.NoError(m.t, err)
	log := guestLog(m, cluster, "")
	m.reset("ForceOff")
	m.power("Off")
	m.boot("Pxe", "Once")
	m.reset("On")
	m.Becomes(subject, func(body map[string]any) bool {
		return body["PowerState"] == "On" && body["Boot"].(map[string]any)["BootSourceOverrideEnabled"] == "Disabled"
	})
	m.eventually("the definition is given back", func() bool { return !terminates(vmOf(m.t, client, "cp1", "node-0")) })
	m.diskFollows(cluster, log, "machine")
	require.Equal(m.t, before.Spec.Template, vmOf(m.t, client, "cp1", "node-0").Spec.Template)
}

// gatesOff reports whether the cluster has neither rebootPolicy nor live media.
func gatesOff(t testing.TB, cluster *sim.Server) bool {
	t.Helper()
	kv, err := virtOf(t, cluster).KubevirtV1().KubeVirts("kubevirt").Get(t.Context(), "kubevirt", metav1.GetOptions{})
	require.NoError(t, err)
	config := kv.Spec.Configuration.DeveloperConfiguration
	return config != nil && len(config.DisabledFeatureGates) > 0
}

// diskFollows requires that the device was booted once, and that the disk is next: after a reboot from inside, or with
// the gates off after a power cycle.
func (m *Mortal) diskFollows(cluster *sim.Server, log, device string) {
	m.t.Helper()
	m.eventually("the device is booted", func() bool { return len(boots(guestLog(m, cluster, log))) > 0 })
	if gatesOff(m.t, cluster) {
		m.reset("ForceOff")
		m.reset("On")
	} else {
		reboot := []byte(`{"metadata":{"annotations":{"` + guest.KeyDo + `":"reboot"}}}`)
		_, err := virtOf(m.t, cluster).KubevirtV1().VirtualMachineInstances("cp1").Patch(m.t.Context(), "node-0", types.MergePatchType, reboot, metav1.PatchOptions{})
		require.NoError(m.t, err)
	}
	m.eventually("it boots again", func() bool { return len(boots(guestLog(m, cluster, log))) > 1 })
	require.Equal(m.t, []string{device, "root"}, boots(guestLog(m, cluster, log)))
}

// rebuilt inserts a URL again that holds something new by now, which is what boots.
func rebuilt(m *Mortal, cluster *sim.Server) {
	image, objects := serveISO(m.t), leftovers(m.t, cluster, "cp1")
	medium := map[string]any{"Image": image.URL + "/agent.iso"}
	m.reset("ForceOff")
	m.power("Off")
	log := guestLog(m, cluster, "")
	image.publish("data") // which does not boot
	m.media("InsertMedia", medium)
	m.Becomes(subject+"/VirtualMedia/Cd", func(body map[string]any) bool { return body["Status"].(map[string]any)["State"] == "Enabled" })
	image.publish("live")
	m.media("InsertMedia", medium)
	m.boot("Cd", "Once")
	m.reset("On")
	m.eventually("it boots", func() bool { return len(boots(guestLog(m, cluster, log))) > 0 })
	require.Equal(m.t, []string{"kubevirt-redfish-cd"}, boots(guestLog(m, cluster, log)))
	m.reset("ForceOff")
	m.media("EjectMedia", nil)
	m.eventually("nothing is left over", func() bool { return slices.Equal(objects, leftovers(m.t, cluster, "cp1")) })
}

// share is an image that two machines use together: the first to eject leaves it to the other.
func share(m *Mortal, cluster *sim.Server) {
	image := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "agent.iso", time.Unix(1_700_000_000, 0), strings.NewReader("GUEST-CONTENT live\n"+strings.Repeat("\x00", 64<<10)))
	}))
	m.t.Cleanup(image.Close)
	objects := leftovers(m.t, cluster, "cp1")
	drive := func(n int) string { return fmt.Sprintf("/redfish/v1/Systems/cp1.node-%d/VirtualMedia/Cd", n) }
	act := func(n int, action string, body any) {
		answer := m.Do(http.MethodPost, drive(n)+"/Actions/VirtualMedia."+action, body)
		require.Less(m.t, answer.Status, http.StatusMultipleChoices, answer.Text)
	}
	enabled := func(body map[string]any) bool {
		status := body["Status"].(map[string]any)
		return body["Inserted"] == true && status["State"] == "Enabled" && status["Health"] == "OK"
	}
	for n := range 2 {
		act(n, "InsertMedia", map[string]any{"Image": image.URL + "/agent.iso"})
	}
	for n := range 2 {
		m.Becomes(drive(n), enabled)
	}
	if sharesMedium(m.t, cluster, "node-0") && sharesMedium(m.t, cluster, "node-1") { // not when the source answered too late
		m.eventually("they use one volume", func() bool { return usersOfVolumes(m.t, cluster) == "2" })
	}
	act(0, "EjectMedia", nil)
	m.Becomes(drive(1), enabled)
	m.eventually("one machine uses it", func() bool {
		return strings.Trim(usersOfVolumes(m.t, cluster), "1") == "" && len(leftovers(m.t, cluster, "cp1")) == len(objects)+2
	})
	m.Becomes(drive(1), enabled)
	act(1, "EjectMedia", nil)
	m.eventually("nothing is left over", func() bool { return slices.Equal(objects, leftovers(m.t, cluster, "cp1")) })
}

// sharesMedium reports whether the medium of a machine's CD drive is in a volume that others may use.
func sharesMedium(t testing.TB, cluster *sim.Server, name string) bool {
	t.Helper()
	return strings.Contains(vmOf(t, virtOf(t, cluster), "cp1", name).Annotations[markers.MediaCd], `"shared":1`)
}

// usersOfVolumes are how many machines use each volume that can be shared.
func usersOfVolumes(t testing.TB, cluster *sim.Server) string {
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

// insertAndEject is an insertion into the machine, which runs or is off and then powered on, and its end.
func insertAndEject(m *Mortal, cluster *sim.Server, power bool) {
	s := serveImages(m.t)
	client := virtOf(m.t, cluster)
	before := vmOf(m.t, client, "cp1", "node-0")
	cd := cdOf("cp1.node-0")
	if power {
		m.reset("ForceOff")
		m.power("Off")
	}
	a := m.Do(http.MethodPost, cd+"/Actions/VirtualMedia.InsertMedia", map[string]any{"Image": s.URL + "/a.iso"})
	require.Contains(m.t, []int{http.StatusAccepted, http.StatusNoContent}, a.Status, a.Text)
	if power {
		m.reset("On")
		m.power("On")
	}
	m.Becomes(cd, func(body map[string]any) bool { return body["Status"].(map[string]any)["State"] == "Enabled" })
	a = m.Do(http.MethodPost, cd+"/Actions/VirtualMedia.EjectMedia", map[string]any{})
	require.Equal(m.t, http.StatusNoContent, a.Status, a.Text)
	m.Becomes(cd, func(body map[string]any) bool { return body["Inserted"] == false })
	poll.Until(m.t, func() bool { m.alive(); return len(leftovers(m.t, cluster, "cp1")) == 6 }, patience, 10*time.Millisecond)
	vm := vmOf(m.t, client, "cp1", "node-0")
	require.Equal(m.t, before.Spec.Template.Spec.Volumes, vm.Spec.Template.Spec.Volumes)
}

// stories are told with a kill at each of their points.
var stories = map[string]story{
	"off, and on while it shuts down": func(m *Mortal, cluster *sim.Server) {
		client := virtOf(m.t, cluster)
		before, instance := vmOf(m.t, client, "cp1", "node-0"), vmiUID(m.t, client, "cp1", "node-0")
		m.reset("GracefulShutdown")
		m.reset("On")
		settledOn(m, cluster, before, instance)
	},
	"restart by force": func(m *Mortal, cluster *sim.Server) {
		client := virtOf(m.t, cluster)
		before, instance := vmOf(m.t, client, "cp1", "node-0"), vmiUID(m.t, client, "cp1", "node-0")
		m.reset("ForceOff")
		m.reset("ForceRestart")
		settledOn(m, cluster, before, instance)
	},
	"reinstalled from an ISO":                  reinstall,
	"deployed by Ironic":                       deploy,
	"an ISO for two machines":                  share,
	"a rebuilt ISO":                            rebuilt,
	"a live ISO":                               live,
	"insert into a running machine, and eject": func(m *Mortal, cluster *sim.Server) { insertAndEject(m, cluster, false) },
	"insert, on, and eject":                    func(m *Mortal, cluster *sim.Server) { insertAndEject(m, cluster, true) },
	"booted from the network":                  network,
	"installed from an ISO that the earlier product was about to import": succeed,
	"reinstalled from an ISO of our importer":                            reinstallUnverified,
	"off, on and off again": func(m *Mortal, cluster *sim.Server) {
		m.reset("GracefulShutdown")
		m.reset("On")
		m.reset("ForceOff")
		m.power("Off")
		require.Equal(m.t, virtv1.RunStrategyHalted, *vmOf(m.t, virtOf(m.t, cluster), "cp1", "node-0").Spec.RunStrategy)
	},
}

// Whenever the product is killed, its next life ends what had begun, and what a client repeats does no harm.
func TestAKillAtAnyPointLosesNothing(t *testing.T) {
	t.Parallel()
	run := func(name string, tell story, gates map[string]bool) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			points := tellWithKill(t, tell, gates, 0)
			require.Greater(t, points, 5)
			if testing.Short() && !slices.Contains(shortCrashScenarios, name) {
				return
			}
			for at := 1; at <= points; at += stride() {
				t.Run(fmt.Sprintf("point %d of %d", at, points), func(t *testing.T) {
					t.Parallel()
					tellWithKill(t, tell, gates, at)
				})
			}
		})
	}
	for name, tell := range stories {
		run(name, tell, nil)
	}
	for _, name := range []string{"deployed by Ironic", "a live ISO", "a rebuilt ISO", "reinstalled from an ISO", "booted from the network"} {
		run(name+", gates off", stories[name], bothGates["gates off"])
	}
}

// shortCrashScenarios get crashes under -short too. The other scenarios then run once, without a crash.
var shortCrashScenarios = []string{"off, and on while it shuts down", "reinstalled from an ISO"}

// stride is the distance between the crash points that are tested.
func stride() int { return tier.Size(4, 1) }

// tellWithKill returns the number of points that the story had.
func tellWithKill(t *testing.T, tell story, gates map[string]bool, at int) int {
	t.Helper()
	cluster, err := sim.Start(t.Context(), sim.Options{
		Fleet: sim.DefaultFleet(), Delays: &sim.Delays{Shutdown: 200 * time.Millisecond}, CDI: "1.65", Program: runsImporter, Gates: gates,
	})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	m := StartMortal(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}, TakeOverAfter: 50 * time.Millisecond,
		Media: kubevirt.MediaOptions{Share: true, AccessMode: "ReadWriteMany", Importer: kubevirt.ImporterOptions{Image: "kubevirt-redfish"}},
	}, at)
	m.power("On")
	tell(m, cluster)
	return m.Points()
}
