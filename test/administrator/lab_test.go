package administrator

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/testwait"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

var nodeNames = []string{"node-1", "node-2", "node-3", "node-4"}

// lab is a running lab with the product's manifests.
type lab struct {
	kubeconfig, programs string
	config               *rest.Config
	dynamic              dynamic.Interface
	kube                 kubernetes.Interface
	// asKubeVirt may change the status of a VMI.
	asKubeVirt dynamic.Interface
}

func installProduct(t *testing.T) *lab {
	l := &lab{kubeconfig: e2e.LabKubeconfig(t)}
	var err error
	l.programs, err = e2e.LabPrograms()
	require.NoError(t, err)
	l.config, err = clientcmd.BuildConfigFromFlags("", l.kubeconfig)
	require.NoError(t, err)
	l.config.QPS, l.config.WarningHandler = -1, rest.NoWarnings{}
	l.dynamic, l.kube = dynamic.NewForConfigOrDie(l.config), kubernetes.NewForConfigOrDie(l.config)
	kubeVirt := rest.CopyConfig(l.config)
	kubeVirt.Impersonate.UserName = "system:serviceaccount:kubevirt:kubevirt-controller"
	l.asKubeVirt = dynamic.NewForConfigOrDie(kubeVirt)
	for _, args := range [][]string{
		{"delete", "-f", filepath.Join(*manifests, "controller/webhook.yaml"), "--ignore-not-found"}, // an earlier run has rerouted it
		{"apply", "-k", *manifests},
		{"wait", "--for=condition=Established", "--timeout=3m", "-f", filepath.Join(*manifests, "crd")},
	} {
		output, err := l.kubectl(t.Context(), l.kubeconfig, args...).CombinedOutput()
		require.NoError(t, err, "%s", output)
	}
	return l
}

func (l *lab) kubectl(ctx context.Context, kubeconfig string, args ...string) *exec.Cmd {
	common := []string{"--kubeconfig", kubeconfig, "--cache-dir", filepath.Join(filepath.Dir(l.kubeconfig), "kubectl")}
	return exec.CommandContext(ctx, filepath.Join(l.programs, "kubectl"), append(common, args...)...)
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
	lostNodes  []string
	// drains and boots run in the background. drains holds the function that ends each.
	drains []func()
	boots  map[string]*e2e.Process
}

func newAdministrator(t *testing.T, l *lab) *administrator {
	a := &administrator{
		T: t, lab: l, began: time.Now(),
		namespaces: map[string]string{}, specs: map[string]*spec{},
		saved: map[ref]*manifest{}, removedLabels: map[string][]removedLabel{}, boots: map[string]*e2e.Process{},
		snapshots: map[string]memberSnapshot{}, migrations: map[string]migration{},
	}
	for _, plane := range planeNames {
		namespace := a.manifest("{apiVersion: v1, kind: Namespace, metadata: {generateName: %s-}}", plane)
		created, err := a.api(kindNamespace, "").Create(a.ctx(), namespace, metav1.CreateOptions{})
		require.NoError(t, err)
		a.namespaces[plane] = created.GetName()
	}
	a.history = recordHistory(a)
	a.tools = a.newProxy(l.config)
	a.controller = controller{proxy: a.newProxy(a.login(controllerAccount)), service: newService(t)}
	t.Cleanup(a.cleanUp) // after the processes have been killed
	a.routeWebhooks()
	return a
}

func (a *administrator) logf(format string, args ...any) {
	_, _ = fmt.Fprintf(a.Output(), "%5.1fs %s\n", time.Since(a.began).Seconds(), fmt.Sprintf(format, args...))
}

func (a *administrator) eventually(description string, condition func() bool) {
	a.Helper()
	poll.Until(a, condition, testwait.Timeout, 100*time.Millisecond, description)
}

func (a *administrator) file(content string) string {
	path := filepath.Join(a.TempDir(), "file")
	require.NoError(a, os.WriteFile(path, []byte(content), 0o600))
	return path
}

// routeWebhooks points the webhooks at the controller, because the lab has no Service networking.
func (a *administrator) routeWebhooks() {
	const name = "kubevirt-redfish-guard"
	for _, webhook := range items(a.get(ref{kindWebhook, "", name}).Object, "webhooks") {
		patch := a.json("webhooks: [{name: %q, clientConfig: {service: null, url: 'https://%s'}}]", webhook["name"], a.controller.service.Addr())
		_, err := a.api(kindWebhook, "").Patch(a.ctx(), name, types.StrategicMergePatchType, patch, metav1.PatchOptions{})
		require.NoError(a, err)
	}
}

// startBMC starts the Redfish server, and a web server with an installer.
func (a *administrator) startBMC() {
	images := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "GUEST-CONTENT installer after=500ms then=reboot\n")
	}))
	a.Cleanup(images.Close)
	config := a.file("{datavolume: {sources: {networks: [127.0.0.0/8]}}, authentication: {users: [{username: admin, password: correct horse, chassis: ['*']}]}}")
	kubeconfig := a.newProxy(a.login("kubevirt-redfish")).kubeconfig
	_, endpoint := e2e.Serving(a.T, nil, "--config", config, "--namespace", productNamespace, "--kubeconfig", kubeconfig)
	a.bmc, a.iso = endpoint.URL, images.URL+"/installer.iso"
}

// start starts one of the product's commands.
func (a *administrator) start(args ...string) *e2e.Process {
	return e2e.Run(a.T, []string{"KUBECONFIG=" + a.tools.kubeconfig}, args...)
}

// finish waits for a command and logs why it failed.
func (a *administrator) finish(p *e2e.Process) {
	if p.Exit(a.T) != 0 {
		a.logf("  failed: %s", strings.Join(strings.Fields(p.Out.String()+p.Log.String()), " "))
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
		  annotations: {kubevirt-redfish.io/cordoned-by: null, kubevirt-redfish.io/remediation-excluded-by: null}}`)
	}
	a.wipe(planeNames)
	for _, plane := range planeNames {
		a.remove(ref{kindNamespace, "", a.namespaces[plane]}, metav1.DeleteOptions{})
	}
	a.logf("cleaned up")
}
