package administrator

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var nodeNames = []string{"node-1", "node-2", "node-3", "node-4"}

// lab is a running lab with the product's manifests.
type lab struct {
	*harness.Lab
	dynamic dynamic.Interface
	kube    kubernetes.Interface
	// asKubeVirt may change the status of a VMI.
	asKubeVirt dynamic.Interface
}

func installProduct(t *testing.T) *lab {
	l := &lab{Lab: harness.SharedLab(t)}
	l.dynamic, l.kube = dynamic.NewForConfigOrDie(l.Config), kubernetes.NewForConfigOrDie(l.Config)
	kubeVirt := rest.CopyConfig(l.Config)
	kubeVirt.Impersonate.UserName = "system:serviceaccount:kubevirt:kubevirt-controller"
	l.asKubeVirt = dynamic.NewForConfigOrDie(kubeVirt)
	l.Install(t, *manifests)
	return l
}

// administrator plays one script. Only the test's goroutine uses it.
type administrator struct {
	*testing.T
	*lab
	began time.Time
	// slowness is how much longer than on an idle machine the set-up took.
	slowness int
	history  *history
	// namespaces and specs are by control plane. specs holds what the administrator keeps in version control.
	namespaces map[string]string
	specs      map[string]*spec
	// unmanaged describes the VMs of west if it has no spec.
	unmanaged *unmanaged
	// connected is true if each control plane with a spec has a target cluster.
	connected bool
	// saved holds the deleted objects, and removedLabels is by member.
	saved         map[ref]*manifest
	removedLabels map[string][]removedLabel
	// snapshots and migrations hold the last of each member. names counts the generated names.
	snapshots  map[string]memberSnapshot
	migrations map[string]migration
	names      int
	// tools is the proxy for kubectl, evictions and the product's commands.
	tools      *proxy
	controller controller
	bmc, iso   string
	// images holds the URLs of the sources of root disks.
	images    map[string]string
	lostNodes []string
	// endsWithTaints is true if the last drains set no cordon.
	endsWithTaints bool
	// slowWebhooks holds the function that removes it, by control plane.
	slowWebhooks map[string]func()
	// drains holds the function that ends each. They and boots run in the background.
	drains []func()
	boots  map[string]*harness.Process
}

func newAdministrator(t *testing.T, l *lab) *administrator {
	a := &administrator{
		T: t, lab: l, began: time.Now(),
		namespaces: map[string]string{}, specs: map[string]*spec{},
		saved: map[ref]*manifest{}, removedLabels: map[string][]removedLabel{}, boots: map[string]*harness.Process{},
		snapshots: map[string]memberSnapshot{}, migrations: map[string]migration{}, slowWebhooks: map[string]func(){},
	}
	for _, plane := range planeNames {
		namespace := a.manifest("{apiVersion: v1, kind: Namespace, metadata: {generateName: %s-}}", plane)
		created, err := a.api(kindNamespace, "").Create(a.ctx(), namespace, metav1.CreateOptions{})
		require.NoError(t, err)
		a.namespaces[plane] = created.GetName()
	}
	a.history = recordHistory(a)
	a.tools = a.newProxy(l.Config)
	a.controller = controller{proxy: a.newProxy(a.Login(a, productNamespace, controllerAccount)), service: newService(t)}
	t.Cleanup(a.cleanUp) // after the processes have been killed
	l.RouteWebhooks(t, a.controller.service.Addr().String())
	return a
}

func (a *administrator) logf(format string, args ...any) {
	_, _ = fmt.Fprintf(a.Output(), "%5.1fs %s\n", time.Since(a.began).Seconds(), fmt.Sprintf(format, args...))
}

// startBMC starts the Redfish server, and a web server with an installer.
func (a *administrator) startBMC() {
	a.iso = harness.ServeUnsharedImage(a, "installer after=500ms then=reboot")
	config := harness.File(a, "{datavolume: {sources: {networks: [127.0.0.0/8]}}, authentication: {users: [{username: admin, password: correct horse, role: Administrator, chassis: ['*']}]}}")
	kubeconfig := a.newProxy(a.Login(a, productNamespace, "kubevirt-redfish")).kubeconfig
	a.bmc = harness.Product(a).Serve(a, nil, "--config", config, "--namespace", productNamespace, "--kubeconfig", kubeconfig).URL
}

// tryKubectl returns the output of a command that may fail.
func (a *administrator) tryKubectl(args ...string) string {
	p := a.Shell(a).Start(a, harness.Kubectl(a), args...)
	p.Exit(a)
	return p.Text()
}

// start starts one of the product's commands.
func (a *administrator) start(args ...string) *harness.Process {
	return harness.Product(a).Start(a, []string{"KUBECONFIG=" + a.tools.kubeconfig}, args...)
}

// finish waits for a command and logs why it failed.
func (a *administrator) finish(p *harness.Process) {
	if p.Exit(a.T) != 0 {
		a.logf("  failed: %s", strings.Join(strings.Fields(p.Text()), " "))
	}
}

func (a *administrator) cleanUp() {
	a.grantAll(nil)
	a.uncordonAll(nil)
	a.recoverNodes(nil)
	a.endOverrides(nil)
	for _, hm := range a.list(kindMaintenance, "") {
		a.removeByForce(ref{kindMaintenance, "", hm.GetName()})
	}
	for _, node := range nodeNames {
		a.patch(ref{kindNode, "", node}, `metadata: {labels: {remediation.medik8s.io/exclude-from-remediation: null},
		  annotations: {kubevirt-redfish.io/cordoned-by: null, kubevirt-redfish.io/remediation-excluded-by: null, %s: null}}`, changeAnnotation)
	}
	a.wipe(planeNames)
	for _, plane := range planeNames {
		a.remove(ref{kindNamespace, "", a.namespaces[plane]}, metav1.DeleteOptions{})
	}
	a.logf("cleaned up")
}
