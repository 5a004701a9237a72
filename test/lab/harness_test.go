package lab_test

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/kube"
)

// suite is the shared lab: the one at LAB_KUBECONFIG, or one that TestMain starts.
var suite struct {
	kubeconfig string
	programs   string // empty for an external lab
}

func TestMain(m *testing.M) { os.Exit(run(m)) }

func run(m *testing.M) int {
	flag.Parse()
	_ = flag.Set("test.parallel", "8") // the tests mostly wait
	suite.kubeconfig = os.Getenv("LAB_KUBECONFIG")
	if suite.kubeconfig != "" || testing.Short() {
		return m.Run()
	}
	state, err := os.MkdirTemp("", "lab-test-")
	if err == nil {
		err = startSuite(state)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "start the lab:", err)
		return 1
	}
	code := m.Run()
	if err := lab.Down(state, true); err != nil {
		fmt.Fprintln(os.Stderr, "stop the lab:", err)
		return 1
	}
	if code == 0 {
		_ = os.RemoveAll(state)
	} else {
		fmt.Fprintln(os.Stderr, "logs are in", state)
	}
	return code
}

func startSuite(state string) error {
	cache, err := lab.DefaultCache()
	if err != nil {
		return err
	}
	ctx := context.Background() // there is no test yet
	built, err := lab.Build(ctx, "programs", cache, os.Stderr)
	if err != nil {
		return err
	}
	o := lab.DefaultOptions()
	o.State = state
	suite.programs = built.Dir
	suite.kubeconfig, err = lab.Up(ctx, built.Dir, o)
	return err
}

// requireOwnLab skips a test that would disrupt other users of an external lab.
func requireOwnLab(t *testing.T) {
	t.Helper()
	if suite.programs == "" {
		t.Skip("needs a dedicated lab: unset LAB_KUBECONFIG and run without -short")
	}
}

// testNamespace is a per-test namespace that is deleted on cleanup.
type testNamespace struct {
	*testing.T
	*kube.Client
	name string
}

func newNamespace(t *testing.T) testNamespace {
	t.Helper()
	if suite.kubeconfig == "" {
		t.Skip("needs a lab: set LAB_KUBECONFIG or run without -short")
	}
	return newNamespaceIn(t, suite.kubeconfig)
}

func newNamespaceIn(t *testing.T, kubeconfig string) testNamespace {
	t.Helper()
	config, err := kube.ReadConfig(kubeconfig)
	require.NoError(t, err)
	client, err := kube.New(config)
	require.NoError(t, err)
	var created kube.Object
	_, err = client.Do(t.Context(), http.MethodPost, "/api/v1/namespaces", kube.Object{"metadata": map[string]any{"generateName": "test-"}}, &created)
	require.NoError(t, err)
	s := testNamespace{T: t, Client: client, name: created.Text("metadata", "name")}
	t.Cleanup(func() {
		_, err := client.Do(context.Background(), http.MethodDelete, "/api/v1/namespaces/"+s.name, nil, nil)
		require.NoError(t, err)
	})
	return s
}

const (
	vms, vmis = "virtualmachines", "virtualmachineinstances"

	core         = "/api/v1"
	kubevirt     = "/apis/kubevirt.io/v1"
	subresources = "/apis/subresources.kubevirt.io/v1"
	cdi          = "/apis/cdi.kubevirt.io/v1beta1"
	guestPrefix  = "guest.kubevirt-redfish.io/"
)

func (s testNamespace) path(group, kind, name string) string {
	return strings.TrimSuffix(fmt.Sprintf("%s/namespaces/%s/%s/%s", group, s.name, kind, name), "/")
}

// get returns nil if the object does not exist.
func (s testNamespace) get(group, kind, name string) kube.Object {
	s.Helper()
	var o kube.Object
	code, err := s.Do(s.Context(), http.MethodGet, s.path(group, kind, name), nil, &o)
	if code == http.StatusNotFound {
		return nil
	}
	require.NoError(s, err)
	return o
}

func (s testNamespace) vm(name string) kube.Object {
	s.Helper()
	return s.get(kubevirt, "virtualmachines", name)
}
func (s testNamespace) vmi(name string) kube.Object {
	s.Helper()
	return s.get(kubevirt, "virtualmachineinstances", name)
}

func (s testNamespace) create(group, kind string, o kube.Object) {
	s.Helper()
	_, err := s.Do(s.Context(), http.MethodPost, s.path(group, kind, ""), o, nil)
	require.NoError(s, err)
}

func (s testNamespace) patch(group, kind, name string, patch kube.Object) {
	s.Helper()
	require.NoError(s, s.Patch(s.Context(), s.path(group, kind, name), patch, nil))
}

