package controlplane

import (
	"context"
	"flag"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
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
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	drains "github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// maxLabs limits the memory, of which a lab with its test takes up to 4 GB.
const maxLabs = 4

func TestMain(m *testing.M) {
	ctrllog.SetLogger(logr.Discard())
	labs := min(runtime.GOMAXPROCS(0)+1, maxLabs)     // each keeps about one core busy
	_ = flag.Set("test.parallel", strconv.Itoa(labs)) // the command line takes precedence
	os.Exit(harness.Main(m.Run))
}

const (
	spare          = harness.SpareNode
	toleratesSpare = "placement: {tolerations: [{key: " + harness.SpareTaint + ", operator: Exists}]}"
)

var hosts = []string{"node-1", "node-2", "node-3"}

// env is one test's environment: a lab with the installed manifests, a namespace and a running controller.
type env struct {
	testing.TB
	namespace  string
	lab        *harness.Lab
	kubeconfig string // of kubectl and the commands; by default the administrator's
	client     client.WithWatch
	// proxy sits between the controller and the API server. guard is the webhook's address.
	proxy      *apiProxy
	guard      string
	controller *harness.Process
	// metrics reaches the replica that was started last.
	metrics harness.Client
}

// installed has the labs on which the manifests are applied.
var installed sync.Map

func newEnv(t testing.TB) *env {
	t.Helper()
	e := &env{TB: t, lab: harness.ExclusiveLab(t)}
	e.kubeconfig = e.lab.Kubeconfig
	if _, ok := installed.Load(e.lab); !ok {
		e.lab.Install(t, baseManifests)
		e.lab.Kubectl(t, "apply", "-f", "testdata/neighbours.yaml", "-f", "../../manifests/rbac/maintainer.yaml")
		e.lab.WaitForCRDs(t, "crd", "--all")
		installed.Store(e.lab, true)
	}
	var err error
	e.client, err = client.NewWithWatch(e.lab.Config, client.Options{Scheme: hosting.Scheme()})
	require.NoError(t, err)
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "site-"}}
	require.NoError(t, e.client.Create(e.ctx(), namespace))
	e.namespace = namespace.Name
	t.Cleanup(e.cleanUp)
	e.create(`{apiVersion: k8s.cni.cncf.io/v1, kind: NetworkAttachmentDefinition, metadata: {name: machines},
	  spec: {config: '{"cniVersion": "0.3.1", "name": "machines", "type": "bridge", "bridge": "br1"}'}}`)
	e.proxy = e.newProxy(markers.Product, "kubevirt-redfish-controller")
	e.guard = harness.FreeAddress(t)
	e.lab.RouteWebhooks(e, e.guard)
	e.startController()
	return e
}

// ctx outlives the test, for its clean-up.
func (e *env) ctx() context.Context { return context.WithoutCancel(e.Context()) }

func (e *env) forSubtest(t *testing.T) *env {
	sub := *e
	sub.TB = t
	return &sub
}

// cleanUp restores the lab. It runs after the controller has stopped.
func (e *env) cleanUp() {
	if e.Failed() {
		e.Log(e.kubectl("get", "vcp,hm,vm", "-o", `jsonpath={range .items[*]}{.metadata.name} {.spec} {.status}{"\n"}{end}`).succeeds(), e.kubectl("get", "nodes,vm,vmi,pods,pdb,pvc", "-o", "wide").succeeds())
	}
	unprotect := client.RawPatch(types.MergePatchType, e.json("spec: {deletionProtection: null}"))
	for _, kind := range []string{"HostMaintenanceList", "VirtualizedControlPlaneList"} {
		var list unstructured.UnstructuredList
		list.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
		require.NoError(e, e.client.List(e.ctx(), &list))
		for i := range list.Items {
			if protected, _, _ := unstructured.NestedBool(list.Items[i].Object, "spec", "deletionProtection"); protected {
				require.NoError(e, client.IgnoreNotFound(e.client.Patch(e.ctx(), &list.Items[i], unprotect)))
			}
			e.remove(&list.Items[i])
			require.NoError(e, client.IgnoreNotFound(e.client.Patch(e.ctx(), &list.Items[i], client.RawPatch(types.MergePatchType, e.json("metadata: {finalizers: null}")))))
		}
	}
	require.NoError(e, e.client.DeleteAllOf(e.ctx(), &kubevirtv1.VirtualMachine{}, client.InNamespace(e.namespace)))
	e.waitNamespaceUnprotected()
	e.remove(e.namespaceObject())
	for _, name := range append([]string{spare}, hosts...) {
		e.patch(e.node(name), "{spec: {unschedulable: null}, metadata: {labels: {%s: null}, annotations: {%s: null, %s: null, %s: null, %s: null, %s: null}}}",
			drains.RemediationLabel, drains.ExcludedBy, markers.CordonedBy, markers.Override, markers.ControlPlaneOverrides, guest.KeyNodeDown)
	}
	e.eventually("the VMs are deleted", func() bool {
		var vms kubevirtv1.VirtualMachineList
		var vmis kubevirtv1.VirtualMachineInstanceList
		e.list(&vms)
		var pods corev1.PodList
		e.list(&vmis)
		e.list(&pods, client.MatchingFields{"status.phase": "Running"})
		return len(vms.Items)+len(vmis.Items)+len(pods.Items) == 0
	})
	for _, name := range append([]string{spare}, hosts...) {
		e.eventually(name+" has recovered", func() bool { return isSchedulable(e.node(name)) })
	}
}

