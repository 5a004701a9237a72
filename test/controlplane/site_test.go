package controlplane

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestMain(m *testing.M) {
	ctrllog.SetLogger(logr.Discard())
	os.Exit(e2e.RunWithLab(m))
}

const (
	// patience is for what takes some seconds when nothing else runs.
	patience = 3 * time.Minute
	// spare is the fourth node, which takes only what tolerates its taint.
	spare          = "node-4"
	toleratesSpare = "placement: {tolerations: [{key: e2e-spare, operator: Exists}]}"
)

var hosts = []string{"node-1", "node-2", "node-3"}

// site is the lab as one test has it: the manifests applied, a namespace, and a controller that runs.
type site struct {
	testing.TB
	namespace  string
	kubeconfig string
	admin      *rest.Config
	client     client.WithWatch
	// gate is between the controller and the API server; guard is the address of its webhook.
	gate       *gate
	guard      string
	controller *e2e.Process
}

var installed sync.Once

func newSite(t testing.TB) *site {
	t.Helper()
	s := &site{TB: t, kubeconfig: e2e.LabKubeconfig(t)}
	installed.Do(func() {
		s.kubectl("delete", "-f", "../../manifests/base/controller/webhook.yaml", "--ignore-not-found").succeeds() // routed by an earlier run
		s.kubectl("apply", "-k", "../../manifests/base", "--warnings-as-errors").succeeds()
		s.kubectl("apply", "-f", "testdata/neighbours.yaml", "-f", "../../manifests/rbac/maintainer.yaml").succeeds()
		s.kubectl("wait", "--for=condition=Established", "--timeout=3m", "crd", "--all").succeeds()
	})
	var err error
	s.admin, err = clientcmd.BuildConfigFromFlags("", s.kubeconfig)
	require.NoError(t, err)
	s.admin.QPS = -1
	s.client, err = client.NewWithWatch(s.admin, client.Options{Scheme: hosting.Scheme()})
	require.NoError(t, err)
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "site-"}}
	require.NoError(t, s.client.Create(s.ctx(), namespace))
	s.namespace = namespace.Name
	t.Cleanup(s.clear)
	s.create(`{apiVersion: k8s.cni.cncf.io/v1, kind: NetworkAttachmentDefinition, metadata: {name: machines},
	  spec: {config: '{"cniVersion": "0.3.1", "name": "machines", "type": "bridge", "bridge": "br1"}'}}`)
	s.gate = s.newGate(markers.Product, "kubevirt-redfish-controller")
	s.guard = e2e.FreeAddress(t)
	s.route(s.guard)
	s.startController()
	return s
}

// ctx outlives the test, for its clean-up.
func (s *site) ctx() context.Context { return context.WithoutCancel(s.Context()) }

// in is the site for a subtest.
func (s *site) in(t *testing.T) *site {
	sub := *s
	sub.TB = t
	return &sub
}

// clear leaves the lab as it was. The controller has ended before.
func (s *site) clear() {
	if s.Failed() {
		s.Log(s.kubectl("get", "vcp,hm,vm", "-o", `jsonpath={range .items[*]}{.metadata.name} {.spec} {.status}{"\n"}{end}`).succeeds(), s.kubectl("get", "nodes,vm,vmi,pods,pdb,pvc", "-o", "wide").succeeds())
	}
	for _, kind := range []string{"HostMaintenanceList", "VirtualizedControlPlaneList"} {
		var list unstructured.UnstructuredList
		list.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
		require.NoError(s, s.client.List(s.ctx(), &list))
		for i := range list.Items {
			s.remove(&list.Items[i])
			require.NoError(s, client.IgnoreNotFound(s.client.Patch(s.ctx(), &list.Items[i], client.RawPatch(types.MergePatchType, s.json("metadata: {finalizers: null}")))))
		}
	}
	require.NoError(s, s.client.DeleteAllOf(s.ctx(), &kubevirtv1.VirtualMachine{}, client.InNamespace(s.namespace)))
	require.NoError(s, s.client.Delete(s.ctx(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: s.namespace}}))
	for _, name := range append([]string{spare}, hosts...) {
		s.patch(s.node(name), "{spec: {unschedulable: null}, metadata: {annotations: {%s: null, %s: null}}}", markers.CordonedBy, guest.KeyNodeDown)
	}
	s.eventually("the machines are gone", func() bool {
		var machines kubevirtv1.VirtualMachineList
		var instances kubevirtv1.VirtualMachineInstanceList
		s.list(&machines)
		var pods corev1.PodList
		s.list(&instances)
		s.list(&pods, client.MatchingFields{"status.phase": "Running"})
		return len(machines.Items)+len(instances.Items)+len(pods.Items) == 0
	})
}

