package clients

import (
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// These match the files in testdata.
const (
	namespace  = "lab"
	systemID   = "lab.node"
	systemPath = "/Systems/" + systemID
	systemURI  = "/redfish/v1" + systemPath
	username   = "admin"
	password   = "correct-horse"
)

// machine is a VM in a simulated cluster of its own, with a running server. On a lab, cluster is nil.
type machine struct {
	replica
	name    string
	cluster *sim.Server
	kube    kubernetes.Interface
	virt    kubevirtclient.Interface
}

// replica is a running server. Its client is logged in as the administrator.
type replica struct{ harness.Server }

type vmOption func(*virtv1.VirtualMachine)

func runStrategy(strategy virtv1.VirtualMachineRunStrategy) vmOption {
	return func(vm *virtv1.VirtualMachine) { vm.Spec.RunStrategy = &strategy }
}

var running = runStrategy(virtv1.RunStrategyAlways)

func ignoringACPI(vm *virtv1.VirtualMachine) {
	vm.Spec.Template.ObjectMeta.Annotations[guest.KeyIgnoreACPI] = "true"
}

// newMachine starts a cluster with testdata/vm.yaml, and a server. It makes the test parallel.
func newMachine(t *testing.T, options ...vmOption) *machine {
	t.Helper()
	t.Parallel()
	return startMachine(t, options...)
}

// startMachine is newMachine for a test that must not be parallel.
func startMachine(t testing.TB, options ...vmOption) *machine {
	t.Helper()
	clientsRoot(t)
	vm := &virtv1.VirtualMachine{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(readFile(t, "testdata/vm.yaml")), vm))
	for _, apply := range options {
		apply(vm)
	}
	// A VM that runs from the simulator's start has no entry in its boot log, so the run strategy is set later.
	strategy := *vm.Spec.RunStrategy
	runStrategy(virtv1.RunStrategyHalted)(vm)
	own, err := sim.FleetOf(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}, vm)
	require.NoError(t, err)
	rest, err := sim.ParseFleet(strings.NewReader(readFile(t, "testdata/fleet.yaml")))
	require.NoError(t, err)
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: own.Add(rest)})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	m := &machine{
		name: vm.Name, cluster: cluster,
		kube: kubernetes.NewForConfigOrDie(cluster.RESTConfig()), virt: kubevirtclient.NewForConfigOrDie(cluster.RESTConfig()),
	}
	patch := toJSON(t, object{"spec": object{"runStrategy": strategy}})
	_, err = m.virt.KubevirtV1().VirtualMachines(namespace).Patch(t.Context(), m.name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
	if strategy == virtv1.RunStrategyAlways || strategy == virtv1.RunStrategyRerunOnFailure {
		m.waitBoots(t, "root")
	}
	m.replica = m.serve(t, cluster.URL())
	return m
}

// serve starts a replica that reaches the cluster at apiURL.
func (m *machine) serve(t testing.TB, apiURL string, env ...string) replica {
	t.Helper()
	api := m.cluster.RESTConfig()
	api.Host = apiURL
	return serveCluster(t, harness.Product(t), harness.KubeconfigFile(t, api), env...)
}

// withImageSettings replaces the server with one that has the section datavolume of the chart's values.
func (m *machine) withImageSettings(t *testing.T, file examplevalues.File) *machine {
	t.Helper()
	var values struct{ Config struct{ DataVolume object } }
	require.NoError(t, yaml.Unmarshal([]byte(file), &values))
	var config object
	require.NoError(t, yaml.Unmarshal([]byte(readFile(t, "testdata/config.yaml")), &config))
	maps.Copy(config["datavolume"].(object), values.Config.DataVolume)
	m.Terminate(t)
	m.replica = asAdministrator(harness.Product(t).Serve(t, nil, "--namespace", namespace,
		"--config", harness.File(t, toJSON(t, config)), "--kubeconfig", harness.KubeconfigFile(t, m.cluster.RESTConfig())))
	return m
}

func serveCluster(t testing.TB, program harness.Program, kubeconfig string, env ...string) replica {
	t.Helper()
	return asAdministrator(program.Serve(t, env, serveFlags(t, kubeconfig)...))
}

func serveFlags(t testing.TB, kubeconfig string) []string {
	t.Helper()
	return []string{"--namespace", namespace, "--config", harness.File(t, readFile(t, "testdata/config.yaml")), "--kubeconfig", kubeconfig}
}

func asAdministrator(server harness.Server) replica {
	server.Client = server.As(username, password)
	return replica{server}
}

// address returns HOST:PORT.
func (r replica) address() string { return strings.TrimPrefix(r.URL, "https://") }

// get reads a resource below the service root, without any of the clients.
func (r replica) get(t *testing.T, path string) document {
	t.Helper()
	return parse(t, r.Get(t, "/redfish/v1"+path).Text)
}

// reset prepares a power state, without any of the clients.
func (r replica) reset(t *testing.T, resetType string) {
	t.Helper()
	response := r.Do(t, "POST "+systemURI+"/Actions/ComputerSystem.Reset", object{"ResetType": resetType})
	require.Equal(t, http.StatusNoContent, response.Status, response.Text)
}

