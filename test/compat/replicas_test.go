package compat

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// For the minute of a rolling update, a released replica and a new one take turns with the requests, and both do background
// work. Nothing is promised about a released replica that runs alone afterwards.
func TestReleasedReplicaDoesNoHarmDuringAnUpgrade(t *testing.T) {
	tier.Full(t, "builds the baseline from the Git history")
	t.Parallel()
	_, program := harness.Release(t, harness.Baseline)
	for name, first := range map[string]int{"the release begins": 0, "the new replica begins": 1} {
		t.Run(name, func(t *testing.T) {
			u := startRollingUpdate(t, program)
			u.turn = first
			u.installFromCD()
			u.installFromNetwork()
			u.requireNoTraces()
		})
	}
	t.Run("logins", func(t *testing.T) {
		u := startRollingUpdate(t, program, "--namespace", "cp1")
		u.checkCreatedAccounts()
		u.checkMember()
	})
}

// rollingUpdate is a simulated cluster with two replicas, which manage the VM cp1/node-0.
type rollingUpdate struct {
	*testing.T
	released, current harness.Client

	turn     int
	kube     kubernetes.Interface
	virt     kubevirtclient.Interface
	original *virtv1.VirtualMachineInstanceTemplateSpec
}

const rollingUpdateConfig = `
system_id_convention: enhanced
chassis: [{name: cp1, namespace: cp1}]
authentication: {users: [{username: admin, password: admin-password, role: Administrator, chassis: ["*"]}]}
datavolume: {sources: {networks: [127.0.0.1/32]}}`

func startRollingUpdate(t *testing.T, released harness.Program, flags ...string) *rollingUpdate {
	t.Helper()
	// Without empty trays, an eject restores the whole template.
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: sim.DefaultFleet(), Delays: &sim.Delays{}, Gates: map[string]bool{"DeclarativeHotplugVolumes": false}})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	u := &rollingUpdate{T: t, kube: kubernetes.NewForConfigOrDie(cluster.RESTConfig())}
	u.virt, err = kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	u.original = u.vm().Spec.Template
	args := append([]string{"--config", harness.File(t, rollingUpdateConfig), "--kubeconfig", harness.KubeconfigFile(t, cluster.RESTConfig())}, flags...)
	u.released = released.Serve(t, nil, args...).KeepAlive(t)
	u.current = harness.Product(t).Serve(t, nil, args...).KeepAlive(t)
	return u
}

func (u *rollingUpdate) vm() *virtv1.VirtualMachine {
	vm, err := u.virt.KubevirtV1().VirtualMachines("cp1").Get(u.Context(), "node-0", metav1.GetOptions{})
	require.NoError(u.T, err)
	return vm
}

// request goes to the replica whose turn it is.
func (u *rollingUpdate) request(method, path string, body any) {
	u.Helper()
	const system = "/redfish/v1/Systems/cp1.node-0"
	replica := [...]harness.Client{u.released, u.current}[u.turn%2]
	response := replica.With(admin).Do(u.T, method+" "+system+path, body)
	require.Contains(u.T, []int{http.StatusOK, http.StatusAccepted, http.StatusNoContent}, response.Status, response.Text)
	u.turn++
}

func (u *rollingUpdate) override(enabled, target string) {
	u.request(http.MethodPatch, "", map[string]any{"Boot": map[string]string{"BootSourceOverrideEnabled": enabled, "BootSourceOverrideTarget": target}})
}

func (u *rollingUpdate) reset(resetType string) {
	u.request(http.MethodPost, "/Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType})
}

func (u *rollingUpdate) installFromCD() {
	image := harness.ServeImage(u.T, "live")
	u.request(http.MethodPost, "/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", map[string]string{"Image": image})
	u.override("Once", "Cd")
	u.reset("ForceRestart")
	u.requireOneBootFrom(func(vmi *virtv1.VirtualMachineInstance) bool {
		return vmi.Annotations[guest.KeyBootedFrom] == markers.CdDisk
	})
}

func (u *rollingUpdate) installFromNetwork() {
	u.override("Continuous", "Cd")
	u.override("Once", "Pxe")
	u.reset("ForceRestart")
	u.requireOneBootFrom(bootsNetworkFirst)
}

func bootsNetworkFirst(vmi *virtv1.VirtualMachineInstance) bool {
	return slices.ContainsFunc(vmi.Spec.Domain.Devices.Interfaces, func(n virtv1.Interface) bool { return n.BootOrder != nil && *n.BootOrder == 1 })
}

// requireOneBootFrom waits for the installer's VMI, reboots its guest, and requires that the disk boots then.
func (u *rollingUpdate) requireOneBootFrom(isInstaller func(*virtv1.VirtualMachineInstance) bool) {
	vmis := u.virt.KubevirtV1().VirtualMachineInstances("cp1")
	waitFor := func(what string, condition func(*virtv1.VirtualMachineInstance) bool) {
		harness.Eventually(u.T, func() bool {
			vmi, err := vmis.Get(u.Context(), "node-0", metav1.GetOptions{})
			return err == nil && vmi.Status.Phase == virtv1.Running && condition(vmi)
		}, what)
	}
	waitFor("the installer boots", isInstaller)
	harness.Eventually(u.T, func() bool { return u.vm().Spec.Template.Spec.Domain.RebootPolicy == nil }, "the override does not end")
	reboot := `{"metadata":{"annotations":{"` + guest.KeyDo + `":"reboot"}}}`
	_, err := vmis.Patch(u.Context(), "node-0", types.MergePatchType, []byte(reboot), metav1.PatchOptions{})
	require.NoError(u.T, err)
	waitFor("the disk boots", func(vmi *virtv1.VirtualMachineInstance) bool {
		return !bootsNetworkFirst(vmi) && vmi.Annotations[guest.KeyBootedFrom] == vmi.Spec.Domain.Devices.Disks[0].Name
	})
}

func (u *rollingUpdate) requireNoTraces() {
	u.request(http.MethodPost, "/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia", map[string]string{})
	requireEventually(u.T, u.original, func() any { return u.vm().Spec.Template }, "the template")
}