// eventually asks on the test's own goroutine, so that the question may fail the test.
func (s *site) eventually(what string, is func() bool) {
	s.Helper()
	poll.Until(s, is, patience, 100*time.Millisecond, what)
}

// stays requires a condition to hold across the periodic reconciles of control planes and maintenances, which come
// after 5, 10 and 20 s.
func (s *site) stays(what string, is func() bool) {
	s.Helper()
	s.staysFor(22*time.Second, what, is)
}

func (s *site) staysFor(duration time.Duration, what string, is func() bool) {
	s.Helper()
	for end := time.Now().Add(duration); time.Now().Before(end); time.Sleep(200 * time.Millisecond) {
		require.True(s, is(), what)
	}
}

func (s *site) json(text string) []byte {
	s.Helper()
	raw, err := yaml.YAMLToJSON([]byte(strings.ReplaceAll(text, "\t", " ")))
	require.NoError(s, err, text)
	return raw
}

// try makes an object of YAML, in the test's namespace unless it names one.
func (s *site) try(text string, options ...client.CreateOption) (*unstructured.Unstructured, error) {
	s.Helper()
	var o unstructured.Unstructured
	require.NoError(s, o.UnmarshalJSON(s.json(text)))
	if o.GetNamespace() == "" {
		o.SetNamespace(s.namespace)
	}
	return &o, s.client.Create(s.ctx(), &o, append(options, client.FieldValidation("Strict"))...)
}

func (s *site) create(format string, args ...any) client.Object {
	s.Helper()
	o, err := s.try(fmt.Sprintf(format, args...))
	require.NoError(s, err)
	return o
}

// patch merges YAML into an object.
func (s *site) patch(o client.Object, format string, args ...any) {
	s.Helper()
	require.NoError(s, s.client.Patch(s.ctx(), o, client.RawPatch(types.MergePatchType, s.json(fmt.Sprintf(format, args...)))))
}

func (s *site) remove(o client.Object, options ...client.DeleteOption) {
	s.Helper()
	require.NoError(s, client.IgnoreNotFound(s.client.Delete(s.ctx(), o, options...)))
}

func (s *site) list(into client.ObjectList, options ...client.ListOption) {
	s.Helper()
	require.NoError(s, s.client.List(s.ctx(), into, append(options, client.InNamespace(s.namespace))...))
}

// get is the object of that name; one without a name when there is none.
func get[T any, P interface {
	*T
	client.Object
}](s *site, name string) P {
	s.Helper()
	o := P(new(T))
	require.NoError(s, client.IgnoreNotFound(s.client.Get(s.ctx(), client.ObjectKey{Namespace: s.namespace, Name: name}, o)))
	return o
}

func (s *site) node(name string) *corev1.Node { return get[corev1.Node](s, name) }

func (s *site) vm(name string) *kubevirtv1.VirtualMachine {
	return get[kubevirtv1.VirtualMachine](s, name)
}

func (s *site) vmi(name string) *kubevirtv1.VirtualMachineInstance {
	return get[kubevirtv1.VirtualMachineInstance](s, name)
}

// kubectl is one that runs, as the administrator in the test's namespace.
type kubectl struct {
	testing.TB
	output e2e.Log
	wait   func() error
}

func (s *site) kubectl(args ...string) *kubectl {
	s.Helper()
	programs, err := e2e.LabPrograms()
	require.NoError(s, err)
	ctx, cancel := context.WithTimeout(s.ctx(), 2*patience)
	common := []string{"kubectl", "--kubeconfig", s.kubeconfig, "--namespace=" + s.namespace, "--cache-dir", filepath.Join(filepath.Dir(s.kubeconfig), "kubectl")}
	command := exec.CommandContext(ctx, filepath.Join(programs, "controlplane"), append(common, args...)...)
	k := &kubectl{TB: s.TB, wait: sync.OnceValue(command.Wait)}
	command.Stdout, command.Stderr = &k.output, &k.output
	s.Cleanup(func() { cancel(); _ = k.wait() })
	require.NoError(s, command.Start())
	return k
}

func (k *kubectl) succeeds() string {
	k.Helper()
	err := k.wait()
	require.NoError(k, err, k.output.String())
	return k.output.String()
}

// run runs a command of ours as the administrator, which has to end with that status, and returns all that it has written.
func (s *site) run(status int, args ...string) string {
	s.Helper()
	p := e2e.Run(s.TB, []string{"KUBECONFIG=" + s.kubeconfig}, args...)
	require.Equal(s, status, p.Exit(s.TB), "%s%s", p.Out, p.Log)
	return p.Out.String() + p.Log.String()
}