// resets returns the reset types that clients have sent.
func (r replica) resets() (sent []any) {
	for _, record := range r.Log.Records("audit") {
		if resetType, ok := record["reset"]; ok {
			sent = append(sent, resetType)
		}
	}
	return sent
}

func (m *machine) vm(t *testing.T) *virtv1.VirtualMachine {
	t.Helper()
	vm, err := m.virt.KubevirtV1().VirtualMachines(namespace).Get(t.Context(), m.name, metav1.GetOptions{})
	require.NoError(t, err)
	return vm
}

// vmi returns nil if there is no VMI or it has ended.
func (m *machine) vmi(t testing.TB) *virtv1.VirtualMachineInstance {
	t.Helper()
	vmi, err := m.virt.KubevirtV1().VirtualMachineInstances(namespace).Get(t.Context(), m.name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) || err == nil && vmi.IsFinal() {
		return nil
	}
	require.NoError(t, err)
	return vmi
}

// requireOff does not wait: a client that has reported "off" must already be right.
func (m *machine) requireOff(t *testing.T) {
	t.Helper()
	if vmi := m.vmi(t); vmi != nil {
		require.Failf(t, "the VM is not off", "its VMI is %s; guest log:\n%s", vmi.Status.Phase, m.guestLog(t))
	}
}

func (m *machine) waitOff(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool { return m.vmi(t) == nil && m.get(t, systemPath).at("PowerState") == "Off" }, "the VM does not stop")
}

// requireRunning requires that the first VMI still runs.
func (m *machine) requireRunning(t *testing.T) {
	t.Helper()
	m.waitBoots(t, "root")
	require.NotContains(t, m.guestLog(t), " end=")
}

func (m *machine) guestLog(t testing.TB) string {
	t.Helper()
	log, err := m.kube.CoreV1().ConfigMaps(namespace).Get(t.Context(), guest.Log(m.name), metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return ""
	}
	require.NoError(t, err)
	return log.Data[guest.LogField]
}

var bootEntry = regexp.MustCompile(`boot=\d+ from=(\S+)`)

// boots returns the device of each boot so far: "root", "nic" or "cd".
func (m *machine) boots(t testing.TB) (devices []string) {
	t.Helper()
	for _, entry := range bootEntry.FindAllStringSubmatch(m.guestLog(t), -1) {
		devices = append(devices, strings.Replace(entry[1], markers.CdDisk, "cd", 1))
	}
	return devices
}

// waitBoots requires the whole boot history, and waits until the VMI of the last boot is Running.
func (m *machine) waitBoots(t testing.TB, devices ...string) {
	t.Helper()
	harness.Eventually(t, func() bool { return len(m.boots(t)) >= len(devices) }, "the guest does not boot %v", devices)
	require.Equal(t, devices, m.boots(t), m.guestLog(t))
	harness.Eventually(t, func() bool { vmi := m.vmi(t); return vmi != nil && vmi.IsRunning() }, "the VMI does not run")
}

// requireCleanShutdown requires that the guest of the last VMI to end was given the time to shut down.
func (m *machine) requireCleanShutdown(t *testing.T) {
	t.Helper()
	log := m.guestLog(t)
	require.Contains(t, log[max(0, strings.LastIndex(log, " end=")):], `why="guest shut down"`, log)
}

// waitEjected waits until the VM has only its root volume and no imported image is left.
func (m *machine) waitEjected(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool {
		claims, err := m.kube.CoreV1().PersistentVolumeClaims(namespace).List(t.Context(), metav1.ListOptions{})
		require.NoError(t, err)
		return len(claims.Items) == 1 && len(m.vm(t).Spec.Template.Spec.Volumes) == 1
	}, "the image is not removed")
}

// requireStored requires a value on the VM, and that a new replica reports it as a property of the system.
func (m *machine) requireStored(t *testing.T, property, value string) {
	t.Helper()
	require.Contains(t, toJSON(t, m.vm(t)), value)
	require.Equal(t, value, m.serve(t, m.cluster.URL()).get(t, systemPath).at(property))
}

func annotationPatch(key, value string) []byte {
	return fmt.Appendf(nil, `{"metadata": {"annotations": {%q: %q}}}`, key, value)
}

// loseNode makes the VMI's node stop responding, and returns a function that brings it back.
func (m *machine) loseNode(t *testing.T) (restore func()) {
	t.Helper()
	node := m.vmi(t).Status.NodeName
	setDown := func(value string) {
		_, err := m.kube.CoreV1().Nodes().Patch(t.Context(), node, types.MergePatchType, annotationPatch(guest.KeyNodeDown, value), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	setDown("true")
	harness.Eventually(t, func() bool { return m.get(t, systemPath).at("Status", "Health") == "Critical" }, "the lost node is not reported")
	return func() { setDown("false") }
}

// serveISO returns the URL of an image whose guest behaves as content says; see guest.ParseContent.
func serveISO(t *testing.T, content string) string {
	t.Helper()
	return harness.Serve(t, harness.GuestImage(content).Padded(64<<10)).URL + "/boot.iso"
}