// annotate sets a guest annotation on a VMI. A nil value removes it.
func (s testNamespace) annotate(vmi, key string, value any) {
	s.Helper()
	s.patch(kubevirt, "virtualmachineinstances", vmi, kube.Object{"metadata": map[string]any{"annotations": map[string]any{guestPrefix + key: value}}})
}

func guestAnnotation(o kube.Object, key string) string {
	return o.Text("metadata", "annotations", guestPrefix+key)
}

func uid(o kube.Object) string { return o.Text("metadata", "uid") }

// conditionStatus returns "True", "False" or "".
func conditionStatus(o kube.Object, kind string) string { return condition(o, kind).Text("status") }

func condition(o kube.Object, kind string) kube.Object {
	status, _ := o["status"].(map[string]any)
	list, _ := status["conditions"].([]any)
	for _, c := range list {
		if c := kube.Object(c.(map[string]any)); c.Text("type") == kind {
			return c
		}
	}
	return nil
}

const waitTimeout = 2 * time.Minute // generous; most waits take about a second

// eventually polls until got returns want.
func (s testNamespace) eventually(description, want string, got func() string) {
	s.Helper()
	tick := time.NewTicker(250 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(waitTimeout); ; <-tick.C {
		last := got()
		if last == want {
			return
		}
		if time.Now().After(deadline) {
			require.Equal(s, want, last, description)
		}
	}
}

// vmSpec describes a VM with runStrategy Always. The zero value has a container disk.
type vmSpec struct {
	disk        string // DataVolume; empty: a container disk
	cd          string // DataVolume in a hotpluggable tray; "empty" for an empty tray
	cdFirst     bool   // boot the CD before the disk
	reboot      string // rebootPolicy
	grace       int    // termination grace period in seconds; default 60
	annotations map[string]string
}

func (m vmSpec) object(name string) kube.Object {
	diskOrder, cdOrder := 1, 2
	if m.cdFirst {
		diskOrder, cdOrder = 2, 1
	}
	disks := []any{map[string]any{"name": "root", "bootOrder": diskOrder, "disk": map[string]any{"bus": "virtio"}}}
	volumes := []any{map[string]any{"name": "root", "containerDisk": map[string]any{"image": "lab.invalid/disk:1"}}}
	if m.disk != "" {
		volumes = []any{map[string]any{"name": "root", "dataVolume": map[string]any{"name": m.disk}}}
	}
	if m.cd != "" {
		disks = append(disks, map[string]any{"name": "cd", "bootOrder": cdOrder, "cdrom": map[string]any{"bus": "sata"}})
	}
	if m.cd != "" && m.cd != "empty" {
		volumes = append(volumes, cdVolume(m.cd))
	}
	grace := m.grace
	if grace == 0 {
		grace = 60
	}
	domain := map[string]any{"memory": map[string]any{"guest": "64Mi"}, "devices": map[string]any{
		"disks": disks, "interfaces": []any{map[string]any{"name": "default", "masquerade": map[string]any{}}},
	}}
	if m.reboot != "" {
		domain["rebootPolicy"] = m.reboot
	}
	annotations := map[string]any{}
	for k, v := range m.annotations {
		annotations[guestPrefix+k] = v
	}
	spec := map[string]any{
		"evictionStrategy": "None", "terminationGracePeriodSeconds": grace,
		"domain": domain, "networks": []any{map[string]any{"name": "default", "pod": map[string]any{}}}, "volumes": volumes,
	}
	return kube.Object{
		"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachine", "metadata": map[string]any{"name": name},
		"spec": map[string]any{"runStrategy": "Always", "template": map[string]any{"metadata": map[string]any{"annotations": annotations}, "spec": spec}},
	}
}

func cdVolume(dataVolume string) map[string]any {
	return map[string]any{"name": "cd", "dataVolume": map[string]any{"name": dataVolume, "hotpluggable": true}}
}

func (s testNamespace) createVM(name string, m vmSpec) {
	s.Helper()
	s.create(kubevirt, "virtualmachines", m.object(name))
}

// waitRunning waits for a VMI in phase Running.
func (s testNamespace) waitRunning(name string) kube.Object {
	s.Helper()
	s.eventually(name+" runs", "Running", func() string { return s.vmi(name).Text("status", "phase") })
	return s.vmi(name)
}

func (s testNamespace) waitBootedFrom(name, want string) {
	s.Helper()
	s.eventually(name+" boots", want, func() string { return guestAnnotation(s.vmi(name), "booted-from") })
}

// guestLog returns the log of all VMIs with this name.
func (s testNamespace) guestLog(name string) string {
	s.Helper()
	return s.get(core, "configmaps", "guest-log-"+name).Text("data", "log")
}