func isSchedulable(node *corev1.Node) bool {
	isReady := slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	})
	return isReady && !slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key != harness.SpareTaint })
}

// eventually polls on the test's goroutine, so that condition may call require.
func (e *env) eventually(description string, condition func() bool) {
	e.Helper()
	harness.Eventually(e, condition, description)
}

// consistently requires a condition to hold across the periodic reconciles of control planes and maintenances, which come
// after 5, 10 and 20 s.
func (e *env) consistently(description string, condition func() bool) {
	e.Helper()
	harness.Consistently(e, 22*time.Second, condition, description)
}

func (e *env) json(text string) []byte {
	e.Helper()
	raw, err := yaml.YAMLToJSON([]byte(strings.ReplaceAll(text, "\t", " ")))
	require.NoError(e, err, text)
	return raw
}

// tryCreate creates an object from YAML. The namespace defaults to the test's.
func (e *env) tryCreate(text string, options ...client.CreateOption) (*unstructured.Unstructured, error) {
	e.Helper()
	var o unstructured.Unstructured
	require.NoError(e, o.UnmarshalJSON(e.json(text)))
	if o.GetNamespace() == "" {
		o.SetNamespace(e.namespace)
	}
	return &o, e.client.Create(e.ctx(), &o, append(options, client.FieldValidation("Strict"))...)
}

func (e *env) create(format string, args ...any) client.Object {
	e.Helper()
	o, err := e.tryCreate(fmt.Sprintf(format, args...))
	require.NoError(e, err)
	return o
}

// patch merges YAML into an object.
func (e *env) patch(o client.Object, format string, args ...any) {
	e.Helper()
	require.NoError(e, e.client.Patch(e.ctx(), o, client.RawPatch(types.MergePatchType, e.json(fmt.Sprintf(format, args...)))))
}

func (e *env) remove(o client.Object, options ...client.DeleteOption) {
	e.Helper()
	require.NoError(e, client.IgnoreNotFound(e.client.Delete(e.ctx(), o, options...)))
}

func (e *env) list(into client.ObjectList, options ...client.ListOption) {
	e.Helper()
	require.NoError(e, e.client.List(e.ctx(), into, append(options, client.InNamespace(e.namespace))...))
}

// get returns the named object, or an empty one if it does not exist.
func get[T any, P interface {
	*T
	client.Object
}](e *env, name string) P {
	e.Helper()
	o := P(new(T))
	require.NoError(e, client.IgnoreNotFound(e.client.Get(e.ctx(), client.ObjectKey{Namespace: e.namespace, Name: name}, o)))
	return o
}

func (e *env) node(name string) *corev1.Node { return get[corev1.Node](e, name) }

func (e *env) vm(name string) *kubevirtv1.VirtualMachine {
	return get[kubevirtv1.VirtualMachine](e, name)
}

func (e *env) vmi(name string) *kubevirtv1.VirtualMachineInstance {
	return get[kubevirtv1.VirtualMachineInstance](e, name)
}

// kubectl is a kubectl process, run as administrator in the test's namespace.
type kubectl struct {
	testing.TB
	*harness.Process
}

func (e *env) kubectl(args ...string) *kubectl {
	e.Helper()
	return &kubectl{e.TB, e.lab.Shell(e).Start(e, harness.Kubectl(e), append([]string{"--kubeconfig", e.kubeconfig, "--namespace=" + e.namespace}, args...)...)}
}

// fails waits for the exit. A drain may have to wait for others.
func (k *kubectl) fails() bool {
	k.Helper()
	return k.ExitWithin(k.TB, 2*harness.Timeout) != 0
}

func (k *kubectl) succeeds() string {
	k.Helper()
	require.False(k, k.fails(), k.Text())
	return k.Text()
}

// promptExit keeps the race detector from sleeping for a second after each command.
const promptExit = "GORACE=atexit_sleep_ms=0"

// start starts a kubevirt-redfish command.
func (e *env) start(args ...string) *harness.Process {
	e.Helper()
	return harness.Product(e).Start(e, []string{"KUBECONFIG=" + e.kubeconfig, promptExit}, args...)
}

// run runs such a command, requires its exit status and returns stdout and stderr.
func (e *env) run(status int, args ...string) string {
	e.Helper()
	return e.start(args...).Finish(e, status)
}
